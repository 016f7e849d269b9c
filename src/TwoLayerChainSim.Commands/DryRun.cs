using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Stress.Suite;
using TwoLayerChainSim.Commands.Stress.Trials;
using TwoLayerChainSim.Commands.Sweep;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Warnings;

namespace TwoLayerChainSim.Commands;

/// <summary>
/// The checks of the command <c>validate</c>. It prepares, without running, the study of <c>run</c> and the study of
/// each other command for which the scenario sets a key.
/// </summary>
internal static class DryRun
{
    /// <summary>Adds the errors and warnings of preparing the studies to those of reading the scenario.</summary>
    public static ScenarioReadResult Check(ScenarioReadResult read)
    {
        try
        {
            // Expanding a question checks the keys again, but not the file.
            var aboutFile = read.Diagnostics.Where(diagnostic => diagnostic.Key.Length == 0);
            _ = read.Scenario is null ? [] : PlanGrowth.ListSteps(read.Scenario);
            read = OperatorQuestion.Expand(read);
            read = read with { Diagnostics = [.. aboutFile.Union(read.Diagnostics)] };
            read = read.Scenario is { } own ? read with { Scenario = SampleShares.Fit(own, [own]) } : read;
        }
        catch (InputException exception) when (exception.Diagnostics.Count > 0)
        {
            return new ScenarioReadResult(Scenario: null, [.. exception.Diagnostics]);
        }

        if (read.Scenario is not { } scenario)
        {
            return read;
        }

        var runs = new List<PlannedRun>();
        var problems = ListStudies(scenario)
            .SelectMany(planRuns => Prepare(scenario, planRuns, runs)).Distinct().ToArray();
        ScenarioDiagnostic[] errors = [.. problems.Where(problem => problem.Severity == Severity.Error)];
        if (errors.Length > 0)
        {
            return new ScenarioReadResult(Scenario: null, [.. errors]);
        }

        // A study without faults omits the warnings about fault tolerance, but validation gives them.
        var hasCommittees = InapplicableSettings.HaveCommittees(runs);
        var toleranceWarnings = read.Diagnostics.Where(diagnostic => diagnostic.IsOnlyForFaults && hasCommittees);
        var warnings = InapplicableSettings.FindWarnings(read, runs).Union(toleranceWarnings)
            .Union(runs.Select(run => run.Scenario).Distinct().SelectMany(IgnoredKeys.ListLeftToProgram));
        return read with { Diagnostics = [.. warnings, .. problems] };
    }

    private static IEnumerable<Func<IReadOnlyList<PlannedRun>>> ListStudies(ResolvedScenario scenario)
    {
        yield return () => Study.FromScenario(scenario).PlanRuns();
        if (scenario.Settings.Compare.Ablation)
        {
            yield return () => [.. new AblationStudy(scenario).Study.Runs];
        }
        else if (SetsKeyOf(scenario, "compare"))
        {
            yield return () => scenario.Settings.Compare.Axes.IsEmpty
                ? Comparison.Create(scenario).Runs
                : GridComparison.Create(scenario).Runs;
        }

        if (SetsKeyOf(scenario, "map"))
        {
            yield return () => new MapStudy(scenario).Runs;
        }

        if (SetsKeyOf(scenario, "plan"))
        {
            yield return () => new PlanStudy(scenario).Points;
        }

        if (SetsKeyOf(scenario, "sweep"))
        {
            yield return () => new Study(scenario, Axis.FromSweep(scenario), scenario.Settings.Replications).PlanRuns();
        }

        if (SetsKeyOf(scenario, "stress"))
        {
            yield return () => scenario.Settings.Stress.Suite == SuiteVersion.None
                ? new StressPlan(scenario).Runs
                : SuitePlan.ListRuns(new SuitePlan(scenario).Series);
        }
    }

    /// <summary>Returns true if the user set a key in a command's section.</summary>
    private static bool SetsKeyOf(ResolvedScenario scenario, string command) =>
        scenario.Values.Any(value => value.Key.Section == command && scenario.IsSet(value.Key.Path));

    /// <summary>Plans and prepares one study, and returns its errors or warnings.</summary>
    /// <param name="runs">The list to which the runs of a valid study are added.</param>
    private static IReadOnlyList<ScenarioDiagnostic> Prepare(
        ResolvedScenario scenario, Func<IReadOnlyList<PlannedRun>> planRuns, List<PlannedRun> runs)
    {
        try
        {
            var planned = planRuns();
            var prepared = Preparation.Create(scenario, planned, isDryRun: true);
            runs.AddRange(planned);
            return [.. prepared.Factories.Values.SelectMany(factory => factory.Warnings)];
        }
        catch (InputException exception) when (exception.Diagnostics.Count > 0)
        {
            return exception.Diagnostics;
        }
    }
}
