using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Answer;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Plan;

/// <summary>The command <c>plan</c> with a list of sites or devices: an ordinary search for each size.</summary>
/// <param name="steps">Each size with the scenario of its own question.</param>
internal sealed class GrowthExperiment(
    ResolvedScenario scenario, (GrowthStep Step, ResolvedScenario Scenario)[] steps, TimeProvider clock)
    : Experiment(scenario)
{
    private PlanStudy[] _studies = [];
    private GrowthRow[] _rows = [];

    public override IReadOnlyList<PlannedRun> Runs => [.. _studies.SelectMany(study => study.Prepared.Runs)];

    public override Legend Legend => field ??= Legend.OfLastVariant(Scenario);

    public override bool IsSearch => true;

    /// <remarks>The columns have the order of a run's values, from which its id is computed.</remarks>
    public override IReadOnlyList<string> SweptKeys =>
        [.. base.SweptKeys.Except([PlanGrowth.Column]), PlanVariation.Column, PlanGrowth.Column];

    /// <summary>Answers <c>--dry-run</c> with the expected runs and seconds of each size.</summary>
    public ResultTable Estimate(CancellationToken cancellation)
    {
        var work = (
            from size in steps
            let rows = new PlanExperiment(size.Scenario, clock).Predict(cancellation).Work
            select (size.Step, Runs: rows.Sum(row => row.Runs), Seconds: rows.Sum(row => row.Seconds))).ToArray();
        return ResultTable.Of(
            "runs", $"At most about {work.Sum(size => size.Runs)} runs",
            [
                new(PlanGrowth.Column, size => size.Step.Name),
                new("runs", size => size.Runs),
                new("core_seconds", size => size.Seconds),
            ],
            work);
    }

    public override Preparation Prepare(StudyRunner runner)
    {
        _studies = [.. steps.Select(size => new PlanStudy(runner.Introduce(size.Scenario), runner, size.Step.Name))];
        return runner.Prepare(Scenario, Runs);
    }

    public override (string Yaml, string RunIdPrefix) Identify(ResolvedScenario recorded) =>
        (StudyFacts.FormatConfig(recorded, "# Planned\n"), recorded.Configuration);

    public override bool Run(StudyRunner runner, Preparation prepared)
    {
        List<GrowthRow> rows = [];
        foreach (var (step, study) in steps.Select(size => size.Step).Zip(_studies))
        {
            runner.Progress.Report(new ExperimentProgress(rows.Count, steps.Length, step.Words));
            var result = rows.Any(row => row.Result.State.IsInterrupted)
                ? PlanResult.Create(study, new PlanState(study.Candidates(), Runs: 0) { IsInterrupted = true })
                : new PlanSession(study, clock).Run((_, _) => { });
            rows.Add(new GrowthRow(step, study, result));
        }

        _rows = [.. rows];
        return !rows.Any(row => row.Result.State.IsInterrupted);
    }

    public override StudyAnalysis Analyse(StudyResults results)
    {
        Array.ForEach(_rows, row => RecommendedScenario.Write(results.Folder, row.Study, row.Result));
        var answer = new GrowthAnswer(_rows);
        return new StudyAnalysis((_, _) => answer.BuildContent())
        {
            FoundRuns = [.. _rows.Select(row => row.Study.GetFirstRun(row.Shown))],
            BuildTables = content => content.Tables,
            AdjustFacts = facts => facts with
            {
                Verdicts = [.. answer.Verdicts, .. facts.Verdicts],
                AnswersQuestion = true,
                Title = facts.Title == Scenario.Name ? "A plan for growth" : facts.Title,
            },
        };
    }
}
