using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies.Calibration;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>
/// The report of the command <c>calibrate</c>: the fitted constants and how well they predict the held-out rows.
/// </summary>
/// <param name="tolerance">The largest relative error that passes.</param>
internal sealed class CalibrationAnswer(
    MeasuredFile file, ImmutableArray<FitConstant> constants, ImmutableArray<PredictedRow> rows, double tolerance)
{
    private const string Title = "Measured and simulated";
    private readonly PredictedRow[] _fitted = [.. rows.Where(one => one.Row.IsFitted)];
    private readonly PredictedRow[] _heldOut = [.. rows.Where(one => !one.Row.IsFitted)];

    public string Headline => DescribeFit() + DescribePrediction();

    public Verdict Verdict => new(
        $"The {(_heldOut.Length > 0 ? "held-out" : "fitted")} rows are met within {FormatPercent(tolerance)}",
        IsMet ? "holds" : "does not hold", IsMet,
        $"{DecidingRows.Count(one => one.IsWithin(tolerance))} of {FormatRowCount(DecidingRows)}");

    /// <summary>The rows that decide the verdict: the held-out rows, or the fitted rows if none is held out.</summary>
    private PredictedRow[] DecidingRows => _heldOut.Length > 0 ? _heldOut : _fitted;

    private bool IsMet => Array.TrueForAll(DecidingRows, one => one.IsWithin(tolerance));

    private ResultTable DisplayTable => ResultTable.Of(
        "calibration", Title,
        [
            new("line", one => one.Row.Line),
            new("metric", one => one.Row.Metric.Name),
            new("use", one => DescribeUse(one)),
            new("measured", one => WithUnit(one.Row, one.Row.Value)),
            new("simulated", one => double.IsNaN(one.Error) ? "none" : WithUnit(one.Row, one.Simulated)),
            new("error", one => double.IsNaN(one.Error)
                ? ""
                : FormattableString.Invariant($"{one.Error * 100:+0.0;-0.0;0.0} %")),
        ],
        rows);

    /// <summary>Builds the figures, findings and tables.</summary>
    /// <param name="remarks">The fit's notes for the user.</param>
    /// <param name="trial">The number of the set of runs that has the fitted values.</param>
    public ReportContent Content(ResolvedScenario scenario, IEnumerable<string> remarks, int trial) => new(
        [.. rows.Where(one => !double.IsNaN(one.Error)).GroupBy(one => one.Row.Metric.Unit).Select(BuildFigure)],
        [
            new StudyFinding("fit", Importance.Verdict, Headline),
            .. StudyFinding.From("fit-quality", Importance.Caveat, ListCaveats(scenario)),
            .. StudyFinding.From("fit-remark", Importance.Caveat, remarks),
            new StudyFinding(
                "calibrated-file", Importance.Detail,
                $"The result folder has the scenario as {CalibratedScenario.FileName}."),
        ])
    {
        Tables = new OutcomeTables([BuildCsvTable(trial)], [DisplayTable]),
    };

    private string DescribeFit() => constants.IsEmpty
        ? "Nothing was fitted: no constant affects the rows; name others with --fit. "
        : $"Fitted on {FormatRowCount(_fitted)}: "
            + $"{string.Join(" and ", constants.Select(constant => constant.Phrase))}. ";

    private string DescribePrediction()
    {
        if (Array.Find(DecidingRows, one => double.IsNaN(one.Error)) is { } lost)
        {
            return $"Line {lost.Row.Line} then has no simulated value.";
        }

        if (_heldOut.Length == 0)
        {
            return $"The largest error is {FormatMaxError(_fitted)}, but no row was held out to test a prediction.";
        }

        var subject = _heldOut.Length == 1 ? "row is" : $"{FormatRowCount(_heldOut)} are";
        return IsMet
            ? $"The other {subject} predicted within {FormatMaxError(_heldOut)}."
            : $"The other {subject} off by up to {FormatMaxError(_heldOut)}; --within allows "
                + $"{FormatPercent(tolerance)}.";
    }

    private IEnumerable<string> ListCaveats(ResolvedScenario scenario)
    {
        if (IsMet && !Array.TrueForAll(_fitted, one => one.IsWithin(tolerance)))
        {
            yield return $"The fitted rows themselves are off by up to {FormatMaxError(_fitted)}.";
        }

        if (rows.Any(one => Math.Abs(one.Error) > tolerance))
        {
            yield return new ErrorPattern(scenario, [.. rows.Where(one => !double.IsNaN(one.Error))], tolerance)
                .Describe();
        }

        if (!file.HasMarks && rows.Length > 1)
        {
            yield return "No row is marked for the fit, so every second one was fitted; the table shows which.";
        }

        PredictedRow[] repeats =
            [
                .. _heldOut.Where(
                    one => _fitted.Any(seen => (seen.Row.Setup, seen.Row.Metric) == (one.Row.Setup, one.Row.Metric))),
            ];
        if (repeats.Length > 0)
        {
            yield return $"Held-out rows that repeat a fitted setup test no prediction: {repeats.Length} of "
                + $"{_heldOut.Length}.";
        }
    }

    private ResultTable BuildCsvTable(int trial) => ResultTable.Of(
        "calibration", Title,
        [
            new("line", "integer", "Line in the file of measurements.", one => one.Row.Line),
            new("metric", "string", "What was measured.", one => one.Row.Metric.Name),
            new("use", "string", "Whether the row was fitted or held out.", one => DescribeUse(one)),
            new("measured", "number", "The measured value.", one => one.Row.Value),
            new("simulated", "number", "The mean of the calibrated runs.", one => one.Simulated),
            new("unit", "string", "Unit of both values.", one => one.Row.Metric.Unit),
            new("error", "number", "Simulated divided by measured, minus 1.", one => one.Error),
            new("trial", "integer", "The trial of metrics.csv that has the fitted values.", _ => trial),
        ],
        rows);

    /// <summary>Plots simulated against measured values for rows that have the same unit.</summary>
    private static Figure BuildFigure(IEnumerable<PredictedRow> rows, int index)
    {
        var first = rows.First().Row;
        var points = rows.Select(
            one => (Use: DescribeUse(one), X: first.InOwnUnit(one.Row.Value), Y: first.InOwnUnit(one.Simulated)))
            .OrderBy(point => point.X).ToArray();
        var equal = points.Select(point => (point.X, point.X)).Prepend((0, 0)).Distinct();
        var figure = CurveChart.Create(
            index == 0 ? "calibration" : $"calibration-{index + 1}", "Simulated against measured",
            "One point per measurement. On the dashed line, simulation and measurement agree.",
            new("measured", "Measured", first.Unit.Symbol) { Lowest = 0 },
            new("simulated", "Simulated", first.Unit.Symbol) { Lowest = 0 },
            Points("held out", 0), Points("fitted", 1),
            CurveChart.Curve("equal", 4, CurveLine.Dashed, equal) with { HasMarkers = false });
        return figure with { EstimateWords = "mean over the replications" };

        Curve Points(string use, int color) =>
            CurveChart.Curve(
                use, color, CurveLine.Solid, from one in points where one.Use == use select (one.X, one.Y)) with
            {
                HasLine = false,
            };
    }

    private static string DescribeUse(PredictedRow one) => one.Row.IsFitted ? "fitted" : "held out";

    private static string FormatRowCount(PredictedRow[] some) => some.Length == 1 ? "1 row" : $"{some.Length} rows";

    private static string FormatMaxError(PredictedRow[] some) =>
        FormatPercent(Math.Ceiling(some.Max(one => Math.Abs(one.Error)) * 1000) / 1000);

    private static string FormatPercent(double share) => FormattableString.Invariant($"{share * 100:0.###} %");

    private static string WithUnit(MeasuredRow row, double value) =>
        row.InOwnUnit(value).ToString(row.InOwnUnit(row.Value) < 10 ? "G3" : "0.0", CultureInfo.InvariantCulture)
        + (row.Unit.Symbol == "1" ? "" : $" {row.Unit.Symbol}");
}
