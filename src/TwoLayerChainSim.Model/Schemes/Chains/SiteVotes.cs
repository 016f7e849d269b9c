namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>What faulty sites did to the chains on which sites vote, in one run.</summary>
/// <param name="Worst">The decision with the most faulty members, relative to what it tolerated.</param>
/// <param name="AtStop">The worst last decision of a chain that ended in a stall; null for none.</param>
/// <param name="HasHeld">True if no such chain ever stalled or diverged.</param>
/// <param name="ShardSizes">The members of each shard; empty for one committee, or for overlapping ones.</param>
internal sealed record SiteVotes(SiteVote Worst, SiteVote? AtStop, bool HasHeld, IReadOnlyList<int> ShardSizes)
{
    /// <summary>Summarises the chains of a run; null if no decision had a faulty site.</summary>
    public static SiteVotes? Summarise(IEnumerable<CertifiedChain> all)
    {
        CertifiedChain[] chains = [.. all.Where(chain => chain.MecNodes is not null)];
        if (FindWorst(chains.Select(chain => chain.Audit.WorstVote)) is not { } worst)
        {
            return null;
        }

        var shards = chains.Select(chain => chain.MecNodes!).DistinctBy(sites => string.Join(',', sites)).ToArray();
        var areDisjoint = shards.SelectMany(sites => sites).CountBy(site => site).All(seats => seats.Value == 1);
        return new SiteVotes(
            worst,
            AtStop: FindWorst(chains.Where(chain => chain.Audit.HasStopped).Select(chain => chain.Audit.LastVote)),
            HasHeld: chains.All(chain => chain.Audit is { Stalls: 0, Violation: null }),
            ShardSizes: shards.Length > 1 && areDisjoint ? [.. shards.Select(sites => sites.Count)] : []);
    }

    private static SiteVote? FindWorst(IEnumerable<SiteVote?> votes) =>
        votes.OfType<SiteVote>().MaxBy(vote => vote.Excess);
}
