using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>What a run shows of that for which targets ask.</summary>
/// <param name="Delays">Lengths of its episodes in s; of tasks that share MEC nodes after a warm-up only.</param>
/// <param name="Accuracy">That of the last models, a mean over the tasks; not a number if nothing is learned.</param>
internal sealed record PlanSample(ImmutableArray<double> Delays, double EpisodesPerSecond, double Accuracy)
{
    public int Replication { get; init; }

    /// <summary>Updates in a global model, on average.</summary>
    public double Updates { get; init; }

    /// <summary>Whether a ledger stalled or diverged.</summary>
    public bool HasLedgerProblem { get; init; }

    /// <summary>Busy shares of what tasks share, by <see cref="StationKind"/>; none where they share nothing.</summary>
    public ImmutableArray<double> Busy { get; init; } = [];

    /// <summary>Mean number of chains that are at work, where tasks share them.</summary>
    public double ChainsAtWork { get; init; }

    /// <summary>What tasks waited for their turn on chains, in s an episode; 0 where they share none.</summary>
    public double WaitSeconds { get; init; }

    /// <summary>Mean length of each stage of an episode in s.</summary>
    public ImmutableArray<(string Stage, double Seconds)> Stages { get; init; } = [];

    private static readonly ImmutableArray<Metric<EpisodeReport>> AllStages =
        [.. MetricCatalog.OfEpisodes.Where(metric => metric.Stage.Length > 0)];

    /// <summary>Makes a run, of which only numbers of the whole are kept.</summary>
    /// <param name="asked">Quantities of delays that targets ask for.</param>
    public static ReplicationResult Make(
        RunKey key, SchemeRun run, ImmutableArray<Metric<LoadReport>> asked, CancellationToken cancellation)
    {
        var reports = new List<EpisodeReport>();
        run.EpisodeCompleted += reports.Add;
        var ledgers = run.Execute(cancellation);
        var last = reports.Where(report => report.Episode == run.Episodes);
        Measurement[] accuracy = last.Average(report => report.Accuracy) is { } share ? [new(Metrics.Accuracy, share)] : [];
        Measurement[] ofEpisodes =
        [
            .. accuracy,
            new(Metrics.Aggregated, reports.Average(Metrics.Aggregated.Of)),
            .. AllStages.Select(stage => new Measurement(stage, reports.Average(stage.Of))),
        ];
        return run.Load is { } load
            ? ReplicationResult.Finished(key, [.. ofEpisodes, .. Measurement.Of(LoadMetrics.All.Union(asked), load)]) with
            {
                Delays = [.. load.Delays.Select(delay => delay.TotalSeconds)],
                Ledgers = [.. ledgers],
                Activity = RunActivity.Count(run),
            }
            : ReplicationResult.Finished(
                key,
                [
                    .. ofEpisodes,
                    new(Metrics.Delay, reports.Average(report => report.Delay.Total.TotalSeconds)),
                    new(LoadMetrics.Throughput, reports.Count / (reports.Max(report => report.EndedAt) - SimTime.Zero).TotalSeconds),
                ]) with
            {
                Delays = [.. reports.Select(report => report.Delay.Total.TotalSeconds)],
                Ledgers = [.. ledgers],
                Activity = RunActivity.Count(run),
            };
    }

    /// <summary>What a finished run showed.</summary>
    public static PlanSample Of(ReplicationResult run)
    {
        double ValueOf(Metric metric) =>
            run.Measurements.Where(number => number.Metric == metric).Select(number => number.Value).FirstOrDefault() ?? double.NaN;
        var sample = new PlanSample(run.Delays, ValueOf(LoadMetrics.Throughput), ValueOf(Metrics.Accuracy))
        {
            Replication = run.Run.Replication,
            Updates = ValueOf(Metrics.Aggregated),
            HasLedgerProblem = run.Ledgers.Any(ledger => ledger.Kind is VerdictKind.NoProgress or VerdictKind.Diverged),
            Stages = [.. AllStages.Select(stage => (stage.Stage, ValueOf(stage)))],
        };
        return double.IsNaN(ValueOf(LoadMetrics.ChainsAtWork)) ? sample : sample with
        {
            Busy = [.. LoadMetrics.Busy.Select(ValueOf)],
            ChainsAtWork = ValueOf(LoadMetrics.ChainsAtWork),
            WaitSeconds = ValueOf(LoadMetrics.ChainWait) * ValueOf(LoadMetrics.PartsPerEpisode),
        };
    }
}
