using System.Collections.Concurrent;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Answers.Page;

/// <summary>
/// A builder of optional report sections. If building a section throws, the report goes on without it, and
/// <see cref="LeftOut"/> says why it is missing.
/// </summary>
/// <remarks>Only a disk error or a lack of memory is rethrown. The class is thread-safe.</remarks>
internal sealed class OptionalSections
{
    private readonly ConcurrentBag<string> _leftOut = [];

    /// <summary>One sentence for each omitted section, with the cause.</summary>
    public IReadOnlyList<string> LeftOut => [.. _leftOut.Order(StringComparer.Ordinal)];

    /// <summary>Builds a section; returns <paramref name="fallback"/> if that fails.</summary>
    /// <param name="description">The section's name in a sentence, such as <c>the map</c>.</param>
    /// <param name="build">Builds the section eagerly. A lazy sequence would throw outside this method.</param>
    public T TryBuild<T>(string description, Func<T> build, T fallback)
    {
        try
        {
            return build();
        }
        catch (Exception exception) when (IsRecoverable(exception))
        {
            _leftOut.Add($"Left out: {description} ({LocalPaths.Shorten(exception.Message).TrimEnd('.')}).");
            return fallback;
        }
    }

    /// <summary>Returns false for a disk error or a lack of memory, by the rule that also applies to runs.</summary>
    private static bool IsRecoverable(Exception exception) => ReplicationResult.EndsOnlyItsRun(exception);
}
