using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace TwoLayerChainSim.Engine;

/// <summary>The former name of <see cref="ParallelLoop"/>.</summary>
[Obsolete("Use ParallelLoop.")]
public static class Cores
{
    /// <summary>Calls <c>ParallelLoop.For</c>. A thread count of -1 means no limit.</summary>
    public static void For(int parts, Action<int> work, int threads = -1) => ParallelLoop.For(parts, work, threads);

    /// <summary>
    /// Calls <c>ParallelLoop.Array</c>. Arrays up to the length <paramref name="small"/> are computed on the calling
    /// thread.
    /// </summary>
    public static T[] Array<T>(int length, Func<int, T> elementAt, int small = 10_000, int threads = -1) =>
        ParallelLoop.Array(length, elementAt, small, threads);
}

/// <summary>The former name of <see cref="DelayDistribution"/>.</summary>
[Obsolete("Use DelayDistribution.")]
public sealed record DelayLaw(Distribution Distribution, SimDuration Unit)
{
    public static SimDuration UsualUnit => DelayDistribution.UsualUnit;

    public static DelayLaw None => DelayDistribution.None;

    public double MeanSeconds => ((DelayDistribution)this).MeanSeconds;

    public SimDuration Sample(RandomStream stream) => ((DelayDistribution)this).Sample(stream);

    [return: NotNullIfNotNull(nameof(value))]
    public static implicit operator DelayLaw?(DelayDistribution? value) =>
        value is null ? null : new(value.Distribution, value.Unit);

    [return: NotNullIfNotNull(nameof(value))]
    public static implicit operator DelayDistribution?(DelayLaw? value) =>
        value is null ? null : new(value.Distribution, value.Unit);

    // Without these, comparing the two types would be ambiguous.
    [OverloadResolutionPriority(1)]
    public static bool operator ==(DelayLaw? left, DelayDistribution? right) => (DelayDistribution?)left == right;

    [OverloadResolutionPriority(1)]
    public static bool operator !=(DelayLaw? left, DelayDistribution? right) => !(left == right);
}
