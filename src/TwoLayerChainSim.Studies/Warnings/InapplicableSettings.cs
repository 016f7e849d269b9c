using TwoLayerChainSim.Scenarios.Validation;
using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Studies.Warnings;

/// <summary>Warnings about settings that the user wrote but that affect none of a command's runs.</summary>
internal static class InapplicableSettings
{
    /// <summary>
    /// Returns the scenario's diagnostics that concern these runs, and warnings about faults, too few updates and
    /// ineffective keys.
    /// </summary>
    public static IReadOnlyList<ScenarioDiagnostic> FindWarnings(
        ScenarioReadResult read, IReadOnlyCollection<PlannedRun> runs)
    {
        string[] schemes =
            [.. runs.Where(run => run.Trials is null).Select(run => run.Scenario.Settings.Scheme).Distinct()];
        ResolvedScenario[] points = [.. runs.Select(run => run.Scenario).Distinct()];
        var ignored = new IgnoredKeys(read.Scenario!, points)
        {
            HasDelayCurves = runs.Any(run => run.Purpose == RunPurpose.Delay),
            SearchesAttacks = runs.Any(run => run.StopsWhenRuined),
            TrialPoints = runs.Where(run => run.Trials is not null).Select(run => run.Scenario).ToHashSet(),
        };

        var injectsFaults = runs.Any(run => run.Trials is not null)
            || runs.Where(run => !run.IsAside).Any(run =>
                run.Scenario.Settings.World is { Faults.Faults.Length: > 0 } or { Attacks.MaliciousMecNodes: > 0 });
        bool IsRelevant(ScenarioDiagnostic diagnostic) =>
            (diagnostic.Scheme is null || schemes.Contains(diagnostic.Scheme))
            && ((injectsFaults && HaveCommittees(runs)) || !diagnostic.IsOnlyForFaults);
        return
        [
            .. read.Diagnostics.Where(IsRelevant),
            .. FaultWarnings.Collect(read.Scenario!, schemes),
            .. UpdateCountWarnings.Collect(runs.Where(run => run.ReportsScores).Select(run => run.Scenario).Distinct()),
            .. ignored.ListUnread(),
            .. ignored.ListInactive(),
        ];
    }

    /// <summary>Returns whether any run has a committee, to which the bound of Byzantine agreement applies.</summary>
    public static bool HaveCommittees(IEnumerable<PlannedRun> runs) => runs.Any(run =>
        run.Trials is not null || !SchemeCatalog.Find(run.Scenario.Settings.Scheme).Committees.IsEmpty);
}
