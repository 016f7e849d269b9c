using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Experiments.Studies.Programs;

namespace TwoLayerChainSim.Experiments;

/// <summary>The pipeline steps of an <see cref="Experiment"/>, a study whose runs are all known in advance.</summary>
internal sealed class PreparedExperiment : IPreparedStudy
{
    private const string OtherBuildNote =
        "The runs were made by another build, whose model may differ; config.yaml has their settings. "
        + "No episode was simulated again to play or explain it.";

    private readonly Experiment _experiment;
    private readonly ExperimentSettings _settings;
    private readonly IProgress<ExperimentProgress> _progress;
    private readonly CancellationToken _cancellation;
    private readonly ExperimentFacts _facts;

    /// <summary>The runs of this process: all runs, or those of one part of a study split over machines.</summary>
    private readonly ImmutableArray<PlannedRun> _ownRuns;

    /// <summary>Warnings that background transactions nearly fill a link.</summary>
    private readonly string[] _loadWarnings;

    /// <summary>The builders of the runs, by scenario. They hold the training data.</summary>
    private IReadOnlyDictionary<ResolvedScenario, RunFactory> _factories;

    /// <summary>Queries the user's programs, loads the data and checks that every run can be built.</summary>
    /// <exception cref="InputException">The input is invalid.</exception>
    public PreparedExperiment(
        Experiment experiment,
        ExperimentSettings settings,
        LearningPrograms programs,
        IProgress<ExperimentProgress> progress,
        CancellationToken cancellation)
    {
        _settings = settings;
        _progress = progress;
        _cancellation = cancellation;

        experiment = experiment.WithProgramInfo(programs);
        var (data, factories) = Preparation.Create(experiment.Scenario, experiment.Runs, settings.Calendar, programs);
        _factories = factories;
        _experiment = experiment.WithScenario(StudyFacts.RecordInputs(experiment.Scenario, experiment.Runs, data));

        var scenario = _experiment.Scenario;
        var runs = _experiment.Runs;
        _ownRuns = settings.Share is { } share ? [.. share.Part.SelectRuns(runs)] : [.. runs];
        _facts = StudyFacts.Collect(scenario, runs, data);
        _loadWarnings = [.. runs.Select(run => factories[run.Scenario].HeavyLoadWarning).OfType<string>().Distinct()];

        var configYaml = StudyFacts.FormatConfig(scenario, _experiment.ConfigComments, runs);
        Plan = new ResultPlan(scenario.Name, configYaml, _experiment.SweptKeys, [.. runs.Select(run => run.Key)]);
    }

    public ResultPlan Plan { get; }

    /// <summary>At least one run of each point of the study. This class returns all planned runs.</summary>
    public IReadOnlyList<PlannedRun> Points => _experiment.Runs;

    public Legend Legend => _experiment.Legend;

    public string? FindResumeObjection(IReadOnlyList<ReplicationResult> keptRuns) =>
        ResumeCheck.FindObjection(keptRuns, _experiment.Runs, _factories, _settings.Threads, _cancellation);

    public void Run(ResultFolder folder)
    {
        // Share is set if this process runs one part of a split study. The command "collect" later merges the parts,
        // and the note tells it which part this folder holds.
        if (_settings.Share is var (part, command))
        {
            var note = new PartNote(command, part.Number, part.Count, _ownRuns.Length);
            folder.Write(PartNote.FileName, ResultJson.Write(note));
        }

        var batch = new RunBatch(_factories, _ownRuns, _progress);
        batch.Execute(isDone: folder.Holds, store: folder.Append, _settings.Threads, _cancellation);

        // Release the training data: tables and figures need the memory.
        _factories = ImmutableDictionary<ResolvedScenario, RunFactory>.Empty;
    }

    public StudyFinding? DescribePart(ResultFolder folder)
    {
        if (_settings.Share?.Part is not { } part)
        {
            return null;
        }

        var done = Plan.Runs.Count(folder.Holds);
        var text = $"Part {part.Number} of {part.Count} has {done} of its {_ownRuns.Length} runs; "
            + $"when all parts are there: twolayerchain collect {Path.GetDirectoryName(folder.Path)} --output DIR";
        return new StudyFinding("part", Importance.Verdict, text);
    }

    public StudyAnalysis Analyse(ResultFolder folder)
    {
        // The folder holds a run once it has ended: it finished, failed, or was skipped because its load exceeds the
        // links' capacity. In the last two cases, CensoredBecause gives the reason.
        var results = folder.Results();
        ReplicationResult[] ended = [.. results.Where(result => folder.Holds(result.Run))];
        var isInterrupted = ended.Length < results.Count;
        string[] overloads = [.. Overload.Summarise(ended)];
        string[] divergences = [.. Divergence.Summarise(ended)];
        string[] errors =
            [.. ended.Select(run => run.CensoredBecause).OfType<string>().Where(reason => !Overload.IsReason(reason))];

        // The report's episode player (an animation) and its explanation of delays both simulate runs again. They are
        // omitted if another build of the simulator made the stored runs, because the results could differ.
        var canReplay = !isInterrupted && !folder.HasRunsOfAnotherModel;
        string[] buildNotes = folder.HasRunsOfAnotherModel ? [OtherBuildNote] : [];

        // A study that explores where ledgers fail expects no particular verdict, so it passes null.
        var expectedVerdicts = _experiment.Scenario.Settings.Verdicts;
        var ledgers = new LedgerVerdicts(results, _experiment.ExpectsVerdicts ? expectedVerdicts : null);
        var facts = _facts with
        {
            Verdicts = ledgers.Verdicts,
            Ledgers = ledgers.Rows,
            IsInterrupted = isInterrupted,
            Notes = [.. buildNotes, .. overloads, .. divergences, .. _loadWarnings, .. _facts.Notes],
        };

        // If an optional section cannot be built, the report omits it and LeftOut gives the reason.
        var optional = new OptionalSections();
        var map = optional.TryBuild(
            "the map of the scenario", () => WorldMap.Create(_experiment.Scenario), fallback: null);
        var player = canReplay
            ? optional.TryBuild("the episode player", () => RecordEpisodes(folder), fallback: null)
            : null;
        ReportContent BuildContent(MetricTable table, IReadOnlyList<SummaryRow> summary)
        {
            var content = _experiment.BuildContent(table, summary).WithLegend(_experiment.Legend);
            return AddConclusion(content, table, ledgers) with { Map = map, Player = player };
        }

        // A remark is a note about a single run, e.g. that a movement trace moved no device. It would mislead in a
        // study with several points. Remarks on diverged training are left out, because they are summarised above.
        var remarks = results.Select(result => result.Remark)
            .Where(remark => remark.Length > 0 && !Divergence.IsMarked(remark));
        var shownRemarks = Plan.SweptKeys.Count == 0 ? remarks.Take(1) : [];
        return new StudyAnalysis(facts, BuildContent)
        {
            FindReasons = canReplay ? (table, summary) => ExplainDelays(folder, table, summary) : null,

            // Means collects the averages over runs that BuildTables needs.
            Means = _experiment.Means,
            BuildTables = content => _experiment.BuildTables(content, ledgers),

            // The terminal prints the opening findings before the answer, and the closing findings after it.
            Opening = isInterrupted ? [DescribeInterruption(folder, ended.Length - errors.Length)] : [],
            Closing =
            [
                .. StudyFinding.From("other-build", Importance.Caveat, buildNotes),
                .. StudyFinding.From("overload", Importance.Caveat, overloads),
                .. StudyFinding.From("diverged", Importance.Caveat, divergences),
                .. StudyFinding.From("left-out", Importance.Caveat, optional.LeftOut),

                // This caveat appears if only some of the compared schemes check updates against clean samples.
                .. StudyFinding.From(
                    "unequal-checks", Importance.Caveat, ReportLimitations.DescribeUnequalChecks(_experiment.Runs)),
                .. ledgers.Verdicts.Select(DescribeLedgers),
                .. StudyFinding.From("run-remark", Importance.Detail, shownRemarks),
                .. StudyFinding.From("heavy-load", Importance.Caveat, _loadWarnings),
            ],
            Failure = FailedRuns.Summarise(errors, results.Count),
        };
    }

    /// <summary>
    /// Adds the study's overall verdict, which <c>Conclude</c> builds. If the study has no such function, the content
    /// is returned unchanged.
    /// </summary>
    private ReportContent AddConclusion(ReportContent content, MetricTable table, LedgerVerdicts ledgers)
    {
        if (_experiment.Conclude is not { } conclude)
        {
            return content;
        }

        var schemesWithLedger = ledgers.Rows.Select(row => row.Run.Scheme).ToHashSet();
        var optional = new OptionalSections();
        var conclusion = optional.TryBuild(
            "the verdict", () => conclude(table, content.Figures, schemesWithLedger), fallback: null);
        return content with { Conclusion = conclusion, LeftOut = [.. content.LeftOut, .. optional.LeftOut] };
    }

    private EpisodePlayer? RecordEpisodes(ResultFolder folder)
    {
        var candidates = _experiment.Runs
            .Where(run => run.Key.Replication == 0 && folder.Find(run.Key) is { CensoredBecause: null });
        return _experiment.HasPlayer
            ? EpisodeSampler.Record(_experiment.Scenario, _experiment.Legend, candidates)
            : null;
    }

    /// <summary>
    /// Explains the largest gap between two schemes in the delay figures, which <c>DrawDelays</c> builds. A study
    /// without that function gets no explanation.
    /// </summary>
    private IEnumerable<StudyFinding> ExplainDelays(
        ResultFolder folder, MetricTable table, IReadOnlyList<SummaryRow> summary)
    {
        var analysis = new DelayAnalysis(_experiment.Runs, folder, _experiment.Legend, _settings.Threads);
        return _experiment.DrawDelays is { } drawDelays ? analysis.Explain(table, drawDelays(summary)) : [];
    }

    private static StudyFinding DescribeInterruption(ResultFolder folder, int finishedRuns) => new(
        "interrupted",
        Importance.Caveat,
        $"Interrupted: {finishedRuns} of {folder.Plan.Runs.Count} runs finished and were kept; "
            + $"the same command with --resume --output {folder.Path} does the others.");

    private static StudyFinding DescribeLedgers(Verdict verdict) => verdict.IsAsExpected == false
        ? new StudyFinding("ledgers", Importance.Caveat, $"Not as expected: {verdict.Evidence}.")
        : new StudyFinding("ledgers", Importance.Detail, $"{verdict.Evidence}.");
}
