using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A design in which nobody trains is fast, frugal and unharmed by attackers, but must never win.</summary>
[Trait("Category", "EndToEnd")]
public class IdleDesignTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    /// <summary>No device starts with this reputation, so none gets a contract.</summary>
    private const string Barrier = "contract.reputation-min=0.6";

    private const string Two =
        $"--variant Lazy:scheme=flchain,incentive=contract,{Barrier} --variant Busy:scheme=flchain";

    private const string Three = $"{Two} --variant Slow:scheme=flchain,backhaul=10Mbit/s";
    private const string Timed = "--replications 3 --set learning.mode=timing-only --set learning.model=softmax";
    private const string Plan = $"plan --quick --designs flchain --incentive contract --set {Barrier}";
    private const string FewTrials = "--set stress.trials=1 --set stress.byzantine-mec-nodes=[0]";

    private const string Stress = $"stress {Two} --replications 2 --set learning.model=softmax "
        + "--set learning.test-samples=100 --set learning.samples-per-device=20 --set learning.validation-samples=20 "
        + "--set learning.learning-rate=0.3";

    /// <summary>Each study's command, a pattern of its right answer, and one of praise for the idle design.</summary>
    private static readonly Dictionary<string, (string Command, string Expected, string Praise)> Studies = new()
    {
        ["compare"] = ($"compare {Three} {Timed}", "Busy is the fastest", "Lazy (is the fastest|takes)"),
        ["baselines"] = (
            $"compare --replications 2 --designs flchain,local --incentive contract --set {Barrier}",
            @"No federated design worked\. The accuracy is 0\.\d+ if each site learns alone", "with FLchain, against"),
        ["incentives"] = (
            $"compare {Timed} --designs flchain --incentive deadline,contract --set {Barrier}",
            "Plain deadline is best", "Contract is best"),
        ["sweep"] = ($"sweep {Two} {Timed}", @"An episode of Busy takes [\d.]+ s\.", "Lazy has|s (with|for) Lazy"),
        ["map"] = ($"map {Three} {Timed} --x sites=4 --y episodes=3", "Busy is fastest", "Lazy is fastest"),
        ["plan of shards"] = (Plan, "No number of shards works", "Use |Try it"),
        ["plan of a deadline"] = (
            $"{Plan} --deadline 1h", "FLchain misses", "meets your|the advice stays|the deadline is met|, use 1 shard"),
        ["limits"] = (
            $"{Stress} --attackers 6",
            "Lazy used no update", "Choose Lazy|Lazy survives"),
        ["suite"] = (
            $"{Stress} --set stress.suite=v2 --set stress.schemes=[] --set stress.attacks=[sybils] "
                + "--set stress.partitions=[iid] --set stress.malicious-devices=[0,50]",
            @"^Busy .*breaks at .* Lazy fails even without attackers \(no updates\)", "Lazy (lasts|breaks|withstands)"),
        ["trials"] = (
            $"{Stress} {FewTrials} --set compare.designs=[] --set stress.malicious-devices=[0,50]",
            "Busy (holds up to|does not hold against)", "Lazy (holds|does not)"),
    };

    public static TheoryData<string> Names => [.. Studies.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void No_study_recommends_an_idle_design(string study)
    {
        var (command, expected, praise) = Studies[study];

        var reply = CommandReply.Ask($"{command} --sites 4 --devices 16 --episodes 3", scratch.NewFolder());

        Assert.False(Regex.IsMatch(reply.Text, praise), $"praised: {reply}");
        Assert.True(Regex.IsMatch(reply.Text, expected), $"not '{expected}': {reply}");
        Assert.Contains("no update", reply.Text);
    }

    [Theory]
    [InlineData("flchain", "No federated design worked")]
    [InlineData("flchain --variant Clean:scheme=central,attackers=0", @"[Ff]ederating [^.]+ 0\.\d+ with Clean")]
    [Trait("Category", "LongFindings")]
    public void A_design_with_a_backdoor_does_not_stand_for_federating(string designs, string expected)
    {
        var reply = CommandReply.Ask(
            $"compare --designs local,{designs} --sites 8 --devices 16 --non-iid --attackers 25% --as-published "
                + "--set attacks.label-attack=backdoor --seed 2 --replications 2 --episodes 8",
            scratch.NewFolder());

        Assert.Contains("FLchain learned the attackers' backdoor", reply.Text);
        Assert.Matches(expected, reply.Text);
        Assert.DoesNotContain("with FLchain, against", reply.Text);
    }
}
