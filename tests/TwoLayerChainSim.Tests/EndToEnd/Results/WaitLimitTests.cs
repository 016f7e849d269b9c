namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The answer for a chain whose leaders are down.</summary>
[Trait("Category", "EndToEnd")]
public class WaitLimitTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    [Theory]
    [InlineData("consensus.patience", 2)]
    [InlineData("consensus.views-max", 1)]
    public void A_stall_names_the_limit_that_caused_it_also_in_the_stored_study(string key, int value)
    {
        var reply = Ask($"--crashed 2 --set {key}={value} {StatedOptions.LeadersInTurn}");
        var repeated = CommandReply.Ask("run", scratch.NewFolder(), reply.GetPath("config.yaml"));

        Assert.Equal((3, 3), (reply.Result.ExitCode, repeated.Result.ExitCode));
        Assert.Contains($"at the limit of {key}", reply.Text);
        Assert.Contains($"at the limit of {key}", repeated.Text);
    }

    [Fact]
    public void A_stall_without_a_quorum_blames_no_limit() =>
        Assert.DoesNotContain("consensus.patience", Ask("--crashed 3 --set consensus.patience=2").Text);

    [Fact]
    public void Dead_leaders_in_a_row_are_named_with_the_growth_of_the_timeout()
    {
        var reply = Ask("--crashed 2");

        Assert.Equal(0, reply.Result.ExitCode);
        Assert.Contains("doubling over up to 2 failures in a row", reply.Text);
        Assert.Matches(
            @"The longest takes 1[01]\.\d s", Ask($"--crashed 2 --verbose {StatedOptions.LeadersInTurn}").Text);
    }

    private CommandReply Ask(string options) => CommandReply.Ask(
        $"run --sites 7 --devices 14 --episodes 7 --model-size 40kB --replications 1 {options} "
            + "--set learning.mode=timing-only",
        scratch.NewFolder());
}
