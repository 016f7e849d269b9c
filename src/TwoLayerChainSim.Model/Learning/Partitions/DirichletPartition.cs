#pragma warning disable CS1591 // The Choice and Setting attributes document the members.

namespace TwoLayerChainSim.Model.Learning;

/// <summary>
/// A non-IID data partition (Hsu et al. 2019, arXiv 1909.06335, Sec. 3). Each device draws its class mixture from a
/// Dirichlet distribution, then draws its samples from that mixture. Device sizes differ by at most one.
/// </summary>
/// <remarks>
/// The concentration of a class is alpha · C · p, for C classes and the class's share p of the training set. The factor
/// C differs from the paper; it makes alpha the per-class parameter of balanced data, as most papers quote it. Devices
/// draw in turn without replacement and skip exhausted classes, so the last draws from a fully used pool are less
/// skewed.
/// </remarks>
public sealed partial record DirichletPartition : IDataPartitioner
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

        var shares = new ImmutableArray<int>.Builder[devices];
        for (var drawn = 0; drawn < total; drawn++)
        {
            var device = drawn % devices;
            shares[device] ??= ImmutableArray.CreateBuilder<int>(total / devices + 1);
            shares[device].Add(remaining[DrawClass(mixtures[device], remaining, stream)].Dequeue());
        }

        return [.. shares.Select(share => share.ToImmutable())];
    }

    /// <summary>
    /// Draws unnormalised Dirichlet weights from gamma variates, in logarithms because small alphas underflow.
    /// </summary>
    private double[] DrawMixture(Queue<int>[] classes, int poolSize, RandomStream stream)
    {
        var logarithms = new double[classes.Length];
        for (var label = 0; label < classes.Length; label++)
        {
            var shape = Alpha * classes.Length * classes[label].Count / poolSize;
            logarithms[label] = shape > 0 ? GammaDistribution.LogSample(shape, stream) : double.NegativeInfinity;
        }

        var largest = logarithms.Max();
        return [.. logarithms.Select(value => Math.Exp(value - largest))];
    }

    private static int DrawClass(double[] mixture, Queue<int>[] remaining, RandomStream stream)
    {
        var sum = 0.0;
        var available = 0;
        for (var label = 0; label < mixture.Length; label++)
        {
            sum += remaining[label].Count > 0 ? mixture[label] : 0;
            available += remaining[label].Count;
        }

        // If the device's classes are exhausted or underflow, all remaining samples are equally likely.
        var byMixture = sum > 0;
        var target = stream.NextDouble() * (byMixture ? sum : available);
        var last = -1;
        for (var label = 0; label < mixture.Length; label++)
        {
            if (remaining[label].Count == 0)
            {
                continue;
            }

            var mass = byMixture ? mixture[label] : remaining[label].Count;
            last = mass > 0 ? label : last;
            target -= mass;
            if (target < 0)
            {
                return last;
            }
        }

        return last; // reached only through rounding error
    }
}
