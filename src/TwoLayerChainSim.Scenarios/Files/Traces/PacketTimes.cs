using TwoLayerChainSim.Model.World.Traces;

namespace TwoLayerChainSim.Scenarios.Files.Traces;

/// <summary>The reader of Mahimahi's traces. Each line is the millisecond at which a packet can pass.</summary>
internal static class PacketTimes
{
    private const int PacketBits = 1500 * 8;

    /// <summary>The time over which the packets are averaged.</summary>
    private const long StepMs = 1000;

    /// <summary>About 116 days. Larger numbers are probably dates.</summary>
    private const long MaximumMs = 10_000_000_000;

    private const long NanosecondsPerMs = 1_000_000;

    /// <summary>Reads the rate of one direction as that of both; returns null for another format.</summary>
    /// <exception cref="TableException">A line is not a time, or is earlier than the one before.</exception>
    public static DeviceTraces? Read(TableSource source, string id)
    {
        var opening = source.Opening.Split(['\r', '\n'], count: 10, StringSplitOptions.RemoveEmptyEntries).Take(9);

        // Names for several columns are meant for another file.
        if (source.Names.LastPosition == 1 || !opening.DefaultIfEmpty("").All(line => Parse(line) is not null))
        {
            return null;
        }

        var (packets, starts) = CountPackets(source);
        double[] rates =
            [.. packets.Select((count, step) => 1e3 * PacketBits * count / (starts[step + 1] - starts[step]))];
        var curve = new StepCurve([.. starts.Select(ms => ms * NanosecondsPerMs)], rates);
        var trace = new DeviceTrace(id, Line: 1, starts[^1] * NanosecondsPerMs) { Uplink = curve, Downlink = curve };
        return new DeviceTraces(Path.GetFileName(source.Path), [trace])
        {
            Report = new ReadReport($"{source.Path}:1") { Used = [new("each line", "millisecond of a packet")] },
            HasPacketTimes = true,
        };
    }

    private static long? Parse(string line) =>
        long.TryParse(line.Trim(), NumberStyles.None, CultureInfo.InvariantCulture, out var ms) ? ms : null;

    /// <summary>Counts the packets that end in each step. The trace ends with its last packet.</summary>
    /// <remarks>An outage is one step however long it lasts, so the limit of rows also bounds the memory.</remarks>
    private static (List<int> Packets, List<long> StartsMs) CountPackets(TableSource source)
    {
        List<int> packets = [0];
        List<long> starts = [0];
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
                    $"found '{UserText.Quote(line)}'; a file of single whole numbers is read as Mahimahi's packet "
                    + $"times, which must be milliseconds from {lastMs} to {MaximumMs} here. "
                    + "Rates need a column of times");
            }

            var start = Math.Max(0, ms - 1) / StepMs * StepMs;
            if (start > starts[^1] + StepMs)
            {
                BeginStep(starts[^1] + StepMs);
            }

            if (start > starts[^1])
            {
                BeginStep(start);
            }

            packets[^1]++;
            lastMs = ms;
        }

        return lastMs > 0
            ? (packets, [.. starts, lastMs])
            : throw new TableException($"{source.Path}:{number}", "the last packet time must be above 0");

        void BeginStep(long startMs)
        {
            starts.Add(startMs);
            packets.Add(0);
        }
    }
}
