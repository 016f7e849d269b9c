using TwoLayerChainSim.Model.Learning.Training;

namespace TwoLayerChainSim.Model.Learning.Aggregation;

/// <summary>
/// Nearest-neighbour mixing (Allouah et al. 2023), followed by another aggregation rule. Each of n updates is replaced
/// by the unweighted mean of the n - f updates nearest to it, itself included. Honest updates then differ less, so that
/// a robust rule also works on skewed data.
/// </summary>
/// <param name="rule">The rule that combines the mixed updates.</param>
/// <param name="countMalicious">Returns the assumed number f of malicious updates, given n.</param>
internal sealed class NearestNeighbourMixing(IAggregationRule rule, Func<int, int> countMalicious) : IAggregationRule
{
    /// <summary>The parameters from which distances are computed.</summary>
    public TrainableParameters Trainable { get; init; } = TrainableParameters.All;

    /// <summary>
    /// Returns the cost of mixing, in passes. Comparing all pairs of updates takes (n - 1) / 2 passes. Computing n
    /// means of n - f updates each takes n - f passes.
    /// </summary>
    public static double CountPasses(int updates, int malicious) => ((updates - 1) / 2.0) + updates - malicious;

    /// <inheritdoc/>
    public IAggregationRule WithReference(Func<float[]> trainReference) =>
        new NearestNeighbourMixing(rule.WithReference(trainReference), countMalicious) { Trainable = Trainable };

    /// <inheritdoc/>
    /// <remarks>An update has contributed if it is part of a mean that the rule used.</remarks>
    public ImmutableArray<ModelUpdate> Combine(ImmutableArray<ModelUpdate> updates, Span<float> aggregate)
    {
        var neighbourhoods = FindNeighbourhoods(updates);
        var usedMeans = rule.Combine(ReplaceByMeans(updates, neighbourhoods), aggregate);
        return FindContributors(updates, usedMeans, neighbourhoods);
    }

    /// <summary>Returns the updates that are part of some of the means that <see cref="Mix"/> gives for them.</summary>
    public ImmutableArray<ModelUpdate> FindContributors(
        ImmutableArray<ModelUpdate> updates, IEnumerable<ModelUpdate> usedMeans,
        Dictionary<int, ImmutableArray<ModelUpdate>>? neighbourhoods = null)
    {
        neighbourhoods ??= FindNeighbourhoods(updates);

        // Each mean keeps the device number of the update that it replaced.
        var contributors = usedMeans.SelectMany(mean => neighbourhoods[mean.Device])
            .Select(neighbour => neighbour.Device)
            .ToHashSet();
        return [.. updates.Where(update => contributors.Contains(update.Device))];
    }

    /// <summary>
    /// Returns the mixed updates, each with the device and the weight of the update that it replaces.
    /// </summary>
    /// <param name="updates">At least one finite update; device numbers are unique.</param>
    public ImmutableArray<ModelUpdate> Mix(ImmutableArray<ModelUpdate> updates) =>
        ReplaceByMeans(updates, FindNeighbourhoods(updates));

    private static ImmutableArray<ModelUpdate> ReplaceByMeans(
        ImmutableArray<ModelUpdate> updates, Dictionary<int, ImmutableArray<ModelUpdate>> neighbourhoods) =>
            [.. updates.Select(update => update with { Delta = ComputeMean(neighbourhoods[update.Device]) })];

    private static float[] ComputeMean(ImmutableArray<ModelUpdate> updates)
    {
        var mean = new float[updates[0].Delta.Length];
        WeightedSum.Compute(updates, [.. updates.Select(_ => 1.0 / updates.Length)], mean);
        return mean;
    }

    /// <summary>Returns, by device, the n - f updates nearest to the update of that device.</summary>
    private Dictionary<int, ImmutableArray<ModelUpdate>> FindNeighbourhoods(ImmutableArray<ModelUpdate> updates)
    {
        var size = Math.Max(1, updates.Length - countMalicious(updates.Length));
        var distances = Krum.ComputeSquaredDistances([.. updates.Select(Trainable.Select)]);
        var neighbourhoods = new Dictionary<int, ImmutableArray<ModelUpdate>>();
        foreach (var (index, update) in updates.Index())
        {
            // The distance -1 puts the update itself first, even before identical updates. The sort is stable, so among
            // other equally near updates the earlier one comes first.
            var nearest = Enumerable.Range(0, updates.Length)
                .OrderBy(other => other == index ? -1 : distances[index, other])
                .Take(size);

            // List the neighbours in their original order, so that equal neighbourhoods give exactly equal means.
            neighbourhoods[update.Device] = [.. nearest.Order().Select(other => updates[other])];
        }

        return neighbourhoods;
    }
}
