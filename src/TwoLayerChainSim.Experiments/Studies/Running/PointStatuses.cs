using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Crowdsensing;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>The one status of each design at each point of a study, from its finished runs.</summary>
internal sealed class PointStatuses
{
    /// <summary>The accuracy above that of guessing which a model must reach.</summary>
    private const double ChanceMargin = 0.03;

    /// <summary>The final episodes by which an attack is judged. Attackers may pause in the last one.</summary>
    public const int JudgedEpisodes = 5;

    private const double CertainBackdoor = 0.95;
    private const int DigitClasses = 10;

    private readonly Dictionary<string, DesignStatus> _byPoint;

    public PointStatuses(IEnumerable<PlannedRun> planned, IEnumerable<ReplicationResult> results)
    {
        var finished = results.Where(result => result.IsFinished).ToLookup(result => result.Run.Point);
        _byPoint = planned.Where(run => run.Trials is null).DistinctBy(run => run.Key.Point).ToDictionary(
            run => Locate(run.Key.Scheme, run.Key.Swept),
            run => Combine(finished[run.Key.Point].Select(result => Judge(result, run.Scenario.Settings))));
    }

    public DesignStatus this[RunKey run] => _byPoint.GetValueOrDefault(Locate(run.Scheme, run.Swept));

    /// <summary>Returns the worst status that at least half of some runs reach.</summary>
    public static DesignStatus Combine(IEnumerable<DesignStatus> runs) =>
        runs.Order().ToArray() is [_, ..] sorted ? sorted[sorted.Length / 2] : DesignStatus.Worked;

    /// <param name="settings">The settings of the run; null to judge only its ledgers and updates.</param>
    public static DesignStatus Judge(ReplicationResult run, ScenarioSettings? settings = null)
    {
        var numbers = run.Measurements.Where(one => one.Metric == Metrics.Aggregated || one.Metric == Metrics.Accuracy)
            .ToLookup(one => one.Metric);
        var isIdle = numbers[Metrics.Aggregated].GroupBy(one => one.Task)
            .Any(task => 2 * task.Count(updates => updates.Value == 0) > task.Count());
        var isLocal = run.Ledgers.ToLookup(LedgerVerdicts.IsLocal);
        if (isLocal[false].Any(ledger => ledger.Kind == VerdictKind.NoProgress)
            || (isIdle && run.Ledgers.Any(ledger => ledger.Kind is VerdictKind.NoProgress or VerdictKind.Outvoted)))
        {
            return DesignStatus.Stopped;
        }

        // Both are null for earlier releases, which did not count the captures of single sites apart.
        var local = run.Activity?.Votes?.Sum(votes => votes.Captured);
        var global = run.Captured - local - run.Activity?.ForgedMeans;
        if (global > 0 || 2 * local > isLocal[true].Sum(ledger => ledger.Blocks)
            || isLocal[false].Any(ledger => ledger.Kind == VerdictKind.Diverged))
        {
            return DesignStatus.Captured;
        }

        // An undefined accuracy means that the parameters overflowed.
        var program = settings?.World.Learning.ProgramFacts;
        var isGuessing = settings is not null && program is not { LoadsOwnData: true }
            && numbers[Metrics.Accuracy].Any(one => one.Value is not null || program is null)
            && (Measurement.GetFinal(numbers[Metrics.Accuracy], Metrics.Accuracy) ?? 0)
                <= (1.0 / (program?.Data?.Train.ClassCount ?? DigitClasses)) + ChanceMargin;
        return isIdle ? DesignStatus.Idle
            : isGuessing ? DesignStatus.LearnedNothing
            : HasBackdoor(run, settings) ? DesignStatus.Backdoored
            : settings?.Scheme == CrowdsensingFl.Entry.Name ? DesignStatus.Untrained
            : DesignStatus.Worked;
    }

    /// <summary>Returns whether a built-in model only guesses, or obeys a backdoor, in a judged episode.</summary>
    public static bool IsRuined(EpisodeReport report, int episodes) =>
        report.Episode > Math.Max(1, episodes - JudgedEpisodes)
        && (report.Accuracy <= (1.0 / DigitClasses) + ChanceMargin
            || Metrics.BackdoorSuccess.Of(report) > CertainBackdoor);

    public MetricTable Mark(MetricTable table) => _byPoint.Values.All(status => status == DesignStatus.Worked)
        ? table
        : new(table.SweptKeys, Mark(table.Rows));

    public IEnumerable<MetricRow> Mark(IEnumerable<MetricRow> rows) =>
        from run in rows.GroupBy(row => row.Run)
        let status = this[run.Key]
        from row in run
        select row with { Status = status };

    public SummaryRow[] Mark(IEnumerable<SummaryRow> rows) =>
        [.. rows.Select(row => row with { Status = _byPoint.GetValueOrDefault(Locate(row.Scheme, row.Swept)) })];

    /// <remarks>Without attackers, a weak model may give their label to many images by mistake.</remarks>
    private static bool HasBackdoor(ReplicationResult run, ScenarioSettings? settings) =>
        settings is { World.Attacks.MaliciousFraction: > 0 } && !SchemeCatalog.Find(settings.Scheme).IgnoresAttacks
        && Measurement.GetFinal(run.Measurements, Metrics.BackdoorSuccess) > settings.Stress.MaxBackdoorSuccess;

    private static string Locate(string design, IEnumerable<SweptValue> swept) =>
        $"{design} {string.Join(',', swept.OrderBy(value => value.Key, StringComparer.Ordinal))}";
}
