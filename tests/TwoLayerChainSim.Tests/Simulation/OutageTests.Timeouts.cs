using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Learning;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>The timeouts of a chain in which site D has a slow link.</summary>
public sealed partial class OutageTests
{
    private const string SlowSpur = "A,B,1000,1\nB,C,1000,1\nC,A,1000,1\nC,D,1,1";

    [Theory]
    [InlineData("pbft", "D", "D")]
    [InlineData("hotstuff", "D", "D")]
    [InlineData("raft", "D", "D")]
    [InlineData("raft", "A", "D")]
    public void The_end_of_a_vote_follows_the_start_of_an_outage_without_a_jump(
        string protocol, string leader, string victim)
    {
        string[] settings =
        [
            UseLinks(SlowSpur + "\nA,E,1000,1"), "network.mec-nodes=5", "episodes=1", $"flchain.consensus={protocol}",
            $"consensus.leader={leader}", "consensus.early-broadcast=false",
        ];
        var lasting = leader == victim ? "" : $"{{kind: crash, nodes: [{leader}]}}, ";
        var voteStart = FindVoteEnd("") - Run("flchain", lasting.TrimEnd(',', ' '), settings).First.Delay.GlobalChain;

        Assert.All([-0.01, 0.01, 10, 100], offset =>
        {
            var start = voteStart + SimDuration.FromSeconds(offset);
            var end = FindVoteEnd($"{{kind: mec-down, nodes: [{victim}], start: {Format(start)}}}");

            // Raft waits up to two timeouts of 3.5 s, which may follow a repeated gathering.
            Assert.InRange((end - start).TotalSeconds, 3.5, 15);
        });

        SimTime FindVoteEnd(string fault)
        {
            var first = Run("flchain", (lasting + fault).TrimEnd(',', ' '), settings).First;
            Assert.Equal(0, first.Counts.Lost);
            return SimTime.Zero + first.Delay.Train + first.Delay.Upload + first.Delay.CrossChain
                + first.Delay.GlobalChain;
        }
    }

    [Fact]
    public void An_outage_just_after_the_start_of_an_episode_gives_the_same_timeout()
    {
        string[] settings = [UseLinks(SlowSpur), "episodes=3"];
        var start = Run("crowdsensing", "", settings).Reports[1].EndedAt;
        double Measure(SimTime outage) =>
            Run("crowdsensing", $"{{kind: mec-down, nodes: [D], start: {Format(outage)}}}", settings)
                .Last.Delay.GlobalChain.TotalSeconds;

        Assert.Equal(Measure(start - Blink), Measure(start + Blink), tolerance: 0.01);
    }

    [Fact]
    public void An_outage_after_a_vote_does_not_shorten_its_timers()
    {
        string[] settings = [UseLinks(SlowSpur), "episodes=1", "flchain.consensus=raft", "consensus.leader=A"];
        var intact = Run("flchain", "", settings).First;

        var run = Run("flchain", $"{{kind: mec-down, nodes: [D], start: {Format(intact.EndedAt + Blink)}}}", settings);

        Assert.Equal((intact.EndedAt, intact.Effort), (run.First.EndedAt, run.First.Effort));
    }

    [Theory]
    [InlineData("crowdsensing", "raft")]
    [InlineData("crowdsensing", "pbft")]
    [InlineData("flchain", "raft")]
    public void A_site_that_catches_up_receives_each_new_block_before_its_episode_ends(string design, string protocol)
    {
        string[] settings =
        [
            UseLinks(SlowSpur), "episodes=12", $"{design}.consensus={protocol}", "consensus.leader=A",
            "consensus.early-broadcast=false", "learning.parameters=250000", "crowdsensing.datum-samples=1",
        ];
        var usual = Run(design, "", settings).Last;

        var run = Run(design, "{kind: mec-down, nodes: [D], from-episode: 2, to-episode: 5}", settings).Reports;

        Assert.All(run.Skip(5), report => Assert.InRange(CompareDelays(report, usual), 0.95, 4));
        Assert.All(run.Skip(5), report => Assert.Equal(usual.Counts.Aggregated, report.Counts.Aggregated));
        Assert.Equal(1, CompareDelays(run[^1], usual), tolerance: 0.02);
    }

    [Theory]
    [InlineData("raft", "D", "{kind: mec-down, nodes: [D], start: 30 s, stop: 30.1 s}")]
    [InlineData("raft", "D", "")]
    [InlineData("pbft", "A", "{kind: crash, nodes: [D], to-episode: 4}")]
    [InlineData("mysticeti", "A", "")]
    [InlineData("mysticeti", "D", "")]
    [InlineData("sailfish", "D", "")]
    public void No_timer_sends_a_block_again_that_is_still_on_a_slow_link(string protocol, string leader, string fault)
    {
        string[] settings =
        [
            UseLinks(SlowSpur.Replace("D,1,1", "D,1,100")), "episodes=8", $"crowdsensing.consensus={protocol}",
            $"consensus.leader={leader}", "learning.parameters=250000",
        ];
        var patient = Run("crowdsensing", "", [.. settings, "consensus.view-timeout=9000 s"]).Last;

        var last = Run("crowdsensing", fault, settings).Last;

        Assert.Equal(1, CompareDelays(last, patient), tolerance: 0.02);
        Assert.Equal(1, (double)last.Effort.BackboneBits / patient.Effort.BackboneBits, tolerance: 0.02);
    }

    [Theory]
    [InlineData("{kind: partition, on: validators, nodes: [3]}")]
    [InlineData("{kind: crash, on: mec-nodes, nodes: [D], layer: global}")]
    public void A_silenced_member_gets_no_block_faster_than_its_link_allows(string fault)
    {
        string[] settings = [UseLinks(SlowSpur), "consensus.leader=A", "consensus.early-broadcast=false"];

        var last = Run("flchain", fault, settings).Last;

        Assert.Equal(1, CompareDelays(last, Run("flchain", "", settings).Last), tolerance: 0.01);
    }

    [Theory]
    [InlineData("dpos")]
    [InlineData("rbft-reduced")]
    public void A_silenced_site_without_a_vote_gets_no_block_faster_than_its_link_allows(string protocol)
    {
        string[] settings =
        [
            UseLinks("A,B,1000,1\nA,C,1000,1\nA,D,1000,1\nA,E,1000,1\nA,F,1000,1\nA,G,1,1"), "network.mec-nodes=7",
            $"flchain.consensus={protocol}", "consensus.leader=A", "consensus.early-broadcast=false",
        ];

        var last = Run("flchain", "{kind: crash, on: mec-nodes, nodes: [G], layer: global}", settings).Last;

        Assert.Equal(1, CompareDelays(last, Run("flchain", "", settings).Last), tolerance: 0.01);
    }

    [Theory]
    [InlineData("hotstuff-chained", "first", new[] { 1, 1, 1 })]
    [InlineData("hotstuff-two-chain", "first", new[] { 2, 2, 2 })]
    [InlineData("hotstuff-chained", "elected", new[] { 1, 0, 0 })]
    [InlineData("hotstuff-two-chain", "elected", new[] { 2, 0, 0 })]
    public void A_dead_member_costs_a_chained_protocol_its_timeouts(string protocol, string leader, int[] expected) =>
        Assert.All([1, 2], site =>
        {
            var run = Run(
                "flchain", $"{{kind: mec-down, nodes: [{site}]}}", $"flchain.consensus={protocol}",
                $"consensus.leader={leader}", "consensus.view-timeout=1000s", "episodes=3");

            Assert.Equal(expected, run.Reports.Select(report => (int)(report.Delay.Total.TotalSeconds / 1000)));
        });

    [Fact]
    public void A_leader_that_catches_up_costs_only_the_timeout_of_the_other_links()
    {
        var run = Run("flchain", "{kind: mec-down, nodes: [D], to-episode: 6}", UseLinks(SlowSpur), "episodes=7");

        var change = ((ICountsActivity)run.Run.Tasks[0].Task.Learning).Activity.LeaderChanges!;
        Assert.Equal(3.5, change.LongestSeconds, tolerance: 0.01);
    }

    [Theory]
    [InlineData("hotstuff-chained")]
    [InlineData("hotstuff-two-chain")]
    public void A_chained_vote_lasts_until_its_block_has_crossed_the_slow_link(string protocol)
    {
        double Measure(string consensus) => Run(
            "crowdsensing", "", UseLinks(SlowSpur), "episodes=1", $"crowdsensing.consensus={consensus}",
            "consensus.leader=A").First.Delay.GlobalChain.TotalSeconds;

        Assert.Equal(1, Measure(protocol) / Measure("pbft"), tolerance: 0.01);
    }

    [Theory]
    [InlineData("blockfl-pow")]
    [InlineData("blade-fl")]
    public void Mining_waits_for_a_slow_site_only_until_it_fails(string design)
    {
        string[] settings =
        [
            UseLinks(SlowSpur), "episodes=1", "gmuc.block-content=updates", "learning.parameters=250000",
            "blockfl.mining-rate=0.0001 Hz", "blade-fl.block-time=3000 s",
        ];
        var intact = Run(design, "", settings).First;
        var arrival = intact.EndedAt - intact.Delay.Download;
        var start = arrival - SimDuration.FromSeconds(5);

        var first = Run(design, $"{{kind: mec-down, nodes: [D], start: {Format(start)}}}", settings).First;

        // The clients of BLADE-FL still pass the block on by radio.
        Assert.InRange((first.EndedAt - first.Delay.Download - start).TotalSeconds, 0, design == "blade-fl" ? 3 : 1);
        Assert.Equal(16, first.Counts.Aggregated);
    }

    private static double CompareDelays(EpisodeReport report, EpisodeReport reference) =>
        report.Delay.Total.TotalSeconds / reference.Delay.Total.TotalSeconds;
}
