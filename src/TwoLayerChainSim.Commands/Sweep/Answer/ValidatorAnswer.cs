using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Results;

namespace TwoLayerChainSim.Commands.Sweep.Answer;

/// <summary>The verdict and the figure of a <see cref="ValidatorTradeOff"/>.</summary>
internal sealed class ValidatorAnswer(ValidatorTradeOff tradeOff, SweptGrid swept, ResultGrid grid)
{
    private const string FigureId = "traffic-by-tolerance";

    private static Metric Traffic => Metrics.BytesBetweenSites;

    /// <summary>The working points with a known tolerance, by all else than their validators.</summary>
    private RunKey[][] Series => field ??=
    [
        .. from point in swept.Points
           where grid.HasWorked(point) && tradeOff.CountTolerated(point) is not null
           where grid.Collect(point, Traffic) is not null
           group point by ValidatorTradeOff.Locate(point) into series
           select series.OrderBy(tradeOff.CountValidators).ToArray(),
    ];

    /// <summary>Adds to the answer of any sweep. If that shows the traffic, the trade-off opens it.</summary>
    public ReportContent Extend(StudyAnswer answer, Metric[] shown)
    {
        answer = answer.With(ListCaveats());
        if (shown.Contains(Metrics.Storage))
        {
            const string Text = "Only validators keep the global ledger; run gives each site's disk in site-loads.csv.";
            answer = answer.With(new StudyFinding("storage", Importance.Setup, Text));
        }

        if (!shown.Contains(Traffic))
        {
            return new ReportContent(Figures: [], answer);
        }

        Figure[] figures = [.. Draw()];
        answer = answer with { FigureId = figures.Length > 0 ? FigureId : answer.FigureId };
        if (DescribeEnds() is { Length: > 0 } verdict)
        {
            // A winner in delay alone would hide what its validators give up.
            answer = answer with { Verdict = verdict, Explanation = [answer.Verdict, .. answer.Explanation] };
        }

        return new ReportContent(figures, answer);
    }

    /// <summary>Sets the fewest validators against the most; empty unless two different numbers worked.</summary>
    private string DescribeEnds()
    {
        if (Series.FirstOrDefault(one => one.DistinctBy(tradeOff.CountValidators).Count() > 1)
            is not [var fewest, .., var most])
        {
            return string.Empty;
        }

        string[] otherAxes = [.. ListVariedAxes()];
        var place = otherAxes.Length == 0 ? string.Empty : $" and {swept.Labels.Describe(fewest, otherAxes)}";
        var ratio = grid.Collect(most, Traffic)!.Mean / grid.Collect(fewest, Traffic)!.Mean;
        var isSafer = CountTolerated(most) > CountTolerated(fewest);
        var tolerance = isSafer ? "more compromised sites, but" : "no more compromised sites, and";
        return $"With {CountValidators(most)} instead of {tradeOff.CountValidators(fewest)}{place}, "
            + $"{swept.Labels.Legend.Label(fewest.Scheme)} tolerates {tolerance} sends "
            + $"{RatioText.Compare(ratio, ("as much", "more", "less"))} between sites.";
    }

    /// <summary>Names the designs whose model is less safe than the tolerated sites suggest.</summary>
    private IEnumerable<StudyFinding> ListCaveats()
    {
        var designs = Phrases.JoinFirst(
            from point in swept.Points
            where tradeOff.CountTolerated(point) > 0 && tradeOff.GetSettings(point).SurvivesBadSite == false
            select swept.Labels.Legend.Label(point.Scheme));
        var text = "This tolerance covers consensus failure, not model poisoning. One compromised site can ruin the "
            + $"model of {designs}; the robust designs take medians.";
        return Caveat.From(CaveatKind.UnprotectedModel, designs.Length > 0 ? text : string.Empty);
    }

    /// <summary>Draws the traffic against the tolerated sites; nothing if no point has both.</summary>
    private IEnumerable<Figure> Draw()
    {
        // A design without shards would repeat its marker for each number of them.
        RunKey[][] drawn =
            [.. Series.DistinctBy(series => Label(series[0])).OrderBy(series => !tradeOff.HasValidators(series[0]))];
        double[] means = [.. drawn.SelectMany(series => series, (_, point) => grid.Collect(point, Traffic)!.Mean)];
        if (means.Length == 0)
        {
            yield break;
        }

        var unit = ReadableUnit.Choose(Traffic.Unit, means.Max());

        // Traffic grows in proportion to the validators, so only on linear axes is a line between two points true.
        var y = new FigureAxis("traffic", "Traffic between sites per episode", unit.Symbol);
        yield return CurveChart.Create(
            FigureId,
            "Traffic against tolerated sites",
            "Along a curve, the validators grow in number. The ledger tolerates that many compromised sites, even if "
                + "the attacker chooses them.",
            new FigureAxis("tolerated_sites", "Tolerated compromised sites", "1"),
            y with { Lowest = 0, Includes = [0] },
            drawn.Select((series, index) => DrawCurve(series, index, unit, IsOnlyOfDesign(series))));

        bool IsOnlyOfDesign(RunKey[] series) => drawn.Count(other => other[0].Scheme == series[0].Scheme) == 1;
    }

    private Curve DrawCurve(RunKey[] series, int index, ReadableUnit unit, bool hasStyleOfDesign)
    {
        // Of the numbers with one tolerance, the smallest sends the least.
        var estimates =
            from point in series.DistinctBy(CountTolerated)
            let values = grid.Collect(point, Traffic)!.Values.Values
            select ((double)CountTolerated(point), unit.Convert(Estimate.OfMean([.. values])));
        var label = Label(series[0]);
        var curve = CurveChart.NumberedCurve(label, index, estimates);
        var style = hasStyleOfDesign ? swept.Labels.Legend.Style(series[0].Scheme) : curve.Style;
        return curve with { Style = style with { Label = label } };
    }

    private string Label(RunKey point)
    {
        var values =
            from axis in ListVariedAxes()
            where Flag.GetKey(axis) != Flag.Shards.Key || tradeOff.HasValidators(point)
            select swept.Labels.Describe(point, axis);
        return string.Join(", ", values.Prepend(swept.Labels.Legend.Label(point.Scheme)));
    }

    private IEnumerable<string> ListVariedAxes() =>
        swept.Keys.Where(axis => axis != Flag.Validators.Key && axis != Swept.Scheme && swept.CountValues(axis) > 1);

    private int CountTolerated(RunKey point) => tradeOff.CountTolerated(point)!.Value;

    private string CountValidators(RunKey point) =>
        Phrases.Count([tradeOff.CountValidators(point)!.Value], "validator");
}
