using TwoLayerChainSim.Model.Consensus;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>A chain of sites decides under the faults that its protocol tolerates, unless the user limits it.</summary>
public class ToleratedFaultTests
{
    public static TheoryData<string> Protocols =>
    [
        "pbft", "ibft", "hotstuff", "hotstuff-chained", "hotstuff-two-chain", "rbft-redundant", "rbft-reduced", "pos",
        "dpos", "raft", "mysticeti", "sailfish",
    ];

    [Theory]
    [MemberData(nameof(Protocols))]
    public void Running_sites_propose_every_block_after_the_most_dead_leaders_in_a_row(string protocol)
    {
        var dead = ConsensusCatalog.FindCommittee(protocol).Faults(13);
        foreach (var tasks in new[] { 0, 2 })
        {
            var run = Run(13, dead, $"gmuc.consensus={protocol}", $"load.tasks={tasks}", "gmuc.chains=area");

            var chain = run.Run.Tasks[0].Scheme.Chains[^1];
            Assert.Equal(0, chain.Audit.Stalls);
            Assert.All(run.Verdicts, verdict => Assert.Null(verdict.Problem));
            Assert.InRange(chain.Chain.Blocks.Min(block => block.Header.Proposer), dead, 12);
        }
    }

    [Fact]
    public void The_limit_on_views_grows_with_the_dead_sites()
    {
        // Site 1 leads first, so sites 1 to 10 time out after 1 + 2 + ... + 512 timeouts of 3.5 s.
        var run = Run(34, dead: 11, "episodes=1");

        Assert.Equal(11, run.Run.Tasks[0].Scheme.Chains[^1].Chain.Head!.Header.Proposer);
        Assert.InRange(run.First.Delay.GlobalChain.TotalSeconds / (1023 * 3.5), 1, 1.01);
    }

    [Theory]
    [InlineData("consensus.patience=auto", 0)]
    [InlineData("consensus.patience=2", 1)]
    [InlineData("consensus.patience=4.5", 0)]
    [InlineData("consensus.views-max=1", 1)]
    public void A_limit_of_the_user_acts(string limit, int stalls) =>
        Assert.Equal(stalls, Run(7, dead: 2, limit).Verdicts[^1].Stalls);

    [Fact]
    public void A_chain_without_a_quorum_gives_up_after_two_timeouts() =>
        Assert.All(Run(7, dead: 3).Reports, report => Assert.InRange(report.Delay.GlobalChain.TotalSeconds, 7, 7.5));

    [Fact]
    public void A_crash_during_the_longer_wait_acts()
    {
        const string Faults = "faults=[{kind: mec-down, nodes: [1, 2]}, {kind: mec-down, nodes: [3], start: 10 s}]";

        var run = Run(10, dead: 0, "episodes=1", Faults);

        Assert.Equal(4, run.Run.Tasks[0].Scheme.Chains[^1].Chain.Head!.Header.Proposer);
    }

    private static FinishedRun Run(int sites, int dead, params string[] settings) => SchemeRuns.Run(
        "two-layer",
        [
            $"network.mec-nodes={sites}", "network.devices-per-mec=2", $"episodes={sites}",
            $"faults=[{{kind: mec-down, nodes: [{string.Join(", ", Enumerable.Range(0, dead))}]}}]", .. settings,
        ]);
}
