namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>
/// The schedule of second chances for devices below the reputation threshold. Such a device trains and is validated in
/// every n-th episode. So one unlucky rejection costs an honest device n episodes, and an attacker trains once in n.
/// </summary>
/// <param name="interval">The number n, at least 1.</param>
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

        _lastTrustedEpisode.TryAdd(device, episode - 1);
        return (episode - _lastTrustedEpisode[device]) % interval == 0;
    }
}
