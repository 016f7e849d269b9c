namespace TwoLayerChainSim.Scenarios.Files.Training;

/// <summary>The search for sites that code a column in their own ways, such as 0 and 1 for no and yes.</summary>
internal static class SiteCodings
{
    /// <summary>Describes two sets of values that never meet at a site; null if there are none.</summary>
    /// <param name="mayBeLocal">True if each site may have its own values, such as its wards.</param>
    public static string? Describe(InputColumn column, InputColumn sites, bool mayBeLocal)
    {
        if (column.IsNumeric || sites.IsNumeric)
        {
            return null;
        }

        // Sites that share a value have the same coding.
        var codings = new List<(int Site, SortedSet<int> Values)>();
        var valuesBySite = sites.Values.Zip(column.Values).Where(row => !double.IsNaN(row.Second)).Distinct()
            .ToLookup(row => (int)row.First, row => (int)row.Second);
        foreach (var values in valuesBySite)
        {
            var linked = codings.FindAll(coding => coding.Values.Overlaps(values));
            codings.RemoveAll(linked.Contains);
            var site = linked.Count > 0 ? linked[0].Site : values.Key;
            codings.Add((site, [.. values, .. linked.SelectMany(coding => coding.Values)]));
        }

        var isLocal = mayBeLocal && codings.Count == valuesBySite.Count;
        var examples = codings.Where(coding => coding.Values.Count > 1).Take(2).Select(coding =>
            $"{TableText.Quote(coding.Values.Select(value => column.Categories[value]), limit: 3)} at "
            + TableText.Quote([sites.Categories[coding.Site]])).ToList();
        return isLocal || examples.Count < 2
            ? null
            : $"{TableText.Quote([column.Heading])} has {examples[0]}, but {examples[1]}";
    }
}
