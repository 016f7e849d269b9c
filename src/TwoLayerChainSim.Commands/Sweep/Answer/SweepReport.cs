using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Sections;
using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Sweep.Answer;

/// <summary>The report of a study with axes: the verdict, its table, and a section for each metric.</summary>
/// <param name="table">The rows of metrics.csv for the grid's runs.</param>
internal sealed class SweepReport(SweptGrid swept, ResultGrid grid, MetricTable table, LearningCurves curves)
{
    /// <summary>The most values of an axis that become columns. More would not fit side by side.</summary>
    private const int MaxColumns = 6;

    private const int MaxMetricsWithIntervals = 2;

    /// <summary>Says how to get a number of episodes, if <c>--episodes</c> does not reach the runs.</summary>
    public Func<int, string>? AdviseEpisodes { get; init; }

    /// <summary>True if the score of the model opens the answer, whatever the order of the metrics.</summary>
    public bool OpensWithScore { get; init; }

    /// <summary>The tolerance at each point if the validators are an axis; otherwise null.</summary>
    public ValidatorTradeOff? Validators { get; init; }

    /// <summary>The times to the chosen accuracies, which the table then has; null for none.</summary>
    public TargetAnswer? Targets { get; init; }

    /// <summary>The metrics that the user named. The answer says if no run measured one.</summary>
    public Metric[] Asked { get; init; } = [];

    /// <param name="metrics">The metrics to show. Those without a measurement are skipped.</param>
    /// <param name="getReported">Gives the metric that answers for one, and is drawn too; by default itself.</param>
    public ReportContent Build(IEnumerable<Metric> metrics, Func<Metric, Metric>? getReported = null)
    {
        getReported ??= metric => metric;
        GridDecision[] measured =
        [
            .. metrics.SelectMany(metric => new[] { getReported(metric), metric }).Distinct()
                .Where(metric => grid.Points.Any(point => point.Measure(metric).Length > 0))
                .Select(metric => new GridDecision(grid, metric)),
        ];
        GridDecision[] leading =
        [
            .. measured.IntersectBy(metrics.Select(getReported), decision => decision.Metric)
                .OrderByDescending(decision => OpensWithScore && LearningScore.IsScore(decision.Metric)),
        ];
        var unreported = Asked.Except(measured.Select(decision => decision.Metric)).Select(MetricNeeds.DescribeMissing);
        var answer = BuildAnswer(leading).With(Caveat.From(CaveatKind.UnreportedMetric, unreported));
        var content = Validators is null
            ? new ReportContent(Figures: [], answer)
            : new ValidatorAnswer(Validators, swept, grid).Extend(answer, [.. leading.Select(shown => shown.Metric)]);
        return ReportContent.Join([content, .. measured.Select(BuildSection)]);
    }

    private StudyAnswer BuildAnswer(GridDecision[] decisions)
    {
        if (decisions.Length == 0)
        {
            return StudyAnswer.None;
        }

        Metric[] metrics = [.. decisions.Select(decision => decision.Metric)];
        var amounts = Asked.Length > 0 ? AskedMetrics.AddStorage(metrics) : [];
        string[] rates = [.. GridAnswer.DescribeRates(grid, amounts)];

        // The winners in all further metrics precede their changes.
        var further = decisions.Skip(1).SelectMany(decision => GridAnswer.Describe(decision, isFirst: false).Index())
            .OrderBy(sentence => sentence.Index).Select(sentence => sentence.Item);
        string[] sentences =
        [
            .. GridAnswer.Describe(decisions[0], isFirst: true),
            grid.Conditions.Length == 0 ? new GridVerdict(decisions[0]).DescribeCause() : string.Empty,
            .. AmountText.IsAmount(metrics[0]) ? rates : [],
            .. further,
            .. rates,
        ];
        var (full, brief) = BuildTables(metrics);
        var (opening, name, harm) = (decisions[0], table.Score.Name, string.Empty);
        if (metrics.Any(LearningScore.IsScore) && TargetedRecall.Find(grid.Points) is { } recall)
        {
            brief = BuildTables([.. metrics.Prepend(recall.Metric).Distinct()], recall).Brief;
            (opening, name, harm) = (new(grid, recall.Metric), recall.Name, TargetedRecall.Describe(grid.Points));
            if (!LearningScore.IsScore(metrics[0]))
            {
                harm = $"{sentences[0]} {harm}";
                sentences = sentences[1..];
            }
        }

        var attacked = LearningScore.IsScore(metrics[0]) && grid.Conditions.Length == 1
            ? AttackerVerdict.Describe(opening, name)
            : string.Empty;
        var answer = GridAnswer.Compose(full, [attacked, harm, SummariseOtherMetric(decisions), .. sentences]) with
        {
            BriefTable = brief,
            NamesFailures = attacked.Length > 0,
        };
        var scores = decisions.Where(decision => LearningScore.IsScore(decision.Metric)).Take(1);
        return (answer with { FigureId = Swept.GetFigureId(metrics[0], swept.Keys[0]) })
            .With(GridAnswer.ListAmounts(grid, amounts))
            .With(decisions.Where(decision => decision.Metric == Metrics.Delay).SelectMany(RankingCaveats.List))
            .With(scores.SelectMany(ListUnsettled));
    }

    /// <summary>Gives the change of a later metric if the only design's first metric has none; else empty.</summary>
    private string SummariseOtherMetric(GridDecision[] decisions)
    {
        var changed = Array.Find(decisions, one => ChangeText.DescribeConditions(one, onlyConfirmed: true).Any());
        var hasOneDesign = grid.Points.All(point => point.Designs.Length == 1);
        return hasOneDesign && !OpensWithScore && changed is not null && changed != decisions[0]
            ? ChangeText.SummariseLargest(changed)
            : string.Empty;
    }

    private ReportContent BuildSection(GridDecision decision)
    {
        var figures = new SweepFigures(table, swept.Keys, swept.Points, swept.Labels);
        var sentences = ChangeText.ListIntervals(decision).Prepend(new GridVerdict(decision).Describe());
        return (ReportContent.FromDetails("trend", sentences) with { Figures = [.. figures.Draw(decision.Metric)] })
            .AsSection($"What happens to {PlainNames.NameMetric(decision.Metric)}?");
    }

    /// <summary>Finds a gap that still closes: between the designs or, for one design, along its conditions.</summary>
    private IEnumerable<StudyFinding> ListUnsettled(GridDecision decision)
    {
        var hasChoices = grid.Points.Any(point => point.Designs.Length > 1);
        var contests = grid.Points.GroupBy(
            point => grid.Identify(point, ignored: hasChoices ? null : grid.Conditions.LastOrDefault()),
            (_, points) => curves.Read(points.SelectMany(point => point.Designs), decision.Metric));
        if (UnsettledTraining.Find([.. contests]) is not { } unsettled)
        {
            return [];
        }

        var (rising, rival) = (unsettled.Rising.Run, unsettled.Rival?.Run);
        var differs = swept.Keys.Where(key => swept.CountValues(key) > 1 || swept.Planned.Length == 1)
            .ToLookup(key => rival is null || Swept.GetValue(rising, key) != Swept.GetValue(rival, key));
        var place = differs.Contains(false) ? $"with {swept.Labels.Describe(rising, [.. differs[false]])}, " : "";
        string Name(RunKey run) => swept.Labels.Describe(run, [.. differs[true]]);
        return UnsettledText.List(unsettled, Name, place, AdviseEpisodes);
    }

    /// <param name="recall">The metric that shows what the update check does, if the score does not.</param>
    private (ResultTable Full, ResultTable Brief) BuildTables(Metric[] metrics, TargetedRecall? recall = null)
    {
        var column = ChooseColumnAxis(metrics.Length);
        var showsBackhaul = Asked.Length > 0 && GridTable.NeedsBackhaul(metrics);
        var hasSeveralResults = metrics.Length > 1 || showsBackhaul || Targets is { HasTimes: true };
        var namesResults = column is not null && hasSeveralResults;
        GridAxis[] rows = [.. swept.Keys.Where(key => key != column).Select(GetRowAxis)];
        var cells = new GridTable(rows, column is null ? null : swept.GetAxis(column), namesResults);
        if (Validators is not null)
        {
            // These cells come first, so they put the rows that differ only in their validators together.
            foreach (var run in swept.Planned.GroupBy(run => ValidatorTradeOff.Locate(run.Key)).SelectMany(row => row))
            {
                var count = Validators.CountTolerated(run.Key);
                cells.AddText("Tolerated sites", run, count is null ? CurveTable.Missing : $"{count}");
            }
        }

        // A long table loses its last rows, so the targets come first if they are rows.
        if (column is not null)
        {
            Targets?.AddTo(cells);
        }

        var hasIntervals = metrics.Length <= MaxMetricsWithIntervals;
        foreach (var metric in metrics)
        {
            var name = metric == recall?.Metric ? recall.Name : PlainNames.NameMetric(metric);
            cells.AddMeans(name, metric, grid, hasIntervals, swept.Planned);
            if (Asked.Length > 0)
            {
                cells.AddRate(metric, grid);
            }
        }

        if (showsBackhaul)
        {
            cells.AddBackhaul(grid, hasIntervals, swept.Planned);
        }

        if (column is null)
        {
            Targets?.AddTo(cells);
        }

        var briefTitle = column is not null && !hasSeveralResults ? NameOnly(metrics[0]) : string.Empty;
        var title = DescribeNumbers(showsBackhaul ? [.. metrics, Metrics.BytesBetweenSites] : metrics);
        return (cells.Build("sweep", title), cells.BuildBrief(briefTitle));
    }

    /// <remarks>The equal points of a design without validators share one row.</remarks>
    private GridAxis GetRowAxis(string key)
    {
        var axis = swept.GetAxis(key);
        return key == Flag.Validators.Key && Validators is not null
            ? axis with { Format = run => Validators.IsIndependent(run) ? "none" : axis.Format(run) }
            : axis;
    }

    /// <summary>Returns the axis whose values are the columns; null if the metrics are.</summary>
    private string? ChooseColumnAxis(int metrics)
    {
        if (swept.Keys.Length == 1 || Validators is not null)
        {
            return null;
        }

        // With more metrics than designs, a column for each metric gives the shorter table.
        var candidates = swept.Keys.Where(key => swept.CountValues(key) is > 1 and <= MaxColumns).ToArray();
        if (candidates.Contains(Swept.Scheme) && metrics <= swept.CountValues(Swept.Scheme))
        {
            return Swept.Scheme;
        }

        return metrics == 1 ? candidates.LastOrDefault(key => key != swept.Keys[0]) : null;
    }

    private string NameOnly(Metric metric) =>
        GridTable.ChooseUnit(metric, grid).FormatHeading(PlainNames.NameSummary(metric));

    /// <summary>Says what the table's numbers are: means over episodes, or values of the last one.</summary>
    private string DescribeNumbers(Metric[] metrics)
    {
        var counts = swept.Planned.Select(run => metrics.Max(metric => grid.Collect(run.Key, metric)?.Values.Count));
        var replications = Phrases.Count(counts.OfType<int>(), "replication");
        if (metrics.Length == 1)
        {
            return $"{NameOnly(metrics[0])}: means of {replications}";
        }

        Metric[] final = [.. metrics.Where(metric => metric.Summary == RunSummary.Final)];
        return $"Means of {replications}"
            + (metrics.Any(metric => metric.Summary == RunSummary.Mean) ? ", per episode" : "")
            + (final.Length > 0 ? $"; final {Phrases.Join(final.Select(PlainNames.NameMetric))}" : "");
    }
}
