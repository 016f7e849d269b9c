using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Protocols.Dag;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Tests.Zoo;

/// <summary>
/// A test of DAG commit rules on random graphs with four authors. One replica sees every block, another only the
/// ancestors of the last round; both must commit the same blocks in the same order.
/// </summary>
internal static class DrawnGraphs
{
    public const string Disagreement = "drawn graphs: two replicas order different blocks";

    private const int Graphs = 1500, Rounds = 9, UnrulyRounds = 5;
    private static readonly VoteSigner[] Signers = VoteSigner.ForCommittee(new KeyRing(1), [0, 1, 2, 3]);
    private static readonly ReplicaSettings Settings =
        new() { Index = 0, Replicas = 4, Quorum = 3, Faults = 1, Signer = Signers[0] };

    /// <summary>Returns the first violation by a commit rule, or null.</summary>
    /// <param name="rules">Creates the rule, with a graph that requires no echoes.</param>
    /// <param name="isCertified">True if no author can equivocate and every leader must vote.</param>
    public static string? Check(Func<ReplicaSettings, DagRules> rules, bool isCertified)
    {
        var compared = 0;
        for (var graph = 0; graph < Graphs; graph++)
        {
            var (whole, seen) = (rules(Settings), new HashSet<Vertex>());
            var one = Order(whole, Draw(new RandomStreams(2022, graph).Stream("graph"), isCertified));
            var past = whole.Graph.GetBlocks(Rounds - 1).SelectMany(last => last.CollectAncestry(seen));
            var other = Order(rules(Settings), past.Select(vertex => vertex.Block));
            if (one.Zip(other).Any(pair => pair.First != pair.Second))
            {
                return Disagreement;
            }

            compared += one.Count > 0 && other.Count > 0 ? 1 : 0;
        }

        return compared > Graphs / 2 ? null : "drawn graphs: too little is committed";
    }

    private static List<Digest> Order(DagRules rules, IEnumerable<DagBlock> blocks)
    {
        var (order, seen, next) = (new List<Digest>(), new HashSet<Vertex>(), 0);
        foreach (var block in blocks)
        {
            rules.Graph.Add(block, default);
            Assert.NotNull(rules.Graph.AdmitNext());
            while (rules.FindNextCommittedLeader(next, Rounds - 1) is { } leader)
            {
                order.AddRange(leader.CollectAncestry(seen).Select(vertex => vertex.Block.Id));
                next = leader.Round + 1;
            }
        }

        return order;
    }

    private static List<DagBlock> Draw(RandomStream draws, bool isCertified)
    {
        var blocks = new List<DagBlock>();
        int[] authors = isCertified ? [0, 1, 2, 3] : [0, 1, 2, 3, draws.NextInt(4)];
        for (var round = 0; round < Rounds; round++)
        {
            var (before, slow, isSlowForAll) =
                (blocks.FindAll(block => block.Round == round - 1), draws.NextInt(4), draws.NextInt(2) == 0);
            foreach (var (copy, author) in authors.Index())
            {
                var missed = round >= UnrulyRounds ? -1 : isSlowForAll ? slow : draws.NextInt(4);
                var leads = author == round % 4;
                var parents =
                    before.Where(block => block.Author != missed || (isCertified && leads && block is LeaderBlock))
                        .GroupBy(block => block.Author)
                        .Select(own =>
                            own.ElementAt(round >= UnrulyRounds || isSlowForAll ? 0 : draws.NextInt(own.Count())))
                        .ToLookup(block => block is LeaderBlock, block => block.Id);
                var ballot = DagBlock.CreateBallot(Signers[author], 0, round, parents[true].FirstOrDefault());
                var value = Digest.Of([(byte)copy]);
                blocks.Add(leads
                    ? new LeaderBlock(ballot, [.. parents[false]], new(value, 0), isRepeated: false, noVotes: null)
                    : new DagBlock(ballot, [.. parents[false]], value));
            }
        }

        return blocks;
    }
}
