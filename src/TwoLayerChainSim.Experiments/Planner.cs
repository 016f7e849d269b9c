using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Experiments.Studies.Planning;

namespace TwoLayerChainSim.Experiments;

/// <summary>The command <c>plan</c>: finds the cheapest configuration that meets the targets of a scenario.</summary>
/// <param name="clock">The wall clock, for folder names, timing.json and progress. No result depends on it.</param>
internal sealed class Planner(TimeProvider clock)
{
    /// <summary>
    /// The number of runs before the time left is forecast. The first runs are slow while code is being compiled, and
    /// would overstate it.
    /// </summary>
    private const int RunsBeforeForecast = 6;

    private static readonly TimeSpan ForecastInterval = TimeSpan.FromSeconds(0.5);
    private static readonly TimeSpan FirstTableDelay = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan TableInterval = TimeSpan.FromSeconds(30);

    // The usual and the maximum time that Estimate spends on trial runs.
    private static readonly TimeSpan TrialTime = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan MaxTrialTime = TimeSpan.FromSeconds(20);

    /// <summary>A callback that shows sentences and an optional table while the search runs.</summary>
    public Action<IEnumerable<string>, ResultTable?> Show { get; init; } = (_, _) => { };

    /// <summary>The time after which the caller will cancel. It only caps the forecast of the time left.</summary>
    public TimeSpan TimeLimit { get; init; } = Timeout.InfiniteTimeSpan;

    /// <summary>Answers <c>--dry-run</c> by timing a few trial runs. It writes no file and trains no model.</summary>
    /// <returns>
    /// The sentences of the answer that need no search, and a table of each candidate's expected runs and seconds.
    /// </returns>
    public (ImmutableArray<string> Known, ResultTable Work) Estimate(
        ResolvedScenario scenario, CancellationToken cancellation)
    {
        using var trial = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var study = new PlanStudy(scenario);
        var session = new PlanSession(study, clock, trial.Token);
        var stateBeforeRuns = session.Beforehand;
        var answer = new PlanAnswer(study, stateBeforeRuns);
        trial.CancelAfter(MaxTrialTime);

        // A dry run must not train, so scenarios that train get no trial runs. A time of zero requests none.
        var trialTime = study.Points.Any(point => point.Trains) ? TimeSpan.Zero : TrialTime;
        return (answer.Known, answer.Tables.Work(session.Estimate(trialTime)));
    }

    /// <summary>Searches the candidate configurations and writes the result folder.</summary>
    /// <param name="cancellation">Ends the search with the best answer so far.</param>
    /// <exception cref="InputException">The targets or candidates are invalid; nothing was written.</exception>
    public ExperimentOutcome Run(
        ResolvedScenario scenario,
        ExperimentSettings settings,
        IProgress<ExperimentProgress> progress,
        CancellationToken cancellation) =>
        new StudyPipeline(settings, clock, progress, cancellation).Execute(programs =>
        {
            // If the user supplies a training program, add the model size and training work that it reports.
            var withPrograms = programs.Introduce(scenario);
            var study = new PlanStudy(withPrograms, settings.Calendar, programs);
            return new PreparedPlan(withPrograms, study, folder =>
            {
                var session = new PlanSession(study, clock, cancellation);

                // Before the first run, show the sentences of the answer that need no search. There is no table yet.
                Show(new PlanAnswer(study, session.Beforehand).Known, null);
                return session.Run(folder, settings.Threads, CreateProgressCallback(study, progress));
            });
        });

    /// <summary>Creates the callback that reports the time left and periodically shows the candidates.</summary>
    private Action<Func<PlanState>, Func<double>> CreateProgressCallback(
        PlanStudy study, IProgress<ExperimentProgress> progress)
    {
        var start = clock.GetTimestamp();
        var nextForecast = ForecastInterval;
        var nextTable = FirstTableDelay;
        progress.Report(new ExperimentProgress(Done: 0, Total: 1, "first runs")); // There is no forecast yet.
        return (getState, getSecondsLeft) =>
        {
            var elapsed = clock.GetElapsedTime(start);
            if (elapsed < nextForecast)
            {
                return;
            }

            nextForecast = elapsed + ForecastInterval;
            var state = getState();
            var answer = new PlanAnswer(study, state);
            var limitSeconds = TimeLimit > elapsed ? TimeLimit.TotalSeconds : double.MaxValue;
            var totalSeconds = Math.Min(elapsed.TotalSeconds + getSecondsLeft(), limitSeconds);

            // Reporting zero seconds done suppresses the forecast. SoFar reads "run 12, best so far: <candidate>".
            var doneSeconds = state.Runs < RunsBeforeForecast ? 0 : elapsed.TotalSeconds;
            progress.Report(new ExperimentProgress(doneSeconds, totalSeconds, answer.SoFar));
            if (elapsed >= nextTable)
            {
                nextTable = elapsed + TableInterval;

                // Tables.Digest is the short table of candidates, with rounded values.
                var candidateTable = answer.Tables.Digest;
                Show([], candidateTable with { Title = $"After {answer.SoFar}" });
            }
        };
    }

    /// <summary>The pipeline steps of the command <c>plan</c>.</summary>
    /// <param name="search">Runs candidates until the answer is certain, and returns the final state.</param>
    private sealed class PreparedPlan(ResolvedScenario scenario, PlanStudy study, Func<ResultFolder, PlanState> search)
        : IPreparedStudy
    {
        private PlanState? _state;

        public ResultPlan Plan { get; } = CreatePlan(scenario, study);

        public IReadOnlyList<PlannedRun> Points => study.Points;

        public void Run(ResultFolder folder) => _state = search(folder);

        public StudyAnalysis Analyse(ResultFolder folder)
        {
            var state = _state ?? throw new InvalidOperationException("the search has not run");
            var answer = new PlanAnswer(study, state);
            var results = folder.Results();

            // With null, the audits of the ledgers are reported but not compared with an expected result.
            var ledgers = new LedgerVerdicts(results, expected: null);
            var facts = StudyFacts.Collect(scenario, study.Points, study.Data) with
            {
                Verdicts = [.. answer.Verdicts, .. ledgers.Verdicts],
                AnswersQuestion = true,
                Ledgers = ledgers.Rows,
                IsInterrupted = state.IsInterrupted,
            };

            // An operator's question (plan --devices) gets its own title, unless the scenario has a description.
            // Without a description, the title so far is the scenario's name.
            if (OperatorQuestion.IsAsked(scenario) && facts.Title == scenario.Name)
            {
                facts = facts with { Title = OperatorQuestion.Title(scenario) };
            }

            var howToResume = "Interrupted: finished runs are saved; "
                + $"the same command with --resume --output {folder.Path} continues.";

            // A censored run has no measurements; CensoredBecause gives the reason.
            var errors = results.Select(run => run.CensoredBecause).OfType<string>();
            return new StudyAnalysis(facts, (table, _) => answer.BuildContent(table))
            {
                Closing = state.IsInterrupted ? [new StudyFinding("interrupted", Importance.Caveat, howToResume)] : [],
                Failure = FailedRuns.Summarise([.. errors], results.Count),
            };
        }

        /// <summary>
        /// Creates the result folder's plan. It is open, that is, it lists no runs: the search decides which are
        /// needed.
        /// </summary>
        private static ResultPlan CreatePlan(ResolvedScenario scenario, PlanStudy study)
        {
            var recorded = StudyFacts.RecordInputs(scenario, study.Points, study.Data);

            // An operator's question is also answered under other assumptions, which are chosen later.
            var runs = OperatorQuestion.IsAsked(scenario) ? null : (IEnumerable<PlannedRun>)study.Points;
            var configYaml = StudyFacts.FormatConfig(recorded, "# Planned\n", runs);
            var firstKey = study.Points[0].Key;

            // plan --devices repeats the search under other assumptions. An extra column names each run's assumption.
            string[] variationColumn = OperatorQuestion.IsAsked(scenario) ? [PlanVariation.Column] : [];
            string[] columns = [.. firstKey.Swept.Select(swept => swept.Key), .. variationColumn];
            return new ResultPlan(scenario.Name, configYaml, columns, runs: [])
            {
                IsOpen = true,
                Configuration = firstKey.Configuration,
            };
        }
    }
}
