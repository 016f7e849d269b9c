using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>The faulty members in one decision of a committee of sites.</summary>
/// <param name="Faulty">The members that were down, compromised or lying in another way.</param>
/// <param name="Tolerated">The number of such members that the protocol tolerates.</param>
internal sealed record SiteVote(string Protocol, int Members, int Faulty, int Down, int Compromised, int Tolerated)
{
    internal int Excess => Faulty - Tolerated;

    /// <summary>Counts a decision that has just ended; null if nobody was faulty, or only some members vote.</summary>
    /// <param name="originals">The members before faults were applied.</param>
    public static SiteVote? Count(
        SimulatedWorld world, string protocol, CommitteeWiring wiring, ImmutableArray<CommitteeMember> originals)
    {
        if (!wiring.HasFaults)
        {
            return null;
        }

        var (down, lying, compromised) = (0, 0, 0);
        var faulty = new List<int>();
        foreach (var (replica, (member, original)) in wiring.Members.Zip(originals).Index())
        {
            if (member.IsAwaitedAt(world.Simulator.Now))
            {
                continue;
            }

            // A colluder follows the protocol, but for another block.
            if (!member.IsCorrect || member.Application != original.Application)
            {
                lying++;
                faulty.Add(replica);
                compromised += world.MaliciousMecNodes.Colludes(member.Node) ? 1 : 0;
            }
            else if (member.Fault is CrashedReplica or CombinedFault)
            {
                down++;
                faulty.Add(replica);
            }
        }

        var (entry, members) = (ConsensusCatalog.Find(protocol), wiring.Members.Count);
        if (down + lying == 0 || entry.Committee!.Voters(members) < members)
        {
            return null;
        }

        var tolerated = lying > 0 ? entry.CountToleratedByzantine(members) : entry.Committee.Faults(members);
        if (world.Options.Chain.WeighVotes(protocol, members) is { } weights)
        {
            // How many of these members are tolerated depends on their stakes.
            var largestFirst = faulty.OrderByDescending(weights.GetShare);
            var most = Enumerable.Range(1, faulty.Count).Count(count => weights.AreTolerated(largestFirst.Take(count)));
            tolerated = Math.Max(weights.Faults, most);
        }

        return new SiteVote(protocol, members, down + lying, down, compromised, tolerated);
    }
}
