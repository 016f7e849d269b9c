using System.Collections.Concurrent;
using TwoLayerChainSim.Model.Schemes.TwoLayer;

namespace TwoLayerChainSim.Studies.Grids;

/// <summary>All inputs of a local chain's trial, among points that differ only in their numbers of attackers.</summary>
/// <param name="MaliciousDevices">The number of malicious devices in the whole network.</param>
internal readonly record struct LocalTrial(int Number, int Cell, bool IsSiteByzantine, int MaliciousDevices);

/// <summary>The outcomes of local chains' trials, which do not depend on the other Byzantine sites.</summary>
internal sealed class LocalTrialCache
{
    private const int MaxEntries = 500_000;

    /// <remarks>A thread waits for a trial that another has begun, so the work does not depend on timing.</remarks>
    private readonly ConcurrentDictionary<LocalTrial, Lazy<TrialEnd>> _outcomes = new();
    private long _entries;

    public TrialEnd GetOrAdd(LocalTrial trial, Func<TrialEnd> simulate)
    {
        if (_outcomes.TryGetValue(trial, out var known))
        {
            return known.Value;
        }

        var own = new Lazy<TrialEnd>(simulate);
        return Interlocked.Increment(ref _entries) <= MaxEntries ? _outcomes.GetOrAdd(trial, own).Value : own.Value;
    }
}
