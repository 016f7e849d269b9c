using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Learning.Partitions;

#pragma warning disable CS1591 // The Choice and Setting attributes document the members.

namespace TwoLayerChainSim.Model.Learning;

/// <summary>
/// A non-IID data partition (Hsu et al. 2019, arXiv 1909.06335, Sec. 3). Each device draws its class mixture from a
/// Dirichlet distribution, then draws its samples from that mixture. Device sizes differ by at most one.
/// </summary>
/// <remarks>
/// The concentration of a class is alpha · C · p, for C classes and the class's share p of the training set. Hsu et al.
/// have no factor C. It is added so that every class of a balanced data set has the concentration alpha, as in most
/// other papers.
/// <para>
/// Devices draw in turn without replacement and skip classes that have run out. When few samples remain, the draws
/// therefore follow the devices' mixtures less closely.
/// </para>
/// </remarks>
public sealed record DirichletPartition : IDataPartitioner
{
    [Setting("Concentration of the Dirichlet partition; smaller is more skewed", "Hsu 2019", 0.001, 1e6,
        Name = "dirichlet-alpha", When = "learning.partition=dirichlet")]
    public double Alpha { get; init; } = 0.5;

    /// <inheritdoc/>
    public ImmutableArray<ImmutableArray<int>> Assign(
        ReadOnlySpan<int> pool, int total, int devices, LabelledImages data, RandomStream stream)
    {
        var classes = data.ClassCount;
        var remaining = new Queue<int>[classes];
        for (var label = 0; label < classes; label++)
        {
            remaining[label] = [];
        }

        foreach (var index in pool)
        {
            remaining[data.Labels[index]].Enqueue(index);
        }

        var mixtures = new double[devices][];
        for (var device = 0; device < devices; device++)
        {
            mixtures[device] = DrawMixture(remaining, pool.Length, stream);
        }

        var samplesByDevice = new ImmutableArray<int>.Builder[devices];
        for (var drawn = 0; drawn < total; drawn++)
        {
            var device = drawn % devices;
            samplesByDevice[device] ??= ImmutableArray.CreateBuilder<int>(total / devices + 1);
            samplesByDevice[device].Add(remaining[DrawClass(mixtures[device], remaining, stream)].Dequeue());
        }

        return [.. samplesByDevice.Select(samples => samples.ToImmutable())];
    }

    /// <summary>
    /// Draws one device's weight for each class: gamma variates, which are Dirichlet distributed once normalised. They
    /// are drawn as logarithms and scaled so that the largest is 1, because they underflow for a small alpha.
    /// </summary>
    private double[] DrawMixture(Queue<int>[] classes, int poolSize, RandomStream stream)
    {
        var logarithms = new double[classes.Length];
        var presentClasses = classes.Count(samples => samples.Count > 0);
        for (var label = 0; label < classes.Length; label++)
        {
            var shape = Alpha * presentClasses * classes[label].Count / poolSize;
            logarithms[label] = shape > 0 ? GammaDistribution.LogSample(shape, stream) : double.NegativeInfinity;
        }

        var largest = logarithms.Max();
        return [.. logarithms.Select(value => Math.Exp(value - largest))];
    }

    /// <summary>Draws one of the classes that still have samples, in proportion to the mixture's weights.</summary>
    private static int DrawClass(double[] mixture, Queue<int>[] remaining, RandomStream stream)
    {
        var sum = 0.0;
        var available = 0;
        for (var label = 0; label < mixture.Length; label++)
        {
            sum += remaining[label].Count > 0 ? mixture[label] : 0;
            available += remaining[label].Count;
        }

        // If every class that still has samples has the weight 0, all remaining samples are equally likely.
        var byMixture = sum > 0;
        var target = stream.NextDouble() * (byMixture ? sum : available);
        var lastPossibleLabel = -1;
        for (var label = 0; label < mixture.Length; label++)
        {
            if (remaining[label].Count == 0)
            {
                continue;
            }

            var mass = byMixture ? mixture[label] : remaining[label].Count;
            lastPossibleLabel = mass > 0 ? label : lastPossibleLabel;
            target -= mass;
            if (target < 0)
            {
                return lastPossibleLabel;
            }
        }

        return lastPossibleLabel; // reached only through rounding error
    }
}
