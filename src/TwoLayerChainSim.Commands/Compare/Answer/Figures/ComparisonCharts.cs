using TwoLayerChainSim.Answers.Figures.Charts;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Model.Schemes.Vanilla;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Compare.Answer.Figures;

/// <summary>The figures of the built-in studies of a comparison.</summary>
/// <param name="optional">The record of the figures that fail, which are omitted.</param>
internal sealed class ComparisonCharts(ComparisonResult results, OptionalSections optional)
{
    /// <summary>The most panels in the figure of a plain comparison. Each task has two.</summary>
    private const int MaxPanels = 8;

    private readonly ScenarioSettings? _training = results.Trained?.Settings;

    private readonly Dictionary<string, string> _schemeOfDesign = results.Plan.Runs
        .DistinctBy(run => run.Key.Scheme)
        .ToDictionary(run => run.Key.Scheme, run => run.Scenario.Settings.Scheme);

    /// <summary>Returns the page's figures in order, those that are only files, and that of the verdict.</summary>
    /// <param name="scores">The bar charts of the time to an accuracy.</param>
    public (Figure[] Shown, Figure[] FilesOnly, Figure? Main) Draw(IEnumerable<Figure> scores)
    {
        var (shown, files, main) = DrawStudies(scores);
        Figure[] asked = [.. AskedMetrics.List(results.Plan.Scenario).SelectMany(DrawAsked)];

        // The usual main figure already shows the delay and the score.
        string[] usual = [Metrics.Delay.Name, results.Score.Metric.Name];
        return ([.. shown, .. asked], files, Array.Find(asked, figure => !usual.Contains(figure.Y.Column)) ?? main);
    }

    /// <summary>Draws the first task's accuracy and delay by devices, and the stages of the verdict's runs.</summary>
    public Figure[] DrawDeployment() =>
    [
        .. DrawCurves(StudyKind.Accuracy).Take(1).Select(figure => NoteStandIn(figure) with { Id = "accuracy" }),
        .. DrawDelayByAllDevices().Take(1).Select(figure => figure with { Id = "delay" }),
        .. results.Verdict is { } verdict && StageFigures.Build(verdict.Point, results.Legend) is { } stages
            ? [stages]
            : Array.Empty<Figure>(),
    ];

    private Figure[] DrawAsked(Metric metric) => optional.TryBuild<Figure[]>(
        $"the figure of {PlainNames.NameMetric(metric)}",
        () => new AskedFigures(metric, results.Legend).Draw(results), []);

    private (Figure[] Shown, Figure[] FilesOnly, Figure? Main) DrawStudies(IEnumerable<Figure> scores)
    {
        var (accuracy, paper) = (DrawCurves(StudyKind.Accuracy), DrawCurves(StudyKind.PaperAccuracy));
        var (delay, stated) = (DrawCurves(StudyKind.Delay), DrawCurves(StudyKind.StatedDelay));
        var city = DrawCurves(StudyKind.City);
        Figure[] byShare =
        [
            .. from share in results.Shares
               let title = $"{results.Score.Heading} with {share.Percent} attackers"
               let labels = ComparisonFigures.GetLabels(results.Score) with { Title = title }
               from figure in DrawCurves(share.Result, labels)
               select figure with { Y = figure.Y with { Includes = [0, 1] } },
        ];
        var totals = DrawDelayByAllDevices();
        var isPlain = results.Settings.HasDesigns && accuracy.Length + delay.Length is > 0 and <= MaxPanels;
        var plain = isPlain || byShare.Length > 0
            ? NoteStandIn(OverviewFigure.BuildPlain(
                [.. byShare.Length > 0 ? byShare : accuracy, .. totals], results.Score))
            : null;
        var byTime = TryDraw("accuracy by time", StudyKind.Accuracy, result => accuracy
            .Select(figure => figure with { Targets = results.Settings.TargetAccuracy })
            .Select(figure => TimeFigures.BuildAccuracyByTime(figure, result.Table, panels: accuracy.Length)));
        string[] plainSchemes = [VanillaFl.Ideal.Name, VanillaFl.Plain.Name];
        var plainDesigns = _schemeOfDesign.Keys.Where(id => plainSchemes.Contains(_schemeOfDesign[id])).ToHashSet();
        var added = TryDraw("the time that the chain adds", StudyKind.Delay, result =>
            delay.Select(figure => TimeFigures.BuildAddedDelay(figure, result.Table, plainDesigns, delay.Length)));
        var stages = DrawStages(StudyKind.Delay, delay);

        // The overview has room for one task.
        Figure[] overview = results.Settings.RepeatsPaper
            && (paper, stated, byTime, delay) is ([var a], [var b], [var c], [_])
            ? [NoteStandIn(OverviewFigure.Build(
                a, b, c, city.Concat(added).Concat(delay).First(), _training!, results.Score))]
            : [];
        accuracy = [.. accuracy.Select(NoteStandIn)];
        Figure[] curves =
            results.Settings.RepeatsPaper ? [.. stated, .. delay, .. accuracy] : [.. accuracy, .. stated, .. delay];
        Figure[] all =
        [
            .. overview, .. city, .. curves, .. byTime.Select(NoteStandIn), .. added, .. paper,
            .. scores.Select(NoteStandIn), .. DrawStages(StudyKind.StatedDelay, stated), .. stages,
        ];

        if (plain is not null)
        {
            var byAttackers = AttackerFigure.Draw(results, byShare).Select(NoteStandIn);
            Figure[] shown = [.. byAttackers, plain, .. city, .. stated, .. paper];
            var files = all.ExceptBy(shown.Select(figure => figure.Id), figure => figure.Id);
            return (shown, [.. files, .. totals], shown[0]);
        }

        // A single size makes no curve, and unequal data fit only their own size.
        Figure[] ofDelay = delay is [{ Positions.Length: 1 }, ..] ? stages : delay;
        Figure[] candidates = [.. overview, .. city, .. results.HasUnequalData ? byTime : [], .. ofDelay];
        return (all, totals, candidates.FirstOrDefault());
    }

    private Figure[] TryDraw(string subject, StudyKind kind, Func<StudyResult, IEnumerable<Figure?>> draw) =>
        optional.TryBuild<Figure[]>(subject, () => [.. results.List(kind).SelectMany(draw).OfType<Figure>()], []);

    private Figure[] DrawCurves(StudyKind kind) => TryDraw("the curves of the designs", kind, result =>
        DrawCurves(result, ComparisonFigures.FindLabels(result.Study, results.Score)!));

    private Figure[] DrawDelayByAllDevices() => TryDraw("the delay by devices", StudyKind.Delay, result =>
    {
        var rows = results.List(StudyKind.ListedTotal).DefaultIfEmpty(result).SelectMany(one => one.Summary).Distinct();
        return ComparisonFigures.LabelByAllDevices(result.Study).Draw([.. rows])
            .Select(results.Legend.Apply).Select(CountAllDevices);
    });

    private IEnumerable<Figure> DrawCurves(StudyResult result, CurveLabels labels) =>
        labels.Draw(result.Summary).Select(results.Legend.Apply);

    private Figure[] DrawStages(StudyKind kind, Figure[] delays) =>
        TryDraw("the stages of the delay", kind, result =>
            StageFigures.Build(delays, result.Summary, _schemeOfDesign, results.Legend));

    /// <summary>Puts the total number of devices on the x axis, as the option <c>--devices</c> gives it.</summary>
    private Figure CountAllDevices(Figure delay)
    {
        var runs = results.List(StudyKind.Delay, StudyKind.ListedTotal).SelectMany(result => result.Runs);
        var totals = runs.DistinctBy(run => run.Key.Point).ToDictionary(
            run => (run.Key.Scheme, run.Key.GetSweptValue(ComparisonFigures.DevicesPerMec)),
            run => run.Scenario.Settings.World.DeviceCount);
        Curve Convert(Curve curve) => curve with
        {
            Points = [.. curve.Points.Select(point => point with { X = totals[(curve.Scheme, $"{point.X}")] })],
        };
        return delay with
        {
            Title = results.Shares is [] ? delay.Title
                : $"{delay.Title}, {100 * _training?.World.Attacks.MaliciousFraction:0.#} % attackers",
            X = new FigureAxis("devices", "Devices", "1"),
            Curves = [.. delay.Curves.Select(Convert)],
        };
    }

    /// <summary>
    /// Adds a note to the caption if the trained model is only a stand-in, that is, if delays are computed for a model
    /// of another size.
    /// </summary>
    private Figure NoteStandIn(Figure figure)
    {
        if (_training?.World.Learning is not { Parameters: > 0 } learning)
        {
            return figure;
        }

        var trainedCount = (learning with { Parameters = 0, Operations = 0 }).SizeOfModel().ParameterCount;
        var kind = trainedCount < learning.Parameters && learning.Program.IsNone ? "smaller" : "different";
        var size = learning.Parameters.ToString("N0", CultureInfo.InvariantCulture);
        var note = $" Times in {_training.Environment} are for a model of {size} parameters; "
            + $"a {kind} model stands in for it in training.";
        return trainedCount == learning.Parameters ? figure : figure with { Description = figure.Description + note };
    }
}
