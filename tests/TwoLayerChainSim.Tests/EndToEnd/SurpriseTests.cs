using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>An answer names the choice of ours that causes a surprising result, and the way out works.</summary>
[Trait("Category", "EndToEnd")]
public class SurpriseTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Timed = "--episodes 2 --replications 2 --set learning.mode=timing-only";
    private const string Queues = "--set backbone.transfer=store-and-forward";
    private const string TwoShards = $"run --devices 80 --model-size 2MB --shards 2 --designs flchain {Timed}";
    private const string Shards = $"{TwoShards} --set backbone.sites=spread";

    /// <summary>Two towns whose names alternate in the alphabet, with one slow link between them.</summary>
    private string[] Towns
    {
        get
        {
            var pairs = "Ash,Cork Ash,Elm Ash,Gum Cork,Elm Cork,Gum Elm,Gum Bay,Date Bay,Fig Bay,Haw Date,Fig Date,Haw "
                + "Fig,Haw";
            var file = scratch.PathOf("towns.csv");
            var fast = pairs.Split(' ').Select(ends => $"{ends},1000,1");
            File.WriteAllLines(file, ["from,to,rate (Mbit/s),delay (ms)", .. fast, "Ash,Bay,20,5"]);
            return ["--network", file];
        }
    }

    [Fact]
    public void Shards_that_follow_the_links_are_faster_than_those_that_follow_the_names()
    {
        var byNames = Ask(Shards, Towns);
        var byLinks = Ask(TwoShards, Towns);

        Assert.True(byLinks.Measure("delay") < byNames.Measure("delay") / 5);
    }

    [Theory]
    [InlineData($"{Shards} --seed 3 {Queues} --set consensus.view-timeout=1s")]
    [InlineData($"{Shards} {Queues} --seed 2 --set flchain.consensus=hotstuff --set consensus.view-timeout=1s")]
    [InlineData($"{Shards} --seed 3 --tasks 2 --set consensus.view-timeout=1s")]
    public void An_impatient_chain_behind_other_traffic_names_a_timeout_that_is_enough(string command) =>
        AssertAdviceWorks(command, "consensus.view-timeout", Towns);

    [Theory]
    [InlineData("--designs flchain --set backbone.delay-mean=5s", "consensus.view-timeout")]
    [InlineData("--designs flchain --set backbone.delay-mean=5s --set flchain.consensus=hotstuff",
        "consensus.view-timeout")]
    [InlineData("--designs two-layer --set radio.access-mean=2s --set d2d.enabled=false",
        "two-layer.lmuc-view-timeout")]
    public void An_impatient_chain_on_long_links_names_a_timeout_that_is_enough(string options, string key) =>
        AssertAdviceWorks($"run --sites 4 --devices 16 --model-size 1kB {Timed} {options}", key);

    [Fact]
    public void A_chain_without_a_quorum_does_not_blame_its_timeout() => Assert.DoesNotMatch(
        "too short|without any fault", Ask($"run --sites 4 --devices 8 --designs flchain --crashed 2 {Timed}").Text);

    private void AssertAdviceWorks(string command, string key, params string[] network)
    {
        command += " --set consensus.patience=2";
        var stalled = Ask(command, network).Text;
        var advice = Regex.Match(stalled, $@"gave up blocks without any fault.*? Add (--set {key}=\d+s)\.");
        Assert.True(advice.Success, stalled);

        var mended = Ask($"{Regex.Replace(command, $@" --set {key}=\S+", "")} {advice.Groups[1].Value}", network);

        Assert.All(mended.ReadRows("verdicts.csv"), ledger => Assert.Equal("0", ledger["stalls"]));
    }

    private CommandReply Ask(string command, params string[] more) =>
        CommandReply.Ask(command, scratch.NewFolder(), more);
}
