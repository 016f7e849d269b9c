using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Experiments.Studies.Planning;

namespace TwoLayerChainSim.Experiments;

/// <summary>The command <c>plan</c>: finds the cheapest configuration that meets the targets of a scenario.</summary>
/// <param name="clock">The wall clock, for progress and forecasts. No result depends on it.</param>
internal sealed class PlanExperiment(ResolvedScenario scenario, TimeProvider clock) : Experiment(scenario)
{
    /// <summary>
    /// The number of runs before the time left is forecast. The first runs are slow while code is being compiled, and
    /// would overstate it.
    /// </summary>
    private const int RunsBeforeForecast = 6;

    private const string Continuation = "The plan goes on; Ctrl-C ends it with a report.";

    private static readonly TimeSpan ForecastInterval = TimeSpan.FromSeconds(0.5);
    private static readonly TimeSpan FirstRowDelay = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan FirstTableDelay = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan TableInterval = TimeSpan.FromSeconds(30);

    // The usual and the maximum time that Estimate spends on trial runs.
    private static readonly TimeSpan TrialTime = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxTrialTime = TimeSpan.FromSeconds(5);

    private PlanStudy? _study;
    private PlanState? _state;

    /// <summary>A callback that shows sentences and an optional table while the search runs.</summary>
    public Action<IEnumerable<string>, ResultTable?> Show { get; init; } = (_, _) => { };

    /// <summary>The time after which the caller will cancel. It only caps the forecast of the time left.</summary>
    public TimeSpan TimeLimit { get; init; } = Timeout.InfiniteTimeSpan;

    public override IReadOnlyList<PlannedRun> Runs => Study.Points;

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
        using var trial = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var study = new PlanStudy(Scenario, new StudyRunner(cancellation: trial.Token) { IsDryRun = true });
        var session = new PlanSession(study, clock);
        var answer = new PlanAnswer(study, session.Beforehand);
        trial.CancelAfter(MaxTrialTime);
        var trialTime = study.IsEstimate || study.Points.Any(point => point.Trains) ? TimeSpan.Zero : TrialTime;
        return ([.. answer.Preamble.Select(Vocabulary.Reword)], answer.Tables.Work(session.Estimate(trialTime)));
    }

    public override Preparation Prepare(StudyRunner runner)
    {
        _study = new PlanStudy(runner.Introduce(Scenario), runner);
        return _study.Prepared;
    }

    /// <summary>An operator's question is also answered under other assumptions, which are chosen later.</summary>
    public override (string Yaml, string RunIdPrefix) Identify(ResolvedScenario recorded, Preparation prepared) => (
        StudyFacts.FormatConfig(recorded, "# Planned\n", IsOperatorQuestion ? null : prepared.Runs),
        Study.Scenario.Configuration);

    public override bool Run(StudyRunner runner, Preparation prepared)
    {
        var session = new PlanSession(Study, clock);
        Show(new PlanAnswer(Study, session.Beforehand).Preamble.Select(Vocabulary.Reword), null);
        _state = session.Run(CreateProgressCallback(Study, runner.Progress), surveyed =>
        {
            if (new PlanAnswer(Study, surveyed).EarlyAdvice is { } advice)
            {
                Show([Vocabulary.Reword($"{advice} {Continuation}")], null);
            }
            else if (Study is { Survey: SurveyKind.Shards, IsEstimate: false })
            {
                Show([], Vocabulary.Reword(new ShardAnswer(Study, surveyed).Rounded));
            }
        });
        return !_state.IsInterrupted;
    }

    public override StudyAnalysis Analyse(StudyResults results)
    {
        var answer = new PlanAnswer(Study, _state ?? throw new InvalidOperationException("the search has not run"));
        var advice = _state.Best ?? _state.Varied;
        if (advice is { Samples.Count: > 0 })
        {
            RecommendedScenario.Write(results.Folder, Study, _state, advice);
        }

        return new StudyAnalysis((table, _) => answer.BuildContent(table))
        {
            IsDescribed = run => advice is null || run.Key == advice.Key,
            FoundRun = advice?.Size is { } size ? Study.PlanVariationRun(advice with { Size = null }, size) : null,
            BuildTables = content => content.Tables,
            AdjustFacts = facts => facts with
            {
                Verdicts = [.. answer.Verdicts, .. facts.Verdicts],
                AnswersQuestion = true,
                Title = IsOperatorQuestion && facts.Title == Scenario.Name
                    ? Study.Title
                    : facts.Title,
            },
        };
    }

    /// <summary>Creates the callback that shows the time left, the likely answer and the candidates.</summary>
    private Action<Func<PlanState>, Func<double>> CreateProgressCallback(
        PlanStudy study, IProgress<ExperimentProgress> progress)
    {
        var start = clock.GetTimestamp();
        var nextForecast = ForecastInterval;
        var nextTable = FirstTableDelay;
        string? shownAnswer = null;
        var surveysShards = study.Survey == SurveyKind.Shards;
        var shownRows = new HashSet<RunKey>();
        progress.Report(new ExperimentProgress(Done: 0, Total: 1, "first runs")); // There is no forecast yet.
        return (getState, getSecondsLeft) =>
        {
            var elapsed = clock.GetElapsedTime(start);
            if (surveysShards && elapsed >= FirstRowDelay && shownRows.Count < study.Points.Length)
            {
                var rows = new ShardAnswer(study, getState()).DescribeNewRows(shownRows);
                Array.ForEach(rows, row => Show([Vocabulary.Reword(row)], null));
            }

            if (elapsed < nextForecast)
            {
                return;
            }

            nextForecast = elapsed + ForecastInterval;
            var state = getState();
            var answer = new PlanAnswer(study, state);
            var isSurveying = (study.Survey != SurveyKind.None || study.SeeksCapacity)
                && state.Candidates.All(candidate => candidate.Trial is null);
            var limitSeconds = TimeLimit > elapsed ? TimeLimit.TotalSeconds : double.MaxValue;
            var totalSeconds = Math.Min(elapsed.TotalSeconds + getSecondsLeft(), limitSeconds);

            // Reporting zero seconds done suppresses the forecast.
            var doneSeconds = state.Runs < RunsBeforeForecast || study.SeeksCapacity ? 0 : elapsed.TotalSeconds;
            progress.Report(new ExperimentProgress(doneSeconds, totalSeconds, answer.SoFar));
            if (!study.IsQuick && answer.LikelyAnswer is { } likely && likely != shownAnswer)
            {
                shownAnswer = likely;
                Show([Vocabulary.Reword($"{likely} {Continuation}")], null);
            }

            if (elapsed >= nextTable && !isSurveying)
            {
                nextTable = elapsed + TableInterval;
                Show([], Vocabulary.Reword(answer.Tables.Rounded) with { Title = $"After {answer.SoFar}" });
            }
        };
    }
}
