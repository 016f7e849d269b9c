using TwoLayerChainSim.Engine;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>FLchain whose blocks do not wait for every device.</summary>
public class AsynchronousFlChainTests
{
    private const string Asynchronous = "flchain.mode=asynchronous";

    [Fact]
    public void Blocks_that_hold_every_update_reproduce_the_synchronous_scheme()
    {
        string[] settings = [SchemeRuns.Training, "episodes=3"];
        var together = SchemeRuns.Run("flchain", settings);
        var queued = SchemeRuns.Run("flchain", [.. settings, Asynchronous, "flchain.block-share=1"]);

        Assert.Equal(together.Model().Digest, queued.Model().Digest);
        Assert.Equal(
            together.Reports.Select(report => report.Effort.UplinkBits),
            queued.Reports.Select(report => report.Effort.UplinkBits));
        Assert.All(queued.Reports, report =>
            Assert.Equal((12, 0), (report.Counts.Aggregated, report.Counts.Staleness!.Value)));
    }

    [Fact]
    public void A_straggler_does_not_delay_blocks_and_its_update_is_stale()
    {
        // Device 0 trains for about 20 s.
        string[] settings =
        [
            "devices.cpu-min=1 GHz", "devices.cpu-max=1 GHz", "devices.cycles-per-operation=100", "episodes=30",
            "faults=[{kind: slow-device, on: devices, nodes: [0], factor: 100}]",
        ];
        var together = SchemeRuns.Run("flchain", settings);
        var queued = SchemeRuns.Run("flchain", [.. settings, Asynchronous]);

        Assert.All(together.Reports, report => Assert.True(report.Delay.Train > SimDuration.FromSeconds(10)));
        Assert.All(queued.Reports, report => Assert.True(report.Delay.Total < SimDuration.FromSeconds(5)));
        Assert.All(queued.Reports, report => Assert.Equal(6, report.Counts.Aggregated));
        Assert.Contains(queued.Reports, report => report.Counts.Staleness > 1.5);
        Assert.All(queued.Verdicts, verdict => Assert.Null(verdict.Problem));
    }

    [Fact]
    public void An_empty_block_is_closed_at_the_block_timeout()
    {
        var run = SchemeRuns.Run("flchain", Asynchronous, "flchain.block-timeout=1 us", "episodes=1");
        Assert.Equal((0, null), (run.First.Counts.Aggregated, run.First.Counts.Staleness));
        Assert.Equal(1, run.Model().Version);
        Assert.All(run.Verdicts, verdict => Assert.Null(verdict.Problem));
    }

    /// <summary>If age were only a weight in the average, equal ages would have no effect.</summary>
    [Fact]
    public void Staleness_shrinks_the_step_even_if_all_updates_are_equally_old()
    {
        var learning = SchemeRuns.Create("flchain", SchemeRuns.Training).Tasks[0].Task.Learning;
        var updates = learning.Train(learning.InitialModel, [new(0), new(1)], episode: 1);
        double Moved(double freshness) => learning
            .Aggregate(learning.InitialModel, [.. updates.Select(update => update with { Freshness = freshness })])
            .Model.Parameters!.Zip(learning.InitialModel.Parameters!, (next, old) => Math.Abs(next - old)).Sum();

        Assert.Equal(0.25, Moved(0.25) / Moved(1), 1e-4);
    }
}
