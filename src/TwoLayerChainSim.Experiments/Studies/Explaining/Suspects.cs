namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>A resource, such as a processor or a link, that may be the bottleneck of an episode.</summary>
/// <param name="Resource">The resource. Without node numbers, it stands for all resources of its kind.</param>
/// <param name="Factor">
/// The factor on its durations in a what-if run: below 1 to match the median of its kind, or 0 for a whole kind.
/// </param>
internal sealed record Suspect(Cause Resource, double Factor)
{
    /// <summary>
    /// Whether the suspect is a whole kind. Making it instant bounds the gain of any investment in it.
    /// </summary>
    public bool IsKind => Factor == 0;
}

/// <summary>
/// The selection of the suspects that are worth a what-if run. Only that run can measure a suspect's cost.
/// </summary>
internal static class Suspects
{
    private const int MaxOnPath = 3;
    private const int MaxOffPath = 2;

    /// <summary>
    /// The number of kinds to try. One is too few, because a timer or a mining race cannot be sped up.
    /// </summary>
    private const int MaxKinds = 2;

    /// <summary>The minimum sample size for a median.</summary>
    private const int MinSampleSize = 3;

    /// <summary>
    /// Returns slow resources on and off the critical path, and the kinds that take most of the path.
    /// </summary>
    /// <param name="meanSeconds">The mean duration of each recorded cause.</param>
    public static ImmutableArray<Suspect> Find(CriticalPath path, IReadOnlyDictionary<Cause, double> meanSeconds)
    {
        var medians =
            meanSeconds.GroupBy(mean => mean.Key.What, mean => mean.Value).ToDictionary(kind => kind.Key!, Median);
        var named = path.Segments.Where(segment => segment.Cause.What is not null).ToArray();

        // Resources on the path, ranked by the time that they would save at the median speed of their kind.
        var onPath =
            from segment in named
            group segment by segment.Cause.Resource into used
            let seconds = used.Sum(segment => segment.Time.TotalSeconds)
            let secondsAtMedian = used.Sum(segment =>
                segment.Time.TotalSeconds * Math.Min(1, medians[segment.Cause.What!] / meanSeconds[segment.Cause]))
            where seconds - secondsAtMedian > 1e-9
            orderby seconds - secondsAtMedian descending
            select new Suspect(used.Key, secondsAtMedian / seconds);

        // Resources off the path that take over twice the median. A late vote or a sender that fills a band can still
        // delay others.
        var offPath =
            from mean in meanSeconds
            group mean by mean.Key.What into kind
            where kind.Count() >= MinSampleSize
            let worst = kind.MaxBy(mean => mean.Value)
            where worst.Value > 2 * medians[kind.Key!]
            orderby worst.Value - medians[kind.Key!] descending
            select new Suspect(worst.Key.Resource, medians[kind.Key!] / worst.Value);

        // Whole kinds, ranked by their time on the path.
        var kinds =
            from segment in named
            group segment.Time.TotalSeconds by segment.Cause.Resource.What into kind
            orderby kind.Sum() descending
            select new Suspect(new Cause(kind.Key), Factor: 0);
        return
        [
            .. onPath.Take(MaxOnPath).Concat(offPath.Take(MaxOffPath)).DistinctBy(suspect => suspect.Resource),
            .. kinds.Take(MaxKinds),
        ];
    }

    private static double Median(IEnumerable<double> values)
    {
        double[] ordered = [.. values.Order()];
        return ordered[ordered.Length / 2];
    }
}
