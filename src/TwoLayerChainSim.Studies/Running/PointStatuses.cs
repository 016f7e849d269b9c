using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.Crowdsensing;
using TwoLayerChainSim.Model.Schemes.World.Outages;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The one status of each design at each point of a study, from its finished runs.</summary>
internal sealed class PointStatuses
{
    /// <summary>The final episodes by which an attack is judged. Attackers may pause in the last one.</summary>
    public const int JudgedEpisodes = 5;

    private const double CertainBackdoor = 0.95;

    /// <summary>The mean share of excluded honest devices up to which a design's costs count in a ranking.</summary>
    private const double MaxExcludedHonest = 0.1;

    public static readonly Metric ExcludedHonest = MetricCatalog.Find("excluded_honest");

    private readonly Dictionary<string, DesignStatus> _byPoint;
    private readonly Dictionary<string, double> _gainsByExclusion;

    public PointStatuses(IEnumerable<PlannedRun> planned, IEnumerable<ReplicationResult> results)
    {
        var finished = results.Where(result => result.IsFinished).ToLookup(result => result.Run.Point);
        _byPoint = planned.Where(run => run.Trials is null).DistinctBy(run => run.Key.Point).ToDictionary(
            run => Locate(run.Key.Scheme, run.Key.Swept),
            run => Combine(finished[run.Key.Point].Select(result => Judge(result, run.Scenario))));
        _gainsByExclusion = finished.Where(runs => this[runs.First().Run] == DesignStatus.ExcludesHonest)
            .ToDictionary(runs => runs.Key, BoundGainByExclusion);
        Score = LearningScore.Choose(planned.Where(run => run.ReportsScores).Select(run => run.Scenario));
    }

    public LearningScore Score { get; }

    public DesignStatus this[RunKey run] => _byPoint.GetValueOrDefault(Locate(run.Scheme, run.Swept));

    /// <summary>Returns the worst status that at least half of some runs reach.</summary>
    public static DesignStatus Combine(IEnumerable<DesignStatus> runs) =>
        runs.Order().ToArray() is [_, ..] sorted ? sorted[sorted.Length / 2] : DesignStatus.Worked;

    /// <param name="scenario">The scenario of the run; null to judge only its ledgers and updates.</param>
    public static DesignStatus Judge(ReplicationResult run, ResolvedScenario? scenario = null)
    {
        var numbers = run.Measurements
            .Where(one => one.Metric == Metrics.Aggregated || LearningScore.IsScore(one.Metric))
            .ToLookup(one => one.Metric);
        var isIdle = numbers[Metrics.Aggregated].GroupBy(one => one.Task)
            .Any(task => 2 * task.Count(updates => updates.Value == 0) > task.Count());
        var isLocal = run.Ledgers.ToLookup(LedgerVerdicts.IsLocal);
        if (HasStopped(run.Ledgers, run.Activity?.Outages) || run.Activity is { StopsLater: true }
            || (isIdle && run.Ledgers.Any(ledger => ledger.Kind is VerdictKind.NoProgress or VerdictKind.Outvoted)))
        {
            return DesignStatus.Stopped;
        }

        var local = run.Activity?.Votes?.Sum(votes => votes.Captured);
        var global = run.Captured - local - run.Activity?.ForgedMeans;
        if (global > 0 || 2 * local > isLocal[true].Sum(ledger => ledger.Blocks)
            || isLocal[false].Any(ledger => ledger.Kind == VerdictKind.Diverged))
        {
            return DesignStatus.Captured;
        }

        var worked = MeasureExcludedHonest(run) > MaxExcludedHonest ? DesignStatus.ExcludesHonest : DesignStatus.Worked;
        return scenario?.Settings switch
        {
            _ when isIdle => DesignStatus.Idle,
            _ when run.Activity?.ModelFailure is { } failure => failure,
            null => worked,
            _ when IsGuessing(numbers, scenario) => DesignStatus.LearnedNothing,
            var settings when HasBackdoor(run, settings) => DesignStatus.Backdoored,
            { IsBaseline: true } => DesignStatus.Baseline,
            { Scheme: var scheme } when scheme == CrowdsensingFl.Entry.Name => DesignStatus.Untrained,

            // A user's rule may select few devices on purpose.
            { HasOwnJudgement: true } => DesignStatus.Worked,
            _ => worked,
        };
    }

    /// <summary>Returns whether a chain of sites or a server was at a standstill when a run ended.</summary>
    public static bool HasStopped(IEnumerable<ChainVerdict> ledgers, OutageReport? outages) =>
        outages is { HasServerStopped: true }
        || ledgers.Any(ledger => ledger.Kind == VerdictKind.NoProgress && !LedgerVerdicts.IsLocal(ledger));

    /// <summary>Returns the mean share of excluded honest devices; null for a design without reputations.</summary>
    public static double? MeasureExcludedHonest(ReplicationResult run) => ListExcludedHonest(run).Average();

    /// <summary>Returns whether a built-in model only guesses, or obeys a backdoor, in a judged episode.</summary>
    public static bool IsRuined(EpisodeReport report, ResolvedScenario scenario, BackdoorControl control)
    {
        var (score, settings) = (LearningScore.Choose(scenario), scenario.Settings);
        var guesses = score.Metric.Of(report) is { } value && score.IsGuessing(value, settings.World.Learning.Profile);
        return report.Episode > Math.Max(1, settings.Episodes - JudgedEpisodes)
            && (guesses || (report.BackdoorSuccess > CertainBackdoor && control.HasSucceededIn(report)));
    }

    /// <summary>Selects the values of a metric in the last episodes of each task.</summary>
    public static IEnumerable<Measurement> SelectLast(
        IEnumerable<Measurement> run, Metric metric, int episodes = JudgedEpisodes) => run
        .Where(number => number.Metric == metric)
        .GroupBy(number => number.Task)
        .SelectMany(task => task.OrderBy(number => number.Episode).TakeLast(episodes));

    public MetricTable Mark(MetricTable table) =>
        Score == table.Score && _byPoint.Values.All(status => status == DesignStatus.Worked)
            ? table
            : new(table.SweptKeys, Mark(table.Rows)) { Score = Score };

    public IEnumerable<MetricRow> Mark(IEnumerable<MetricRow> rows) =>
        from run in rows.GroupBy(row => row.Run)
        let status = this[run.Key]
        let gain = _gainsByExclusion.GetValueOrDefault(run.Key.Point, double.PositiveInfinity)
        from row in run
        select row with { Status = status, MaxGainByExclusion = gain };

    public SummaryRow[] Mark(IEnumerable<SummaryRow> rows) =>
    [
        .. from row in rows
           select row with { Status = _byPoint.GetValueOrDefault(Locate(row.Scheme, row.Swept)), Score = Score },
    ];

    private static IEnumerable<double?> ListExcludedHonest(ReplicationResult run) =>
        from one in run.Measurements
        where one.Episode is not null && one.Metric.Name == ExcludedHonest.Name
        select one.Value;

    /// <remarks>No cost grows faster than the messages of a vote, that is, with the square of the devices.</remarks>
    private static double BoundGainByExclusion(IEnumerable<ReplicationResult> runs) =>
        runs.SelectMany(ListExcludedHonest).Average(share => 1 / ((1 - share) * (1 - share))) ?? 1;

    private static bool IsGuessing(ILookup<Metric, Measurement> numbers, ResolvedScenario scenario)
    {
        var (score, learning) = (LearningScore.Choose(scenario), scenario.Settings.World.Learning);

        // An undefined accuracy means that the parameters overflowed.
        return learning.ProgramFacts is not { LoadsOwnData: true }
            && numbers[score.Metric].Any(one => one.Value is not null || learning.ProgramFacts is null)
            && score.IsGuessing(Measurement.GetFinal(numbers[score.Metric], score.Metric) ?? 0, learning.Profile);
    }

    /// <remarks>A clean model may give the attackers' label to many images by mistake.</remarks>
    private static bool HasBackdoor(ReplicationResult run, ScenarioSettings? settings) =>
        settings is { World.Attacks.MaliciousFraction: > 0 } && !SchemeCatalog.Find(settings.Scheme).IgnoresAttacks
        && Measurement.GetFinal(run.Measurements, Metrics.BackdoorSuccess)
            - (run.Activity?.Backdoor?.FinalCleanSuccess ?? 0) > settings.Stress.MaxBackdoorSuccess;

    /// <summary>Returns a text that is equal for a point's runs and its rows of summary.csv.</summary>
    public static string Locate(string design, IEnumerable<SweptValue> swept) =>
        $"{design} {string.Join(',', swept.OrderBy(value => value.Key, StringComparer.Ordinal))}";
}
