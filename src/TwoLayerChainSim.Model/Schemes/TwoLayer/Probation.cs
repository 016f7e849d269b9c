namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>
/// The schedule of second chances for devices below the reputation threshold. Such a device trains and is validated
/// once per interval, counted from the last episode in which it was trusted. So an honest device that was rejected by
/// bad luck can recover after one interval, and an attacker takes part only once per interval.
/// </summary>
/// <param name="interval">The number of episodes from one chance to the next, at least 1.</param>
internal sealed class Probation(int interval)
{
    private readonly Dictionary<int, int> _lastTrustedEpisode = [];

    /// <summary>Returns whether a device may train in an episode. Episodes must be passed in ascending order.</summary>
    /// <param name="isTrusted">True if the device's reputation reaches the threshold.</param>
    public bool Trains(int device, bool isTrusted, int episode)
    {
        if (isTrusted)
        {
            _lastTrustedEpisode.Remove(device);
            return true;
        }

        // If the device has only now fallen below the threshold, it was last trusted in the previous episode.
        _lastTrustedEpisode.TryAdd(device, episode - 1);
        return (episode - _lastTrustedEpisode[device]) % interval == 0;
    }
}
