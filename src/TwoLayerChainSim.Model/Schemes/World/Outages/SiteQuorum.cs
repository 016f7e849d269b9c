using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Consensus.Misbehaviour.Links;

namespace TwoLayerChainSim.Model.Schemes.World.Outages;

/// <summary>The sites that vote on a model while they are up, and the number of votes that a decision needs.</summary>
/// <param name="Voters">A site appears once, or once for each of its devices if those vote.</param>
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

        var votes = sites.Index().ToDictionary(
            member => member.Item, member => (int)Math.Ceiling(StakeVotes * weights.GetShare(member.Index)));
        return new(sites, committee.Quorum(votes.Values.Sum())) { VotesBySite = votes };
    }

    /// <summary>Null if each voter has one vote.</summary>
    private Dictionary<int, int>? VotesBySite { get; init; }

    public int CountVotes(int site) => VotesBySite?[site] ?? 1;

    public bool IsReachedBy(Func<int, bool> canVote) => Voters.Where(canVote).Sum(CountVotes) >= Size;

    public bool IsReachedWithout(int[] missing) => Voters.Sum(CountVotes) - missing.Sum(CountVotes) >= Size;

    /// <summary>Returns the next time at which a quorum is up for an episode; null for never.</summary>
    public SimTime? FindReturn(FaultSchedule faults, int episode, SimTime now) =>
        faults.FindReturn(Voters, episode, now, IsReachedBy);

    /// <summary>Lets unequal stakes decide which side of a partition goes on.</summary>
    public void WeighSides(SitePartitions? partitions)
    {
        foreach (var (site, votes) in VotesBySite ?? [])
        {
            partitions?.Weigh(site, (double)votes / VotesBySite!.Values.Sum());
        }
    }
}
