using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Chains;

namespace TwoLayerChainSim.Model.Schemes.FlChain;

/// <summary>The attack in which a compromised leader leaves the updates of honest sites out of its block.</summary>
/// <remarks>
/// It needs a leader that alone has received the updates. After an early broadcast, and always in two-layer, every
/// member computes the block itself, and <see cref="AgreedProposal"/> refuses one that lacks an update.
/// </remarks>
internal static class OmittingLeader
{
    /// <summary>Returns the updates that a leader puts into its block.</summary>
    /// <param name="voters">The number of the chain's members that are up.</param>
    public static IReadOnlyList<LocalUpdate> SelectUpdates(
        SimulatedWorld world, ModelChain chain, int leader, int voters, IReadOnlyList<LocalUpdate> collected)
    {
        if (!world.MaliciousMecNodes.Omits(leader) || world.Options.Chain.EarlyBroadcast)
        {
            return collected;
        }

        // A validator notices that its own updates are missing and withholds its vote, so the others must be a quorum.
        var spareVotes = voters - ConsensusCatalog.FindCommittee(chain.Protocol).Quorum(chain.Nodes.Length);
        int[] withoutVote = [.. chain.Sites.Except(chain.Nodes).Where(site => !world.MaliciousMecNodes.Lies(site))];
        var byLiars = collected.ToLookup(update => world.MaliciousMecNodes.Lies(world.CellOf(update)));

        // The sites that pull most against the attackers' updates go first.
        double MeasureAgreement(LocalUpdate honest) =>
            byLiars[true].Sum(poison => poison.Delta is null ? 0 : PortableMath.Dot(poison.Delta, honest.Delta));
        var omitted = byLiars[false].GroupBy(world.CellOf).ExceptBy(withoutVote, site => site.Key)
            .OrderBy(site => site.Average(MeasureAgreement)).ThenBy(site => site.Key)
            .Take(spareVotes).Select(site => site.Key).Concat(withoutVote).ToHashSet();
        return [.. collected.Where(update => !omitted.Contains(world.CellOf(update)))];
    }
}
