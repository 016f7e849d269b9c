using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.Chains.Loads;
using TwoLayerChainSim.Model.Schemes.World.Transactions;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>The results of one run on which the command <c>plan</c> evaluates its targets.</summary>
/// <param name="Delays">
/// The durations of the episodes in seconds. If tasks share MEC nodes, the episodes of the warm-up are left out.
/// </param>
/// <param name="EpisodesPerSecond">The throughput of all tasks together.</param>
/// <param name="Accuracy">The final accuracy, averaged over the tasks; NaN in a timing-only run.</param>
internal sealed record PlanSample(ImmutableArray<double> Delays, double EpisodesPerSecond, double Accuracy)
{
    /// <summary>The least time that is assumed for an episode, which takes none if all its sites are down.</summary>
    public const double MinPaceSeconds = 0.001;

    /// <summary>The replications that record their loads. A search may make thousands, which differ little.</summary>
    private const int RunsWithLoads = 5;

    /// <summary>The mean episode. For unequal tasks, it is that of the largest.</summary>
    public double MeanSeconds => Stages.Sum(stage => stage.Seconds);

    /// <summary>For unequal tasks, the <see cref="Delays"/> of each; otherwise empty.</summary>
    public ImmutableArray<ImmutableArray<double>> TaskDelays { get; init; } = [];

    /// <summary>False if an unequal task finished no episode while all were active.</summary>
    public bool IsEveryTaskTimed { get; init; } = true;

    /// <summary>True if the times were scaled from a run that was too short to settle.</summary>
    public bool IsScaled { get; private init; }

    public int Replication { get; init; }

    public DesignStatus Status { get; init; }

    public bool HasStopped => Status == DesignStatus.Stopped;

    /// <summary>The outcome of single background transactions; null without them.</summary>
    public TransactionReport? Transactions { get; init; }

    public bool IsOverloaded => Transactions is { IsOverloaded: true } && !HasStopped;

    /// <summary>True if the run meets no target, however short its episodes were.</summary>
    public bool HasFailed => Status.HasFailed() || IsOverloaded;

    /// <summary>True if the model only guesses or obeys a backdoor, which its accuracy need not show.</summary>
    public bool IsModelRuined { get; init; }

    /// <summary>The mean number of updates in a global model.</summary>
    public double Updates { get; init; }

    /// <summary>The devices of all tasks.</summary>
    public int Devices { get; init; }

    /// <summary>The mean number of them that take part in an episode; null if the run did not count them.</summary>
    public double? WorkingDevices { get; init; }

    /// <summary>True if each episode asks only a random share of the devices.</summary>
    public bool IsSampled { get; init; }

    /// <summary>True if a device would have worked for a larger budget.</summary>
    public bool IsLimitedByBudget { get; init; }

    /// <inheritdoc cref="RunActivity.Doubt"/>
    public ExclusionDoubt? Doubt { get; init; }

    /// <summary>Whether a ledger stalled or diverged.</summary>
    public bool HasLedgerProblem { get; init; }

    /// <summary>
    /// The utilisation of shared resources, indexed by <see cref="StationKind"/>; empty if tasks share none.
    /// </summary>
    public ImmutableArray<double> Busy { get; init; } = [];

    /// <summary>
    /// The time per episode that a task waits for shared chains, in seconds; 0 if tasks share nothing, and null if
    /// they share sites on which no chain has decided.
    /// </summary>
    public double? WaitSeconds { get; init; } = 0;

    /// <summary>The loads of the links and sites; null after the first replications.</summary>
    public NetworkLoads? Loads { get; init; }

    /// <summary>The mean duration of each stage of an episode, in seconds.</summary>
    public ImmutableArray<(DelayStage Stage, double Seconds)> Stages { get; init; } = [];

    /// <summary>The mean time until the last device of an episode has finished training, in seconds.</summary>
    public double TrainingSeconds => Stages.FirstOrDefault(stage => stage.Stage == DelayStage.Training).Seconds;

    /// <summary>Lists the loads of a candidate's first runs.</summary>
    public static IEnumerable<NetworkLoads> ListLoads(IEnumerable<PlanSample> samples) => samples
        .OrderBy(sample => sample.Replication).Select(sample => sample.Loads).OfType<NetworkLoads>()
        .Take(RunsWithLoads);

    public PlanSample OfTask(int task) => TaskDelays.IsEmpty ? this : this with { Delays = TaskDelays[task] };

    /// <summary>Corrects a brief run by the ratio between a full and a brief run of a similar deployment.</summary>
    public PlanSample Scale(PlanSample full, PlanSample brief)
    {
        ImmutableArray<double> ScaleTask(int task)
        {
            var ratio = full.OfTask(task).Delays.Average() / brief.OfTask(task).Delays.Average();
            return [.. OfTask(task).Delays.Select(delay => ratio * delay)];
        }

        ImmutableArray<ImmutableArray<double>> ofTasks = [.. TaskDelays.Select((_, task) => ScaleTask(task))];
        return this with
        {
            IsScaled = true,
            TaskDelays = ofTasks,
            Delays = ofTasks.IsEmpty ? ScaleTask(0) : [.. ofTasks.SelectMany(delays => delays)],
            Stages = [.. Stages.Select(one => (one.Stage, one.Seconds * full.MeanSeconds / brief.MeanSeconds))],
        };
    }

    /// <summary>Executes a run and returns its run-level measurements, without rows for single episodes.</summary>
    /// <param name="asked">
    /// The delay quantiles that the targets ask for. If tasks share MEC nodes, these are measured in addition to
    /// <c>LoadMetrics.All</c>.
    /// </param>
    /// <param name="isLengthened">True if the stages of a single task, too, are those after the warm-up.</param>
    public static ReplicationResult Execute(
        RunKey key, SchemeRun run, ImmutableArray<Metric<LoadReport>> asked, bool isLengthened,
        CancellationToken cancellation)
    {
        run.ReportsExtraEpisodes = isLengthened && run.Tasks.Count == 1;
        return Measure(key, EndedRun.Execute(run, cancellation), asked, isLengthened);
    }

    /// <inheritdoc cref="Execute"/>
    /// <param name="period">The episodes whose times and throughput count; null for all after the warm-up.</param>
    public static ReplicationResult Measure(
        RunKey key, EndedRun ended, ImmutableArray<Metric<LoadReport>> asked, bool isLengthened = false,
        List<EpisodeReport>? period = null)
    {
        var (run, reports, ledgers) = ended;
        var lastEpisodes = reports.Where(report => report.Episode == run.Episodes);
        var accuracy = new[] { Metrics.Accuracy, Metrics.BalancedAccuracy, Metrics.BackdoorSuccess }
            .Select(metric => new Measurement(metric, lastEpisodes.Average(metric.Of)))
            .Where(measurement => measurement.Value is not null);

        var timed = period ?? (run.Load is { TimedEpisodes: [_, ..] inWindow }
            ? [.. inWindow.Skip(run.Load.WarmUpEpisodes)]
            : reports[(isLengthened ? run.Load?.WarmUpEpisodes ?? 0 : 0)..]);
        var byTask = run.Load is { HasUnequalTasks: true } ? timed.ToLookup(report => report.Task) : null;

        // A task without an episode in the window has at least its first one.
        IEnumerable<EpisodeReport> ListTimed(int task) =>
            byTask![task].DefaultIfEmpty(reports.First(report => report.Task == task));
        var staged = byTask is null ? timed : ListTimed(run.LargestTask.Index);
        Measurement[] ofEpisodes =
        [
            .. accuracy,
            new(Metrics.Aggregated, reports.Average(Metrics.Aggregated.Of)),
            .. DelayStage.All.Select(stage => new Measurement(stage.Metric, staged.Average(stage.Metric.Of))),
            .. TaskMetrics.CountTimedEpisodes(run, timed),
        ];
        Measurement[] ofRun;
        IEnumerable<double> delays;

        // In a period, each task runs its episodes back to back.
        var periodSeconds = period?.Count / (byTask is null
            ? run.World.Options.Tasks / GetPace(timed)
            : run.Tasks.Select((_, task) => 1 / GetPace(ListTimed(task))).Sum());
        if (run.Load is { } load)
        {
            var during = period is null ? load : load with
            {
                Delays = [.. period.Select(report => report.Delay.Total).Order()],
                Length = SimDuration.FromSeconds(periodSeconds!.Value),
            };
            ofRun =
            [
                .. LoadMetrics.All.Union(asked).SelectMany(metric => Measurement.Collect(
                    [metric], LoadMetrics.OfDelays.Contains(metric) || asked.Contains(metric) ? during : load)),
            ];
            delays = byTask is null
                ? during.Delays.Select(delay => delay.TotalSeconds)
                : run.Tasks.SelectMany((_, task) => ListTimed(task), (_, report) => report.Delay.Total.TotalSeconds);
        }
        else
        {
            delays = (period ?? reports).Select(report => report.Delay.Total.TotalSeconds);
            var seconds = periodSeconds ?? (reports.Max(report => report.EndedAt) - SimTime.Zero).TotalSeconds;
            ofRun =
            [
                new Measurement(Metrics.Delay, delays.Average()),
                new Measurement(LoadMetrics.Throughput, delays.Count() / seconds),
            ];
        }

        return ReplicationResult.Finished(key, [.. ofEpisodes, .. ofRun]) with
        {
            Delays = [.. delays],
            Ledgers = [.. ledgers],
            Loads = RecordsLoads(key.Replication) ? run.NetworkLoad.Measure() : null,
            Activity = RunActivity.Count(run, reports) with
            {
                WorkingDevices = (isLengthened ? timed : reports).GroupBy(report => report.Task)
                    .Sum(task => task.Average(report => CountPhysical(report.Counts))),
            },
            Captured = reports.Sum(report => report.Counts.Captured),
        };

        static double GetPace(IEnumerable<EpisodeReport> episodes) =>
            Math.Max(MinPaceSeconds, episodes.Average(report => report.Delay.Total.TotalSeconds));

        double CountPhysical(EpisodeCounts counts) => counts.Selected - counts.SelectedMalicious
            + ((double)counts.SelectedMalicious / run.World.Options.Attacks.SybilIdentities);
    }

    /// <summary>Extracts the sample from the result of a finished run.</summary>
    /// <param name="scenario">The scenario of the run; null if its model need not be judged.</param>
    public static PlanSample FromResult(ReplicationResult run, ResolvedScenario? scenario = null)
    {
        double ValueOf(Metric metric) =>
            run.Measurements.Where(number => number.Metric == metric).Select(number => number.Value).FirstOrDefault()
                ?? double.NaN;

        // The delays of unequal tasks are stored one task after the other.
        int[] counts =
        [
            .. run.Measurements.Where(one => one.Metric == TaskMetrics.TimedEpisodes)
                .OrderBy(one => int.Parse(one.Task, CultureInfo.InvariantCulture)).Select(one => (int)one.Value!),
        ];
        var end = 0;
        var sample = new PlanSample(run.Delays, ValueOf(LoadMetrics.Throughput), ValueOf(Metrics.Accuracy))
        {
            TaskDelays = [.. counts.Select(count => run.Delays[end..(end += Math.Max(1, count))])],
            IsEveryTaskTimed = !counts.Contains(0),
            Replication = run.Run.Replication,
            Loads = run.Loads,
            Transactions = run.Activity?.Transactions,
            Status = PointStatuses.Judge(run),
            IsModelRuined =
                PointStatuses.Judge(run, scenario) is DesignStatus.LearnedNothing or DesignStatus.Backdoored,
            Updates = ValueOf(Metrics.Aggregated),
            Devices = scenario?.Settings.World.DeviceCount ?? run.Activity?.Devices ?? 0,
            IsSampled = scenario?.Settings.World.Collection.Sample < 1,
            WorkingDevices = run.Activity?.WorkingDevices,
            Doubt = run.Activity?.Doubt,
            IsLimitedByBudget = run.Activity?.Pay?.Refusals.Keys.Any(
                refusal => refusal is Refusal.NotHired or Refusal.SmallBudget or Refusal.SmallMiningBudget) == true,
            HasLedgerProblem = run.Ledgers.Any(ledger => ledger.Kind is VerdictKind.NoProgress or VerdictKind.Diverged),
            Stages = [.. DelayStage.All.Select(stage => (stage, stage.Measure(metric => ValueOf(metric))))],
        };
        var hasSharedChains = !double.IsNaN(ValueOf(LoadMetrics.ChainsAtWork));

        // ChainWait is the wait for one chain decision, and PartsPerEpisode the decisions that an episode needs.
        var wait = ValueOf(LoadMetrics.ChainWait) * ValueOf(LoadMetrics.PartsPerEpisode);
        return !hasSharedChains ? sample : sample with
        {
            Busy = [.. LoadMetrics.Busy.Select(ValueOf)],
            WaitSeconds = double.IsNaN(wait) ? null : wait,
        };
    }

    /// <remarks>A candidate beyond the search's first guess has only the runs of its trial.</remarks>
    private static bool RecordsLoads(int replication) =>
        replication is < RunsWithLoads or (>= PlanSearch.Batch and < PlanSearch.Batch + RunsWithLoads);
}
