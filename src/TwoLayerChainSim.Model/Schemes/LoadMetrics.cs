using System.Collections.Concurrent;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The metrics of runs in which tasks share MEC nodes.</summary>
public static class LoadMetrics
{
    private const string DelayOfShare = "load_delay_p";

    /// <summary>What the faster half of the episodes takes.</summary>
    public static readonly Metric<LoadReport> DelayOfHalf =
        new(DelayOfShare + "50", "s", "Median duration of an episode.", report => report.DelaySeconds(0.5));

    /// <summary>What all but the slowest episodes take.</summary>
    public static readonly Metric<LoadReport> DelayOfMost =
        new(DelayOfShare + "95", "s", "Time within which 95 % of episodes finish.", report => report.DelaySeconds(0.95));

    /// <summary>The same of other shares, as far as somebody asked; a metric is one object.</summary>
    private static readonly ConcurrentDictionary<string, Metric<LoadReport>> OtherDelays =
        new() { ["50"] = DelayOfHalf, ["95"] = DelayOfMost };

    /// <summary>What a task waits for chains.</summary>
    public static readonly Metric<LoadReport> ChainWait = new(
        "chain_wait", "s", "Time that a task waits for its turn on a chain.",
        report => report.Chains.Waited.TotalSeconds / report.Chains.Parts);

    /// <summary>How often it waits for one.</summary>
    public static readonly Metric<LoadReport> PartsPerEpisode = new(
        "parts_per_episode", "1", "Shards that must decide for one task.",
        report => (double)report.Parts / report.Delays.Length);

    /// <summary>Episodes in a second.</summary>
    public static readonly Metric<LoadReport> Throughput = new(
        "throughput", "1/s", "Episodes completed per second, all tasks together.", report => report.EpisodesPerSecond);

    /// <summary>How much of the chains is in use.</summary>
    public static readonly Metric<LoadReport> ChainsAtWork = new(
        "chains_at_work", "1", "Mean number of busy chains.", report => report.ChainsAtWork);

    /// <summary>How busy stations are, by <see cref="StationKind"/>.</summary>
    public static ImmutableArray<Metric<LoadReport>> Busy { get; } =
    [
        .. Enum.GetValues<StationKind>().Select(kind => new Metric<LoadReport>(
            $"busy_{kind.ToString().ToLowerInvariant()}", "1",
            $"Utilisation of the busiest {kind.ToString().ToLowerInvariant()}.", report => report.Busy[(int)kind])),
    ];

    /// <summary>How safe chains are against 1 Byzantine MEC node, 2 and so on.</summary>
    public static ImmutableArray<Metric<LoadReport>> Captures { get; } =
    [
        .. Enumerable.Range(1, 4).Select(byzantine => new Metric<LoadReport>(
            $"capture_probability_{byzantine}", "1",
            $"With {byzantine} Byzantine MEC nodes some shard (where chains share nodes: a given chain) has more than it tolerates "
                + "with this probability.",
            report => report.CaptureProbabilities[byzantine - 1])),
    ];

    /// <summary>The time that a share of the episodes takes at most.</summary>
    /// <param name="percent">The share in percent, such as <c>90</c> or <c>97.5</c>.</param>
    public static Metric<LoadReport> DelayOf(string percent) => OtherDelays.GetOrAdd(percent, share => new(
        DelayOfShare + share.Replace('.', '_'), "s", $"Time within which {share} % of episodes finish.",
        report => report.DelaySeconds(double.Parse(share, CultureInfo.InvariantCulture) / 100)));

    /// <summary>The same by the name of the metric; null for the name of another one.</summary>
    public static Metric<LoadReport>? DelayNamed(string name) =>
        name.StartsWith(DelayOfShare, StringComparison.Ordinal) && name[DelayOfShare.Length..].Replace('_', '.') is var percent
            && double.TryParse(percent, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number)
            && number is > 0 and < 100
            ? DelayOf(percent)
            : null;

    /// <summary>All rows.</summary>
    public static ImmutableArray<Metric<LoadReport>> All { get; } =
    [
        new("load_delay", "s", "Mean duration of an episode over all tasks, after the warm-up.",
            report => report.Delays.IsEmpty ? double.NaN : report.Delays.Average(delay => delay.TotalSeconds)),
        DelayOfHalf,
        DelayOfMost,
        Throughput,
        new("throughput_updates", "1/s", "Updates aggregated per second, all tasks together.",
            report => report.Updates / report.Length.TotalSeconds),
        ChainWait,
        new("parts_per_block", "1", "Tasks whose models share a block.",
            report => (double)report.Chains.Parts / report.Chains.Blocks),
        PartsPerEpisode,
        new("bytes_between_shards", "B", "Bytes that a task sends between shards per episode.",
            report => report.CrossingBits / 8.0 / report.Delays.Length),
        .. Busy,
        ChainsAtWork,
        new("binding_station", "1", $"The bottleneck, as a code: {string.Join(", ", Enum.GetValues<StationKind>()
            .Select(kind => $"{(int)kind} {kind.ToString().ToLowerInvariant()}"))}.", report => (int)report.Binding),
        .. Captures,
    ];
}
