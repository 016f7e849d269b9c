using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>What answers say about the way of a transaction into a block.</summary>
[Trait("Category", "EndToEnd")]
public class BlockTimingTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Small = "--sites 4 --devices 4 --replications 1";
    private const string Period = "--set consensus.block-period=2s";

    /// <summary>The clients of BFT-SMaRt in these regions waited 0.405 s (Delphi-BFT/tool).</summary>
    [Fact]
    public void The_latency_in_four_regions_is_near_that_of_real_clients()
    {
        var reply = Ask(
            $"run {Small} --scheme flchain --consensus pbft --transactions 20 --backhaul 10Gbit/s "
                + "--set backbone.regions=[us-west-2,eu-west-1,sa-east-1,ap-southeast-2] --set consensus.leader=first "
                + "--set gmuc.batch-time=0ms --set consensus.entry-processing=0ms --set consensus.store=0ms "
                + "--set consensus.block-header=1kB");

        Assert.InRange(reply.Measure("confirmation_latency") / 0.405, 0.85, 1.15);
    }

    [Theory]
    [InlineData(
        $"run {Small} --consensus ibft --transactions 400 --set gmuc.batch-time=30s --set gmuc.batch-count=0",
        "at 2.00 MB (gmuc.block-limit), not by gmuc.batch-time")]
    [InlineData(
        $"compare {Small} --transactions 400 --set gmuc.batch-time=2s",
        "at 500 transactions (gmuc.batch-count), not by gmuc.batch-time")]
    [InlineData(
        "plan --sites 4 --devices 4 --transactions 50 --set gmuc.batch-count=100",
        "after 0.2 s (gmuc.batch-time), not by gmuc.batch-count")]
    [InlineData(
        $"run {Small} --transactions 50 --set gmuc.batch-time=0.5s {Period}",
        "when that period ends (consensus.block-period), not by gmuc.batch-time")]
    public void The_short_answer_names_the_limit_that_overruled_the_users(string command, string expected) =>
        Assert.Contains($"Most blocks close {expected}.", Ask(command).Text);

    [Theory]
    [InlineData("")]
    [InlineData(" --set gmuc.batch-time=0.5s --set gmuc.batch-count=0")]
    public void It_names_none_if_no_limit_of_the_user_was_overruled(string options) =>
        Assert.DoesNotContain("blocks close", Ask($"run {Small} --transactions 50{options}").Text);

    [Fact]
    public void A_plan_times_the_episodes_of_a_long_run_with_a_block_period()
    {
        // The slow download sets the first episode apart: only later ones pause during it.
        const string Deployment = $"--sites 4 --devices 4 {Period} --set radio.access-mean=0.1s";
        var steady = Ask($"run {Deployment} --replications 1 --episodes 20 --set learning.mode=timing-only");
        var plan = Ask($"plan {Deployment} --deadline 1.9s --quick");

        Assert.Equal(4, plan.Result.ExitCode);
        var planned = double.Parse(Regex.Match(plan.Text, @"as planned ([\d.]+) s").Groups[1].Value);
        Assert.InRange(planned / steady.Measure("delay"), 0.97, 1.05);
    }

    [Fact]
    public void A_plan_adds_shards_for_a_load_that_the_block_period_limits()
    {
        const string Question = $"--sites 8 --devices 8 --transactions 260 {Period}";

        Assert.Contains("Use 2 shards", Ask($"plan {Question}").Text);
        Assert.Contains("cannot carry", Ask($"run {Question} --replications 1").Text);
    }

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
