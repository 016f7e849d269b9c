namespace TwoLayerChainSim.Engine;

/// <summary>
/// An immutable distribution of a random number. The unit is the caller's; see <see cref="DelayDistribution"/> for times.
/// </summary>
public abstract class Distribution
{
    /// <summary>Expected value.</summary>
    public abstract double Mean { get; }

    /// <summary>One draw.</summary>
    public abstract double Sample(RandomStream stream);

    /// <summary>Fills <paramref name="values"/> with independent draws, the same ones that repeated <see cref="Sample"/> gives.</summary>
    public virtual void Fill(Span<double> values, RandomStream stream)
    {
        for (var i = 0; i < values.Length; i++)
        {
            values[i] = Sample(stream);
        }
    }
}

/// <summary>A random delay: a distribution in multiples of a time unit, e.g. N(2, 1.1) in units of <c>t</c>.</summary>
public sealed record DelayDistribution(Distribution Distribution, SimDuration Unit)
{
    /// <summary>The usual length of t: 0.1 s.</summary>
    public static SimDuration UsualUnit { get; } = SimDuration.FromMilliseconds(100);

    /// <summary>No delay at all.</summary>
    public static DelayDistribution None { get; } = new(new NormalDistribution(0, 0), new(1));

    /// <summary>Mean in seconds.</summary>
    public double MeanSeconds => Distribution.Mean * Unit.TotalSeconds;

    /// <summary>One delay, rounded to the nearest nanosecond; never negative.</summary>
    public SimDuration Sample(RandomStream stream)
    {
        var delay = SimDuration.FromSeconds(Distribution.Sample(stream) * Unit.TotalSeconds);
        Require.That(delay >= SimDuration.Zero, "a delay distribution gave a negative delay");
        return delay;
    }
}
