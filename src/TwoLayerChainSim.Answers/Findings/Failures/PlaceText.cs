using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Answers.Findings.Failures;

/// <summary>The words that pick some points out of a study, such as "with 2 crashed sites".</summary>
internal static class PlaceText
{
    private const int MaxValues = 3;

    /// <summary>Describes at least one point among all points of the same designs; empty if none is left.</summary>
    public static string Describe(ObservedPoint[] some, IEnumerable<ObservedPoint> study)
    {
        var designs = some.Select(point => point.Label).ToHashSet();
        ObservedPoint[] all = [.. study.Where(point => designs.Contains(point.Label))];
        if (some.Length == all.Length)
        {
            return string.Empty;
        }

        string[] keys =
            [.. some[0].Run.Key.Swept.Select(swept => swept.Key).Where(key => ListValues(all, key).Length > 1)];
        if (Array.Find(keys, key => Separates(key, some, all)) is { } deciding)
        {
            return $"with {DescribeValues(some, deciding, all)}";
        }

        var (count, total) = (ListPlaces(some).Length, ListPlaces(all).Length);
        return count == 1 && keys.Length > 0
            ? $"with {Phrases.Join(keys.Select(key => DescribeValues(some, key, all)))}"
            : $"in {count} of {total} deployments";
    }

    /// <summary>Lists the points' combinations of swept values, whatever their designs.</summary>
    public static string[] ListPlaces(IEnumerable<ObservedPoint> points) =>
        [.. points.Select(point => string.Join(',', point.Run.Key.Swept)).Distinct().Order(StringComparer.Ordinal)];

    /// <summary>Returns the name of the points' one design, followed by any place in parentheses.</summary>
    public static string NameDesign(ObservedPoint[] some, IEnumerable<ObservedPoint> study)
    {
        var place = Describe(some, study);
        return place.Length == 0 ? some[0].Label : $"{some[0].Label} ({place})";
    }

    /// <summary>Returns whether a few values of one key select exactly the given points.</summary>
    private static bool Separates(string key, ObservedPoint[] some, ObservedPoint[] all)
    {
        var values = ListValues(some, key);
        return values.Length <= MaxValues && !values.Contains(string.Empty)
            && all.Count(point => values.Contains(point.Run.Key.GetSweptValue(key))) == some.Length;
    }

    private static string DescribeValues(ObservedPoint[] some, string key, ObservedPoint[] all)
    {
        // A comparison varies the key for a list in --attackers.
        if (key == Flag.Attackers.Key)
        {
            var shares = some.Select(point => $"{100 * point.Attacks.MaliciousFraction:0.##} %").Distinct();
            return PlainNames.NameAmount(Flag.Attackers.Name, Phrases.Join(shares, "or"));
        }

        var labels = new SweepLabels([.. all.Select(point => point.Run)], Legend.OfSchemes);
        var values = some.Select(point => labels.FormatValue(point.Run.Key, key)).Distinct();
        return labels.Describe(key, Phrases.Join(values, "or"));
    }

    private static string[] ListValues(ObservedPoint[] points, string key) =>
        [.. points.Select(point => point.Run.Key.GetSweptValue(key)).Distinct()];
}
