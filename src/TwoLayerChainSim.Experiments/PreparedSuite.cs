using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Experiments.Studies.Programs;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments;

/// <summary>The pipeline steps of the attack suite, which executes only the runs that its search needs.</summary>
/// <remarks>
/// A series is one design under one attack with a growing share of attackers. The search proceeds in rounds: each round
/// executes, in parallel, the next run of every series that has not ended.
/// </remarks>
internal sealed class PreparedSuite : IPreparedStudy
{
    /// <summary>
    /// The metrics that explain an outcome. All metrics of all runs would fill hundreds of megabytes.
    /// </summary>
    private static readonly HashSet<string> StoredMetrics =
    [
        "accuracy", "backdoor_success", "delay", "updates_aggregated", "honest_used", "malicious_kept_out", "lost",
        "captured",
    ];

    private readonly SuitePlan _suite;
    private readonly ExperimentSettings _settings;
    private readonly IProgress<ExperimentProgress> _progress;
    private readonly CancellationToken _cancellation;
    private readonly ExperimentFacts _facts;

    /// <summary>The series of this process: all series, or those of one part of a study split over machines.</summary>
    private readonly ImmutableArray<AttackSeries> _ownSeries;

    /// <summary>The builders of the runs, by scenario. They hold the training data.</summary>
    private readonly IReadOnlyDictionary<ResolvedScenario, RunFactory> _factories;

    /// <summary>Queries the user's programs, loads the data and checks that every run can be built.</summary>
    /// <exception cref="InputException">The input is invalid.</exception>
    public PreparedSuite(
        Experiment experiment,
        ExperimentSettings settings,
        LearningPrograms programs,
        IProgress<ExperimentProgress> progress,
        CancellationToken cancellation)
    {
        _settings = settings;
        _progress = progress;
        _cancellation = cancellation;
        Legend = experiment.Legend;

        var prepared = experiment.WithProgramInfo(programs);
        (var data, _factories) = Preparation.Create(prepared.Scenario, prepared.Runs, settings.Calendar, programs);
        var recorded = prepared.WithScenario(StudyFacts.RecordInputs(prepared.Scenario, prepared.Runs, data));
        Points = recorded.Runs;
        _facts = StudyFacts.Collect(recorded.Scenario, Points, data);

        // WithProgramInfo and WithScenario copied the runs, in the same order. The series must refer to these copies.
        var copies = experiment.Runs.Zip(Points).ToDictionary(pair => pair.First.Key, pair => pair.Second);
        _suite = experiment.Suite!.WithRuns(run => copies[run.Key]);

        // Share is set only if the study is split over machines. It names the part that this machine executes.
        _ownSeries = settings.Share is { } share ? _suite.SelectPart(share.Part) : _suite.Series;

        var configYaml = StudyFacts.FormatConfig(recorded.Scenario, comments: "", Points);

        // The plan is open: it lists no runs in advance, because the search chooses them.
        Plan = new ResultPlan(recorded.Scenario.Name, configYaml, recorded.SweptKeys, runs: [])
        {
            IsOpen = true,
            Configuration = recorded.Scenario.Configuration,
        };
    }

    public ResultPlan Plan { get; }

    /// <summary>All runs. <see cref="Analyse"/> removes those that stalled.</summary>
    /// <remarks>
    /// A run stalls if an attack makes its episodes too slow or leaves too many of them without an update. A defence
    /// may then get no chance to act. The removal keeps the pipeline from warning that the defence never acted.
    /// </remarks>
    public IReadOnlyList<PlannedRun> Points { get; private set; }

    public Legend Legend { get; }

    public void Run(ResultFolder folder)
    {
        // Each part of a split study has a note, a file that states its number of runs. The command collect accepts the
        // part once it has that many runs. Until the search ends, the note therefore gives the maximum number.
        WritePartNote(folder, runs: SuitePlan.ListRuns(_ownSeries).Length);

        var search = new BreakingSearch(_suite.Settings, folder.Find);
        var doneWork = 0.0;
        while (FindOpenSeries(search) is { Length: > 0 } open)
        {
            PlannedRun[] round = [.. open.Select(series => series.NextRun!).DistinctBy(run => run.Key)];
            var progress = new RoundProgress(_progress, doneWork, laterWork: open.Sum(EstimateLaterWork));
            var batch = new RunBatch(_factories, round, progress);
            batch.Execute(
                isDone: folder.Holds,
                store: result => folder.Append(result.KeepMetrics(IsStored)),
                _settings.Threads,
                _cancellation);

            // An unfinished search has no answer. The pipeline tells the user how to resume it.
            _cancellation.ThrowIfCancellationRequested();
            doneWork += round.Sum(run => run.Work);
        }

        WritePartNote(folder, runs: folder.Results().Count);
    }

    public StudyFinding? DescribePart(ResultFolder folder)
    {
        if (_settings.Share?.Part is not { } part)
        {
            return null;
        }

        var text = $"Part {part.Number} of {part.Count} is finished after {folder.Results().Count} runs; "
            + $"when all parts are there: twolayerchain collect {Path.GetDirectoryName(folder.Path)} --output DIR";
        return new StudyFinding("part", Importance.Verdict, text);
    }

    public StudyAnalysis Analyse(ResultFolder folder)
    {
        var search = new BreakingSearch(_suite.Settings, folder.Find);
        SeriesResult[] outcomes = [.. _suite.Series.Select(search.Evaluate)];
        var report = new SuiteReport(_suite, BreakingPoint.Collect(outcomes), Legend);
        var stalledRuns =
            from outcome in outcomes
            where outcome.Outcome == AttackOutcome.Stalled
            from step in outcome.Series.Steps
            where step.Percent == outcome.Percent
            select step.Run.Key;
        Points = [.. Points.ExceptBy(stalledRuns, run => run.Key)];

        var results = folder.Results();
        var ledgers = new LedgerVerdicts(results, expected: null);
        var facts = _facts with { Verdicts = ledgers.Verdicts, Ledgers = ledgers.Rows };

        // A run that was skipped because of an overloaded link has no measurements, but it did not fail.
        var errors = results.Select(run => run.CensoredBecause).OfType<string>()
            .Where(reason => !Overload.IsReason(reason));
        return new StudyAnalysis(facts, (_, _) => report.Build())
        {
            CoversBackdoors = true,
            Closing =
            [
                .. StudyFinding.From("overload", Importance.Caveat, Overload.Summarise([.. results])),
                .. StudyFinding.From(
                    "unequal-checks", Importance.Caveat, ReportLimitations.DescribeUnequalChecks(Points)),
            ],
            Failure = FailedRuns.Summarise([.. errors], results.Count),
        };
    }

    private static bool IsStored(Metric metric) =>
        StoredMetrics.Contains(metric.Name) || ProgramMetrics.Find(metric.Name) is not null;

    /// <summary>
    /// Estimates the work of a series after its next run. Each step has a higher percentage of attackers, and the
    /// series ends when the design breaks, so half of the remaining steps are assumed to run.
    /// </summary>
    private static double EstimateLaterWork(SeriesResult state) =>
        state.Series.Steps.Where(step => step.Percent > state.Percent).Sum(step => step.Run.Work) / 2;

    private SeriesResult[] FindOpenSeries(BreakingSearch search) =>
        [.. _ownSeries.Select(search.Evaluate).Where(state => state.NextRun is not null)];

    private void WritePartNote(ResultFolder folder, int runs)
    {
        if (_settings.Share is var (part, command))
        {
            folder.Write(PartNote.FileName, ResultJson.Write(new PartNote(command, part.Number, part.Count, runs)));
        }
    }

    /// <summary>Converts the progress of one round to the progress of the whole search.</summary>
    private sealed class RoundProgress(IProgress<ExperimentProgress> whole, double earlierWork, double laterWork)
        : IProgress<ExperimentProgress>
    {
        public void Report(ExperimentProgress value) =>
            whole.Report(value with { Done = earlierWork + value.Done, Total = earlierWork + value.Total + laterWork });
    }
}
