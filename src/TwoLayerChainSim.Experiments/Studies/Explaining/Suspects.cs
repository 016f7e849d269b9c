namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>A resource that may be to blame for a delay.</summary>
/// <param name="Resource">Which one; without numbers all of its kind.</param>
/// <param name="Factor">How many times as long it takes when it is as it should be: as the median of its kind, or no time.</param>
internal sealed record Suspect(Cause Resource, double Factor)
{
    /// <summary>Whether it is all of a kind, as the bound of what an investment there can give.</summary>
    public bool IsKind => Factor == 0;
}

/// <summary>Finds what is worth another run; how much each costs only that run can tell.</summary>
internal static class Suspects
{
    private const int OnPath = 3;
    private const int OffPath = 2;

    /// <summary>More than one, since nothing makes a timer or a race of miners faster.</summary>
    private const int Kinds = 2;

    /// <summary>Below, a median says nothing.</summary>
    private const int LeastOfKind = 3;

    /// <summary>Slow resources on the path, slow ones beside it, and the kinds that take most of it.</summary>
    /// <param name="meanSeconds">Mean duration of everything that has a name.</param>
    public static ImmutableArray<Suspect> Of(CriticalPath path, IReadOnlyDictionary<Cause, double> meanSeconds)
    {
        var medians = meanSeconds.GroupBy(mean => mean.Key.What, mean => mean.Value).ToDictionary(kind => kind.Key!, Median);
        var named = path.Segments.Where(segment => segment.Cause.What is not null).ToArray();
        var onPath =
            from segment in named
            group segment by segment.Cause.Resource into used
            let seconds = used.Sum(segment => segment.Time.TotalSeconds)
            let usual = used.Sum(segment =>
                segment.Time.TotalSeconds * Math.Min(1, medians[segment.Cause.What!] / meanSeconds[segment.Cause]))
            where seconds - usual > 1e-9
            orderby seconds - usual descending
            select new Suspect(used.Key, usual / seconds);

        // A vote that came after its quorum, or a sender that fills a band, costs time without being on the path.
        var offPath =
            from mean in meanSeconds
            group mean by mean.Key.What into kind
            where kind.Count() >= LeastOfKind
            let worst = kind.MaxBy(mean => mean.Value)
            where worst.Value > 2 * medians[kind.Key!]
            orderby worst.Value - medians[kind.Key!] descending
            select new Suspect(worst.Key.Resource, medians[kind.Key!] / worst.Value);
        var kinds =
            from segment in named
            group segment.Time.TotalSeconds by segment.Cause.Resource.What into kind
            orderby kind.Sum() descending
            select new Suspect(new(kind.Key), 0);
        return [.. onPath.Take(OnPath).Concat(offPath.Take(OffPath)).DistinctBy(suspect => suspect.Resource), .. kinds.Take(Kinds)];
    }

    private static double Median(IEnumerable<double> values)
    {
        double[] ordered = [.. values.Order()];
        return ordered[ordered.Length / 2];
    }
}
