namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>A stage of an episode as answers show it. The stages add up to the delay.</summary>
/// <remarks>The metric delay_upload includes the copying to the voters, but the stage "Upload" does not.</remarks>
internal sealed record DelayStage(Metric<EpisodeReport> Metric, string Label)
{
    public static DelayStage Upload { get; } = new(Metrics.Upload, Metrics.Upload.Stage);

    public static DelayStage ToVoters { get; } = new(Metrics.ToVoters, "Copying to voters");

    public static ImmutableArray<DelayStage> All { get; } =
    [
        .. MetricCatalog.EpisodeMetrics.Where(metric => metric.Stage.Length > 0)
            .Select(metric => new DelayStage(metric, metric.Stage))
            .SelectMany(stage => stage == Upload ? [stage, ToVoters] : new[] { stage }),
    ];

    public static DelayStage Training { get; } = All.First(stage => stage.Metric.Name == "delay_train");

    public static DelayStage Exchange { get; } = All.First(stage => stage.Metric.Name == "delay_cross_chain");

    /// <summary>The stages of consensus. Where sites vote, the exchange of updates is the copying to voters.</summary>
    public static ImmutableArray<DelayStage> OfConsensus { get; } = All.RemoveAll(stage => stage != ToVoters
        && stage.Metric.Name is not ("delay_lmuc" or "delay_cross_chain" or "delay_gmuc" or "delay_restart"));

    /// <summary>The stages of the global chain.</summary>
    public static ImmutableArray<DelayStage> BetweenSites { get; } =
        OfConsensus.RemoveAll(stage => stage == ToVoters || stage.Metric.Name == "delay_lmuc");

    /// <summary>Returns whether a metric is the delay of an episode or a part of it.</summary>
    public static bool IsDelay(Metric metric) => metric == Metrics.Delay || All.Any(stage => stage.Metric == metric);

    /// <summary>Returns the seconds of the stage.</summary>
    /// <param name="read">Returns a metric's value. Null and NaN count as 0.</param>
    public double Measure(Func<Metric, double?> read)
    {
        var seconds = read(Metric) is { } value and not double.NaN ? value : 0;
        return this == Upload ? seconds - ToVoters.Measure(read) : seconds;
    }
}
