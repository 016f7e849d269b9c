namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A failure opens with its cause, and ends when that cause is removed.</summary>
[Trait("Category", "EndToEnd")]
public class FailureCauseTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Timed = "--model-size 10kB --episodes 3 --replications 1 --set learning.mode=timing-only";
    private const string Trained = "--devices 16 --episodes 4 --replications 1 --set learning.model=softmax";

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    public void A_huge_update_ruins_a_mean_while_the_chain_holds(string design)
    {
        const string WayOut = "--set aggregation.rule=median";
        var command = $"run --compromised 1 --designs {design} {Trained} --verbose";

        var answer = Ask(command);

        Assert.Matches(@"^\S+ learned nothing: one huge update \(times −500\) from a compromised site", answer);
        Assert.Contains("The global chain held: 1 of its 4 sites is compromised, and it tolerates 1.", answer);
        Assert.Contains(WayOut, answer);
        Assert.DoesNotMatch("faulty voters|try --episodes", answer);

        // The compromised site also lies about its honest devices.
        const string Working = @"^(Two-layer excluded \d+ % of the honest devices on average\. )?\S+ reaches";
        Assert.Matches(Working, Ask($"{command} {WayOut}"));
        Assert.Matches(Working, Ask($"{command} --set attacks.update-strength=1"));
    }

    [Fact]
    public void A_huge_update_that_entered_no_model_is_not_blamed() => Assert.Contains(
        "learned nothing: the model only guesses",
        Ask($"run --compromised 1 --designs flchain-edge {Trained} --set learning.learning-rate=0.000001"));

    [Theory]
    [InlineData("run --crashed 1", "The global chain held: 1 of its 4 sites is down, and it tolerates 1. No episode")]
    [InlineData("run --sites 7 --crashed 2", "The global chain held: 2 of its 7 sites are down, and it tolerates 2.")]
    [InlineData("run --compromised 2", "Two-layer stopped: 2 of the global chain's 4 sites are compromised, and it")]
    [InlineData("run --compromised 3", "Two-layer was captured: 3 of the global chain's 4 sites are compromised")]
    [InlineData("run --compromised 1 --designs central", "The central server was captured: the server's site is")]
    [InlineData(
        "run --sites 8 --shards 2 --crashed 2",
        "Two-layer stopped in 1 of 2 shards (shard 0): 2 of a shard's 4 sites are down")]
    public void The_answer_opens_with_the_sites_that_were_faulty(string command, string opening) =>
        Assert.StartsWith(opening, Ask($"{command} {Timed}"));

    [Fact]
    public void Causes_that_do_not_fit_the_headline_are_the_first_warning() => Assert.Matches(
        "^With 2 crashed sites, two-layer and FLchain stopped. [^!]*! [^!]*: 2 of the global chain's 4 sites are down, "
            + "and it tolerates 1. With 1 crashed site, the global chain held",
        Ask($"compare --designs two-layer,flchain --crashed 1,2 {Timed}"));

    [Fact]
    public void A_malfunctioning_site_is_not_blamed_for_a_capture_by_devices() => Assert.StartsWith(
        "Two-layer was captured by attackers",
        Ask("run feng2022 --designs two-layer --replications 1 --episodes 4 --set attacks.malicious-fraction=0.8 "
            + $"--set attacks.whitewashing=true {OptionSets.FalseVotes}"));

    [Fact]
    public void A_stopped_chain_has_a_way_out_but_no_time_per_episode()
    {
        var answer = Ask($"run --crashed 2 {Timed} --verbose");

        Assert.Contains("2 to 3 outage stopped", answer);
        Assert.Contains("needs 7 sites", answer);
        Assert.DoesNotMatch("An episode|can have|held", answer);
    }

    [Fact]
    public void Faulty_sites_in_different_shards_are_only_a_risk() => Assert.Contains(
        "tolerates 1 faulty. No vote of these runs had more",
        Ask($"run --sites 8 --shards 2 --compromised 2 --set attacks.placement=spread {Timed} --verbose"));

    /// <summary>Of 560 placements, 4 × 4³ = 256 use three shards, and 4 × 4 = 16 use one.</summary>
    [Fact]
    public void A_captured_shard_comes_with_the_risk_at_random_places() => Assert.Contains(
        "a probability of 54 %, and enough to take it over with 2.9 %",
        Ask($"run --sites 16 --devices 48 --shards 4 --compromised 3 {Timed} --verbose"));

    private string Ask(string command) => CommandReply.Ask(command, scratch.NewFolder()).Text;
}
