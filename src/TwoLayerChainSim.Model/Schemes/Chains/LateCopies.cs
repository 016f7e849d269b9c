using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>The way of one block to the members that run, but do not vote on it.</summary>
/// <remarks>
/// The chain waits for these copies as for those of its voters. Otherwise they would pile up on a slow link, and the
/// member would use a model that is still on its way. A member that has not begun to catch up fetches the block later.
/// </remarks>
/// <param name="members">All members, by replica index.</param>
internal sealed class LateCopies(Episode episode, ImmutableArray<int> members, int leader, long sizeBits)
{
    private int[] _catchingUp = [];
    private Task _delivery = Task.CompletedTask;

    /// <summary>Returns true if the committee itself sends a member nothing.</summary>
    public bool IsLeftOut(int member) => episode.World.Faults.HasOutages
        && (_catchingUp.Contains(member) || !episode.CanSupply(member));

    /// <summary>Notes who is catching up. Call it when the voters are chosen.</summary>
    public void ChooseReceivers() =>
        _catchingUp = [.. members.Where(member => episode.IsBehind(member) && episode.CanSupply(member))];

    /// <summary>Sends the block, beside the vote, to the members that are catching up.</summary>
    public void Send()
    {
        if (_catchingUp.Length > 0)
        {
            _delivery = episode.World.ForEach(_catchingUp, SendTo);
        }
    }

    /// <summary>Waits until the running members have a decided block, also those that a fault has silenced.</summary>
    /// <param name="voters">The replicas that get the proposal. The others get only the decided block.</param>
    public async Task WaitForArrivals(
        CommitteeDecision decision, ImmutableArray<int> voters, BackboneTransport transport)
    {
        await _delivery;
        var copies = transport.ListCopiesInTransit().ToLookup(copy => copy.IsDecision);
        var firstDecisions = copies[true].Where(copy => !voters.Contains(copy.To)).DistinctBy(copy => copy.To);
        foreach (var copy in copies[false].Concat(firstDecisions).Where(copy => decision.CommitTimes[copy.To] is null))
        {
            int[] ends = [members[copy.From], members[copy.To]];
            if (ends.All(episode.IsUp) && !IsLeftOut(ends[1]) && !copy.HasArrived)
            {
                await episode.WaitWhileUp(ends, copy.WaitForArrival(episode.World.Simulator), abort: () => { });
            }
        }
    }

    private async Task SendTo(int receiver)
    {
        foreach (var sender in members.Prepend(leader).Except(_catchingUp).Where(episode.IsUpToDate))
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
