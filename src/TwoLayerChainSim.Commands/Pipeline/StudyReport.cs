using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Explaining;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Findings.Failures;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Sections;
using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Programs;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Pipeline;

/// <summary>The report of a study whose runs have ended: its command's analysis, and what every answer says.</summary>
/// <remarks>It keeps no training data, so that their memory is free for the tables and figures.</remarks>
internal sealed class StudyReport(
    Experiment experiment, ResolvedScenario scenario, Preparation prepared, ResultFolder folder, bool isInterrupted)
{
    private readonly IReadOnlyList<PlannedRun> _runs = prepared.Runs;
    private readonly ExperimentFacts _facts = StudyFacts.Collect(scenario, prepared.Runs, prepared.Data);
    private readonly string[] _dataNotes = [.. prepared.Data.Select(data => data.Images.Note).Distinct()];
    private readonly ReplicationResult[] _ended = [.. folder.Results().Where(result => result.HasEnded)];

    private readonly string[] _loadWarnings =
        [.. prepared.Factories.Values.Select(factory => factory.HeavyLoadWarning).OfType<string>().Distinct()];

    private readonly string[] _schemeWarnings =
        [.. prepared.Factories.Values.Select(factory => factory.SchemeWarning?.Problem).OfType<string>().Distinct()];

    private readonly (ResolvedScenario Scenario, WorldOptions World)[] _networks =
    [
        .. prepared.Runs.Where(run => !run.IsAside).DistinctBy(run => run.Scenario)
            .Select(run => (run.Scenario, prepared.Factories[run.Scenario].World)),
    ];

    private ILookup<RunKey, ReplicationResult> Finished =>
        field ??= _ended.Where(result => result.IsFinished).ToLookup(result => result.Run);

    private LedgerVerdicts Ledgers => field ??=
        new(_ended, experiment.ExpectsVerdicts ? scenario.Settings.Verdicts : null)
        {
            NameDesign = experiment.Legend.Name,
            DesignsById = _runs.Select(run => (run.Key.Scheme, run.Design)).DistinctBy(id => id.Scheme).ToDictionary(),
        };

    private Vocabulary Vocabulary => field ??= Vocabulary.Choose(
        [.. _runs.DistinctBy(run => run.Scenario).Select(run => run.Scenario.Settings)],
        quotations: FailedRuns.ListErrors(_ended));

    /// <summary>Builds the answer and the figures from the runs so far, without files or further simulations.</summary>
    public ReportContent Preview()
    {
        var results = new StudyResults(folder, _runs, Ledgers, CanReplay: false, Threads: 1);
        var analysis = experiment.Analyse(results);
        var points = Observe(results, analysis);
        var rows = folder.Rows((run, numbers) => analysis.Means?.Add(run, numbers)).ToList();
        var table = MetricCsv.KeepLast(take =>
        {
            rows.ForEach(take);
            return folder.Plan.SweptKeys;
        });
        var content = BuildContent(results, analysis, table, [.. Summary.Compute(rows)]);
        return content with
        {
            Figures = [.. content.Figures.Select(Vocabulary.Reword)],
            Answer = CompleteAnswer(content, analysis, points, DescribeRuns(points, results.Statuses), tables: []),
        };
    }

    /// <summary>Writes the tables, figures and page, and returns the answer with which the page opens.</summary>
    public ExperimentOutcome Publish(int threads)
    {
        var canReplay = !isInterrupted
            && _runs.DistinctBy(run => run.Scenario).All(run => !run.Scenario.Settings.HasOwnRules);
        var results = new StudyResults(folder, _runs, Ledgers, canReplay, threads);
        var analysis = experiment.Analyse(results);
        var points = Observe(results, analysis);
        StudyFinding[] aboutRuns = [.. DescribeRuns(points, results.Statuses)];
        var facts = analysis.AdjustFacts(_facts with
        {
            Title = _facts.Title is "question" or "recommended" or "closest" && !points.IsEmpty
                ? $"{experiment.Topic} with {SizeText.Describe([.. points.Select(point => point.Run.Scenario)])}"
                : _facts.Title,
            Verdicts = Ledgers.Verdicts,
            Ledgers = Ledgers.Rows,
            IsInterrupted = isInterrupted,
            Notes = [.. aboutRuns.Select(finding => finding.Text), .. _facts.Notes],
        });

        // A search has many scenarios, so only its command can choose one for the map.
        var optional = new OptionalSections();
        var loads = analysis.Loads?.Loads;
        var map = experiment.IsSearch
            ? null
            : optional.TryBuild("the map of the scenario", () => WorldMap.Create(scenario, loads), fallback: null);
        var publication = new Publication(folder, facts, analysis.Means) { Vocabulary = Vocabulary };
        publication.WriteTables(analysis.Loads?.Tables ?? []);
        var content = BuildContent(results, analysis, publication.Table, publication.SummaryRows);
        var player = analysis.HasPlayer && canReplay
            ? optional.TryBuild("the episode player", () => RecordEpisodes(content.TimedDesigns), fallback: null)
            : null;
        content = publication.WriteFigures(content with { Map = content.Map ?? map, Player = player });
        content = publication.WriteLedger(content);
        var tables =
            optional.TryBuild("the tables on the screen", () => analysis.BuildTables(content), OutcomeTables.None);
        content = content with { LeftOut = [.. content.LeftOut, .. optional.LeftOut] };
        var published = publication.Finish(
            content with { Answer = CompleteAnswer(content, analysis, points, aboutRuns, tables.Rounded) });
        return new ExperimentOutcome
        {
            Folder = folder.Path,
            Answer = NameFolder(published.Answer),
            Figures = published.Figures,
            Ledger = published.Ledger,
            Tables = tables.Exact,
            Digest = [.. tables.Rounded.Select(Vocabulary.Reword)],
            Failure = analysis.ToleratesFailures
                ? null
                : FailedRuns.Summarise(_ended.Select(result => result.Outcome), folder.Results().Count),
            IsAsExpected = facts.Verdicts.All(verdict => verdict.IsAsExpected != false),
        };
    }

    private ImmutableArray<ObservedPoint> Observe(StudyResults results, StudyAnalysis analysis) =>
        ObservedPoint.Collect(
            analysis.FoundRuns ?? _runs.Where(run => !run.IsAside && analysis.IsDescribed(run)),
            _ended, experiment.Legend, experiment.ReportsFailures ? null : results.Statuses);

    private ReportContent BuildContent(
        StudyResults results, StudyAnalysis analysis, MetricTable table, IReadOnlyList<SummaryRow> summary) =>
        ReportContent.TryBuild("the figures and the answer", () => ReportContent.Join(
            analysis.BuildContent(results.Statuses.Mark(table), results.Statuses.Mark(summary))
                .WithLegend(experiment.Legend),
            analysis.CoversBackdoors
                ? ReportContent.Empty
                : new BackdoorReport(summary, experiment.Legend, results.Results).Build()));

    private StudyAnswer CompleteAnswer(
        ReportContent content, StudyAnalysis analysis, ImmutableArray<ObservedPoint> points,
        IEnumerable<StudyFinding> aboutRuns, IEnumerable<ResultTable> tables)
    {
        var unequalChecks = ReportLimitations.DescribeUnequalChecks(
            _runs.Where(run => content.Answer.Points.IsEmpty && !analysis.Controls.Contains(run.Key.Scheme)),
            experiment.Legend, FindScore);
        var described = content.Answer.Points.IsEmpty ? points : content.Answer.Points;
        var untrained = SetupText.DescribeUntrainedRuns(content.Answer.Findings, described, _runs);
        var answer = content.Answer.With(
        [
            .. DescribeProgress(),
            .. FailedRuns.ListWarnings(_ended, experiment.Legend),
            .. aboutRuns,
            .. Caveat.From(CaveatKind.LeftOut, content.LeftOut),
            .. Caveat.From(CaveatKind.UnequalChecks, unequalChecks),
            .. Ledgers.Verdicts.SelectMany(verdict => DescribeLedgers(verdict, points)),
            .. StudyFinding.From("untrained", Importance.Setup, untrained),
        ]);
        return answer.Complete(points, tables).Reword(Vocabulary);
    }

    private double? FindScore(PlannedRun run) => Finished[run.Key]
        .Average(result => Measurement.GetFinal(result.Measurements, LearningScore.Choose(run.Scenario).Metric));

    private IEnumerable<StudyFinding> DescribeLedgers(Verdict verdict, ImmutableArray<ObservedPoint> points)
    {
        var explained = points
            .Where(point => point.Status == DesignStatus.Stopped && point.FindCause() != FailureCause.None)
            .Select(point => point.Run.Key.Point).ToHashSet();

        var controls = _runs.Where(run => run.ControlSuffix.Length > 0).Select(run => run.Key).ToHashSet();
        var shown = new LedgerVerdicts([.. _ended.Where(result => !controls.Contains(result.Run))], expected: null)
        {
            NameDesign = experiment.Legend.Name,
        };

        // A stop in a few runs does not change the status of a design, but distorts its means.
        var isHidden = verdict.IsAsExpected is null && experiment is { ReportsFailures: false, IsSearch: false }
            && shown.Rows.Any(row => row.Verdict.Kind == VerdictKind.Diverged
                || (row.Verdict.Kind == VerdictKind.NoProgress && !explained.Contains(row.Run.Point)));
        var caveat = isHidden ? $"{shown.DescribeWorst()}." : string.Empty;
        if (verdict.IsAsExpected == false)
        {
            caveat = $"{Ledgers.DescribeWorst() ?? verdict.Evidence}. The scenario does not expect that (exit code 3).";
        }

        return Caveat.From(CaveatKind.Ledgers, caveat)
            .Append(new("ledgers", Importance.Detail, $"{verdict.Evidence}."));
    }

    /// <summary>Lists the ways in which the runs differ from what the scenario asks for.</summary>
    private IEnumerable<StudyFinding> DescribeRuns(ImmutableArray<ObservedPoint> points, PointStatuses statuses)
    {
        var legend = experiment.Legend;

        // The other runs of a search are trials, which may be invalid on purpose.
        var planned = _runs.Where(run => !run.StopsWhenRuined).Select(run => run.Key.Point).ToHashSet();
        ReplicationResult[] atPoints = [.. _ended.Where(result => planned.Contains(result.Run.Point))];
        var trained = points.Select(point => point.Run)
            .Concat(_runs.Where(run => !run.IsAside && !run.StopsWhenRuined))
            .Where(run => run.ReportsScores);
        return
        [
            .. UnusedMechanisms.ListWarnings(points, omitsIgnoredAttacks: experiment.ReportsFailures),
            .. ReplacedValues.ListOfDesigns(scenario, _runs, legend),
            .. Caveat.From(CaveatKind.ProgramWarning, LearningPrograms.ListWarnings(_runs)),
            .. Caveat.From(CaveatKind.LeakedState, FailedRuns.DescribeLeakedState(_ended)),
            .. Caveat.From(CaveatKind.Overload, FailedRuns.DescribeOverloads(atPoints, legend)),
            .. Caveat.From(CaveatKind.Diverged, FailedRuns.DescribeDivergence(atPoints, legend)),
            .. Caveat.From(CaveatKind.HeavyLoad, _loadWarnings),
            .. Caveat.From(CaveatKind.RealLimit, _schemeWarnings),
            .. NetworkCaveats.List(_networks.Where(
                network => !experiment.IsSearch || points.Any(point => point.Run.Scenario == network.Scenario))),
            .. RankingCaveats.ListTransferError(experiment.IsSearch ? [] : _runs, _ended, statuses, legend),
            .. MaskingCaveats.List(points, _ended),
            .. RejectionCaveat.List(
                ObservedPoint.Collect(trained, _ended, legend), searchesAttacks: _runs.Any(run => run.StopsWhenRuined)),
            .. Caveat.From(CaveatKind.Overhearing, ReportLimitations.DescribeOverhearing(points)),
            .. Caveat.From(CaveatKind.TraceEnds, TraceFile.FindEarlyEnd(_ended.Select(run => run.Remark))),
            .. DataText.List(points, _ended, _dataNotes),
            .. OwnRuleText.ListFindings(points, _ended),
            .. StudyFinding.From("no-devices", Importance.Setup, experiment.DescribeMissingDevices()),
        ];
    }

    /// <summary>Gives the screen the path with which to resume. The page has none, because users pass it on.</summary>
    private StudyAnswer NameFolder(StudyAnswer answer) => answer with
    {
        Findings =
        [
            .. answer.Findings.Select(finding =>
                finding is Caveat { Kind: CaveatKind.Interrupted } ? DescribeInterruption(folder.Path) : finding),
        ],
    };

    private Caveat DescribeInterruption(string output)
    {
        var finished = folder.Results().Count(result => result.HasEnded && result.Outcome.Status != RunStatus.Failed);
        var resume = $"the same command with --resume --output {output}";
        return new Caveat(CaveatKind.Interrupted, experiment.IsSearch
            ? $"Interrupted: finished runs are saved; {resume} continues."
            : $"Interrupted: {finished} of {_runs.Count} runs finished and were kept; {resume} does the others.");
    }

    private IEnumerable<StudyFinding> DescribeProgress()
    {
        if (isInterrupted)
        {
            yield return DescribeInterruption(output: "THIS-FOLDER");
        }

        // A remark is about a single run, so it would mislead in a study with several points.
        var remarks = _ended.Select(result => (result.Outcome.RemarkPrefix + result.Remark).Trim());
        if (folder.Plan.SweptKeys.Count == 0 && remarks.FirstOrDefault(remark => remark.Length > 0) is { } first)
        {
            yield return new StudyFinding("run-remark", Importance.Detail, first);
        }
    }

    private EpisodePlayer? RecordEpisodes(IReadOnlyList<PlannedRun> timed) =>
        new EpisodeSampler(scenario, experiment.Legend, _ended).Record(_runs, timed);
}
