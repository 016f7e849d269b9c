using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour.Links;

namespace TwoLayerChainSim.Model.Schemes.World.Outages;

/// <summary>The sites that vote on a model while they are up, and the number of votes that a decision needs.</summary>
/// <param name="Voters">A site appears once for each of its votes: those of its devices, or of its stake.</param>
internal sealed record SiteQuorum(IReadOnlyList<int> Voters, int Size)
{
    /// <summary>The votes into which unequal stakes are divided. Only waits count them, and no decision.</summary>
    private const int StakeVotes = 3000;

    /// <summary>Creates the quorum of a chain whose members are sites, in the order of their replicas.</summary>
    public static SiteQuorum Create(ChainOptions options, string protocol, IReadOnlyList<int> sites)
    {
        var committee = ConsensusCatalog.FindCommittee(protocol);
        if (options.WeighVotes(protocol, sites.Count) is not { } weights)
        {
            return new([.. sites.Take(committee.Voters(sites.Count))], committee.Quorum(sites.Count));
        }

        int CountVotes(int replica) => (int)Math.Ceiling(StakeVotes * weights.GetShare(replica));
        int[] votes = [.. sites.SelectMany((site, replica) => Enumerable.Repeat(site, CountVotes(replica)))];
        return new(votes, committee.Quorum(votes.Length)) { IsWeighted = true };
    }

    /// <summary>True if the sites have unequal stakes.</summary>
    public bool IsWeighted { get; private init; }

    public bool IsReachedWithout(int missing) => Voters.Count - missing >= Size;

    /// <summary>Lets unequal stakes decide which side of a partition goes on.</summary>
    public void WeighSides(SitePartitions? partitions)
    {
        foreach (var (site, votes) in IsWeighted ? Voters.CountBy(voter => voter) : [])
        {
            partitions?.Weigh(site, (double)votes / Voters.Count);
        }
    }

    public int CountVotes(int site) => IsWeighted ? Voters.Count(voter => voter == site) : 1;
}
