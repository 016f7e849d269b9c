namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Under a load, too, a lasting fault counts whenever it begins, and of whatever kind it is.</summary>
[Trait("Category", "EndToEnd")]
public class LateOnsetTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Loaded = "--sites 8 --devices 8 --consensus ibft --transactions 1000 --designs flchain";

    [Theory]
    [InlineData("run", "from-episode:~500")]
    [InlineData("compare", "start:~1~h")]
    [InlineData("plan --shards 1 --quick", "start:~1~h")]
    [InlineData("plan --shards 1 --quick --deadline 3s", "from-episode:~500")]
    public void A_late_outage_overloads_a_shard_as_an_early_one_does(string command, string onset) => Assert.All(
        [onset, "from-episode:~2"],
        timing => Assert.Matches(
            @"cannot carry|only (about )?6\d\d", Ask($"{command} {Loaded} {Outage(timing)}").Text));

    [Fact]
    public void A_late_loss_of_the_quorum_commits_nothing()
    {
        var run = Ask($"run {Loaded} --set faults=[{{kind:~mec-down,nodes:~[1,2,3],start:~1~h}}]");

        Assert.Contains("FLchain stopped", run.Text);
        Assert.DoesNotContain("are committed, after", run.Text);
    }

    [Fact]
    public void The_row_without_a_load_has_a_late_outage()
    {
        double Measure(string onset) =>
            Ask($"compare {Loaded} {Outage(onset)}").Measure("load_delay", ("transactions", "0"));

        Assert.InRange(Measure("from-episode:~500") / Measure("from-episode:~2"), 0.9, 1.1);
    }

    [Fact]
    public void Why_names_a_late_outage() =>
        Assert.Contains("without the fault mec-down", Ask($"why {Loaded} {Outage("start:~1~h")}").Text);

    [Theory]
    [InlineData("silent,on:~mec-nodes")]
    [InlineData("withhold-votes,on:~mec-nodes")]
    [InlineData("double-voting,on:~mec-nodes")]
    [InlineData("crash,on:~validators")]
    public void A_site_without_a_sound_vote_uses_up_the_tolerance(string fault)
    {
        var plan = Ask($"plan --sites 7 --shards 1 --set faults=[{{kind:~{fault},nodes:~[1]}}]");

        Assert.Equal("2", plan.ReadRows("shards.csv")[0]["sites_to_break_one"]);
    }

    private static string Outage(string onset) => $"--set faults=[{{kind:~mec-down,nodes:~[1],{onset}}}]";

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
