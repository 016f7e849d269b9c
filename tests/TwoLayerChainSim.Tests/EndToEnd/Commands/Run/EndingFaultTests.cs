using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A fault that ends costs the same beside a lasting one, and no number of episodes hides it.</summary>
[Trait("Category", "EndToEnd")]
public class EndingFaultTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Deployment = "--sites 8 --devices 32 --replications 1 --designs flchain";
    private const string Timed = $"{Deployment} --set learning.mode=timing-only";
    private const string Unreached = "--target-accuracy 99% --set learning.model=softmax "
        + "--set learning.samples-per-device=100 --set learning.test-samples=100";

    private const string Lasting = "{kind:~crash,on:~mec-nodes,nodes:~[5],from-episode:~2}";
    private const string Stall = "{kind:~mec-down,nodes:~[1,2,3],start:~2~s,stop:~42~s}";
    private const string Slow = "kind:~slow-device,fraction:~0.3,factor:~20";
    private const string Loss = "{kind:~loss,fraction:~1,probability:~1,layer:~global,start:~2~s,stop:~9~s}";

    [Theory]
    [InlineData(Stall + ",{" + Slow + ",start:~45~s,stop:~5~min}")]
    [InlineData(Stall + ",{" + Slow + ",start:~5~s,stop:~40~s}")]
    [InlineData(Loss)]
    public void A_site_that_never_leads_changes_no_cost_of_the_faults_that_end(string faults)
    {
        double Measure(string all) => Ask($"run {Timed} --episodes 20 --set faults=[{all}]").Measure("delay");

        var cost = Measure($"{faults},{Lasting}") - Measure(Lasting);

        Assert.InRange(cost / (Measure(faults) - Measure("")), 0.9, 1.1);
    }

    [Fact]
    public void The_time_to_a_target_has_a_slowdown_that_follows_a_stall()
    {
        double Measure(string lasting) => Ask($"run {Deployment} --episodes 12 {Unreached} "
            + $"--set faults=[{Stall.Replace(":~2~s", ":~0.5~s")},{{kind:~slow-device,fraction:~1,factor:~200,"
            + $"start:~42~s,stop:~1~h}}{lasting}]").Measure("time_to_accuracy");

        Assert.InRange(Measure($",{Lasting}") / Measure(""), 0.95, 1.05);
    }

    /// <summary>Site 3 fails just before the turn of the dead site 4, and so brings that timeout forward.</summary>
    [Fact]
    public void The_time_to_a_target_has_the_cost_that_is_in_the_mean()
    {
        CommandReply Run(string passing) => Ask(
            $"run --sites 7 --devices 28 --consensus ibft --replications 1 --designs flchain {Unreached} "
            + $"--set faults=[{{kind:~crash,on:~mec-nodes,nodes:~[4],from-episode:~2}}{passing}]");

        var (hit, spared) = (Run(",{kind:~crash,on:~mec-nodes,nodes:~[3],from-episode:~3,to-episode:~3}"), Run(""));

        double MeasureCost(string metric) => hit.Measure(metric) - spared.Measure(metric);
        Assert.InRange(MeasureCost("time_to_accuracy") / (8 * MeasureCost("delay")), 0.97, 1.03);
    }

    [Theory]
    [InlineData("collection.share=0.25")]
    [InlineData("collection.deadline=0.2s")]
    public void An_update_that_is_cut_off_meets_no_later_outage(string cutOff)
    {
        var question = $"--sites 4 --devices 16 --designs flchain --set learning.mode=timing-only --set {cutOff} "
            + "--set faults=[{kind:~mec-down,nodes:~[1,2],start:~10~min,stop:~11~min}]";

        Assert.Contains("never acted", Ask($"run {question} --replications 1").Text);
        Assert.Contains("No change that was tried meets it", Ask($"plan {question} --deadline 3s --quick").Text);
    }

    [Fact]
    public void Why_explains_the_episode_of_a_timed_loss()
    {
        var reply = Ask($"why {Timed} --episodes 12 --set faults=[{Loss},{Lasting}]");

        Assert.InRange(double.Parse(Regex.Match(reply.Text, @"took ([\d.]+) s").Groups[1].Value), 7, 30);
    }

    [Theory]
    [InlineData("{kind:~mec-down,nodes:~[1,2],start:~5~s,stop:~1~h}", false)]
    [InlineData("{kind:~mec-down,nodes:~[1],stop:~10~min},{kind:~mec-down,nodes:~[2],start:~5~s,stop:~2~h}", false)]
    [InlineData("{kind:~slow-device,fraction:~1,factor:~200,from-episode:~5,to-episode:~5}", false)]
    [InlineData("{kind:~mec-down,nodes:~[0],start:~1~s,stop:~1~h}", true)]
    [InlineData("{kind:~crash,on:~mec-nodes,nodes:~[0],from-episode:~2,to-episode:~3}", true)]
    public void A_plan_gives_one_verdict_for_any_number_of_episodes(string faults, bool meets) => Assert.All(
        [8, 24],
        episodes => Assert.Contains(
            $"{(meets ? "meets" : "misses")} your 3 s deadline",
            Ask($"plan --sites 4 --devices 4 --shards 1 --quick --deadline 3s --designs flchain "
                + $"--episodes {episodes} --set faults=[{faults}]").Text));

    [Theory]
    [InlineData("kind:~mec-down,nodes:~[2,3],start:~1~s,stop:~30~s", false)]
    [InlineData("kind:~slow-device,fraction:~1,factor:~200,start:~5~min,stop:~6~min", false)]
    [InlineData("kind:~mec-down,nodes:~[0],start:~5~min,stop:~6~min", true)]
    public void A_load_hides_no_fault_from_a_plan(string fault, bool meets)
    {
        var plan = Ask("plan --sites 4 --devices 4 --shards 1 --quick --deadline 3s --designs flchain "
            + $"--transactions 50 --set faults=[{{{fault}}}]");

        Assert.Contains($"{(meets ? "meets" : "misses")} your 3 s deadline", plan.Text);
        Assert.InRange(plan.Measure("transactions_committed"), 45, 55);
    }

    [Fact]
    public void A_plan_offers_a_lasting_leader_against_an_outage_that_ends() => Assert.Contains(
        "a leader that stays in office",
        Ask("plan --sites 7 --devices 7 --deadline 3s --quick --consensus hotstuff --designs flchain "
            + "--set faults=[{kind:~mec-down,nodes:~[3],start:~1~min,stop:~11~min}]").Text);

    [Fact]
    public void A_plan_names_the_episodes_of_a_late_fault_that_it_has_tested() => Assert.Contains(
        "in episodes 40 to 41",
        Ask("plan --sites 4 --devices 8 --shards 1 --quick --deadline 20s "
            + $"--set faults=[{{{Slow},from-episode:~40,to-episode:~41}}]").Text);

    [Fact]
    public void No_election_is_stated_for_a_site_that_never_leads() => Assert.DoesNotContain(
        "Replacing the leader",
        Ask($"run {Timed} --set faults=[{{kind:~mec-down,nodes:~[0],from-episode:~5,to-episode:~6}},{Lasting}]").Text);

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
