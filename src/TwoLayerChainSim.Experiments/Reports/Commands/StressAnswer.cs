using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The answer of the verb stress in words, from the tables alone.</summary>
internal static class StressAnswer
{
    /// <summary>What happens to a shard where the whole GMUC just holds, and what is left of the accuracy.</summary>
    public static IReadOnlyList<string> Of(StressResults results) => [.. Failures(results), .. Accuracy(results)];

    private static IEnumerable<string> Failures(StressResults results)
    {
        foreach (var misbehaviour in results.Failures.Where(point => point.Size is not null)
            .GroupBy(point => point.Misbehaviour).OrderBy(points => StressFigures.RankOf(points.Key)))
        {
            var whole = misbehaviour.Where(point => point.Committee == "gmuc").ToArray();
            var held = whole.Where(point => point.ByzantineMecNodes <= point.Tolerated).MaxBy(point => point.ByzantineMecNodes);
            var shard = misbehaviour.FirstOrDefault(
                point => point.Committee == "shard" && point.ByzantineMecNodes == held?.ByzantineMecNodes);
            if (held is null || shard is null)
            {
                continue;
            }

            yield return string.Create(
                CultureInfo.InvariantCulture,
                $"A shard of {shard.Size} fails with probability {Probability(shard)} at b = {shard.ByzantineMecNodes} of {held.Size} MEC "
                + $"nodes that {StressFigures.Words(misbehaviour.Key)}{Parts(shard)}, {Whole(held)}.");
        }
    }

    private static string Whole(FailurePoint point) => point.Failures == 0
        ? $"although the GMUC tolerates {point.Tolerated!.Value}: it failed in none of {point.Trials} trials"
        : $"and the whole GMUC in {point.Failures} of {point.Trials} trials";

    private static string Probability(FailurePoint point)
    {
        var (_, mean, _, low, high) = point.Probability;
        var formula = StressFigures.IsBound(point.Misbehaviour) ? "at most" : "closed form";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{mean:0.000} (95 % CI {low:0.000} to {high:0.000}, {formula} {point.ClosedForm:0.000})");
    }

    /// <summary>How the failures divide, when there are several kinds.</summary>
    private static string Parts(FailurePoint point)
    {
        (string Word, int Count)[] parts =
            [("no progress", point.NoProgress), ("captured", point.Captured), ("diverged", point.Diverged)];
        var found = parts.Where(part => part.Count > 0)
            .Select(part => string.Create(CultureInfo.InvariantCulture, $"{part.Word} {(double)part.Count / point.Trials:0.000}"));
        return point.Failures == 0 ? string.Empty : $" ({string.Join(", ", found)})";
    }

    private static IEnumerable<string> Accuracy(StressResults results)
    {
        foreach (var figure in StressFigures.AccuracyCurves(results))
        {
            foreach (var x in figure.Positions.Where(x => x == 0 || x == figure.Positions[^1]))
            {
                var values = figure.Curves.Where(curve => curve.At(x) is not null)
                    .Select(curve => $"{curve.Style.Label} {EstimateText.Of(curve.At(x)!.Value.Estimate)}");
                yield return FormattableString.Invariant(
                    $"{figure.Y.Title} with {x} % malicious devices: {string.Join(", ", values)}.");
            }
        }

        foreach (var figure in StressFigures.AimedCurves(results))
        {
            var curves = figure.Curves.Select(curve => $"{curve.Style.Label} "
                + string.Join(", ", curve.Points.Select(point => FormattableString.Invariant($"{point.Y:0.00} ({point.X})"))));
            yield return $"{figure.Title}, by their number: {string.Join("; ", curves)}.";
        }

        foreach (var map in StressFigures.AccuracyMap(results))
        {
            var cells = map.Curves.SelectMany(row => row.Points, (row, cell) => (cell.X, row.Place, cell.Y)).ToArray();
            var (best, worst) = (cells.MaxBy(cell => cell.Y), cells.MinBy(cell => cell.Y));
            yield return FormattableString.Invariant(
                $"{map.Title}: from {best.Y:0.00} ({best.Place} %, {best.X} nodes) to {worst.Y:0.00} ({worst.Place} %, {worst.X} nodes).");
        }
    }
}
