using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Studies.Running.Faults;

/// <summary>The mean times and energies under lasting faults: after their onset, and over whole rotations.</summary>
/// <param name="asked">The episodes that the user asked for.</param>
/// <param name="hasTraces">True if the devices have traces, so that other episodes would meet other rates.</param>
/// <param name="hasTransactions">True if single transactions have a latency, which needs a longer warm-up.</param>
internal sealed class RecoveredTimes(PlannedRun planned, EpisodeReport[] asked, bool hasTraces, bool hasTransactions)
{
    /// <summary>The episodes after the onset in which a chain works off its queue of transactions.</summary>
    private const int BacklogEpisodes = 2;

    private static readonly Metric GlobalChain = MetricCatalog.Find("delay_gmuc");

    private readonly PassingFaults _passing = new(planned.Scenario, asked);

    /// <summary>The means of the long operation's episodes.</summary>
    private Measurement[] _means = [];

    private Measurement[] _latencies = [];

    /// <summary>Null before the means are measured.</summary>
    private Recovery? _recovery;

    private int _rotation;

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
    public static RecoveredTimes? Find(PlannedRun planned, EndedRun own)
    {
        if (IsStress(planned) || !RecoveryWindow.IsNeeded(planned.Scenario, own))
        {
            return null;
        }

        var hasTransactions = own.Run.Load is { Transactions: not null };
        var times = new RecoveredTimes(planned, [.. own.Reports], RecoveryWindow.HasTraces(own.Run), hasTransactions);
        if (!hasTransactions && RecoveryWindow.FindOwn(planned.Scenario, own, planned.WarmUpEpisodes) is { } window)
        {
            times.Measure(own, window, isOwn: true);
        }

        return times;
    }

    /// <summary>Replaces the means of a result, after a longer run if its own is too short.</summary>
    /// <param name="addProgress">Gets the share of <see cref="EstimateWork"/> that each added episode has done.</param>
    public ReplicationResult Apply(
        ReplicationResult result, RunFactory factory, Action<double> addProgress, CancellationToken cancellation)
    {
        if (_recovery is null && MeasureLongerRun(ChooseFactory(factory), addProgress, cancellation)
            is { HasStopped: true } longer)
        {
            return result with { Activity = AddStop(Scenario, result.Activity!, longer) };
        }

        EndedRun Execute(RunChange change) =>
            EndedRun.Execute(ChooseFactory(factory).Create(planned.Key.Replication, change: change), cancellation);
        EndedRun AvoidTimeouts(bool keepsOnsets)
        {
            var window = RecoveryWindow.AvoidTimeouts(Scenario, _passing, keepsOnsets);
            return Execute(new(window.LastEpisode, window.Apply));
        }

        var (lasting, latencies) = (hasTraces ? FollowTraces(AvoidTimeouts(keepsOnsets: false)) : _means, _latencies);
        var seconds = Select(lasting, Metrics.Delay).Max(mean => mean.Value) ?? 0;
        var cost = _passing.AreMet ? PassingCost.Simulate(Scenario, asked, _rotation, Execute) : null;
        if (cost is not null && hasTransactions)
        {
            // A latency is one mean over a whole run, so a longer run would dilute the cost.
            var ofAsked = _rotation == 1 ? cost : PassingCost.Simulate(Scenario, asked, rotation: 1, Execute);
            latencies = ofAsked.AddTo(latencies, (ended, _) => MeasureLatencies(ended.Run));
        }

        var means = (cost?.AddTo(lasting, MeasureUpTo) ?? lasting).Concat(latencies)
            .Concat(MeasureTimesToTargets(cost, () => AvoidTimeouts(keepsOnsets: true)))
            .ToDictionary(mean => (mean.Metric.Name, mean.Task));
        Measurement Replace(Measurement one) =>
            one.Episode is null ? means.GetValueOrDefault((one.Metric.Name, one.Task), one) : one;
        var elapsed =
            from one in result.Measurements
            where one.Episode is null
            let target = AccuracyTarget.FindByMetric(one.Metric.Name)
            where one.Metric == target?.Time
            select one with { Metric = target!.Elapsed };
        return result.WithMeasurements([.. result.Measurements.Select(Replace), .. elapsed]) with
        {
            Activity = result.Activity! with
            {
                Recovery = _recovery! with { Seconds = seconds },
                EpisodesForAllTurns = null,
            },
        };
    }

    /// <summary>The command stress judges every episode.</summary>
    public static bool IsStress(PlannedRun planned) =>
        planned.Key.Swept.Any(swept => swept.Key.StartsWith("stress.", StringComparison.Ordinal));

    /// <summary>The longer run trains only if it would otherwise assume whom the update check excludes.</summary>
    public static RunFactory ChooseFactory(RunFactory own) =>
        TrainingNeed.MayTrain(own.Scenario) && TrainingNeed.AssumesExclusions(own.WithoutTraining.Scenario)
            ? own
            : own.WithoutTraining;

    /// <summary>Notes a stop that only the longer run has reached, with what explains it.</summary>
    public static RunActivity AddStop(ResolvedScenario scenario, RunActivity own, EndedRun ended)
    {
        var (run, reports, _) = ended;
        var longer = RunActivity.Count(run, reports);
        return own with
        {
            StopsLater = true,
            SiteVotes = longer.SiteVotes,
            PartialStop = PartialStop.Find(run, reports, LearningScore.Choose(scenario)),
            Outages = longer.Outages is { } outages ? outages with { CatchUp = own.Outages?.CatchUp } : own.Outages,
            ShortTimeout = longer.ShortTimeout,
            ReachedLimit = longer.ReachedLimit,
        };
    }

    private EndedRun MeasureLongerRun(RunFactory factory, Action<double> addProgress, CancellationToken cancellation)
    {
        SchemeRun Create(RunChange change) => factory.Create(planned.Key.Replication, change: change);
        EndedRun Execute(RunChange change) => EndedRun.Execute(Create(change), cancellation);
        var window = Schedule(RecoveryWindow.Simulate(Scenario, _passing, Execute));
        var run = Create(new(window.LastEpisode, window.Apply));
        var workPerEpisode = EstimateWork(planned) / (run.Episodes * run.Tasks.Count);
        run.EpisodeCompleted += _ => addProgress(workPerEpisode);
        var longer = EndedRun.Execute(run, cancellation);
        Measure(longer, window, isOwn: false);
        return longer;
    }

    private RecoveryWindow Schedule(RecoveryWindow window)
    {
        // With fewer episodes than the user's, the mean would be less precise than asked.
        var warmUp = Math.Max(window.Onset, planned.WarmUpEpisodes);
        var timed = window.RoundUp(Scenario.Settings.Episodes - planned.WarmUpEpisodes);
        if (hasTransactions)
        {
            // The latency is one mean over the time after the warm-up of the sites, which must cover the onset.
            timed = Math.Max(timed, window.RoundUp(LastingFaults.TimedPerWarmUp * (warmUp + BacklogEpisodes)));
            warmUp = timed / LastingFaults.TimedPerWarmUp;
        }

        return window with { WarmUp = warmUp, LastEpisode = warmUp + timed };
    }

    /// <summary>Counts each episode in which all faulty leaders have failed with its time after the recovery.</summary>
    /// <param name="cost">Null if the user's episodes meet no passing fault.</param>
    /// <param name="avoidTimeouts">Runs the user's episodes without timeouts, if no mean stands for them.</param>
    private IEnumerable<Measurement> MeasureTimesToTargets(PassingCost? cost, Func<EndedRun> avoidTimeouts)
    {
        FaultSpec[] ofLeaders = [.. LastingFaults.ListOfSites(Scenario).Union(LastingFaults.ListOfDevices(Scenario))];
        var hasMeans = !hasTraces && ofLeaders.Length == LastingFaults.List(Scenario).Count();
        var dated = new Lazy<ILookup<(int, int), EpisodeReport>>(() => avoidTimeouts().Reports.ToLookup(Identify));
        var withCost = cost?.ShareVotes(_passing).ToDictionary(
            one => Identify(one.Report),
            one => one.ShareSeconds + (IsRecovered(one.Report)
                ? GetSeconds(ReplaceVote(one.Report))
                : GetSeconds(one.Report) - one.OwnSeconds));
        return AccuracyTarget.Measure(asked, Scenario, withCost is null
            ? Time
            : report => withCost.GetValueOrDefault(Identify(report), GetSeconds(report)));

        bool IsRecovered(EpisodeReport report) =>
            ofLeaders.Length > 0 && ofLeaders.All(fault => PassingFaults.Touches(fault, report));

        double Time(EpisodeReport report) => !IsRecovered(report) ? GetSeconds(report)
            : (hasMeans ? FindMean(Metrics.Delay, report) : null)
                ?? GetSeconds(ReplaceVote(dated.Value[Identify(report)].FirstOrDefault(report)));

        static double GetSeconds(EpisodeReport report) => report.Delay.Total.TotalSeconds;

        static (int, int) Identify(EpisodeReport report) => (report.Task, report.Episode);
    }

    /// <summary>Returns a metric's mean in the task of one of the user's episodes.</summary>
    private double? FindMean(Metric metric, EpisodeReport report) =>
        _means.FirstOrDefault(mean => mean.Metric == metric && mean.Task == $"{report.Task}").Value;

    /// <summary>Gives one of the user's episodes the mean time that the global chain takes.</summary>
    private EpisodeReport ReplaceVote(EpisodeReport report)
    {
        var (delay, effort) = (report.Delay, report.Effort);
        var seconds = FindMean(GlobalChain, report) ?? delay.GlobalChain.TotalSeconds;
        var joules = effort.WaitingWatts * (seconds - delay.GlobalChain.TotalSeconds);
        return report with
        {
            Delay = delay with { GlobalChain = SimDuration.FromSeconds(seconds) },
            Effort = effort with { DeviceEnergyJoules = effort.DeviceEnergyJoules + joules },
        };
    }

    /// <summary>Returns the means of episodes that meet the same traces with every protocol.</summary>
    private Measurement[] FollowTraces(EndedRun undisturbed)
    {
        var means = TaskMetrics.Collect(undisturbed.Run, undisturbed.Reports, planned.WarmUpEpisodes, ReplaceVote);
        return [.. means.Where(IsReplaced).UnionBy(_means, one => (one.Metric, one.Task))];
    }

    /// <summary>Spreads the times and energies up to an episode over the user's episodes.</summary>
    private IEnumerable<Measurement> MeasureUpTo(EndedRun ended, int last)
    {
        var warmUp = planned.WarmUpEpisodes;
        var factor = (double)(last - warmUp) / (Scenario.Settings.Episodes - warmUp);

        // A fast task's further episodes count, as they do in any mean.
        var end = ended.Reports.Where(report => report.Episode <= last).Max(report => report.EndedAt);
        EpisodeReport? Choose(EpisodeReport report) =>
            report.Episode <= last || report.EndedAt - report.Delay.Total < end ? report : null;
        return TaskMetrics.Collect(ended.Run, ended.Reports, warmUp, Choose).Where(IsReplaced)
            .Select(mean => mean with { Value = mean.Value * factor });
    }

    private IEnumerable<Measurement> MeasureLatencies(SchemeRun run) =>
        hasTransactions ? Measurement.Collect(LoadMetrics.All, run.Load!).Where(one => one.Metric.Unit == "s") : [];

    private static IEnumerable<Measurement> Select(Measurement[] means, Metric metric) =>
        means.Where(mean => mean.Metric == metric && mean.Task.Length > 0);

    public static bool IsReplaced(Measurement one) =>
        one is { Episode: null, Metric: Metric<EpisodeReport> { HasMean: true } }
        && TaskMetrics.DependsOnTimeouts(one.Metric);

    private void Measure(EndedRun ended, RecoveryWindow window, bool isOwn)
    {
        var (run, reports, _) = ended;
        _rotation = window.Rotation;
        var lastByTask = reports.Concat(run.Load?.TimedEpisodes ?? []).Concat(run.Load?.LaterEpisodes ?? [])
            .AggregateBy(report => report.Task, 0, (last, report) => Math.Max(last, report.Episode)).ToDictionary();
        _means = [.. TaskMetrics.Collect(run, reports, window.WarmUp, ChooseTimed).Where(IsReplaced)];
        _latencies = [.. MeasureLatencies(run)];

        // In a rotation, the timeouts of the onset recur.
        var hasElection = !Scenario.RotatesLeaders && LastingFaults.ListOfSites(Scenario).Any();
        var oneOff = !hasElection ? 0 : Select(_means, GlobalChain).Max(mean => reports
            .Where(report => report.Episode <= window.Onset && $"{report.Task}" == mean.Task)
            .Where(report => report.Counts.ViewChanges > 0)
            .Max(report => (double?)report.Delay.GlobalChain.TotalSeconds) - mean.Value);
        _recovery = new(window.LastEpisode - window.WarmUp, isOwn, Seconds: 0, Math.Max(0, oneOff ?? 0));

        EpisodeReport? ChooseTimed(EpisodeReport report)
        {
            // The further rotations of a fast task count too.
            var further = Math.Max(0, lastByTask[report.Task] - window.LastEpisode);
            return report.Episode <= window.LastEpisode + further - (further % window.Rotation) ? report : null;
        }
    }
}
