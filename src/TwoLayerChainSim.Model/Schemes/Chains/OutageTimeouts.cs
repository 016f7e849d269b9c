using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.World.Outages;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>The timeouts of a decision under outages. They follow the links of the sites that run.</summary>
internal static class OutageTimeouts
{
    /// <summary>Creates the options for the sites that run now, with shorter timers after each later outage.</summary>
    /// <param name="sites">The sites whose links the decision uses if they run.</param>
    /// <param name="createOptions">Creates the options for the links of some of those sites.</param>
    public static CommitteeOptions FitTimeoutsToRunningSites(
        this Episode episode, ImmutableArray<int> sites, SiteQuorum? quorum,
        Func<ImmutableArray<int>, CommitteeOptions> createOptions)
    {
        var (faults, now) = (episode.World.Faults, episode.World.Simulator.Now);
        var present = faults.HasOutages ? sites.RemoveAll(episode.CannotVote) : sites;
        if (!faults.HasTimedOutages || quorum is null)
        {
            return createOptions(present);
        }

        var options = createOptions(ListSitesInUse(now));
        var shortest = episode.World.Units(episode.World.Options.Chain.ViewTimeoutUnits);
        var (timeout, reductions) = (options.BaseTimeout, new List<TimeoutReduction>());
        var next = faults.FindNextOutage(present, now);
        while (timeout > shortest && next is { } outage && outage - now < options.AllTimeouts)
        {
            timeout = SimDuration.Min(timeout, createOptions(ListSitesInUse(outage)).BaseTimeout);
            reductions.Add(new TimeoutReduction(outage, options.BaseTimeout - timeout));
            next = faults.FindNextOutage(present, outage);
        }

        return options with { TimeoutReductions = reductions };

        ImmutableArray<int> ListSitesInUse(SimTime time)
        {
            // A decision that has a quorum only once a site is back needs the link of that site.
            var needsReturn = quorum.FindReturn(faults, episode.Number, time) > time;
            return needsReturn ? present : present.RemoveAll(site => faults.IsDown(site, episode.Number, time));
        }
    }
}
