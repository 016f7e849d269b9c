using TwoLayerChainSim.Engine;

namespace TwoLayerChainSim.Tests.Support;

/// <summary>Exponential distribution given by its mean (not its rate).</summary>
/// <param name="mean">Mean, positive.</param>
public sealed class ExponentialDistribution(double mean) : Distribution
{
    /// <inheritdoc/>
    public override double Mean => mean;

    /// <inheritdoc/>
    public override double Sample(RandomStream stream) => mean * stream.NextExponential();
}

/// <summary>Uniform distribution on [<paramref name="low"/>, <paramref name="high"/>).</summary>
/// <param name="low">Lower end.</param>
/// <param name="high">Upper end, not below the lower one.</param>
public sealed class UniformDistribution(double low, double high) : Distribution
{
    /// <inheritdoc/>
    public override double Mean => 0.5 * (low + high);

    /// <inheritdoc/>
    public override double Sample(RandomStream stream) => low + ((high - low) * stream.NextDouble());
}

/// <summary>
/// Log-normal distribution: the logarithm is normal with mean <paramref name="mu"/> and deviation
/// <paramref name="sigma"/>.
/// </summary>
/// <param name="mu">Mean of the logarithm.</param>
/// <param name="sigma">Standard deviation of the logarithm, positive.</param>
public sealed class LogNormalDistribution(double mu, double sigma) : Distribution
{
    /// <inheritdoc/>
    public override double Mean => Math.Exp(mu + (0.5 * sigma * sigma));

    /// <summary>The distribution with a given mean and standard deviation of the value itself.</summary>
    /// <param name="mean">Mean, positive.</param>
    /// <param name="deviation">Standard deviation, positive.</param>
    public static LogNormalDistribution FromMoments(double mean, double deviation)
    {
        var variance = Math.Log(1 + (deviation * deviation / (mean * mean)));
        return new(Math.Log(mean) - (0.5 * variance), Math.Sqrt(variance));
    }

    /// <inheritdoc/>
    public override double Sample(RandomStream stream) => Math.Exp(mu + (sigma * stream.NextNormal()));
}

/// <summary>Draws from measured values with equal probability.</summary>
public sealed class EmpiricalDistribution : Distribution
{
    private readonly double[] _sorted;

    /// <summary>The empirical distribution of <paramref name="values"/>.</summary>
    /// <param name="values">At least one finite value.</param>
    /// <exception cref="ArgumentException">There is no value.</exception>
    public EmpiricalDistribution(IEnumerable<double> values)
    {
        _sorted = [.. values.Order()];
        if (_sorted.Length == 0)
        {
            throw new ArgumentException("an empirical distribution needs at least one value", nameof(values));
        }

        Mean = _sorted.Average();
    }

    /// <inheritdoc/>
    public override double Mean { get; }

    /// <inheritdoc/>
    public override double Sample(RandomStream stream) => _sorted[stream.NextInt(_sorted.Length)];
}
