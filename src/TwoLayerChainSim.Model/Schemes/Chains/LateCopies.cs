namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The way of one block to the members that run, but are behind and so do not vote on it.</summary>
/// <remarks>
/// A member that is catching up gets a model's block beside the vote, and the episode waits for that copy. Otherwise
/// it would use a model that is still on its way. A member that has not begun to catch up fetches the block later.
/// </remarks>
/// <param name="members">All members, beginning with the leader.</param>
internal sealed class LateCopies(Episode episode, IEnumerable<int> members, long sizeBits, bool hasModel)
{
    private int[] _receivers = [];

    /// <summary>Completes when the copies have arrived, or an outage has ended them.</summary>
    public Task Delivery { get; private set; } = Task.CompletedTask;

    /// <summary>Returns true if the committee itself sends a member nothing.</summary>
    public bool IsLeftOut(int member) => _receivers.Contains(member) || !episode.CanSupply(member);

    /// <summary>Chooses the receivers. Call it when the voters are chosen.</summary>
    public void ChooseReceivers() =>
        _receivers = [.. members.Where(member => hasModel && episode.IsBehind(member) && episode.CanSupply(member))];

    public void Send()
    {
        if (_receivers.Length > 0)
        {
            Delivery = episode.World.ForEach(_receivers, SendTo);
        }
    }

    private async Task SendTo(int receiver)
    {
        foreach (var sender in members.Except(_receivers).Where(episode.IsUpToDate))
        {
            var start = episode.World.Simulator.Now;
            if (await episode.SendWhileUp(sender, receiver, sizeBits))
            {
                return;
            }

            if (episode.WasInterrupted(receiver, start))
            {
                break;
            }
        }

        episode.SiteCopies.Unreached.Add(receiver);
    }
}
