using TwoLayerChainSim.Answers.Formatting;

namespace TwoLayerChainSim.Commands.Papers;

/// <summary>
/// The statistical tests that turn a paper's numeric claim into a verdict, and the formatting of their numbers. Claims
/// about curves are checked by <see cref="Shape"/>.
/// </summary>
internal static class Judge
{
    /// <summary>Relative tolerance within which a difference counts as rounding.</summary>
    private const double RelativeTolerance = 1e-9;

    /// <summary>Returns "reproduced" or "contradicted" for a yes-or-no check.</summary>
    /// <param name="isSo">True when the numbers agree with the paper.</param>
    /// <param name="found">The supporting numbers, as text.</param>
    public static Finding That(string reading, bool isSo, string found) =>
        new Finding(reading, isSo ? ClaimVerdict.Reproduced : ClaimVerdict.Contradicted, found);

    /// <summary>
    /// Checks that the whole 95 % interval of a difference is positive. If the interval contains 0, the verdict is
    /// NotReproducible, which means undecided.
    /// </summary>
    /// <param name="difference">The difference; without an interval it is exact.</param>
    /// <param name="what">The label printed before the difference.</param>
    public static Finding Positive(string reading, Estimate difference, string what)
    {
        // An exact number has no interval, so its mean serves as both ends.
        var isExact = difference.Low is null;
        var verdict = ClaimVerdict.NotReproducible;
        if ((difference.Low ?? difference.Mean) > 0)
        {
            verdict = ClaimVerdict.Reproduced;
        }
        else if (isExact || difference.High < 0)
        {
            verdict = ClaimVerdict.Contradicted;
        }

        return new Finding(reading, verdict, $"{what} {Text(difference)}");
    }

    /// <summary>
    /// An earlier wording of <see cref="AgreementInWords"/>. Reports do not use it; it is kept because the value of a
    /// public constant must not change.
    /// </summary>
    public const string Agreement = "formula less simulated mean, at most three standard errors,";

    /// <summary>
    /// The text with which reports describe the test in <see cref="Agrees"/>. Callers append the tested case, such as
    /// "at the best rate".
    /// </summary>
    internal const string AgreementInWords = "formula minus simulated mean, at most three standard errors,";

    /// <summary>Checks that a formula is within three standard errors of a simulated mean.</summary>
    public static Finding Agrees(string reading, Estimate simulated, double formula)
    {
        var threeStandardErrors = 3 * simulated.StandardDeviation!.Value / Math.Sqrt(simulated.Count);
        var isClose = Math.Abs(formula - simulated.Mean!.Value) <= threeStandardErrors;
        return That(reading, isClose, $"{Text(formula)} against {Text(simulated)}");
    }

    /// <summary>
    /// Checks that a value is at least as high as every alternative. The lower end of its 95 % interval must be at or
    /// above the upper ends of all other intervals.
    /// </summary>
    /// <param name="value">The value claimed to be the best.</param>
    public static Finding Best(
        string reading, Estimate value, params IReadOnlyList<(string Name, Estimate Value)> others)
    {
        var rounding = RelativeTolerance * Math.Max(1, Math.Abs(value.Mean!.Value));
        var best = others.MaxBy(other => other.Value.Mean!.Value);
        // The value's lead over the alternatives in the worst and in the best case that the intervals allow. An exact
        // number has no interval, so its mean serves as both ends.
        var minLead =
            (value.Low ?? value.Mean!.Value) - others.Max(other => other.Value.High ?? other.Value.Mean!.Value);
        var maxLead = (value.High ?? value.Mean!.Value) - (best.Value.Low ?? best.Value.Mean!.Value);
        var verdict = minLead switch
        {
            _ when minLead >= -rounding => ClaimVerdict.Reproduced,
            _ when maxLead < -rounding => ClaimVerdict.Contradicted,
            _ => ClaimVerdict.NotReproducible,
        };
        return new Finding(reading, verdict, $"{Text(value)} against {Text(best.Value)} of {best.Name}");
    }

    /// <summary>Checks that a value lies in the range that the paper gives, for example by a figure's axis.</summary>
    /// <param name="low">Lower end of the range.</param>
    /// <param name="high">Upper end of the range.</param>
    /// <param name="unstated">
    /// If the paper omits an input that the value depends on, a note that says so. A value outside the range then
    /// counts as undecided instead of contradicted.
    /// </param>
    public static Finding Level(string reading, double value, double low, double high, string? unstated = null)
    {
        var isInside = value >= low - RelativeTolerance && value <= high + RelativeTolerance;
        var found = $"{Text(value)}, {(isInside ? "within" : "outside")} {Text(low)} to {Text(high)}";
        return isInside || unstated is null
            ? That(reading, isInside, found)
            : new Finding(reading, ClaimVerdict.NotReproducible, $"{found}; {unstated}");
    }

    /// <summary>
    /// Checks that a simulated time is within 5 % of a measured one. A time below that range gets the verdict
    /// LowerBound instead of Contradicted, because the simulator omits some sources of delay.
    /// </summary>
    /// <param name="milliseconds">The simulated time.</param>
    /// <param name="measured">The time that the paper measured, in milliseconds.</param>
    public static Finding Measured(string reading, double milliseconds, double measured)
    {
        var errorPercent = Math.Round(100 * ((milliseconds / measured) - 1), 1) + 0.0; // Adding 0 turns -0 into 0.
        var verdict = errorPercent switch
        {
            >= -5 and <= 5 => ClaimVerdict.Reproduced,
            < 0 => ClaimVerdict.LowerBound,
            _ => ClaimVerdict.Contradicted,
        };
        var signedError = errorPercent.ToString("+0.0;\u22120.0", CultureInfo.InvariantCulture);
        return new Finding(reading, verdict, $"{Text(milliseconds)} ms, {signedError} %");
    }

    /// <summary>Formats a number for display, without trailing zeros.</summary>
    /// <param name="digits">Significant digits, 1 to 12.</param>
    public static string Text(double value, int digits = 4)
    {
        var magnitude = Math.Abs(value);
        if (magnitude >= 1e7 || (magnitude > 0 && magnitude < 1e-6))
        {
            return value.ToString("0.###e0", CultureInfo.InvariantCulture).Replace('-', '−');
        }

        var text = EstimateText.Significant(value, digits);
        return text.Contains('.', StringComparison.Ordinal) ? text.TrimEnd('0').TrimEnd('.') : text;
    }

    /// <summary>Formats a mean with the half-width of its interval, or an exact number alone.</summary>
    public static string Text(Estimate estimate) => estimate.HalfWidth switch
    {
        null => Text(estimate.Mean!.Value),
        <= RelativeTolerance => $"{Text(estimate.Mean!.Value)} ± 0",
        _ => EstimateText.Format(estimate),
    };
}
