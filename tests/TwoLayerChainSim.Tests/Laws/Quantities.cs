using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.Laws;

/// <summary>The sizes and times that follow from a run's keys, by the formulas of the manual.</summary>
internal static class Quantities
{
    /// <summary>Returns a key's value in seconds, hertz, bits or bits per second. Decibels stay as they are.</summary>
    public static double ReadKey(this RunFiles run, string key)
    {
        var words = run.Keys[key].Split(' ');
        return double.Parse(words[0]) * words.ElementAtOrDefault(1) switch
        {
            null or "s" or "m" or "Hz" or "bit/s" or "dBm" or "dBm/Hz" => 1,
            "t" => run.ReadKey("time-unit"),
            "h" => 3600,
            "ms" => 1e-3,
            "B" => 8,
            "kbit" or "kbit/s" => 1e3,
            "MHz" or "Mbit/s" => 1e6,
            "GHz" or "Gbit/s" => 1e9,
            _ => throw new FormatException($"{key} has an unknown unit: {run.Keys[key]}"),
        };
    }

    public static double GetModelBytes(this RunFiles run, int task) => 4 * CountParameters(run, task);

    /// <summary>Returns the size of an update's values, without their positions.</summary>
    public static double GetUpdateBytes(this RunFiles run, int task) =>
        CountParameters(run, task) * run.ReadKey("compression.keep") * run.ReadKey("compression.bits") / 8;

    /// <summary>A training step is three passes, and a multiply-add is two operations.</summary>
    public static double GetTrainingSeconds(this RunFiles run, Row device)
    {
        // Stated operations are those of the largest model.
        var stated = run.ReadKey("learning.operations");
        var perParameter = stated > 0 ? stated / ListParameters(run).Max() : 1;
        var operations = 6 * perParameter * CountParameters(run, device.Round.Task);

        // An asynchronous update is used in a later episode than the one that has its terms.
        var share = run.IsAsynchronous ? 1 : device.ReadNumber("training_share");
        var frequency = device.ReadNumber(run.IsAsynchronous ? "speed_hz" : "frequency_hz");
        var samples = Math.Floor(run.ReadKey("learning.samples-per-device") * share);
        var steps = samples * run.ReadKey("learning.local-epochs");
        return steps * operations * run.ReadKey("devices.cycles-per-operation") / frequency;
    }

    /// <summary>Returns the one-way trips from a proposal to the first decision, with a quorum of 3 or more.</summary>
    public static int CountTrips(string protocol) => protocol switch
    {
        "raft" => 2,
        "hotstuff-two-chain" => 4,
        "hotstuff" or "hotstuff-chained" => 6,
        _ => 3,
    };

    private static double CountParameters(RunFiles run, int task)
    {
        var sizes = ListParameters(run);
        return sizes[task % sizes.Length];
    }

    private static double[] ListParameters(RunFiles run) =>
    [
        .. Regex.Matches(run.Keys["load.parameters"], @"\d+").Select(size => double.Parse(size.Value))
            .DefaultIfEmpty(run.ReadKey("learning.parameters")),
    ];
}
