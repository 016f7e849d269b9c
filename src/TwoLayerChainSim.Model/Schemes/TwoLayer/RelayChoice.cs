namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>The choice of the devices that relay D2D messages in one cell and episode.</summary>
/// <param name="reaches">Tells whether a D2D link leads from one device to another.</param>
internal sealed class RelayChoice(ImmutableArray<int> candidates, Func<int, int, bool> reaches)
{
    private readonly Dictionary<int, int> _relayedMessagesByDevice = [];

    /// <summary>
    /// Chooses relays greedily among the sender's neighbours. The next relay is the one that reaches the most remaining
    /// devices relative to the messages that it has relayed so far; the first one wins a tie.
    /// </summary>
    /// <param name="far">The devices out of the sender's range. Those that get a relay are removed.</param>
    /// <returns>The devices that each chosen relay serves.</returns>
    public Dictionary<int, HashSet<int>> Choose(int from, HashSet<int> far)
    {
        var relays = new Dictionary<int, HashSet<int>>();
        int[] neighbours = [.. candidates.Where(device => reaches(from, device))];
        double Score(int relay) =>
            far.Count(member => reaches(relay, member)) / (1.0 + _relayedMessagesByDevice.GetValueOrDefault(relay));

        while (far.Count > 0 && neighbours.Length > 0)
        {
            var best = neighbours.MaxBy(Score);
            HashSet<int> reached = [.. far.Where(member => reaches(best, member))];
            if (reached.Count == 0)
            {
                break;
            }

            relays.Add(best, reached);
            _relayedMessagesByDevice[best] = _relayedMessagesByDevice.GetValueOrDefault(best) + 1;
            far.ExceptWith(reached);
        }

        return relays;
    }
}
