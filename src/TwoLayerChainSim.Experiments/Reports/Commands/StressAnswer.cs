using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The detailed answer of the command <c>stress</c>, as sentences.</summary>
/// <remarks>
/// The GMUC is the chain of all MEC nodes, and a shard is a committee drawn from them. With b Byzantine nodes, a shard
/// can fail although the whole GMUC tolerates b. A trial simulates one committee. It fails if the committee makes no
/// progress, is captured (the Byzantine members get their value decided), or diverges (correct members disagree).
/// </remarks>
internal static class StressAnswer
{
    /// <summary>
    /// Describes how often a shard fails at the largest b that the whole GMUC tolerates, and the accuracy under attack.
    /// </summary>
    public static IReadOnlyList<string> Describe(StressResults results) =>
        [.. DescribeFailures(results), .. DescribeAccuracy(results)];

    private static IEnumerable<string> DescribeFailures(StressResults results)
    {
        // A FailurePoint holds the trials for one kind of committee, one misbehaviour and one b. A point without a
        // committee size covers all committees of an episode and is skipped. GetRank sorts the misbehaviours as the
        // figures do.
        foreach (var misbehaviour in results.Failures.Where(point => point.Size is not null)
            .GroupBy(point => point.Misbehaviour).OrderBy(points => StressFigures.GetRank(points.Key)))
        {
            var gmucPoints = misbehaviour.Where(point => point.Committee == "gmuc").ToArray();
            var gmucAtLimit = gmucPoints.Where(point => point.ByzantineMecNodes <= point.Tolerated)
                .MaxBy(point => point.ByzantineMecNodes);
            var shard = misbehaviour.FirstOrDefault(
                point => point.Committee == "shard" && point.ByzantineMecNodes == gmucAtLimit?.ByzantineMecNodes);
            if (gmucAtLimit is null || shard is null)
            {
                continue;
            }

            // "A shard of 4 fails with probability ... at b = 3 of 10 MEC nodes that stay silent (no progress 0.300),
            // although the GMUC tolerates 3: ...".
            yield return $"A shard of {shard.Size} fails with probability {FormatProbability(shard)} "
                + $"at b = {shard.ByzantineMecNodes} of {gmucAtLimit.Size} MEC nodes "
                + $"that {StressFigures.GetVerbPhrase(misbehaviour.Key)}{ListFailureKinds(shard)}, "
                + $"{DescribeGmuc(gmucAtLimit)}.";
        }
    }

    private static string DescribeGmuc(FailurePoint point) => point.Failures == 0
        ? $"although the GMUC tolerates {point.Tolerated!.Value}: it failed in none of {point.Trials} trials"
        : $"and the whole GMUC in {point.Failures} of {point.Trials} trials";

    /// <summary>
    /// Formats the simulated failure probability with its confidence interval, and a closed form for comparison.
    /// </summary>
    /// <remarks>
    /// The closed form is the hypergeometric probability that a random committee has enough Byzantine members to fail.
    /// For equivocation it is only an upper bound, because the leader must be Byzantine too.
    /// </remarks>
    private static string FormatProbability(FailurePoint point)
    {
        var (_, mean, _, low, high) = point.Probability; // The count and the standard deviation are not shown.
        var closedFormLabel = StressFigures.IsBound(point.Misbehaviour) ? "at most" : "closed form";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{mean:0.000} (95 % CI {low:0.000} to {high:0.000}, {closedFormLabel} {point.ClosedForm:0.000})");
    }

    /// <summary>Lists the share of trials with each kind of failure, in brackets; empty if none failed.</summary>
    private static string ListFailureKinds(FailurePoint point)
    {
        (string Word, int Count)[] kinds =
            [("no progress", point.NoProgress), ("captured", point.Captured), ("diverged", point.Diverged)];
        var found = kinds.Where(kind => kind.Count > 0)
            .Select(kind =>
                string.Create(CultureInfo.InvariantCulture, $"{kind.Word} {(double)kind.Count / point.Trials:0.000}"));
        return point.Failures == 0 ? string.Empty : $" ({string.Join(", ", found)})";
    }

    private static IEnumerable<string> DescribeAccuracy(StressResults results)
    {
        // Each scheme's accuracy without malicious devices, and at their highest percentage.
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

        // Targeted attacks, in which some nodes of a chosen group misbehave. Each group has a curve, whose points are
        // written as "accuracy (number of misbehaving nodes)". "By their number" refers to that number.
        foreach (var figure in StressFigures.BuildTargetedCurves(results))
        {
            var curves = figure.Curves.Select(curve => $"{curve.Style.Label} "
                + string.Join(
                    ", ", curve.Points.Select(point => FormattableString.Invariant($"{point.Y:0.00} ({point.X})"))));
            yield return $"{figure.Title}, by their number: {string.Join("; ", curves)}.";
        }

        // The best and the worst entry of the heat map, as "accuracy (malicious devices, malfunctioning MEC nodes)".
        // Each curve is a row of the map, and its Place is the row's percentage of malicious devices.
        foreach (var map in StressFigures.BuildAccuracyMap(results))
        {
            var entries = map.Curves
                .SelectMany(row => row.Points, (row, entry) => (Nodes: entry.X, Percent: row.Place, Accuracy: entry.Y))
                .ToArray();
            var best = entries.MaxBy(entry => entry.Accuracy);
            var worst = entries.MinBy(entry => entry.Accuracy);
            var from = FormattableString.Invariant($"{best.Accuracy:0.00} ({best.Percent} %, {best.Nodes} nodes)");
            var to = FormattableString.Invariant($"{worst.Accuracy:0.00} ({worst.Percent} %, {worst.Nodes} nodes)");
            yield return $"{map.Title}: from {from} to {to}.";
        }
    }
}
