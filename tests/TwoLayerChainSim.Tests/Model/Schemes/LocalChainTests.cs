using TwoLayerChainSim.Tests.Model.Incentives.Coupling;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>Time and energy of the devices of a local chain, computed by hand.</summary>
public class LocalChainTests
{
    private const double Ghz = 1e9;
    private const double JoulesPerCycle = 1e-28 * Ghz * Ghz;

    // 6 operations a parameter and sample on 40 samples; judging two updates takes as much on 20 validation samples,
    // and 8.
    private const double TrainingCycles = 6.0 * 7850 * 40;
    private const double JudgingCycles = 7850 * ((6.0 * 20) + 8);

    [Fact]
    public void Device_energy_covers_computing_uplink_and_D2D()
    {
        // A mined block is not sent over the radio, so that two updates are all that is on the air.
        var run = SchemeRuns.Run("two-layer", [
            .. SchemeRuns.Constant, "episodes=1", "network.mec-nodes=1", "network.devices-per-mec=2", "d2d.range=10 km",
            "two-layer.lmuc-consensus=pow"]);
        var (world, effort) = (run.Run.World, run.First.Effort);
        const long Update = (7850 * 32) + 512;
        Assert.Equal((2 * Update, 2 * Update), (effort.D2dBits, effort.UplinkBits));

        var uplink = world.Cellular;
        var airtime =
            (uplink.Airtime(0) + uplink.Airtime(1)).TotalSeconds + new HandRadio(world).Direct(0, [1], 2 * Update);
        // Both mine between judging and storing (1 t).
        var mining = run.First.Delay.LocalChain.TotalSeconds - (JudgingCycles / Ghz) - 0.1;
        var expected = (2 * JoulesPerCycle * (TrainingCycles + JudgingCycles + (mining * Ghz)))
            + (Math.Pow(10, 2.3) * 1e-3 * airtime);
        Assert.Equal(expected, effort.DeviceEnergyJoules, 1e-6 * expected);
    }

    [Fact]
    public void Devices_outside_the_committee_get_its_block()
    {
        // Without votes on the air; the block names four updates and their mean.
        string[] mined = [
            .. SchemeRuns.Constant, "episodes=1", "network.mec-nodes=1", "d2d.range=10 km",
            "two-layer.lmuc-consensus=pow"];
        const long Model = 7850 * 32;
        var all = SchemeRuns.Run("two-layer", mined);
        var two = SchemeRuns.Run("two-layer", [.. mined, "two-layer.lmuc-committee=2"]);

        // The smaller committee also gets a block that its MEC node mines in a race that forks.
        Assert.NotEqual(0, two.First.Counts.Forks);
        Assert.Equal(
            (Model, Model + (2 * (200_000 + (5 * 256)))),
            (all.First.Effort.DownlinkBits, two.First.Effort.DownlinkBits));
    }

    [Fact]
    public void A_full_device_that_abstains_is_replaced()
    {
        // One device of each cell would be in the committee, and it abstains.
        var run = SchemeRuns.Execute(SchemeRuns.Compose(
            "two-layer", [.. SchemeRuns.Constant, "two-layer.lmuc-committee=1"],
            incentive: new GivenTerms(
                job => new(job.Device) { TakesPart = job.ConsensusCycles == 0, Reason = "full" })));
        var (counts, delay, effort) = (run.First.Counts, run.First.Delay, run.First.Effort);
        Assert.Equal((9, 9, 0), (counts.Selected, counts.Aggregated, counts.Lost));
        Assert.Equal(TrainingCycles / Ghz, delay.Train.TotalSeconds, 1e-9);
        Assert.True(effort.DeviceEnergyJoules > 9 * JoulesPerCycle * TrainingCycles);
    }
}
