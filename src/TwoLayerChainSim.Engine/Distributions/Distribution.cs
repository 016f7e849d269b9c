namespace TwoLayerChainSim.Engine;

/// <summary>
/// An immutable distribution of a random number. The unit is the caller's; see <see cref="DelayDistribution"/> for
/// times.
/// </summary>
public abstract class Distribution
{
    /// <summary>Expected value.</summary>
    public abstract double Mean { get; }

    /// <summary>Draws one value.</summary>
    public abstract double Sample(RandomStream stream);

    /// <summary>
    /// Fills <paramref name="values"/> with independent draws, the same ones that repeated <see cref="Sample"/> gives.
    /// </summary>
    public virtual void Fill(Span<double> values, RandomStream stream)
    {
        for (var i = 0; i < values.Length; i++)
        {
            values[i] = Sample(stream);
        }
    }
}

/// <summary>
/// A random delay: a distribution in multiples of a time unit. For example, a distribution with the mean 2 and the unit
/// 0.1 s gives a mean delay of 0.2 s.
/// </summary>
public sealed record DelayDistribution(Distribution Distribution, SimDuration Unit)
{
    /// <summary>The default time unit of scenarios, called t: 0.1 s.</summary>
    public static SimDuration UsualUnit { get; } = SimDuration.FromMilliseconds(100);

    /// <summary>A delay that is always 0. Its unit is arbitrary.</summary>
    public static DelayDistribution None { get; } =
        new(new NormalDistribution(mu: 0, sigma: 0), new SimDuration(Nanoseconds: 1));

    /// <summary>Mean in seconds.</summary>
    public double MeanSeconds => Distribution.Mean * Unit.TotalSeconds;

    /// <summary>Draws a delay, rounded to the nearest nanosecond. A negative draw throws an exception.</summary>
    public SimDuration Sample(RandomStream stream)
    {
        var delay = SimDuration.FromSeconds(Distribution.Sample(stream) * Unit.TotalSeconds);
        Require.That(delay >= SimDuration.Zero, "a delay distribution gave a negative delay");
        return delay;
    }
}
