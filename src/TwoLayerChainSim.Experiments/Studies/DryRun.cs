using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Experiments.Studies.Planning;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>
/// All that happens before the first run, for the verb <c>run</c> and for those verbs of which the scenario has keys.
/// </summary>
internal static class DryRun
{
    /// <summary>Adds what a run would refuse to what reading found.</summary>
    public static ScenarioReadResult Check(ScenarioReadResult read)
    {
        try
        {
            read = OperatorQuestion.Expand(read);
        }
        catch (InputException exception) when (exception.Diagnostics.Count > 0)
        {
            return new(null, [.. exception.Diagnostics]);
        }

        if (read.Scenario is not { } scenario)
        {
            return read;
        }

        var runs = new List<PlannedRun>();
        var problems = Plans(scenario).SelectMany(plan => Problems(scenario, plan, runs)).Distinct().ToArray();
        ScenarioDiagnostic[] errors = [.. problems.Where(problem => problem.Severity == Severity.Error)];
        return errors.Length > 0
            ? new(null, [.. errors])
            : read with { Diagnostics = [.. WithoutEffect.Remarks(read, runs), .. problems] };
    }

    private static IEnumerable<Func<IReadOnlyList<PlannedRun>>> Plans(ResolvedScenario scenario)
    {
        yield return () => Study.OfScheme(scenario).Runs();
        if (HasKeysOf(scenario, "compare"))
        {
            yield return () => Comparison.Runs(scenario);
        }

        if (HasKeysOf(scenario, "map"))
        {
            yield return () => new MapStudy(scenario).Runs;
        }

        if (HasKeysOf(scenario, "plan"))
        {
            yield return () => new PlanStudy(scenario).Points;
        }

        if (HasKeysOf(scenario, "sweep"))
        {
            yield return () => new Study(scenario, Axis.OfSweep(scenario), scenario.Settings.Replications).Runs();
        }

        if (HasKeysOf(scenario, "stress"))
        {
            yield return () => new StressPlan(scenario).Runs;
        }
    }

    /// <summary>Whether a verb is asked for; the configuration of a result has every key, so there defaults say nothing.</summary>
    private static bool HasKeysOf(ResolvedScenario scenario, string verb)
    {
        var hasAll = scenario.Values.Count(value => value.Origin.Line > 0) > KeyBinder.KeysOfPeople;
        return scenario.Values.Any(value => value.Key.Section == verb && value.Origin != ValueOrigin.Default
            && !(hasAll && value.Value.Yaml == ResolvedScenario.Default[value.Key.Path].Value.Yaml));
    }

    /// <param name="runs">Takes the runs of the plan.</param>
    private static IReadOnlyList<ScenarioDiagnostic> Problems(
        ResolvedScenario scenario, Func<IReadOnlyList<PlannedRun>> plan, List<PlannedRun> runs)
    {
        try
        {
            var planned = plan();
            var prepared = Preparation.Of(scenario, planned);
            runs.AddRange(planned);
            return [.. prepared.Factories.Values.SelectMany(factory => factory.Warnings)];
        }
        catch (InputException exception) when (exception.Diagnostics.Count > 0)
        {
            return exception.Diagnostics;
        }
    }
}
