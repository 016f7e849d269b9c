using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>The wait of an episode while an outage stops all learning.</summary>
public sealed partial class OutageTests
{
    [Theory]
    [InlineData("vanilla-plain")]
    [InlineData("smart-contract")]
    public void An_episode_without_its_server_lasts_until_that_returns(string design)
    {
        var run = Run(design, "{kind: mec-down, nodes: [0], start: 0.1 s, stop: 1000 s}");

        Assert.Equal([0, 16, 16, 16], CountUpdates(run));
        Assert.Equal(1000, run.First.EndedAt.TotalSeconds, 1e-6);
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    [InlineData("smart-contract")]
    [InlineData("two-layer", 10, "dpos")]
    [InlineData("two-layer", 7, "pbft", ", {kind: crash, nodes: [1]}")]
    public void An_episode_without_a_quorum_lasts_until_that_returns(
        string design, int sites = 4, string protocol = "pbft", string otherFault = "")
    {
        var run = Run(
            design, "{kind: mec-down, nodes: [2, 3], start: 0.1 s, stop: 1000 s}" + otherFault,
            $"network.mec-nodes={sites}", $"gmuc.consensus={protocol}");

        Assert.Equal([0, 4 * sites, 4 * sites, 4 * sites], CountUpdates(run));
        Assert.Equal(1000, run.First.EndedAt.TotalSeconds, 1e-6);
    }

    [Fact]
    public void An_episode_that_has_made_its_model_does_not_wait_for_the_server()
    {
        var outage = Run("vanilla-plain", "").First.EndedAt - SimDuration.FromMilliseconds(1);

        var run = Run("vanilla-plain", $"{{kind: mec-down, nodes: [0], start: {Format(outage)}, stop: 10000 s}}");

        Assert.Equal([16, 0, 16, 16], CountUpdates(run));
        Assert.Equal(10000, run.Reports[1].EndedAt.TotalSeconds, 1e-6);
    }

    [Theory]
    [InlineData(1001, 1001)]
    [InlineData(2000, 1000)]
    public void A_standstill_also_waits_for_the_sites_that_return_a_moment_later(int stop, int end)
    {
        var run = Run(
            "blade-fl",
            "{kind: mec-down, nodes: [0], start: 0.1 s, stop: 1000 s}, "
                + $"{{kind: mec-down, nodes: [1, 2, 3], start: 0.1 s, stop: {stop} s}}");

        Assert.Equal(end, run.First.EndedAt.TotalSeconds, 1e-6);
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    [InlineData("blockfl-pow")]
    [InlineData("blockfl-bft")]
    [InlineData("blade-fl")]
    [InlineData("vanilla-plain")]
    public void The_energy_does_not_grow_with_the_length_of_a_standstill(string scheme)
    {
        double Measure(int stop) => Run(
                scheme, $"{{kind: mec-down, nodes: [0, 1, 2, 3], start: 0.1 s, stop: {stop} s}}",
                "devices.power=measured", "devices.energy-coefficient=0")
            .Reports.Sum(Metrics.Energy.Of)!.Value;

        Assert.Equal(1, Measure(stop: 100_000) / Measure(stop: 10_000), tolerance: 0.01);
    }

    [Fact]
    public void The_wait_for_further_sites_leaves_the_time_before_the_next_outage()
    {
        var run = Run(
            "vanilla-plain",
            "{kind: mec-down, nodes: [0], start: 0.1 s, stop: 6000 s}, "
                + "{kind: mec-down, nodes: [2], start: 0.1 s, stop: 6500 s}, "
                + "{kind: mec-down, nodes: [0], start: 6400 s, stop: 50000 s}");

        Assert.Equal(6000, run.First.EndedAt.TotalSeconds, 1e-6);
        Assert.Equal([0, 16, 16, 16], CountUpdates(run));
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    public void Cooperating_shards_wait_only_while_none_has_a_quorum(string design)
    {
        FinishedRun Cooperate(string fault) => Run(
            design, $"{{kind: mec-down, start: 0.1 s, {fault}}}", "network.mec-nodes=8", "gmuc.shards=2",
            "gmuc.strategy=cooperation", "gmuc.exchange-interval=2");

        Assert.Equal(
            Cooperate("nodes: [0, 1, 2, 3]").Of(1).Select(report => report.EndedAt),
            Cooperate("nodes: [0, 1, 2, 3], stop: 9000 s").Of(1).Select(report => report.EndedAt));
        Assert.Equal(
            [0, 16, 16, 16],
            Cooperate("nodes: [0, 1, 4, 5], stop: 9000 s").Of(1).Select(report => report.Counts.Aggregated));
    }
}
