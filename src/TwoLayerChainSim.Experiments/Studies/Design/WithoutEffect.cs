using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Reading;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>What was written and changes nothing in the runs that a verb makes.</summary>
internal static class WithoutEffect
{
    /// <summary>What reading a scenario found about these runs, and the keys and faults that change none of them.</summary>
    public static IReadOnlyList<ScenarioDiagnostic> Remarks(ScenarioReadResult read, IReadOnlyCollection<PlannedRun> runs)
    {
        string[] schemes = [.. runs.Where(run => run.Trials is null).Select(run => run.Scenario.Settings.Scheme).Distinct()];
        ResolvedScenario[] points = [.. runs.Select(run => run.Scenario).Distinct()];
        return
        [
            .. read.Diagnostics.Where(diagnostic => diagnostic.Scheme is null || schemes.Contains(diagnostic.Scheme)),
            .. FaultWarnings.Of(read.Scenario!, schemes),
            .. IdleKeys(read.Scenario!, points),
            .. points.SelectMany(ProgramRules.WarnOfIgnoredKeys).Except(read.Diagnostics),
        ];
    }

    /// <summary>A warning for each key that somebody wrote and whose condition holds at no point of a study.</summary>
    private static IEnumerable<ScenarioDiagnostic> IdleKeys(ResolvedScenario scenario, IReadOnlyList<ResolvedScenario> points)
    {
        // Nobody writes half of all keys: this is the configuration that a result folder holds, which has every key.
        if (scenario.Values.Count(IsWritten) > scenario.Values.Length / 2)
        {
            return [];
        }

        var idle = new Dictionary<string, ResolvedValue>();
        foreach (var value in points.SelectMany(point => point.Values).Where(value => IsWritten(value) && value.Key.When.Text.Length > 0))
        {
            idle.TryAdd(value.Key.Path, value);
        }

        return
        [
            .. from value in idle.Values
               where !points.Any(value.Key.When.HoldsIn)
               let clauses = value.Key.When.Clauses
               let missing = clauses.Where(clause => !points.Any(clause.HoldsIn)).DefaultIfEmpty(clauses[0])
               select new ScenarioDiagnostic(
                   Severity.Warning, value.Origin, value.Key.Path,
                   $"has no effect here, only where {string.Join(" and ", missing)}"),
        ];
    }

    private static bool IsWritten(ResolvedValue value) => value.Origin != ValueOrigin.Default;
}
