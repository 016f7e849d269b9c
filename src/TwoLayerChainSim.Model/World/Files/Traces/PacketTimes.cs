using TwoLayerChainSim.Model.Tables;

namespace TwoLayerChainSim.Model.World;

/// <summary>The reader of Mahimahi's traces. Each line is the millisecond at which a packet can pass.</summary>
internal static class PacketTimes
{
    private const int PacketBits = 1500 * 8;

    /// <summary>The time over which the packets are averaged.</summary>
    private const long StepMs = 1000;

    /// <summary>About 116 days, which bounds the number of steps.</summary>
    private const long MaximumMs = DeviceTraceTable.MaximumRows * StepMs;

    private const long NanosecondsPerMs = 1_000_000;

    /// <summary>Reads the rate of one direction as that of both; returns null for another format.</summary>
    /// <exception cref="TableException">A line is not a time, or is earlier than the one before.</exception>
    public static DeviceTraces? Read(TableSource source, string id)
    {
        var opening = source.Opening.Split(['\r', '\n'], count: 10, StringSplitOptions.RemoveEmptyEntries).Take(9);
        if (source.Names.LastPosition > 0 || !opening.DefaultIfEmpty("").All(line => Parse(line) is not null))
        {
            return null;
        }

        var (packets, lastMs) = CountPackets(source);
        long[] starts = [.. Enumerable.Range(0, packets.Count).Select(step => step * StepMs), lastMs];
        double[] rates =
            [.. packets.Select((count, step) => 1e3 * PacketBits * count / (starts[step + 1] - starts[step]))];
        var curve = new StepCurve(Array.ConvertAll(starts, ms => ms * NanosecondsPerMs), rates);
        var trace = new DeviceTrace(id, Line: 1, lastMs * NanosecondsPerMs) { Uplink = curve, Downlink = curve };
        return new DeviceTraces(Path.GetFileName(source.Path), [trace])
        {
            Report = new ReadReport($"{source.Path}:1") { Used = [new("each line", "millisecond of a packet")] },
            HasPacketTimes = true,
        };
    }

    private static long? Parse(string line) =>
        long.TryParse(line.Trim(), NumberStyles.None, CultureInfo.InvariantCulture, out var ms) ? ms : null;

    /// <summary>Counts the packets that end in each step. The trace ends with its last packet.</summary>
    private static (List<int> Packets, long LastMs) CountPackets(TableSource source)
    {
        List<int> packets = [];
        var (lastMs, number) = (0L, 0);
        using var text = source.Open();
        while (text.ReadLine() is { } line)
        {
            number++;
            if (string.IsNullOrWhiteSpace(line))
            {
                continue;
            }

            if (Parse(line) is not { } ms || ms < lastMs || ms > MaximumMs)
            {
                throw new TableException(
                    $"{source.Path}:{number}",
                    $"found '{InputFile.Quote(line)}'; a file of single whole numbers is read as Mahimahi's packet "
                    + $"times, which must be milliseconds from {lastMs} to {MaximumMs} here. "
                    + "Rates need a column of times");
            }

            var step = (int)(Math.Max(0, ms - 1) / StepMs);
            packets.AddRange(Enumerable.Repeat(0, step + 1 - packets.Count));
            packets[step]++;
            lastMs = ms;
        }

        return lastMs > 0
            ? (packets, lastMs)
            : throw new TableException($"{source.Path}:{number}", "the last packet time must be above 0");
    }
}
