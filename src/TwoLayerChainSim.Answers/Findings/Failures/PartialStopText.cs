namespace TwoLayerChainSim.Answers.Findings.Failures;

/// <summary>The words for designs in which only some shards stopped: which ones, and how the others fared.</summary>
internal static class PartialStopText
{
    /// <summary>Returns the text that follows the names of the designs, without the last full stop.</summary>
    /// <param name="reason">The cause of the stop; null if it is unknown.</param>
    /// <param name="isBrief">True to give one range for all designs.</param>
    public static string Describe(ObservedPoint[] points, string? reason, bool isBrief)
    {
        PartialStop[] stops = [.. points.SelectMany(ListStops)];
        var share = Phrases.FindCommon(stops.Select(stop => $"{stop.Stopped.Count} of {stop.Shards} shards"));
        var shards = share is null ? NameShards(stops) : $"{share} ({NameShards(stops)})";
        var runs = points.Sum(point => point.Counts.Length);
        var scope = stops.Length < runs ? $" in {stops.Length} of {runs} runs" : string.Empty;
        var cause = reason is null ? string.Empty : $": {reason}";
        return $"stopped in {shards}{scope}{cause}. {DescribeRest(points, stops, isBrief)}";
    }

    private static string NameShards(PartialStop[] stops)
    {
        string[] numbers = [.. stops.SelectMany(stop => stop.Stopped).Distinct()];
        if (numbers.Length == 1)
        {
            return $"shard {numbers[0]}";
        }

        var ascending = numbers.OrderBy(number => number.Length).ThenBy(number => number, StringComparer.Ordinal);
        var list = Phrases.JoinFirst(ascending);
        return stops.All(stop => stop.Stopped.Count == numbers.Length) ? $"shards {list}" : $"some of shards {list}";
    }

    private static string DescribeRest(ObservedPoint[] points, PartialStop[] stops, bool isBrief)
    {
        var isSingle = stops.All(stop => stop.Shards - stop.Stopped.Count == 1);
        var opening = isSingle ? "The other shard goes on" : "The other shards go on";
        var namesWait = !isBrief && stops.All(stop => stop.IncludesWait);
        var wait = namesWait ? ", including the wait for a stopped shard" : string.Empty;
        var designs = points.ToLookup(point => isBrief ? string.Empty : point.Label);
        var times = ListByDesign(designs, stop => stop.Seconds, seconds => EstimateText.WithUnit(seconds, "s"));
        var text = $"{opening} at {times} per episode{wait}";
        if (stops.Any(stop => stop.Score is null))
        {
            return text;
        }

        var scores = ListByDesign(designs, stop => stop.Score!.Value, score => EstimateText.Significant(score, 3));
        return $"{text}, with a final {points[0].Counts[0].Score.Name} of {scores}";
    }

    /// <summary>Gives each design's mean over its runs, as a range if the design has several points.</summary>
    private static string ListByDesign(
        ILookup<string, ObservedPoint> designs, Func<PartialStop, double> measure, Func<double, string> format)
    {
        string FormatMeans(IEnumerable<ObservedPoint> some)
        {
            double[] means = [.. some.Select(point => ListStops(point).Average(measure))];
            string[] ends = [format(means.Min()), format(means.Max())];
            return string.Join(" to ", ends.Distinct());
        }

        return Phrases.FindCommon(designs.Select(FormatMeans))
            ?? Phrases.Join(designs.Select(design => $"{FormatMeans(design)} ({design.Key})"));
    }

    private static IEnumerable<PartialStop> ListStops(ObservedPoint point) =>
        point.Counts.Select(run => run.PartialStop).OfType<PartialStop>();
}
