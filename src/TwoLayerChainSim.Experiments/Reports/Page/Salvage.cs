using System.Collections.Concurrent;
using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>
/// Makes what follows the runs piece by piece: what cannot be computed is left out and named, and everything else is there. Only a disk
/// that refuses, or too little memory, ends the work. Safe to use from several threads.
/// </summary>
internal sealed class Salvage
{
    private readonly ConcurrentBag<string> _leftOut = [];

    /// <summary>What is missing and why, a sentence each.</summary>
    public IReadOnlyList<string> LeftOut => [.. _leftOut.Order(StringComparer.Ordinal)];

    /// <summary>A piece, or what stands in its place.</summary>
    /// <param name="what">The piece in a sentence, such as <c>the map</c>.</param>
    /// <param name="make">Makes it whole: a sequence that is computed later would fail elsewhere.</param>
    public T Make<T>(string what, Func<T> make, T otherwise)
    {
        try
        {
            return make();
        }
        catch (Exception exception) when (ReplicationResult.IsOfTheRun(exception))
        {
            _leftOut.Add($"Left out: {what} ({exception.Message.TrimEnd('.')}).");
            return otherwise;
        }
    }
}
