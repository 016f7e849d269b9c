using TwoLayerChainSim.Model.Learning.Quality;

namespace TwoLayerChainSim.Model.Schemes.Learning;

/// <summary>The honest updates that an update check kept out of the model in a run.</summary>
/// <param name="Share">Their share of all honest updates, above 0.</param>
/// <param name="Ground">The most common ground.</param>
internal sealed record HonestRejections(double Share, RejectionGround Ground);

/// <summary>The verdicts of an update check on honest updates.</summary>
/// <remarks>
/// A verdict counts for every episode until the sender's next one. Otherwise the devices that rejections have excluded
/// from training would hardly count.
/// </remarks>
internal sealed class RejectionTally
{
    private readonly Dictionary<int, (int Episode, RejectionGround Ground)> _latestBySender = [];
    private readonly Dictionary<RejectionGround, long> _episodesByGround = [];

    public void Add(int sender, int episode, RejectionGround ground)
    {
        if (_latestBySender.TryGetValue(sender, out var latest))
        {
            var episodes = Math.Max(0, episode - latest.Episode);
            _episodesByGround[latest.Ground] = _episodesByGround.GetValueOrDefault(latest.Ground) + episodes;
        }

        _latestBySender[sender] = (episode, ground);
    }

    /// <summary>Sums up the tallies of a run's tasks; returns null if no honest update was rejected.</summary>
    public static HonestRejections? Summarise(IEnumerable<RejectionTally> tallies, int lastEpisode)
    {
        var totals = tallies.SelectMany(tally => tally.List(lastEpisode))
            .AggregateBy(entry => entry.Ground, seed: 0L, (sum, entry) => sum + entry.Episodes)
            .OrderBy(total => total.Key)
            .ToArray();
        var rejected = totals.Where(total => total.Key != RejectionGround.None && total.Value > 0).ToArray();
        if (rejected.Length == 0)
        {
            return null;
        }

        var share = (double)rejected.Sum(total => total.Value) / totals.Sum(total => total.Value);
        return new HonestRejections(share, rejected.MaxBy(total => total.Value).Key);
    }

    private IEnumerable<(RejectionGround Ground, long Episodes)> List(int lastEpisode) =>
    [
        .. _episodesByGround.Select(total => (total.Key, total.Value)),
        .. _latestBySender.Values.Select(latest => (latest.Ground, Math.Max(1L, lastEpisode + 1 - latest.Episode))),
    ];
}
