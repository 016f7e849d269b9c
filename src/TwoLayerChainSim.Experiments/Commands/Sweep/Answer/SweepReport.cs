using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Schemes;
using static TwoLayerChainSim.Experiments.Reports.Swept;

namespace TwoLayerChainSim.Experiments.Commands.Sweep.Answer;

/// <summary>
/// The report of the command <c>sweep</c>. It plots each metric over the first swept key (axis), with one curve for
/// each combination of values on the other axes.
/// </summary>
/// <param name="table">The rows of metrics.csv.</param>
/// <param name="axes">The swept keys, the horizontal axis first.</param>
/// <param name="planned">The runs, in the order in which the user gave the values.</param>
internal sealed class SweepReport(
    MetricTable table, IReadOnlyList<string> axes, IEnumerable<RunKey> planned, SweepLabels labels)
{
    /// <summary>The maximum number of metrics in the verdict.</summary>
    private const int MaxVerdictMetrics = 2;

    /// <summary>
    /// If the first axis is the scheme, each scheme's bars are drawn in shades of its colour. This is done only for up
    /// to this number of bars per scheme.
    /// </summary>
    private const int MaxShadedSeries = 4;

    /// <summary>The dash patterns (lengths of dashes and gaps) that tell apart the curves of one scheme.</summary>
    private static readonly string[] DashPatterns = ["", "6 2.5", "1.5 2.5", "6 2 1.5 2"];

    private readonly Legend _legend = labels.Legend;
    private readonly SweepColumns _columns = new(axes, labels.Legend);

    /// <summary>The values of the first axis, as text. Each is one place on the x axis.</summary>
    private readonly string[] _places = [.. planned.Select(run => GetValue(run, axes[0])).Distinct()];

    /// <summary>The combinations of values on all axes, as text.</summary>
    private readonly string[] _points = [.. planned.Select(run => GetPoint(run, axes)).Distinct()];

    /// <summary>The axes in which the curves differ.</summary>
    private readonly string[] _curveAxes =
        [.. axes.Skip(1).Where(axis => planned.DistinctBy(run => GetValue(run, axis)).Count() > 1)];

    /// <summary>The curves that show whether a verdict on accuracy has settled; null not to judge that.</summary>
    public LearningCurves? Curves { get; init; }

    /// <summary>Says how to get a number of episodes, if <c>--episodes</c> does not reach the runs.</summary>
    public Func<int, string>? AdviseEpisodes { get; init; }

    /// <summary>The rows of <see cref="AddedCheck"/>, which only the table and one sentence show.</summary>
    public IEnumerable<MetricRow> ControlRows { get; init; } = [];

    /// <summary>True to rank the designs at every point, and to say why they differ.</summary>
    public bool IsComparison { get; init; }

    /// <summary>True if the score of the model opens the answer, whatever the order of the metrics.</summary>
    public bool OpensWithScore { get; init; }

    /// <summary>The tolerance at each point if the validators are an axis; otherwise null.</summary>
    public ValidatorTradeOff? Validators { get; init; }

    /// <summary>The metrics that the user named. The answer says if no run measured one.</summary>
    public IEnumerable<Metric> Asked { get; init; } = [];

    private SweptPoints Points => field ??= new(planned, table.Rows.Concat(ControlRows));

    /// <summary>True if the first axis is numeric. Otherwise its values are drawn at x = 1, 2 and so on.</summary>
    private bool IsNumeric => Array.TrueForAll(_places, place => CsvNumbers.TryParse(place) is not null);

    /// <summary>Builds the figures, and findings on the change between the ends of the first axis.</summary>
    /// <param name="metrics">The metrics to show. Those without a measurement are skipped.</param>
    /// <param name="getReported">Gives the metric that answers for one, and is drawn too; by default itself.</param>
    public ReportContent Build(IEnumerable<Metric> metrics, Func<Metric, Metric>? getReported = null)
    {
        getReported ??= metric => metric;
        var measured = metrics.SelectMany(metric => new[] { getReported(metric), metric }).Distinct()
            .Select(metric => (Metric: metric, Curves: GroupIntoCurves(metric)))
            .Where(item => item.Curves.Length > 0)
            .ToArray();
        var leading = measured.IntersectBy(metrics.Select(getReported), item => item.Metric)
            .OrderByDescending(item => OpensWithScore && LearningScore.IsScore(item.Metric)).ToArray();
        string[] verdicts =
        [
            .. from item in leading.Take(MaxVerdictMetrics)
               let text = new SweepVerdict(Decide(item.Metric, item.Curves), labels)
                   .Describe(isBrief: IsComparison && item != leading[0])
               where text.Length > 0
               select text,
        ];
        var opening = new StudyAnswer(verdicts.FirstOrDefault(string.Empty)) { Explanation = [.. verdicts.Skip(1)] };

        var unreported = Asked.Except(measured.Select(item => item.Metric)).Select(MetricNeeds.DescribeMissing);
        Metric[] answered = [.. leading.Select(item => item.Metric)];
        var summary = Summarise(opening, answered);
        var answer = (summary with { Explanation = [.. summary.Explanation, .. DescribeAmounts(answered)] })
            .With(Caveat.From(CaveatKind.UnreportedMetric, unreported))
            .With(leading.Where(item => LearningScore.IsScore(item.Metric)).Take(1)
                .SelectMany(item => DescribeUnsettled(Decide(item.Metric, item.Curves))));
        var sections =
            from item in measured
            let changes = item.Curves.Select(runs => DescribeChange(item.Metric, runs, item.Curves.Length))
            let part = ReportContent.FromDetails("trend", changes.OfType<string>())
            select (part with { Figures = [.. DrawMetric(item.Metric, item.Curves)] })
                .AsSection($"What happens to {PlainNames.NameMetric(item.Metric)}?");
        var content = Validators is null
            ? new ReportContent(Figures: [], answer)
            : new ValidatorAnswer(Validators, Points, axes, labels).Extend(answer, answered);
        return ReportContent.Join([content, .. sections]);
    }

    private SweepDecision Decide(Metric metric, SweptRun[][] curves)
    {
        SweptRun[] measured = [.. curves.SelectMany(curve => curve).Where(run => run.Value is not null)];
        if (!AskedMetrics.NeedsLedger(metric))
        {
            return new(metric, measured, axes, labels.Describe);
        }

        var points = table.GetRows(Metrics.LedgerBytes).Where(row => row.Measurement.Value > 0)
            .Select(row => row.Run.Point).ToHashSet();
        SweptRun[] withLedger = [.. measured.Where(run => points.Contains(run.Key.Point))];
        return new(metric, withLedger.Length > 0 ? withLedger : measured, axes, labels.Describe);
    }

    /// <summary>Gives the range of each total of storage, traffic or energy, and says what they cover.</summary>
    private IEnumerable<string> DescribeAmounts(Metric[] metrics)
    {
        (Metric Metric, double[] Means)[] amounts =
        [
            .. from metric in AskedMetrics.AddStorage(metrics).Where(AmountText.IsAmount)
               let curves = GroupIntoCurves(metric)
               where curves.Length > 0
               let decision = Decide(metric, curves)
               let means = decision.Places.SelectMany(decision.ListValid, (_, rival) => rival.Mean).ToArray()
               where means.Any(mean => mean > 0)
               select (metric, means),
        ];
        var clauses =
            from amount in amounts
            let ends = new[] { amount.Means.Min(), amount.Means.Max() }
            let totals = ends.Select(mean => AmountText.FormatTotal(mean, amount.Metric)).Distinct()
            select $"{PlainNames.NameMetric(amount.Metric)} is {string.Join(" to ", totals)}";
        var scope = AmountText.DescribeScope(amounts.Select(amount => amount.Metric));
        return amounts.Length == 0 ? [] : [$"Per {AmountText.Period}, {Phrases.Join(clauses)}.", .. scope];
    }

    private IEnumerable<StudyFinding> DescribeUnsettled(SweepDecision decision)
    {
        var contests = decision.Places.Select(place => Curves?.Read(place.Runs, decision.Metric) ?? []);
        var unsettled = UnsettledTraining.Find([.. contests]);
        var place = unsettled is null || decision.PlaceAxes.Length == 0
            ? string.Empty
            : $"for {labels.Describe(unsettled.Rising.Run, decision.PlaceAxes)}, ";
        return UnsettledText.List(unsettled, run => labels.Describe(run, decision.RivalAxes), place, AdviseEpisodes);
    }

    /// <summary>Adds the table, and compares the designs.</summary>
    /// <param name="opening">The answer that holds for any sweep.</param>
    private StudyAnswer Summarise(StudyAnswer opening, Metric[] metrics)
    {
        if (metrics.Length == 0)
        {
            return opening;
        }

        var answer = opening with { FigureId = GetFigureId(metrics[0], axes[0]) };
        if (IsComparison)
        {
            var gaps = new DesignGaps(Points, axes, labels);
            var stages = metrics[0] == Metrics.Delay ? gaps.DescribeStages() : string.Empty;
            string[] sentences = [stages, .. answer.Explanation, gaps.DescribeAddedCheck(table.Score)];
            answer = answer with { Explanation = [.. sentences.Where(sentence => sentence.Length > 0)] };
        }
        else if (metrics.Length > 1 && !OpensWithScore)
        {
            answer = new SweepSummary(Points, axes, metrics, labels).CompareDesigns() ?? answer;
        }

        return answer with { Table = new SweepTable(Points, axes, metrics, labels, Validators).Build() };
    }

    private IEnumerable<Figure> DrawMetric(Metric metric, SweptRun[][] curves)
    {
        if (HasCategoricalAxes && metric.IsShare)
        {
            return DrawHeatMaps(metric, curves);
        }

        var figure = DrawFigure(metric, [.. curves.Select((runs, i) => DrawCurve(metric, runs, i))]);
        return [labels.Present(figure, metric, curves.Select(LabelCurve))];
    }

    /// <summary>Returns the label in the legend, which leaves out what all curves share.</summary>
    private string LabelCurve(SweptRun[] runs) => _curveAxes is []
        ? DescribeCurve(runs, labels.Describe)
        : string.Join(", ", _curveAxes.Select(axis => labels.Describe(runs[0].Key, axis)));

    /// <summary>Names a run's value on one axis by its key, such as <c>rate 1 Gbit/s</c>.</summary>
    private string DescribeWithUnit(RunKey run, string axis) =>
        DescribeValue(axis, GetValueWithUnit(run, axis), _legend);

    /// <summary>True if the first two axes are both categorical, so that shares are drawn as heat maps.</summary>
    private bool HasCategoricalAxes => !IsNumeric && axes.Count > 1
        && table.Rows.Any(row => CsvNumbers.TryParse(GetValue(row.Run, axes[1])) is null);

    /// <summary>Draws a heat map over the first two axes for each combination of the remaining axes.</summary>
    private IEnumerable<Figure> DrawHeatMaps(Metric metric, SweptRun[][] curves) => curves
        .GroupBy(runs => _columns.NameHeatMap(runs[0].Key))
        .Select(map => DrawHeatMap(metric, map.Key, [.. map.Reverse()]));

    /// <param name="otherValues">The values of the third and further axes; empty if there are none.</param>
    /// <param name="rows">The runs of each row, from the bottom up.</param>
    private Figure DrawHeatMap(Metric metric, string otherValues, SweptRun[][] rows)
    {
        string[] rowNames = [.. rows.Select(runs => GetValue(runs[0].Key, axes[1]))];
        var curves = rows.Select((runs, i) =>
        {
            var row = DrawCurve(metric, runs, i);
            var label = axes[1] == Scheme ? _legend.Label(rowNames[i]) : rowNames[i];
            return row with { Place = i + 1, Style = row.Style with { Label = label } };
        });
        var suffix = string.Concat(axes.Skip(2).Select(axis => $", {labels.Describe(rows[0][0].Key, axis)}"));
        var idParts = otherValues.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries);

        return DrawFigure(metric, [.. curves]) with
        {
            Id = string.Join('-', [metric.Name.Replace('_', '-'), "map", .. idParts]),
            Title = $"{Title(metric)} by {labels.Name(axes[0])} and {labels.Name(axes[1])}{suffix}",
            Description = $"{TitleSummary(metric)}, mean over replications{suffix}. Darker is worse.",
            Form = FigureForm.Cells,
            X = CreateAxis(axes[0]) with { Names = [.. _places] },
            Y = FigureAxis.Of(metric, Title(metric)) with { IsBetterMore = MetricRanking.IsLessBetter(metric) != true },
            CurveAxis = CreateAxis(axes[1]) with { Names = [.. rowNames] },
        };

        FigureAxis CreateAxis(string axis) => new(axis, Phrases.Capitalise(labels.Name(axis)), "1");
    }

    /// <summary>Groups the runs into curves, one for each combination of values on the other axes.</summary>
    private SweptRun[][] GroupIntoCurves(Metric metric) =>
    [
        .. table.Rows.GroupBy(row => row.Run).OrderBy(run => Array.IndexOf(_points, GetPoint(run.Key, axes)))
            .Select(run => new SweptRun(
                run.Key, GetX(run.Key), GetValue(run, metric), Judge(run.First(), metric), run.First().Status))
            .GroupBy(run => GetPoint(run.Key, axes.Skip(1)))
            .Select(curve => curve.ToArray())
            .Where(curve => curve.Any(run => run.Value is not null)),
    ];

    /// <summary>Draws a figure in the units and with the column names of the result files.</summary>
    private Figure DrawFigure(Metric metric, Curve[] curves)
    {
        var points = curves.SelectMany(curve => curve.Points).ToArray();

        var isLogarithmicX = IsNumeric && Ticks.AreWide(points.Select(point => point.X));
        var isLogarithmicY = IsNumeric && !metric.IsShare && Ticks.AreWide(points.Select(point => point.Y));
        var figure = CurveChart.Create(
            GetFigureId(metric, axes[0]),
            Title(metric),
            metric.Meaning,
            new FigureAxis(axes[0], Title(axes[0]), GetUnit(axes[0]), isLogarithmicX)
            {
                Names = IsNumeric ? [] : [.. _places.Select(GetPlaceName)],
                Labels = axes[0] == Scheme && !IsNumeric ? [.. _places.Select(_legend.Label)] : [],
            },
            FigureAxis.Of(metric, Title(metric)) with { IsLogarithmic = isLogarithmicY },
            curves) with
        {
            EstimateWords = "mean ± half width of the 95 % confidence interval",
        };
        if (axes[0] == Scheme && curves.Length <= MaxShadedSeries)
        {
            figure = figure with { BarColors = [.. _places.Select(design => _legend.Style(design).Color)] };
        }

        return IsNumeric ? figure : CurveChart.WithBars(figure);
    }

    private Curve DrawCurve(Metric metric, SweptRun[] runs, int index)
    {
        // The colours repeat, each time with the next line style.
        const int colors = 5;
        const int lineStyles = 3;
        var line = (CurveLine)(index / colors % lineStyles);

        var label = DescribeCurve(runs, DescribeWithUnit);
        var curve = CurveChart.Curve(label, index % colors, line, Array.Empty<(double, double)>());
        return _columns.NameCurve(curve, runs[0].Key) with
        {
            Style = ChooseStyle(runs[0].Key, curve.Style),
            Points =
            [
                .. from run in runs
                   group run.Value by (run.X, run.Status) into point
                   let known = point.OfType<double>().ToArray()
                   where known.Length > 0
                   orderby point.Key.X
                   let mean = Estimate.OfMean(known).ClipToRange(metric)
                   select new CurvePoint(point.Key.X, mean, point.Count() - known.Length) { Status = point.Key.Status },
            ],
        };
    }

    /// <summary>Returns a curve's style. Where possible, the curve has the colour of its scheme or variant.</summary>
    /// <param name="run">Any run of the curve.</param>
    /// <param name="byIndex">The style that the curve has by its position among the curves.</param>
    private PlotStyle ChooseStyle(RunKey run, PlotStyle byIndex)
    {
        string[] otherAxes = [.. axes.Skip(1).Where(axis => axis != Scheme)];
        var schemeStyle = _legend.Style(run.Scheme);
        var mixesSchemes = axes[0] == Scheme;
        var allCurvesShareScheme = otherAxes.Length > 0 && !_curveAxes.Contains(Scheme);
        if (mixesSchemes || allCurvesShareScheme)
        {
            return byIndex;
        }

        if (otherAxes.Length == 0)
        {
            return schemeStyle with { Label = byIndex.Label };
        }

        // The curves of one scheme share its colour and differ in their dashes. That works only for lines, not for
        // bars, and only if there are enough dash patterns.
        var combinations = table.Rows.Select(row => GetPoint(row.Run, otherAxes)).Distinct().ToList();
        var index = combinations.IndexOf(GetPoint(run, otherAxes));
        var hasHollowMarker = index % 2 == 1;
        return IsNumeric && combinations.Count <= DashPatterns.Length
            ? schemeStyle with { Label = byIndex.Label, Dash = DashPatterns[index], IsOpen = hasHollowMarker }
            : byIndex;
    }

    /// <summary>
    /// Describes the change of a curve between its ends; null if it has one point, no paired values, or 0 at both.
    /// </summary>
    /// <param name="comparisons">The number of curves, whose intervals must hold together with 95 % confidence.</param>
    private string? DescribeChange(Metric metric, SweptRun[] runs, int comparisons)
    {
        var places = runs.Where(run => !run.Status.HasFailed()).Select(run => run.X).Order();
        double[] ends = [.. places.Take(1), .. places.TakeLast(1)];
        var points = SweptRun.Collect(
            runs.Where(run => ends.Contains(run.X)).OrderBy(run => run.X), run => labels.Describe(run.Key, axes[0]));

        var ranking = Ranking.OfMeans(points, new RankingScale(IsLessBetter: true, metric.IsShare), comparisons);
        if (points is not [var start, var end] || (start.Mean == 0 && end.Mean == 0)
            || ranking.CompareValues(end.Id, start.Id).Difference is not { Mean: { } change } difference)
        {
            return null;
        }

        var subject = axes is [Scheme]
            ? TitleSummary(metric)
            : $"With {LabelCurve(runs)}, {PlainNames.NameSummary(metric)}";
        var unit = ReadableUnit.Choose(metric.Unit, Math.Max(start.Mean, end.Mean));
        var (before, after) = (unit.Format(start.Mean), unit.Format(end.Mean));
        var standing = ranking.Compare(start.Id, end.Id);

        // Categories have no order, so they are compared instead of being described as a trend.
        var values = IsNumeric && standing is Standing.Better or Standing.Worse
            ? $"{(change > 0 ? "rises" : "falls")} from {before} with {start.Id} to {after} with {end.Id}"
            : $"is {before} with {start.Id} and {after} with {end.Id}";
        return $"{subject} {values}" + standing switch
        {
            Standing.Same => $", a difference of less than {SweepVerdict.DescribeMargin(metric)}.",
            Standing.Unconfirmed => $"; {Phrases.DescribeDoubt(difference.Count)}.",
            _ => $": difference {EstimateText.FormatDifference(unit.Convert(difference), comparisons)}.",
        };
    }

    /// <summary>Returns a curve's label: its values on the other axes, or else its scheme.</summary>
    /// <param name="describe">Names a run's value on one axis.</param>
    private string DescribeCurve(SweptRun[] runs, Func<RunKey, string, string> describe)
    {
        if (axes.Count > 1)
        {
            return string.Join(", ", axes.Skip(1).Select(axis => describe(runs[0].Key, axis)));
        }

        return axes[0] == Scheme ? "every design" : DescribeValue(Scheme, runs[0].Key.Scheme);
    }

    private string GetPlaceName(string place) => axes[0] == Scheme ? _legend.Identify(place) : place;

    private double GetX(RunKey run) => IsNumeric
        ? CsvNumbers.TryParse(GetValue(run, axes[0]))!.Value
        : Array.IndexOf(_places, GetValue(run, axes[0])) + 1;
}
