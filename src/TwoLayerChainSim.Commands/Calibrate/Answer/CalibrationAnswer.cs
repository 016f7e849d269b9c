using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Calibrate.Answer;

/// <summary>
/// The report of the command <c>calibrate</c>: the fitted constants and how well they predict the held-out rows.
/// </summary>
/// <param name="rows">Each measured row with its simulated value. The error is NaN if no value was simulated.</param>
/// <param name="tolerance">The largest relative error that passes.</param>
internal sealed class CalibrationAnswer(
    MeasuredFile file, ImmutableArray<FitConstant> constants, ImmutableArray<PredictedRow> rows, double tolerance)
{
    private const string Title = "Measured and simulated";
    private readonly PredictedRow[] _fitted = [.. rows.Where(prediction => prediction.Row.IsFitted)];
    private readonly PredictedRow[] _heldOut = [.. rows.Where(prediction => !prediction.Row.IsFitted)];

    public string Headline => DescribeFit() + DescribePrediction();

    /// <summary>The machine-readable verdict on whether the simulation matches the measurements.</summary>
    public Verdict Verdict => new(
        Claim: $"The {(_heldOut.Length > 0 ? "held-out" : "fitted")} rows are met within {FormatPercent(tolerance)}",
        Outcome: IsMet ? "holds" : "does not hold",
        IsAsExpected: IsMet,
        Evidence: $"{DecidingRows.Count(row => row.IsWithin(tolerance))} of {FormatRowCount(DecidingRows)}");

    /// <summary>The rows that decide the verdict: the held-out rows, or the fitted rows if none is held out.</summary>
    private PredictedRow[] DecidingRows => _heldOut.Length > 0 ? _heldOut : _fitted;

    private bool IsMet => Array.TrueForAll(DecidingRows, prediction => prediction.IsWithin(tolerance));

    private ResultTable DisplayTable => ResultTable.Of(
        "calibration", Title,
        [
            new("line", prediction => prediction.Row.Line),
            new("metric", prediction => prediction.Row.Metric.Name),
            new("use", prediction => DescribeUse(prediction)),
            new("measured", prediction => WithUnit(prediction.Row, prediction.Row.Value)),
            new("simulated", prediction =>
                double.IsNaN(prediction.Error) ? "none" : WithUnit(prediction.Row, prediction.Simulated)),
            new("error", prediction => double.IsNaN(prediction.Error)
                ? ""
                : FormattableString.Invariant($"{prediction.Error * 100:+0.0;-0.0;0.0} %")),
        ],
        rows);

    /// <summary>Builds the figures, findings and tables.</summary>
    /// <param name="remarks">The fit's notes for the user.</param>
    /// <param name="trial">The number of the fit's trial that has the final values.</param>
    public ReportContent Content(ResolvedScenario scenario, IEnumerable<string> remarks, int trial) => new(
        [
            .. rows.Where(prediction => !double.IsNaN(prediction.Error))
                .GroupBy(prediction => prediction.Row.Metric.Unit).Select(BuildFigure),
        ],
        new StudyAnswer(Headline, DisplayTable) { ShowsExplanation = true }.With(
        [
            .. Caveat.From(CaveatKind.FitQuality, ListCaveats(scenario).Concat(remarks)),
            new StudyFinding(
                "calibrated-file", Importance.Detail,
                $"The result folder has the scenario as {CalibratedScenario.FileName}."),
        ]))
    {
        Tables = new OutcomeTables([BuildCsvTable(trial)], [DisplayTable]),
    };

    private string DescribeFit() => constants.IsEmpty
        ? "Nothing was fitted: no constant affects the rows; name others with --fit. "
        : $"Fitted on {FormatRowCount(_fitted)}: "
            + $"{string.Join(" and ", constants.Select(constant => constant.Phrase))}. ";

    private string DescribePrediction()
    {
        if (Array.Find(DecidingRows, prediction => double.IsNaN(prediction.Error)) is { } unsimulated)
        {
            return $"Line {unsimulated.Row.Line} then has no simulated value.";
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
        if (IsMet && !Array.TrueForAll(_fitted, prediction => prediction.IsWithin(tolerance)))
        {
            yield return $"The fitted rows themselves are off by up to {FormatMaxError(_fitted)}.";
        }

        if (rows.Any(prediction => Math.Abs(prediction.Error) > tolerance))
        {
            PredictedRow[] simulated = [.. rows.Where(prediction => !double.IsNaN(prediction.Error))];
            yield return new ErrorPattern(scenario, simulated, tolerance).Describe();
        }

        if (!file.HasMarks && rows.Length > 1)
        {
            yield return "No row is marked for the fit, so every second one was fitted; the table shows which.";
        }

        bool RepeatsFittedRow(PredictedRow heldOut) =>
            _fitted.Any(fitted => (fitted.Row.Setup, fitted.Row.Metric) == (heldOut.Row.Setup, heldOut.Row.Metric));
        PredictedRow[] repeats = [.. _heldOut.Where(RepeatsFittedRow)];
        if (repeats.Length > 0)
        {
            yield return $"Held-out rows that repeat a fitted setup test no prediction: {repeats.Length} of "
                + $"{_heldOut.Length}.";
        }
    }

    private ResultTable BuildCsvTable(int trial) => ResultTable.Of(
        "calibration", Title,
        [
            new("line", "integer", "Line in the file of measurements.", prediction => prediction.Row.Line),
            new("metric", "string", "What was measured.", prediction => prediction.Row.Metric.Name),
            new("use", "string", "Whether the row was fitted or held out.", prediction => DescribeUse(prediction)),
            new("measured", "number", "The measured value.", prediction => prediction.Row.Value),
            new("simulated", "number", "The mean of the calibrated runs.", prediction => prediction.Simulated),
            new("unit", "string", "Unit of both values.", prediction => prediction.Row.Metric.Unit),
            new("error", "number", "Simulated divided by measured, minus 1.", prediction => prediction.Error),
            new("trial", "integer", "The trial of metrics.csv that has the fitted values.", _ => trial),
        ],
        rows);

    /// <summary>Plots simulated against measured values for rows that have the same unit.</summary>
    private static Figure BuildFigure(IEnumerable<PredictedRow> rows, int index)
    {
        // Both axes use the unit in which the file gives the first row.
        var first = rows.First().Row;
        var points = rows
            .Select(prediction => (
                Use: DescribeUse(prediction),
                X: first.InOwnUnit(prediction.Row.Value),
                Y: first.InOwnUnit(prediction.Simulated)))
            .OrderBy(point => point.X).ToArray();
        var diagonal = points.Select(point => (point.X, Y: point.X)).Prepend((0, 0)).Distinct();
        var figure = CurveChart.Create(
            index == 0 ? "calibration" : $"calibration-{index + 1}", "Simulated against measured",
            "One point per measurement. On the dashed line, simulation and measurement agree.",
            new("measured", "Measured", first.Unit.Symbol) { Lowest = 0 },
            new("simulated", "Simulated", first.Unit.Symbol) { Lowest = 0 },
            Points("held out", color: 0), Points("fitted", color: 1),
            CurveChart.Curve("equal", color: 4, CurveLine.Dashed, diagonal) with { HasMarkers = false });
        return figure with { EstimateWords = "mean over the replications" };

        Curve Points(string use, int color)
        {
            var selected = points.Where(point => point.Use == use).Select(point => (point.X, point.Y));
            return CurveChart.Curve(use, color, CurveLine.Solid, selected) with { HasLine = false };
        }
    }

    private static string DescribeUse(PredictedRow prediction) => prediction.Row.IsFitted ? "fitted" : "held out";

    private static string FormatRowCount(PredictedRow[] predictions) =>
        predictions.Length == 1 ? "1 row" : $"{predictions.Length} rows";

    /// <summary>Formats the largest error, rounded up to 0.1 % so that it remains an upper bound.</summary>
    private static string FormatMaxError(PredictedRow[] predictions) =>
        FormatPercent(Math.Ceiling(predictions.Max(prediction => Math.Abs(prediction.Error)) * 1000) / 1000);

    private static string FormatPercent(double share) => FormattableString.Invariant($"{share * 100:0.###} %");

    /// <summary>Formats a value in the unit that the file uses for the row.</summary>
    /// <remarks>It shows three significant digits if the measured value is below 10, or else one decimal.</remarks>
    private static string WithUnit(MeasuredRow row, double value) =>
        row.InOwnUnit(value).ToString(row.InOwnUnit(row.Value) < 10 ? "G3" : "0.0", CultureInfo.InvariantCulture)
        + (row.Unit.Symbol == "1" ? "" : $" {row.Unit.Symbol}");
}
