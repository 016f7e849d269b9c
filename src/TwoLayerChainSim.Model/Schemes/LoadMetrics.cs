using System.Collections.Concurrent;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The metrics of runs in which tasks share MEC nodes.</summary>
internal static class LoadMetrics
{
    private const string PercentilePrefix = "load_delay_p";

    /// <summary>The median duration of an episode.</summary>
    public static readonly Metric<LoadReport> DelayOfHalf =
        new(PercentilePrefix + "50", "s", "Median duration of an episode.", report => GetQuantile(report, 0.5));

    /// <summary>The 95th percentile of the duration of an episode.</summary>
    public static readonly Metric<LoadReport> DelayOfMost =
        new(PercentilePrefix + "95", "s", "Time within which 95 % of episodes finish.", report =>
            GetQuantile(report, 0.95));

    /// <summary>
    /// The percentile metrics that have been requested so far, by percentile. Each is created only once, because two
    /// metrics with separately created functions would not compare as equal.
    /// </summary>
    private static readonly ConcurrentDictionary<string, Metric<LoadReport>> DelayPercentiles =
        new() { ["50"] = DelayOfHalf, ["95"] = DelayOfMost };

    /// <summary>The mean time that a task queues for a chain.</summary>
    public static readonly Metric<LoadReport> ChainWait = new(
        "chain_wait", "s", "Time that a task waits for its turn on a chain.",
        report => report.Chains.Waited.TotalSeconds / report.Chains.Parts);

    /// <summary>
    /// The mean number of chain decisions that an episode needs: one for each shard that its task uses.
    /// </summary>
    public static readonly Metric<LoadReport> PartsPerEpisode = new(
        "parts_per_episode", "1", "Shards that must decide for one task.",
        report => (double)report.Parts / report.Delays.Length);

    /// <summary>The episodes completed per second.</summary>
    public static readonly Metric<LoadReport> Throughput = new(
        "throughput", "1/s", "Episodes completed per second, all tasks together.", report => report.EpisodesPerSecond);

    /// <summary>The mean latency of other users' (background) transactions.</summary>
    /// <remarks>
    /// This metric and the next two have a value only if those transactions arrive one by one, not in batches.
    /// </remarks>
    internal static readonly Metric<LoadReport> TransactionLatency = new(
        "transaction_latency", "s",
        "Mean time from sending a background transaction, or one of smart-contract, until it is in a block.",
        report => report.Transactions?.MeanUserLatencySeconds);

    /// <summary>The rate at which a chain commits background transactions.</summary>
    internal static readonly Metric<LoadReport> TransactionThroughput = new(
        "transaction_throughput", "1/s", "Background transactions that a chain commits per second.",
        report => report.Transactions?.Committed / report.Length.TotalSeconds / report.ChainCount);

    /// <summary>The rate at which a chain rejects or loses background transactions.</summary>
    internal static readonly Metric<LoadReport> TransactionsDropped = new(
        "transactions_dropped", "1/s", "Background transactions that a chain rejects or fails to decide per second.",
        report => report.Transactions?.Dropped / report.Length.TotalSeconds / report.ChainCount);

    internal static readonly Metric<LoadReport> TransactionsCommitted = new(
        "transactions_committed", "1/s", "Transactions that all shards commit per second; a relayed one counts once.",
        report => report.TotalLoad?.Committed);

    internal static readonly Metric<LoadReport> ConfirmationLatency = new(
        "confirmation_latency", "s",
        "Mean time from a transaction's arrival at a site until its last shard has stored it; empty under overload.",
        report => report.TotalLoad is { } load ? load.LatencySeconds ?? double.NaN : null);

    internal static readonly Metric<LoadReport> TransactionsOverloaded = new(
        "transactions_overloaded", "1", "1 if the shards cannot keep up with transactions.total, otherwise 0.",
        report => report.TotalLoad is { } load ? Convert.ToDouble(load.IsOverloaded) : null);

    internal static readonly Metric<LoadReport> MeanDelay = new(
        "load_delay", "s", "Mean duration of an episode over all tasks, after the warm-up.",
        report => report.HasUnequalTasks
            ? null
            : report.Delays.Select(delay => delay.TotalSeconds).DefaultIfEmpty(double.NaN).Average());

    /// <summary>The mean number of busy chains.</summary>
    public static readonly Metric<LoadReport> ChainsAtWork = new(
        "chains_at_work", "1", "Mean number of busy chains.", report => report.ChainsAtWork);

    /// <summary>The utilisation of the busiest resource of each kind, such as uplink, processor or chain.</summary>
    public static ImmutableArray<Metric<LoadReport>> Busy { get; } =
    [
        .. Enum.GetValues<StationKind>().Select(kind => new Metric<LoadReport>(
            $"busy_{GetName(kind)}", "1", $"Utilisation of the busiest {GetName(kind)}.",
            report => report.Busy[(int)kind])),
    ];

    /// <summary>
    /// The probability that a chain is captured, which means that it has more Byzantine members than it tolerates.
    /// There are four metrics, for 1 to 4 Byzantine nodes among all MEC nodes.
    /// </summary>
    /// <remarks>
    /// It is the probability that at least one chain is captured, or an upper bound if very many chains overlap.
    /// </remarks>
    public static ImmutableArray<Metric<LoadReport>> Captures { get; } =
    [
        .. Enumerable.Range(1, 4).Select(byzantine => new Metric<LoadReport>(
            $"capture_probability_{byzantine}", "1",
            $"With {byzantine} Byzantine MEC nodes some chain has more than its protocol tolerates with this "
            + "probability (an upper bound if very many chains overlap).",
            report => report.CaptureProbabilities[byzantine - 1])),
    ];

    /// <summary>Returns the metric for a percentile of the episodes' duration.</summary>
    /// <param name="percent">The percentile, such as <c>90</c> or <c>97.5</c>.</param>
    public static Metric<LoadReport> DelayOf(string percent) => DelayPercentiles.GetOrAdd(percent, _ => new(
        PercentilePrefix + percent.Replace('.', '_'), "s", $"Time within which {percent} % of episodes finish.",
        report => GetQuantile(report, double.Parse(percent, CultureInfo.InvariantCulture) / 100)));

    /// <summary>
    /// Returns the percentile metric for a name such as <c>load_delay_p97_5</c>; null for other names.
    /// </summary>
    public static Metric<LoadReport>? DelayNamed(string name)
    {
        if (!name.StartsWith(PercentilePrefix, StringComparison.Ordinal))
        {
            return null;
        }

        var percent = name[PercentilePrefix.Length..].Replace('_', '.');
        var isNumber =
            double.TryParse(percent, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number);
        return isNumber && number is > 0 and < 100 ? DelayOf(percent) : null;
    }

    /// <summary>Returns null for unequal tasks, whose episodes must not be pooled.</summary>
    private static double? GetQuantile(LoadReport report, double share) =>
        report.HasUnequalTasks ? null : report.DelaySeconds(share);

    private static string GetName(StationKind kind) => kind.ToString().ToLowerInvariant();

    /// <summary>Lists the kinds of shared resource with their codes: "0 cell, 1 port, ...".</summary>
    private static string ListStationCodes() =>
        string.Join(", ", Enum.GetValues<StationKind>().Select(kind => $"{(int)kind} {GetName(kind)}"));

    /// <summary>Those of <see cref="All"/> that follow from the episodes' durations.</summary>
    public static ImmutableArray<Metric<LoadReport>> OfDelays { get; } =
        [MeanDelay, DelayOfHalf, DelayOfMost, Throughput];

    /// <summary>The metrics that every run with shared MEC nodes reports.</summary>
    public static ImmutableArray<Metric<LoadReport>> All { get; } =
    [
        .. OfDelays,
        new("throughput_updates", "1/s", "Updates aggregated per second, all tasks together.",
            report => report.Updates / report.Length.TotalSeconds),
        ChainWait,
        new("parts_per_block", "1", "Tasks whose models share a block.",
            report => (double)report.Chains.Parts / report.Chains.Blocks),
        PartsPerEpisode,
        new("bytes_between_shards", "B", "Bytes of models that all tasks send between shards per episode.",
            report => report.CrossingBits / 8.0 / report.EpisodesOfDeployment),
        .. Busy,
        ChainsAtWork,
        new("binding_station", "1", $"The bottleneck, as a code: {ListStationCodes()}.", report => (int)report.Binding),
        .. Captures,
        TransactionLatency,
        TransactionThroughput,
        TransactionsDropped,
        TransactionsCommitted,
        ConfirmationLatency,
        TransactionsOverloaded,
    ];
}
