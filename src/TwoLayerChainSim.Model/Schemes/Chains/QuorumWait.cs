using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.Schemes.World.Outages;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>The waits of a committee whose quorum needs sites that are down or behind.</summary>
internal static class QuorumWait
{
    /// <summary>Waits for the sites that are catching up, if their committee has no quorum without them.</summary>
    /// <param name="longestWait">The longest wait for a site that must return before it can catch up.</param>
    public static async Task WaitForQuorum(this Episode episode, SiteQuorum quorum, SimDuration longestWait)
    {
        var (world, now) = (episode.World, episode.World.Simulator.Now);
        var catchUp = world.Outages.CatchUp;

        // A site that is down but has missed nothing recovers within the vote.
        var eligible = quorum with { Voters = [.. quorum.Voters.Where(site => !episode.CannotVote(site))] };
        if (!eligible.IsReachedBy(site => !catchUp.HasMissed(site, episode.Task))
            && eligible.FindReturn(world.Faults, episode.Number, now) is { } back
            && back > now && back - now <= longestWait)
        {
            await world.Simulator.Delay(back - now, EpisodeCauses.NobodyConnected);
        }

        episode.BeginCatchUp();
        foreach (var member in quorum.Voters)
        {
            while (catchUp.FindTransfer(member) is { } transfer && !quorum.IsReachedBy(episode.IsUpToDate))
            {
                await transfer;
            }
        }
    }

    /// <summary>Ends a decision that has no quorum in this episode as soon as a missing site returns.</summary>
    /// <remarks>That site can only vote in the next episode, so a longer wait would outlast the outage.</remarks>
    /// <param name="missing">The site of each voter that cannot vote in this episode.</param>
    public static CommitteeOptions LimitWait(
        this Episode episode, SiteQuorum quorum, int[] missing, CommitteeOptions options)
    {
        var (faults, now) = (episode.World.Faults, episode.World.Simulator.Now);
        if (!faults.HasTimedOutages || quorum.IsReachedWithout(missing)
            || faults.FindReturn([.. missing.Distinct()], episode.Number, now) is not { } back)
        {
            return options;
        }

        // A patience of zero would mean no limit.
        var wait = SimDuration.Max(back - now, new SimDuration(1));
        return options with { Patience = SimDuration.Min(wait, options.LongestWait) };
    }
}
