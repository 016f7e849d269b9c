using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The mean times of a run under lasting faults: after their onset, and over whole rotations.</summary>
/// <param name="onset">The episode in which the last of the faults begins.</param>
internal sealed class RecoveredTimes(PlannedRun planned, int onset, int rotation)
{
    private Measurement[]? _means;
    private Recovery? _recovery;

    /// <summary>Takes the times from a run's own episodes, if it has a whole rotation after the onset.</summary>
    /// <returns>Null if the means of all episodes stay.</returns>
    public static RecoveredTimes? Find(PlannedRun planned, SchemeRun run, List<EpisodeReport> reports)
    {
        var scenario = planned.Scenario;
        var rotation = LastingFaults.CountRotation(scenario);
        var onset = LastingFaults.List(scenario)
            .Max(fault => reports.FirstOrDefault(
                report => report.Episode >= fault.FirstEpisode && report.EndedAt > fault.Window.Start)?.Episode);

        // A total load has its own steady state, and stress judges every episode. A chain that stopped has no time.
        var isTimedElsewhere = scenario.Settings.World.Transactions.Total > 0
            || planned.Key.Swept.Any(swept => swept.Key.StartsWith("stress.", StringComparison.Ordinal));
        if (onset is null || run.World.MecChains.Count == 0 || isTimedElsewhere
            || rotation > LastingFaults.MaxRotation || reports[^1].Counts.Aggregated == 0)
        {
            return null;
        }

        var times = new RecoveredTimes(planned, onset.Value, rotation);
        var spare = scenario.Settings.Episodes - Math.Max(onset.Value, planned.WarmUpEpisodes);
        if (spare >= rotation)
        {
            times.Measure(run, reports, timed: spare - (spare % rotation), isOwn: true);
        }

        return times;
    }

    /// <summary>Replaces the means of a result, after a longer run without training if its own is too short.</summary>
    public ReplicationResult Apply(ReplicationResult result, RunFactory factory, CancellationToken cancellation)
    {
        if (_means is null)
        {
            var change = new RunChange(Math.Max(onset, planned.WarmUpEpisodes) + rotation, world => world);
            var run = factory.WithoutTraining.Create(planned.Key.Replication, change: change);
            var reports = new List<EpisodeReport>();
            run.EpisodeCompleted += reports.Add;
            run.Execute(cancellation);
            Measure(run, reports, timed: rotation, isOwn: false);
        }

        var means = _means!.ToDictionary(mean => (mean.Metric, mean.Task));
        Measurement Replace(Measurement one) =>
            one.Episode is null ? means.GetValueOrDefault((one.Metric, one.Task), one) : one;
        return result.WithMeasurements([.. result.Measurements.Select(Replace)]) with
        {
            Activity = result.Activity! with { Recovery = _recovery, EpisodesForAllTurns = null },
        };
    }

    private void Measure(SchemeRun run, List<EpisodeReport> reports, int timed, bool isOwn)
    {
        _means =
        [
            .. TaskMetrics.Collect(run, reports, warmUpEpisodes: reports.Max(report => report.Episode) - timed)
                .Where(one => one is { Episode: null, Metric: Metric<EpisodeReport> { Unit: "s", HasMean: true } }),
        ];

        // In a rotation, the timeouts of the onset recur.
        var delays = _means.Where(mean => mean.Metric == Metrics.Delay && mean.Task.Length > 0);
        var oneOff = planned.Scenario.RotatesLeaders ? 0 : delays.Max(mean => reports
            .Where(report => report.Episode == onset && $"{report.Task}" == mean.Task)
            .Max(report => (double?)report.Delay.Total.TotalSeconds) - mean.Value);
        _recovery = new(timed, isOwn, delays.Max(mean => mean.Value) ?? 0, Math.Max(0, oneOff ?? 0));
    }
}
