using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>Warnings about settings that the user wrote but that affect none of a command's runs.</summary>
internal static class InapplicableSettings
{
    /// <summary>
    /// Returns the scenario's diagnostics that concern these runs, and warnings about corrections of the model,
    /// faults, too few updates and ineffective keys.
    /// </summary>
    public static IReadOnlyList<ScenarioDiagnostic> FindWarnings(
        ScenarioReadResult read, IReadOnlyCollection<PlannedRun> runs)
    {
        string[] schemes =
            [.. runs.Where(run => run.Trials is null).Select(run => run.Scenario.Settings.Scheme).Distinct()];
        ResolvedScenario[] points = [.. runs.Select(run => run.Scenario).Distinct()];
        var ignored = new IgnoredKeys(read.Scenario!, points)
        {
            TrialPoints = runs.Where(run => run.Trials is not null).Select(run => run.Scenario).ToHashSet(),
        };

        var injectsFaults = runs.Any(run => run.Trials is not null)
            || points.Any(point =>
                point.Settings.World is { Faults.Faults.Length: > 0 } or { Attacks.MaliciousMecNodes: > 0 });
        bool IsRelevant(ScenarioDiagnostic diagnostic) =>
            (diagnostic.Scheme is null || schemes.Contains(diagnostic.Scheme))
            && ((injectsFaults && HaveCommittees(runs)) || !diagnostic.IsOnlyForFaults);
        return
        [
            .. read.Diagnostics.Where(IsRelevant),
            .. ModelRevision.WarnOfCorrections(read.Scenario!, points),
            .. FaultWarnings.Collect(read.Scenario!, schemes),
            .. UpdateCountWarnings.Collect(runs.Where(run => run.Trains).Select(run => run.Scenario).Distinct()),
            .. ignored.ListUnread(),
            .. ignored.ListInactive(),
            .. WarnOfReplacedPartition(read.Scenario!, points),
        ];
    }

    /// <summary>Returns whether any run has a committee, to which the bound of Byzantine agreement applies.</summary>
    public static bool HaveCommittees(IEnumerable<PlannedRun> runs) => runs.Any(run =>
        run.Trials is not null || !SchemeCatalog.Find(run.Scenario.Settings.Scheme).Committees.IsEmpty);

    /// <summary>Warns if the user asks for IID data, but the command <c>compare</c> uses another split.</summary>
    private static IEnumerable<ScenarioDiagnostic> WarnOfReplacedPartition(
        ResolvedScenario scenario, IReadOnlyList<ResolvedScenario> points)
    {
        const string Key = "learning.partition";
        var settings = scenario.Settings;
        var asksForIid = scenario.IsChosen(scenario[Key]) && settings.World.Learning.Partition == PartitionKind.Iid;
        var isReplaced = settings.Compare.Partition != PartitionKind.Iid
            && points.Any(point => point.Settings.World.Learning.Partition == settings.Compare.Partition);
        if (asksForIid && isReplaced)
        {
            yield return new ScenarioDiagnostic(
                Severity.Warning, scenario[Key].Origin, Key,
                "compare.partition replaces iid in this comparison; set compare.partition=iid to keep it");
        }
    }
}
