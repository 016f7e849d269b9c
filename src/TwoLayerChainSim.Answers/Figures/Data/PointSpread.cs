namespace TwoLayerChainSim.Answers.Figures.Data;

/// <summary>The choice of how a figure shows the uncertainty of a point: by its interval or by its runs.</summary>
/// <remarks>
/// The 95 % interval of two runs is 12.7 times as wide as the gap between them and often fills the whole axis. Figures
/// therefore draw the two runs as dots. Tables and CSV files keep the interval.
/// </remarks>
internal static class PointSpread
{
    /// <summary>Returns the values of both runs if the point is a mean of two runs; otherwise nothing.</summary>
    public static double[] GetDrawnRuns(this CurvePoint point)
    {
        if (point.Estimate is not { Count: 2, StandardDeviation: { } deviation })
        {
            return [];
        }

        // Two values lie on either side of their mean, at their sample standard deviation divided by √2.
        var distance = deviation / Math.Sqrt(2);
        return [point.Y - distance, point.Y + distance];
    }

    /// <summary>Returns whether the point's confidence interval is drawn, as a band or a whisker.</summary>
    public static bool HasDrawnInterval(this CurvePoint point) =>
        point.Estimate.HalfWidth is not null && point.GetDrawnRuns().Length == 0;

    /// <summary>
    /// Returns the values that an axis must cover: the mean and the ends of the interval or the runs.
    /// </summary>
    public static double[] GetDrawnValues(this CurvePoint point) => point.HasDrawnInterval()
        ? [point.Y, point.Estimate.Low!.Value, point.Estimate.High!.Value]
        : [point.Y, .. point.GetDrawnRuns()];
}
