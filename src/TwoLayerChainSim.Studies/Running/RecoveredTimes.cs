using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The mean times and energies under lasting faults: after their onset, and over whole rotations.</summary>
/// <param name="asked">The episodes that the user asked for.</param>
/// <param name="hasTransactions">True if single transactions have a latency, which needs a longer warm-up.</param>
internal sealed class RecoveredTimes(PlannedRun planned, EpisodeReport[] asked, bool hasTransactions)
{
    /// <summary>The episodes after the onset in which a chain works off its queue of transactions.</summary>
    private const int BacklogEpisodes = 2;

    /// <summary>Null as long as no run has had the faults of the long operation alone.</summary>
    private (int Onset, int Rotation)? _window;
    private Measurement[]? _means;
    private Recovery? _recovery;

    private ResolvedScenario Scenario => planned.Scenario;

    /// <summary>Takes the times from a run's own episodes, if it has a whole rotation after the onset.</summary>
    /// <returns>Null if the means of all episodes stay.</returns>
    public static RecoveredTimes? Find(PlannedRun planned, SchemeRun run, List<EpisodeReport> reports)
    {
        // The command stress judges every episode.
        var isStress = planned.Key.Swept.Any(swept => swept.Key.StartsWith("stress.", StringComparison.Ordinal));
        if (isStress || !LastingFaults.ListDue(planned.Scenario).Any() || !LastingFaults.CanRecover(run, reports))
        {
            return null;
        }

        var hasTransactions = run.Load is { Transactions: not null };
        var times = new RecoveredTimes(planned, [.. reports], hasTransactions);
        if (!LastingFaults.IsSettled(planned.Scenario, reports))
        {
            return times;
        }

        if (LastingFaults.FindRecovery(planned.Scenario, run, reports) is not var (onset, rotation))
        {
            return null;
        }

        times._window = (onset, rotation);
        var spare = planned.Scenario.Settings.Episodes - Math.Max(onset, planned.WarmUpEpisodes);
        if (spare >= rotation && !hasTransactions)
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
            MeasureLongerRun(factory.WithoutTraining, cancellation);
        }

        if (_means is null)
        {
            return result;
        }

        var means = _means.Concat(MeasureTimesToTargets()).ToDictionary(mean => (mean.Metric.Name, mean.Task));
        Measurement Replace(Measurement one) =>
            one.Episode is null ? means.GetValueOrDefault((one.Metric.Name, one.Task), one) : one;
        return result.WithMeasurements([.. result.Measurements.Select(Replace)]) with
        {
            Activity = result.Activity! with { Recovery = _recovery, EpisodesForAllTurns = null },
        };
    }

    /// <summary>Leaves the means unset if the lasting faults stop the chain, or its rotation is too long.</summary>
    private void MeasureLongerRun(RunFactory factory, CancellationToken cancellation)
    {
        var faults = _window is null ? LastingFaults.Settle(Scenario) : null;
        if (faults is not null)
        {
            var lastOnset = faults.ListLasting(factory.World.MecNodes).Max(fault => fault.FirstEpisode);
            var (start, first) = Execute(Math.Max(1, lastOnset));
            _window = LastingFaults.FindRecovery(Scenario, start, first);
        }

        if (_window is not var (onset, timed))
        {
            return;
        }

        var warmUp = Math.Max(onset, planned.WarmUpEpisodes);
        if (hasTransactions)
        {
            // Their latency is measured after the warm-up of the sites, which must therefore cover the onset.
            timed *= Rounding.Up((double)LastingFaults.TimedPerWarmUp * (warmUp + BacklogEpisodes) / timed);
            warmUp = timed / LastingFaults.TimedPerWarmUp;
        }

        var (run, reports) = Execute(warmUp + timed);
        Measure(run, reports, timed, isOwn: false);

        (SchemeRun Run, List<EpisodeReport> Reports) Execute(int episodes)
        {
            var change = new RunChange(episodes, world => world with { Faults = faults ?? world.Faults });
            var created = factory.Create(planned.Key.Replication, change: change);
            var completed = new List<EpisodeReport>();
            created.EpisodeCompleted += completed.Add;
            created.Execute(cancellation);
            return (created, completed);
        }
    }

    /// <summary>Counts each episode with all lasting faults, and none that ends, with the mean time.</summary>
    private IEnumerable<Measurement> MeasureTimesToTargets()
    {
        FaultSpec[] lasting = [.. LastingFaults.ListDue(Scenario)];
        FaultSpec[] ending = [.. Scenario.Settings.World.Faults.Faults.Where(fault => fault.Ends)];
        var delays = _means!.Where(mean => mean.Metric == Metrics.Delay)
            .ToDictionary(mean => mean.Task, mean => mean.Value);
        return AccuracyTarget.Measure(asked, Scenario, GetSeconds);

        double GetSeconds(EpisodeReport report)
        {
            bool IsOn(FaultSpec fault) =>
                fault.MayBeOn(report.Episode, report.EndedAt - report.Delay.Total, report.EndedAt);

            var isTypical = lasting.All(IsOn) && !ending.Any(IsOn);
            return (isTypical ? delays.GetValueOrDefault($"{report.Task}") : null) ?? report.Delay.Total.TotalSeconds;
        }
    }

    private void Measure(SchemeRun run, List<EpisodeReport> reports, int timed, bool isOwn)
    {
        _means =
        [
            .. TaskMetrics.Collect(run, reports, warmUpEpisodes: reports.Max(report => report.Episode) - timed)
                .Where(one => one is { Episode: null, Metric: Metric<EpisodeReport> { HasMean: true } })
                .Where(one => TaskMetrics.DependsOnTimeouts(one.Metric)),
            .. hasTransactions
                ? Measurement.Collect(LoadMetrics.All, run.Load!).Where(one => one.Metric.Unit == "s")
                : [],
        ];

        // In a rotation, the timeouts of the onset recur.
        var delays = _means.Where(mean => mean.Metric == Metrics.Delay && mean.Task.Length > 0);
        var oneOff = Scenario.RotatesLeaders ? 0 : delays.Max(mean => reports
            .Where(report => _window!.Value.Onset - report.Episode is 0 or 1 && $"{report.Task}" == mean.Task)
            .Max(report => (double?)report.Delay.Total.TotalSeconds) - mean.Value);
        _recovery = new(timed, isOwn, delays.Max(mean => mean.Value) ?? 0, Math.Max(0, oneOff ?? 0));
    }
}
