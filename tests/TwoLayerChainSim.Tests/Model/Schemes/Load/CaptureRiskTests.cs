using System.Collections.Immutable;
using System.Numerics;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Schemes.World.Shards;

namespace TwoLayerChainSim.Tests.Model.Schemes.Load;

/// <summary>The risk of capture against an enumeration of all placements, for the voters of real blocks.</summary>
public class CaptureRiskTests
{
    private const int Nodes = 13;

    private static readonly string[] Layouts =
    [
        "gmuc.shards=1", "gmuc.shards=3", "gmuc.shards=2 gmuc.strategy=cooperation",
        "load.tasks=2 load.task-cells=0 gmuc.chains=area gmuc.shards=3",
        "load.tasks=5 load.task-cells=2 gmuc.members=7", "load.tasks=4 load.task-cells=3 load.placement=far",
    ];

    public static TheoryData<string> Protocols =>
        [.. ConsensusCatalog.Entries.Where(entry => entry.IsFor(ChainLayers.Global)).Select(entry => entry.Name)];

    [Theory]
    [MemberData(nameof(Protocols))]
    public void The_risk_is_the_share_of_the_placements_that_break_a_chain(string protocol)
    {
        foreach (var (scheme, layout) in Layouts.SelectMany(one => new[] { ("two-layer", one), ("flchain", one) }))
        {
            var run = SchemeRuns.Create(scheme,
            [
                $"network.mec-nodes={Nodes}", "network.devices-per-mec=1", "episodes=1", $"gmuc.consensus={protocol}",
                $"flchain.consensus={protocol}", .. layout.Split(' '),
            ]);
            run.Execute(CancellationToken.None);
            var committees = run.Tasks.SelectMany(task => task.Scheme.Chains).Where(chain => chain.MecNodes is not null)
                .Select(chain => (uint)chain.Committees[0]!.Members.Sum(node => 1 << node)).ToArray();
            bool Breaks(uint attackers) => committees.Any(voters => BitOperations.PopCount(voters & attackers)
                > (protocol == "raft" ? 0 : (BitOperations.PopCount(voters) - 1) / 3));
            var expected = Enumerable.Range(0, 1 << Nodes).GroupBy(set => BitOperations.PopCount((uint)set))
                .Select(sets => sets.Average(set => Breaks((uint)set) ? 1.0 : 0)).ToArray();

            var risk = new CaptureRisk(Nodes, run.World.MecChains.Select(chain => (chain.Nodes, chain.Protocol)));

            Assert.Equal(Array.FindIndex(expected, share => share > 0), risk.NodesToBreakOne);
            Assert.All(expected, (share, attackers) =>
            {
                Assert.Equal(share, risk.Compute(attackers).Probability, 1e-12);
                Assert.False(risk.Compute(attackers).IsUpperBound);
                Assert.InRange(risk.Compute(attackers, maxSteps: 0).Probability, share - 1e-12, 1);
            });
        }
    }

    [Theory]
    [InlineData(0.3, 1)]
    [InlineData(0.5, 2, 9)]
    [InlineData(1, 1, 13, 14, 15)]
    public void Unequal_stakes_give_the_share_of_the_placements_too(double skew, int shards, params int[] down)
    {
        const int Sites = 16;
        int[][] chains = [.. Enumerable.Range(0, Sites).Chunk(Sites / shards)];
        var failed = down.Sum(site => 1 << site);
        double SumStakes(int[] chain, int set) =>
            chain.Select((site, rank) => ((set >> site) & 1) * Math.Pow(rank + 1, -skew)).Sum();
        bool Breaks(int set) => chains.Any(chain => 3 * SumStakes(chain, set | failed) >= SumStakes(chain, set: -1));
        var expected = Enumerable.Range(0, 1 << Sites).Where(set => (set & failed) == 0)
            .GroupBy(set => BitOperations.PopCount((uint)set)).Select(sets => sets.Average(set => Breaks(set) ? 1 : 0));

        var risk = new CaptureRisk(
            Sites, chains.Select(chain => (chain.ToImmutableArray(), "pos")), new() { StakeSkew = skew }, down);

        Assert.All(expected, (share, attackers) =>
        {
            var (probability, isUpperBound) = risk.Compute(attackers);
            Assert.InRange(probability, share - 1e-12, isUpperBound ? (1.01 * share) + 1e-4 : share + 1e-12);
        });
    }

    [Fact]
    public void Too_many_overlapping_chains_give_a_bound_that_is_called_one()
    {
        var risk = new CaptureRisk(200, Enumerable.Range(0, 200).Select(
            first => (Enumerable.Range(first, 31).Select(node => node % 200).ToImmutableArray(), "pbft"))).Compute(20);

        Assert.True(risk.IsUpperBound);
        Assert.Equal(200 * new HypergeometricLaw(200, 20, 31).AtLeast(11), risk.Probability, 1e-12);
    }
}
