using TwoLayerChainSim.Engine.Causes;
using TwoLayerChainSim.Model.Schemes.World;
using Stats = MathNet.Numerics.Statistics.Statistics;

namespace TwoLayerChainSim.Studies.Explaining;

/// <summary>A resource, such as a processor or a link, that may be the bottleneck of an episode.</summary>
/// <param name="Resource">The resource. Without node numbers, it stands for all resources of its kind.</param>
/// <param name="Factor">
/// The factor by which a rerun of the episode multiplies the resource's durations. For a single resource the factor is
/// below 1 and brings the durations to the median of its kind. For a whole kind it is 0.
/// </param>
internal sealed record Suspect(Cause Resource, double Factor)
{
    /// <summary>
    /// Whether the suspect is a whole kind of resource. Making it take no time gives an upper bound on the gain from
    /// any improvement of that kind.
    /// </summary>
    public bool IsKind => Factor == 0;
}

/// <summary>
/// Selects the suspects that are worth a rerun. Only a rerun shows how much time a suspect really costs.
/// </summary>
internal static class Suspects
{
    // The maximum numbers of single resources to try, on and off the critical path.
    private const int MaxOnPath = 3;
    private const int MaxOffPath = 2;

    /// <summary>
    /// The number of whole kinds of resource to try. One is too few, because the kind that takes the most time may be a
    /// timer or a mining race, which a rerun cannot speed up.
    /// </summary>
    private const int MaxKinds = 2;

    /// <summary>The minimum number of resources of a kind for an outlier among them to be recognised.</summary>
    private const int MinSampleSize = 3;

    /// <summary>
    /// Returns slow resources on and off the critical path, and the kinds that take most of the path.
    /// </summary>
    /// <param name="meanSeconds">The mean duration of each recorded cause.</param>
    public static ImmutableArray<Suspect> Find(CriticalPath path, IReadOnlyDictionary<Cause, double> meanSeconds)
    {
        // Of two middle values, the upper one counts as the median.
        var medians = meanSeconds.GroupBy(mean => mean.Key.What, mean => mean.Value)
            .ToDictionary(kind => kind.Key!, kind => Stats.OrderStatistic(kind, (kind.Count() / 2) + 1));
        var labelled = path.Segments
            .Where(segment => segment.Cause.What is not null && !EpisodeCauses.FixedWaits.Contains(segment.Cause))
            .ToArray();

        // The factor that shortens a cause's mean duration to the median of its kind; 1 if it is not above the median.
        double GetFactorToMedian(Cause cause) => Math.Clamp(medians[cause.What!] / meanSeconds[cause], 0, 1);

        // Resources on the path, ranked by the time that they would save at the median speed of their kind.
        var onPath =
            from segment in labelled
            group segment by segment.Cause.Resource into used
            let seconds = used.Sum(segment => segment.Time.TotalSeconds)
            let secondsAtMedian = used.Sum(segment => segment.Time.TotalSeconds * GetFactorToMedian(segment.Cause))
            where seconds - secondsAtMedian > 1e-9
            orderby seconds - secondsAtMedian descending
            select new Suspect(used.Key, secondsAtMedian / seconds);

        // The slowest resource of each kind, if it takes over twice the median. Even off the path it can delay others,
        // as a late vote does, or a sender that occupies a shared radio band.
        var offPath =
            from causeAndMean in meanSeconds
            group causeAndMean by causeAndMean.Key.What into kind
            where kind.Count() >= MinSampleSize
            let median = medians[kind.Key!]
            let slowest = kind.MaxBy(causeAndMean => causeAndMean.Value)
            let slowestSeconds = slowest.Value
            where slowestSeconds > 2 * median
            orderby slowestSeconds - median descending
            select new Suspect(slowest.Key.Resource, median / slowestSeconds);

        // Whole kinds, ranked by their time on the path.
        var kinds =
            from segment in labelled
            group segment.Time.TotalSeconds by segment.Cause.Resource.What into kind
            orderby kind.Sum() descending
            select new Suspect(new Cause(kind.Key), Factor: 0);
        return
        [
            .. onPath.Take(MaxOnPath).Concat(offPath.Take(MaxOffPath)).DistinctBy(suspect => suspect.Resource),
            .. kinds.Take(MaxKinds),
        ];
    }
}
