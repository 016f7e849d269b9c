using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The detailed answer of the command <c>stress</c>, as sentences.</summary>
/// <remarks>
/// The GMUC is the chain of all MEC nodes, and a shard is a committee drawn from them. With b Byzantine nodes, a shard
/// can fail although the whole GMUC tolerates b.
/// </remarks>
internal static class StressAnswer
{
    /// <summary>Describes how often a shard fails at the largest tolerated b, and the accuracy under attack.</summary>
    public static IReadOnlyList<string> Describe(StressResults results) =>
        [.. DescribeFailures(results), .. DescribeAccuracy(results)];

    private static IEnumerable<string> DescribeFailures(StressResults results)
    {
        foreach (var misbehaviour in results.Failures.Where(point => point.Size is not null)
            .GroupBy(point => point.Misbehaviour).OrderBy(points => StressFigures.GetRank(points.Key)))
        {
            var whole = misbehaviour.Where(point => point.Committee == "gmuc").ToArray();
            var gmucAtLimit = whole.Where(point => point.ByzantineMecNodes <= point.Tolerated)
                .MaxBy(point => point.ByzantineMecNodes);
            var shard = misbehaviour.FirstOrDefault(
                point => point.Committee == "shard" && point.ByzantineMecNodes == gmucAtLimit?.ByzantineMecNodes);
            if (gmucAtLimit is null || shard is null)
            {
                continue;
            }

            yield return $"A shard of {shard.Size} fails with probability {FormatProbability(shard)} "
                + $"at b = {shard.ByzantineMecNodes} of {gmucAtLimit.Size} MEC nodes "
                + $"that {StressFigures.GetVerbPhrase(misbehaviour.Key)}{ListFailureKinds(shard)}, "
                + $"{DescribeGmuc(gmucAtLimit)}.";
        }
    }

    private static string DescribeGmuc(FailurePoint point) => point.Failures == 0
        ? $"although the GMUC tolerates {point.Tolerated!.Value}: it failed in none of {point.Trials} trials"
        : $"and the whole GMUC in {point.Failures} of {point.Trials} trials";

    private static string FormatProbability(FailurePoint point)
    {
        var (_, mean, _, low, high) = point.Probability;
        var formula = StressFigures.IsBound(point.Misbehaviour) ? "at most" : "closed form";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{mean:0.000} (95 % CI {low:0.000} to {high:0.000}, {formula} {point.ClosedForm:0.000})");
    }

    /// <summary>Lists the share of trials with each kind of failure, in brackets; empty if none failed.</summary>
    private static string ListFailureKinds(FailurePoint point)
    {
        (string Word, int Count)[] parts =
            [("no progress", point.NoProgress), ("captured", point.Captured), ("diverged", point.Diverged)];
        var found = parts.Where(part => part.Count > 0)
            .Select(part =>
                string.Create(CultureInfo.InvariantCulture, $"{part.Word} {(double)part.Count / point.Trials:0.000}"));
        return point.Failures == 0 ? string.Empty : $" ({string.Join(", ", found)})";
    }

    private static IEnumerable<string> DescribeAccuracy(StressResults results)
    {
        foreach (var figure in StressFigures.BuildAccuracyCurves(results))
        {
            foreach (var x in figure.Positions.Where(x => x == 0 || x == figure.Positions[^1]))
            {
                var values = figure.Curves.Where(curve => curve.At(x) is not null)
                    .Select(curve => $"{curve.Style.Label} {EstimateText.Format(curve.At(x)!.Value.Estimate)}");
                yield return FormattableString.Invariant(
                    $"{figure.Y.Title} with {x} % malicious devices: {string.Join(", ", values)}.");
            }
        }

        foreach (var figure in StressFigures.BuildTargetedCurves(results))
        {
            var curves = figure.Curves.Select(curve => $"{curve.Style.Label} "
                + string.Join(
                    ", ", curve.Points.Select(point => FormattableString.Invariant($"{point.Y:0.00} ({point.X})"))));
            yield return $"{figure.Title}, by their number: {string.Join("; ", curves)}.";
        }

        foreach (var map in StressFigures.BuildAccuracyMap(results))
        {
            var cells = map.Curves.SelectMany(row => row.Points, (row, cell) => (cell.X, row.Place, cell.Y)).ToArray();
            var best = cells.MaxBy(cell => cell.Y);
            var worst = cells.MinBy(cell => cell.Y);
            var from = FormattableString.Invariant($"{best.Y:0.00} ({best.Place} %, {best.X} nodes)");
            var to = FormattableString.Invariant($"{worst.Y:0.00} ({worst.Place} %, {worst.X} nodes)");
            yield return $"{map.Title}: from {from} to {to}.";
        }
    }
}
