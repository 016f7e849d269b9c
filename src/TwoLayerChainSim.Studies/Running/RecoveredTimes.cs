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

    private static readonly Metric GlobalChain = MetricCatalog.Find("delay_gmuc");

    private Measurement[]? _means;
    private Recovery? _recovery;

    private ResolvedScenario Scenario => planned.Scenario;

    /// <summary>Estimates the processor seconds of a rotation that the asked episodes cannot hold.</summary>
    public static double EstimateWork(PlannedRun planned)
    {
        var scenario = planned.Scenario;
        if (planned.Trials is not null || IsStress(planned) || scenario.Settings.World.Transactions.Total > 0
            || !LastingFaults.AreNoticed(scenario))
        {
            return 0;
        }

        var rotations = (double)LastingFaults.CountRotation(scenario) / scenario.Settings.Episodes;
        return rotations > 1 ? rotations * (planned.Size with { TrainedSamples = 0 }).Seconds : 0;
    }

    /// <summary>Takes the times from a run's own episodes, if it has a whole rotation after the onset.</summary>
    /// <returns>Null if the means of all episodes stay.</returns>
    public static RecoveredTimes? Find(PlannedRun planned, SchemeRun run, List<EpisodeReport> reports)
    {
        if (IsStress(planned) || !RecoveryWindow.IsNeeded(planned.Scenario, run, reports))
        {
            return null;
        }

        var hasTransactions = run.Load is { Transactions: not null };
        var times = new RecoveredTimes(planned, [.. reports], hasTransactions);
        var (scenario, warmUp) = (planned.Scenario, planned.WarmUpEpisodes);
        if (!hasTransactions && RecoveryWindow.FindOwn(scenario, run, reports, warmUp) is { } own)
        {
            times.Measure(run, reports, own.Onset, own.CountTimed(scenario, warmUp), isOwn: true);
        }

        return times;
    }

    /// <summary>Replaces the means of a result, after a longer run if its own is too short.</summary>
    /// <param name="addProgress">Gets the share of <see cref="EstimateWork"/> that each added episode has done.</param>
    public ReplicationResult Apply(
        ReplicationResult result, RunFactory factory, Action<double> addProgress, CancellationToken cancellation)
    {
        if (_means is null)
        {
            var (run, reports, ledgers) = MeasureLongerRun(ChooseFactory(factory), addProgress, cancellation);
            if (PointStatuses.HasStopped(ledgers, run.World.Outages.Report))
            {
                return result with { Activity = AddStop(result.Activity!, run, reports) };
            }
        }

        var means = _means!.Concat(MeasureTimesToTargets()).ToDictionary(mean => (mean.Metric.Name, mean.Task));
        Measurement Replace(Measurement one) =>
            one.Episode is null ? means.GetValueOrDefault((one.Metric.Name, one.Task), one) : one;
        return result.WithMeasurements([.. result.Measurements.Select(Replace)]) with
        {
            Activity = result.Activity! with { Recovery = _recovery, EpisodesForAllTurns = null },
        };
    }

    /// <summary>The command stress judges every episode.</summary>
    private static bool IsStress(PlannedRun planned) =>
        planned.Key.Swept.Any(swept => swept.Key.StartsWith("stress.", StringComparison.Ordinal));

    /// <summary>The longer run trains only if it would otherwise assume whom the update check excludes.</summary>
    private static RunFactory ChooseFactory(RunFactory own) =>
        TrainingNeed.MayTrain(own.Scenario) && TrainingNeed.AssumesExclusions(own.WithoutTraining.Scenario)
            ? own
            : own.WithoutTraining;

    /// <summary>Notes a stop that only the longer run has reached, with what explains it.</summary>
    private RunActivity AddStop(RunActivity own, SchemeRun run, List<EpisodeReport> reports)
    {
        var longer = RunActivity.Count(run, reports);
        return own with
        {
            StopsLater = true,
            SiteVotes = longer.SiteVotes,
            PartialStop = PartialStop.Find(run, reports, LearningScore.Choose(Scenario)),
            Outages = longer.Outages is { } outages ? outages with { CatchUp = own.Outages?.CatchUp } : own.Outages,
            ShortTimeout = longer.ShortTimeout,
            ReachedLimit = longer.ReachedLimit,
        };
    }

    private EndedRun MeasureLongerRun(RunFactory factory, Action<double> addProgress, CancellationToken cancellation)
    {
        SchemeRun Create(RunChange change) => factory.Create(planned.Key.Replication, change: change);
        var window = RecoveryWindow.Simulate(Scenario, change => EndedRun.Execute(Create(change), cancellation));
        var warmUp = Math.Max(window.Onset, planned.WarmUpEpisodes);

        // With fewer episodes than the user's, the mean would be less precise than asked.
        var least = Scenario.Settings.Episodes - planned.WarmUpEpisodes;

        // The latency of transactions is measured after the warm-up of the sites, which must therefore cover the onset.
        least = Math.Max(least, hasTransactions ? LastingFaults.TimedPerWarmUp * (warmUp + BacklogEpisodes) : 1);
        var timed = window.Rotation * Rounding.Up((double)least / window.Rotation);
        warmUp = hasTransactions ? timed / LastingFaults.TimedPerWarmUp : warmUp;

        var run = Create(new(warmUp + timed, window.AddOtherFaults(Scenario, asked, warmUp, timed).Apply));
        var workPerEpisode = EstimateWork(planned) / (run.Episodes * run.Tasks.Count);
        run.EpisodeCompleted += _ => addProgress(workPerEpisode);
        var longer = EndedRun.Execute(run, cancellation);
        Measure(run, longer.Reports, window.Onset, timed, isOwn: false);
        return longer;
    }

    /// <summary>Counts each episode that has all lasting faults with the mean time, if leaders take turns.</summary>
    /// <remarks>The episodes of a lasting leader are typical, and a training pays for an election in them.</remarks>
    private IEnumerable<Measurement> MeasureTimesToTargets()
    {
        // The mean stands for no episode if another fault comes or goes.
        FaultSpec[] lasting = [.. LastingFaults.List(Scenario)];
        var isUneven = LastingFaults.ListPassing(Scenario).Any(fault => asked.Any(report => MayHit(fault, report)))
            || Scenario.Settings.World.Faults.Faults.Except(lasting)
                .Any(fault => asked.DistinctBy(report => RecoveryWindow.IsOn(fault, report)).Count() > 1);
        if (isUneven || !Scenario.RotatesLeaders)
        {
            return [];
        }

        var delays = _means!.Where(mean => mean.Metric == Metrics.Delay)
            .ToDictionary(mean => mean.Task, mean => mean.Value);
        return AccuracyTarget.Measure(asked, Scenario, GetSeconds);

        double GetSeconds(EpisodeReport report)
        {
            var isTypical = lasting.All(fault => MayHit(fault, report));
            return (isTypical ? delays.GetValueOrDefault($"{report.Task}") : null) ?? report.Delay.Total.TotalSeconds;
        }

        static bool MayHit(FaultSpec fault, EpisodeReport report) =>
            fault.MayBeOn(report.Episode, report.EndedAt - report.Delay.Total, report.EndedAt);
    }

    private void Measure(SchemeRun run, List<EpisodeReport> reports, int onset, int timed, bool isOwn)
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

        // In a rotation, the timeouts of the onset recur. The other stages may differ because of other faults.
        var oneOff = Scenario.RotatesLeaders ? 0 : ListMeans(GlobalChain).Max(mean => reports
            .Where(report => onset - report.Episode is 0 or 1 && $"{report.Task}" == mean.Task)
            .Max(report => (double?)report.Delay.GlobalChain.TotalSeconds) - mean.Value);
        _recovery = new(
            timed, isOwn, ListMeans(Metrics.Delay).Max(mean => mean.Value) ?? 0, Math.Max(0, oneOff ?? 0));

        IEnumerable<Measurement> ListMeans(Metric metric) =>
            _means.Where(mean => mean.Metric == metric && mean.Task.Length > 0);
    }
}
