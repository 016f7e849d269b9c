using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Answer;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Plan;

/// <summary>The command <c>plan</c>: finds the cheapest configuration that meets the targets of a scenario.</summary>
/// <param name="clock">The wall clock, for progress and forecasts. No result depends on it.</param>
internal sealed class PlanExperiment(ResolvedScenario scenario, TimeProvider clock) : Experiment(scenario)
{
    // The usual and the maximum time that Estimate spends on trial runs.
    private static readonly TimeSpan TrialTime = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxTrialTime = TimeSpan.FromSeconds(5);

    private PlanStudy? _study;
    private PlanResult? _result;

    /// <summary>The time after which the caller will cancel. It only caps the forecast of the time left.</summary>
    public TimeSpan TimeLimit { get; init; } = Timeout.InfiniteTimeSpan;

    public override IReadOnlyList<PlannedRun> Runs => Study.Points;

    public override Legend Legend => field ??= Legend.OfLastVariant(Scenario);

    public override bool IsSearch => true;

    public override IReadOnlyList<string> SweptKeys =>
        IsOperatorQuestion ? [.. base.SweptKeys, PlanVariation.Column] : base.SweptKeys;

    private PlanStudy Study => _study ??= new PlanStudy(Scenario);

    private Vocabulary Vocabulary =>
        field ??= Vocabulary.Choose([.. Study.Points.Select(point => point.Scenario.Settings)]);

    private bool IsOperatorQuestion => OperatorQuestion.IsAsked(Scenario);

    /// <summary>Answers <c>--dry-run</c> with at most a few short runs. It writes no file and trains nothing.</summary>
    /// <returns>
    /// The sentences of the answer that need no search, and a table of each candidate's expected runs and seconds.
    /// </returns>
    public (ImmutableArray<string> Known, ResultTable Work) Estimate(CancellationToken cancellation)
    {
        var (study, beforehand, work) = Predict(cancellation);
        var known = new PlanSetup(study, beforehand).Announce();
        return ([.. known.Select(Vocabulary.Reword)], new PlanTables(study, beforehand.State).Work(work));
    }

    public (PlanStudy Study, PlanResult Beforehand, ImmutableArray<(PlanCandidate Row, int Runs, double? Seconds)> Work)
        Predict(CancellationToken cancellation)
    {
        using var trial = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var study = new PlanStudy(Scenario, new StudyRunner(cancellation: trial.Token) { IsDryRun = true });
        var session = new PlanSession(study, clock);
        trial.CancelAfter(MaxTrialTime);
        var trialTime = !study.HasTargets || study.Points.Any(point => point.ReportsScores) ? TimeSpan.Zero : TrialTime;
        return (study, session.Beforehand, session.Estimate(trialTime));
    }

    public override Preparation Prepare(StudyRunner runner)
    {
        _study = new PlanStudy(runner.Introduce(Scenario), runner);
        return _study.Prepared;
    }

    public override (string Yaml, string RunIdPrefix) Identify(ResolvedScenario recorded) =>
        (StudyFacts.FormatConfig(recorded, "# Planned\n"), Study.Scenario.Configuration);

    public override bool Run(StudyRunner runner, Preparation prepared)
    {
        var session = new PlanSession(Study, clock);
        ShowReworded(new PlanSetup(Study, session.Beforehand).Announce(), table: null);
        var progress = new PlanProgress(Study, runner.Progress, ShowReworded, clock, TimeLimit);
        progress.Start();
        _result = session.Run(progress.Update, progress.ShowEarlyResult);
        return !_result.State.IsInterrupted;
    }

    /// <summary>Adds the waits in the further runs that decide which deadline can be met without a change.</summary>
    private ReportContent AddRareWaits(ReportContent content, StudyResults results)
    {
        if (_result?.Chosen is not { } chosen)
        {
            return content;
        }

        var runs =
            from result in results.Folder.Results()
            where result.Run.Swept.Any(swept => swept.Value == PlanVariation.Unchanged.Name)
            select (Study.ScenarioOf(chosen), result.Activity?.TraceWaits);
        return content with { Answer = content.Answer.With(TraceText.ListCaveats(runs)) };
    }

    public override StudyAnalysis Analyse(StudyResults results)
    {
        var answer = PlanAnswer.Create(Study, _result ?? throw new InvalidOperationException("the search has not run"));
        var advice = _result.Chosen;
        RecommendedScenario.Write(results.Folder, Study, _result);
        return new StudyAnalysis((table, _) => AddRareWaits(answer.BuildContent(table), results))
        {
            FoundRuns = advice is null ? null : [Study.GetFirstRun(advice)],
            Loads = answer.Loads,
            BuildTables = content => content.Tables,
            AdjustFacts = facts => facts with
            {
                Verdicts = [answer.Verdict, .. facts.Verdicts],
                AnswersQuestion = true,
                Title = IsOperatorQuestion && facts.Title == Scenario.Name
                    ? Study.Title
                    : facts.Title,
            },
        };
    }

    private void ShowReworded(IEnumerable<string> sentences, ResultTable? table) =>
        Show?.Invoke(sentences.Select(Vocabulary.RewordSentences), table is null ? null : Vocabulary.Reword(table));
}
