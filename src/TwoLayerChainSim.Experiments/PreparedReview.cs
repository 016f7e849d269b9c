using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Experiments.Studies.Assumptions;
using TwoLayerChainSim.Experiments.Studies.Programs;

namespace TwoLayerChainSim.Experiments;

/// <summary>
/// The pipeline steps of <c>compare --assumptions</c>. A question asks which scheme is the fastest, or the most
/// accurate. The baseline answers it with the scenario's own settings. A search then tries plausible alternatives to
/// those settings, to see whether the answer changes.
/// </summary>
/// <remarks>
/// With <c>--part</c>, each machine measures the baseline and then searches its share of the alternatives completely.
/// The command <c>collect</c> repeats the whole search, and finds every run in the merged journals.
/// </remarks>
internal sealed class PreparedReview : IPreparedStudy
{
    private readonly ImmutableArray<RankingQuestion> _questions;
    private readonly ExperimentFacts _facts;
    private readonly Func<ResultFolder, ProbeRunner> _createRunner;

    /// <summary>
    /// The part that this machine runs, and the command that <c>collect</c> repeats; null if the study is not split.
    /// </summary>
    private readonly (StudyPart Part, ImmutableArray<string> Command)? _share;
    private ImmutableArray<AssumptionReview> _reviews = [];

    /// <summary>
    /// Asks the user's training programs about their models, loads the data and checks that the baseline can be built.
    /// </summary>
    /// <param name="experiment">The experiment whose runs are the baseline.</param>
    /// <exception cref="InputException">The input is invalid.</exception>
    public PreparedReview(
        Experiment experiment,
        ExperimentSettings settings,
        LearningPrograms programs,
        IProgress<ExperimentProgress> progress,
        CancellationToken cancellation)
    {
        _share = settings.Share;
        experiment = experiment.WithProgramInfo(programs);
        var data = Preparation.Create(experiment.Scenario, experiment.Runs, settings.Calendar, programs).Data;

        // The recorded scenario also has the hashes of the input files and data.
        var recorded = StudyFacts.RecordInputs(experiment.Scenario, experiment.Runs, data);
        _questions = RankingQuestion.Create(experiment.Scenario);
        _facts = StudyFacts.Collect(recorded, experiment.Runs, data);
        _createRunner = folder => new ProbeRunner(folder, settings, programs, progress, cancellation);

        Points = experiment.Runs;
        Legend = experiment.Legend;

        var configYaml = StudyFacts.FormatConfig(recorded, "# Run with compare --assumptions\n", runs: null);

        // The plan is open: it lists no runs, because the search chooses each run from the results so far.
        Plan = new ResultPlan(recorded.Name, configYaml, sweptKeys: RankingQuestion.Columns, runs: [])
        {
            IsOpen = true,
            Configuration = recorded.Configuration,
        };
    }

    public ResultPlan Plan { get; }

    /// <summary>The runs of the baselines. The report describes the simulated setup from them.</summary>
    public IReadOnlyList<PlannedRun> Points { get; }

    public Legend Legend { get; }

    public void Run(ResultFolder folder)
    {
        // The note, part.json, states how many runs the finished part has. That number is known only at the end. Until
        // then, the note claims an impossible number, so that collect rejects the part as unfinished.
        WritePartNote(folder, runs: int.MaxValue);
        var runner = _createRunner(folder);
        _reviews = [.. _questions.Select(question => Search(question, runner))];
        WritePartNote(folder, folder.Results().Count);
    }

    public StudyFinding? DescribePart(ResultFolder folder)
    {
        if (_share?.Part is not { } part)
        {
            return null;
        }

        var alternatives = _reviews.Sum(review => review.Results.Length);
        var text = $"Part {part.Number} of {part.Count} has tried its {alternatives} alternatives; "
            + $"when all parts are there: twolayerchain collect {Path.GetDirectoryName(folder.Path)} --output DIR";
        return new StudyFinding("part", Importance.Verdict, text);
    }

    public StudyAnalysis Analyse(ResultFolder folder)
    {
        var results = folder.Results();

        // Without expected verdicts, the audits of the ledgers are reported but not judged.
        var ledgers = new LedgerVerdicts(results, expected: null);

        // A censored run has no results. It is an error unless it was skipped because its load exceeds a link's
        // capacity.
        var errors = results.Select(run => run.CensoredBecause).OfType<string>()
            .Where(reason => !Overload.IsReason(reason));
        var facts = _facts with { Verdicts = ledgers.Verdicts, Ledgers = ledgers.Rows };

        // The answer is built from the reviews alone, so the function ignores its arguments, the tables of results.
        return new StudyAnalysis(facts, (_, _) => new AssumptionAnswer(_reviews, Legend).Build().WithLegend(Legend))
        {
            Failure = FailedRuns.Summarise([.. errors], results.Count),
        };
    }

    private AssumptionReview Search(RankingQuestion question, ProbeRunner runner)
    {
        // The alternatives are dealt to the parts in turn.
        var part = _share?.Part ?? new StudyPart(Number: 1, Count: 1);
        var alternatives = question.ListAlternatives().Where((_, index) => index % part.Count == part.Number - 1);

        // A probe is a request to rank the schemes under one alternative.
        MeasureProbes measure = probes => runner.Measure(question, probes);
        var review = AssumptionSearch.Run(question, [.. alternatives], measure);

        // A crossover is the value of a setting at which the winner changes.
        return CrossoverSearch.AddCrossovers(review, measure);
    }

    private void WritePartNote(ResultFolder folder, int runs)
    {
        if (_share is var (part, command))
        {
            folder.Write(PartNote.FileName, ResultJson.Write(new PartNote(command, part.Number, part.Count, runs)));
        }
    }
}
