using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The mean times and energies under lasting faults: after their onset, and over whole rotations.</summary>
/// <param name="onset">The last episode that the beginning of the faults can delay.</param>
/// <param name="asked">The episodes that the user asked for.</param>
internal sealed class RecoveredTimes(PlannedRun planned, int onset, int rotation, EpisodeReport[] asked)
{
    /// <summary>The episodes after the onset in which a chain works off its queue of transactions.</summary>
    private const int BacklogEpisodes = 2;

    private bool _hasTransactions;
    private Measurement[]? _means;
    private Recovery? _recovery;

    /// <summary>Takes the times from a run's own episodes, if it has a whole rotation after the onset.</summary>
    /// <returns>Null if the means of all episodes stay.</returns>
    public static RecoveredTimes? Find(PlannedRun planned, SchemeRun run, List<EpisodeReport> reports)
    {
        // The command stress judges every episode.
        var isStress = planned.Key.Swept.Any(swept => swept.Key.StartsWith("stress.", StringComparison.Ordinal));
        if (isStress || LastingFaults.FindRecovery(planned.Scenario, run, reports) is not var (onset, rotation))
        {
            return null;
        }

        var times = new RecoveredTimes(planned, onset, rotation, [.. reports])
        {
            _hasTransactions = run.Load is { Transactions: not null },
        };
        var spare = planned.Scenario.Settings.Episodes - Math.Max(onset, planned.WarmUpEpisodes);
        if (spare >= rotation && !times._hasTransactions)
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
            var (warmUp, timed) = (Math.Max(onset, planned.WarmUpEpisodes), rotation);
            if (_hasTransactions)
            {
                // Their latency is measured after the warm-up of the sites, which must therefore cover the onset.
                timed *= Rounding.Up((double)LastingFaults.TimedPerWarmUp * (warmUp + BacklogEpisodes) / rotation);
                warmUp = timed / LastingFaults.TimedPerWarmUp;
            }

            var change = new RunChange(warmUp + timed, world => world);
            var run = factory.WithoutTraining.Create(planned.Key.Replication, change: change);
            var reports = new List<EpisodeReport>();
            run.EpisodeCompleted += reports.Add;
            run.Execute(cancellation);
            Measure(run, reports, timed, isOwn: false);
        }

        var means = _means!.Concat(MeasureTimesToTargets()).ToDictionary(mean => (mean.Metric.Name, mean.Task));
        Measurement Replace(Measurement one) =>
            one.Episode is null ? means.GetValueOrDefault((one.Metric.Name, one.Task), one) : one;
        return result.WithMeasurements([.. result.Measurements.Select(Replace)]) with
        {
            Activity = result.Activity! with { Recovery = _recovery, EpisodesForAllTurns = null },
        };
    }

    /// <summary>Counts each episode under the faults with the mean time, whoever led it.</summary>
    private IEnumerable<Measurement> MeasureTimesToTargets()
    {
        var scenario = planned.Scenario;
        FaultSpec[] faults = [.. LastingFaults.List(scenario)];
        var delays = _means!.Where(mean => mean.Metric == Metrics.Delay)
            .ToDictionary(mean => mean.Task, mean => mean.Value);
        return AccuracyTarget.Measure(asked, scenario, GetSeconds);

        double GetSeconds(EpisodeReport report)
        {
            var isFaulty = faults.Any(fault => fault.MayBeOn(report.Episode, report.EndedAt, report.EndedAt));
            return (isFaulty ? delays.GetValueOrDefault($"{report.Task}") : null) ?? report.Delay.Total.TotalSeconds;
        }
    }

    private void Measure(SchemeRun run, List<EpisodeReport> reports, int timed, bool isOwn)
    {
        _means =
        [
            .. TaskMetrics.Collect(run, reports, warmUpEpisodes: reports.Max(report => report.Episode) - timed)
                .Where(one => one is { Episode: null, Metric: Metric<EpisodeReport> { HasMean: true } })
                .Where(one => TaskMetrics.DependsOnTimeouts(one.Metric)),
            .. _hasTransactions
                ? Measurement.Collect(LoadMetrics.All, run.Load!).Where(one => one.Metric.Unit == "s")
                : [],
        ];

        // In a rotation, the timeouts of the onset recur.
        var delays = _means.Where(mean => mean.Metric == Metrics.Delay && mean.Task.Length > 0);
        var oneOff = planned.Scenario.RotatesLeaders ? 0 : delays.Max(mean => reports
            .Where(report => onset - report.Episode is 0 or 1 && $"{report.Task}" == mean.Task)
            .Max(report => (double?)report.Delay.Total.TotalSeconds) - mean.Value);
        _recovery = new(timed, isOwn, delays.Max(mean => mean.Value) ?? 0, Math.Max(0, oneOff ?? 0));
    }
}
