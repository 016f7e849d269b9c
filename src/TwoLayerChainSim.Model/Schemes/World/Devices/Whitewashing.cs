using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Model.Schemes.World.Devices;

/// <summary>The state of a device's identity at the start of an episode.</summary>
internal enum IdentityState
{
    /// <summary>The device keeps its identity.</summary>
    Kept,

    /// <summary>The device has abandoned its identity and sits out the episode.</summary>
    Abandoned,

    /// <summary>The device returns with a new identity. The scheme must now discard its history.</summary>
    Renewed,
}

/// <summary>
/// The whitewashing attack (Hoffman 2009): a malicious device that a scheme has excluded sits out
/// <c>attacks.whitewashing-wait</c> episodes, and then returns with its data and without a history.
/// </summary>
/// <remarks>The new identity reuses the device's number. Registering it takes no simulated time.</remarks>
internal sealed class Whitewashing(AttackOptions attacks, ImmutableArray<bool> isMalicious)
{
    /// <summary>For each device that has abandoned its identity, the episode in which it returns.</summary>
    private readonly Dictionary<int, int> _returnEpisodes = [];

    /// <summary>Returns the state of a device's identity. Episodes must be passed in ascending order.</summary>
    /// <param name="isExcluded">Returns true if the scheme excludes a device because of its history.</param>
    public IdentityState Advance(int device, int episode, Func<int, bool> isExcluded)
    {
        if (!attacks.Whitewashing || !isMalicious[device])
        {
            return IdentityState.Kept;
        }

        if (!_returnEpisodes.TryGetValue(device, out var returnEpisode))
        {
            if (!isExcluded(device))
            {
                return IdentityState.Kept;
            }

            returnEpisode = episode + attacks.WhitewashingWait;
            _returnEpisodes.Add(device, returnEpisode);
        }

        if (episode < returnEpisode)
        {
            return IdentityState.Abandoned;
        }

        _returnEpisodes.Remove(device);
        return IdentityState.Renewed;
    }
}
