namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Devices in a measured environment that are offline, or whose site fails within an episode.</summary>
[Trait("Category", "EndToEnd")]
public class DisplacedDeviceTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    [Theory]
    [InlineData("blockfl-bft")]
    [InlineData("blade-fl")]
    public void A_last_episode_without_online_devices_stops_no_chain(string design)
    {
        var reply = Ask($"--designs {design} --episodes 6 --set movement.churn=0.9");

        Assert.Equal(0, reply.Result.ExitCode);
        Assert.DoesNotContain("stopped", reply.Text);
    }

    /// <summary>The downloads begin after 87.6 s. The new cell may first have to serve its own devices.</summary>
    [Fact]
    public void Each_device_repeats_its_download_at_its_own_best_site() => Assert.InRange(
        Fail("blockfl-pow", "87.7s").Measure("delay", ("episode", "1"))
            / Fail("blockfl-pow", "0s").Measure("delay", ("episode", "1")),
        0.95, 1.15);

    [Fact]
    public void Voters_leave_a_site_that_fails_after_their_download() =>
        Assert.Equal(16, Fail("blockfl-bft", "100s").Measure("updates_aggregated"));

    private CommandReply Fail(string design, string start) => Ask(
        $"--designs {design} --episodes 1 {OptionSets.LargeModel} "
        + $"--set faults=[{{kind:~mec-down,nodes:~[0],start:~{start}}}]");

    private CommandReply Ask(string options) => CommandReply.Ask(
        $"run --sites 4 --devices 16 --replications 1 --set learning.mode=timing-only {options}", scratch.NewFolder());
}
