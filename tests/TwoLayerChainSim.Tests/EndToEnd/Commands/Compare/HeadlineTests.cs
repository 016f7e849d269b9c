using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The headlines and short tables of <c>compare</c> and <c>sweep</c>, against their result files.</summary>
[Trait("Category", "EndToEnd")]
public class HeadlineTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Timed = "--episodes 2 --replications 2 --set learning.mode=timing-only";
    private const string SlowLinks =
        $"--sites 8 --devices 48 --environment public-5g --model-size 1MB --backhaul 20Mbit/s {Timed}";

    private const string Trained = "--environment feng2022 --devices 20 --replications 2 --episodes 4";

    [Theory]
    [InlineData("two-layer-averaged,flchain")]
    [InlineData("flchain,two-layer-averaged")]
    public void A_list_of_loads_opens_with_the_best_design_at_the_highest_carried_load(string designs) =>
        Assert.StartsWith(
            "With two-layer averaged, 1 shard carries 550 transactions/s",
            Ask($"compare --sites 8 --devices 32 --backhaul 20Mbit/s --transactions 100,550 --designs {designs}").Text);

    [Fact]
    public void The_rates_of_a_plan_are_those_that_slow_links_allow() => Assert.Matches(
        @" 1 29\d 6 overloaded 2 7\d\d 3 overloaded 3 ≥ 1,000 ",
        Ask("plan --sites 16 --devices 16 --transactions 1000 --backhaul 20Mbit/s --quick").Text);

    [Fact]
    public void An_unreached_target_has_a_lower_bound_of_the_median() => Assert.Equal(
        "> 3.00", TwoLayerChainSim.Answers.Verdicts.TargetAnswer.FormatTime(new([1], [3, 9])));

    [Fact]
    public void A_lead_to_a_target_that_the_runs_do_not_confirm_says_so() => Assert.Matches(
        "seems to reach .* soonest.*, but the runs do not confirm that",
        ReadHeadline(Ask("compare --devices 16 --non-iid --attackers 25% --target-accuracy 80% "
            + "--designs two-layer,flchain --seed 6")));

    [Theory]
    [InlineData("compare")]
    [InlineData("sweep")]
    public void A_backdoor_is_no_loss_of_accuracy(string command)
    {
        var reply = Ask($"{command} --devices 16 --episodes 3 --replications 1 --designs two-layer,flchain "
            + "--attackers 0,50% --attack backdoor");

        Assert.Contains("backdoor", ReadHeadline(reply));
        Assert.DoesNotContain("keep", ReadHeadline(reply));
    }

    [Fact]
    public void A_loss_near_the_limit_is_given() => Assert.Matches(
        "^Two-layer loses up to 5 points of accuracy if 50 % attack. FLchain then loses 7 points",
        ReadHeadline(Ask("compare --sites 4 --devices 16 --episodes 3 --replications 2 --attackers 0,50% "
            + $"--attack label-flip --non-iid --designs two-layer,flchain {OptionSets.FalseVotes} "
            + "--set compare.defence=same --set aggregation.reference-memory=0 --set movement.churn=0.08 "
            + OptionSets.Averaging)));

    [Fact]
    public void Every_listed_incentive_is_in_the_headline_and_every_design_in_the_table()
    {
        var reply = Ask($"compare --devices 16 {Timed} --incentive none,stackelberg,contract");

        Assert.Matches("(?=.*Stackelberg)(?=.*Contract)", ReadHeadline(reply));
        Assert.Equal(reply.ReadRows("table.csv").Count, ReplyRules.ReadTable(reply).Length);
    }

    [Fact]
    public void The_lead_in_the_headline_is_that_of_the_means()
    {
        var reply = Ask(
            $"compare {SlowLinks.Replace("--replications 2", "--replications 4")} --designs two-layer,flchain");
        var (twoLayer, flChain) = (ReadDelay(reply, "two-layer"), ReadDelay(reply, "flchain"));

        Assert.Matches($"^FLchain is the fastest, {100 * (1 - (flChain / twoLayer)):0} % ahead of", reply.Text);
    }

    [Theory]
    [InlineData("0,60%", "^Two-layer keeps its accuracy even if 60 % attack. FLchain then ")]
    [InlineData($"0,60% {OptionSets.FalseVotes}", "^Two-layer loses up to 3 points of accuracy if 60 % attack. FLch")]
    [InlineData("0,10%", "^Two-layer and FLchain keep their accuracy even if 10 % attack.$")]
    [InlineData("0,60% --set compare.defence=none", "^No design keeps its accuracy if 60 % attack. They then ")]
    public void A_list_of_attackers_names_the_designs_that_keep_their_accuracy(string options, string headline) =>
        Assert.Matches(
            headline, ReadHeadline(Ask($"compare {Trained} --designs two-layer,flchain --attackers {options}")));

    [Fact]
    public void Captured_blocks_outrank_returning_attackers()
    {
        var reply = Ask(
            "compare --environment feng2022 --devices 20 --attackers 0,20%,40%,60% --designs two-layer,flchain "
                + $"--replications 3 --set learning.validation-samples=10 {OptionSets.FalseVotes} "
                + "--set compare.defence=same");

        Assert.Matches("^[^!]*! [^!]*with 60 % attackers: [^!]* chose the block in", reply.Text);
    }

    [Fact]
    public void A_targeted_attack_shows_the_recall_of_its_class()
    {
        var reply = Ask("compare --devices 20 --episodes 4 --replications 1 --designs flchain --attackers 40% "
            + "--attack targeted");

        Assert.Contains("recall of class 1", ReadHeadline(reply));
        Assert.Equal(
            reply.Measure("recall_1", ("scheme", "flchain")), double.Parse(ReplyRules.ReadTable(reply)[0][1]), 0.005);
    }

    [Theory]
    [InlineData("sweep", "--attackers 0,50%")]
    [InlineData("compare", "--attackers 25%,50%")]
    [InlineData("compare", "--attackers 50% --backhaul 100Mbit/s,1Gbit/s")]
    public void A_list_shows_the_recall_too(string command, string list)
    {
        var reply = Ask($"{command} --devices 16 --episodes 3 --replications 1 --designs two-layer,flchain {list} "
            + "--attack targeted");

        var lowest = reply.ReadRows("summary.csv")
            .Where(row => row["metric"] == "recall_1" && row["scheme"] == "flchain" && row["episode"] is "3")
            .Min(row => double.Parse(row["mean"]));
        Assert.Contains("recall of class 1", ReadHeadline(reply));
        Assert.Contains($"{lowest:0.00}", ReplyRules.ReadTable(reply).SelectMany(row => row));
    }

    [Theory]
    [InlineData("compare", "--attackers 0,50% --as-published", "FLchain .* 0 % attackers, and two-layer with 50 %")]
    [InlineData("sweep", $"--backhaul 2Mbit/s,1Gbit/s {OptionSets.LargeModel} {OptionSets.Averaging}",
        "Two-layer .* 2 Mbit/s, and FLchain with backhaul 1 Gbit/s")]
    public void A_target_has_a_winner_in_each_condition(string command, string list, string headline) => Assert.Matches(
        $"^{headline}",
        ReadHeadline(Ask($"{command} --devices 16 --designs two-layer,flchain --target-accuracy 80% {list}")));

    [Theory]
    [InlineData("500")]
    [InlineData("100,500")]
    public void A_target_under_loads_is_timed_at_the_highest(string loads)
    {
        var reply = Ask($"compare --devices 8 --transactions {loads} --target-accuracy 50% --episodes 3");

        var time = ReplyRules.ReadTable(reply).Last()[^1];
        Assert.Contains($"time to an accuracy of 0.5 is {time} s with 500 transactions", ReadHeadline(reply));
        Assert.Contains("4 runs of 3 episodes", reply.Text);
    }

    [Fact]
    public void A_reversal_by_the_network_is_shown() => Assert.Contains(
        "! In public-5g (no multicast or D2D), the answer changes",
        Ask($"compare --sites 8 --devices 160 --backhaul 100Mbit/s --designs two-layer-averaged,flchain {Timed}").Text);

    [Fact]
    public void A_list_of_attackers_shows_the_delay_if_that_is_asked()
    {
        var reply = Ask($"compare {Trained} --designs two-layer,flchain --attackers 0,50% --metric delay");

        Assert.Contains("fastest", ReadHeadline(reply));
        Assert.Contains("Episode (s) by attackers", reply.Text);
    }

    [Fact]
    public void A_list_of_compromised_sites_is_not_told_as_attackers() => Assert.Matches(
        @"^FLchain robust .* with 1 compromised site\.",
        ReadHeadline(Ask($"compare {Trained} --designs flchain-robust,flchain --compromised 0,1")));

    [Fact]
    public void The_runs_in_a_public_network_count_as_no_further_designs() =>
        Assert.DoesNotContain("4 designs", Ask($"compare --devices 8 --crashed 0,2 {Timed} --verbose").Text);

    [Theory]
    [InlineData("contract,stackelberg --attackers 10%")]
    [InlineData("none,contract")]
    public void Every_design_of_a_comparison_of_incentives_has_a_row(string incentives)
    {
        var reply = Ask(
            $"compare --designs two-layer,flchain --devices 20 --episodes 2 --replications 1 --incentive {incentives}");

        Assert.Contains(ReplyRules.ReadTable(reply), row => row[0].Contains("FLchain"));
        Assert.Contains(reply.ReadRows("table.csv"), row => row["Incentive"].Contains("FLchain"));
    }

    [Theory]
    [InlineData($"compare {Timed}")]
    [InlineData($"compare {Timed} --devices 8,16,32")]
    [InlineData($"compare {Timed} --metric energy")]
    [InlineData($"compare {Timed} --designs flchain-robust,central-robust")]
    [InlineData($"compare {Timed} --backhaul 10Mbit/s,1Gbit/s")]
    [InlineData($"sweep {Timed} --sites 4,8")]
    public void The_answer_fits_a_terminal_and_a_column_has_one_format(string command)
    {
        var reply = Ask(command);
        var table = ReplyRules.ReadTable(reply);

        Assert.InRange(reply.Result.Out.TrimEnd().Split('\n').Length, 8, 24);
        Assert.InRange(reply.Result.Out.Split("\n\n")[0].Split('\n').Length, 1, 2);
        Assert.InRange(Regex.Count(ReadHeadline(reply), @"\d[\d.]*"), 0, 3);
        Assert.All(Enumerable.Range(1, table[0].Length - 1), column => Assert.Single(
            table.Select(row => Regex.Replace(row[column].TrimStart("0123456789".ToCharArray()), @"\d", "0"))
                .Distinct()));
    }

    [Fact]
    public void A_sweep_of_attacked_designs_opens_with_accuracy_and_names_its_incentive() => Assert.Matches(
        @"^[^.]*accuracy.* Pay follows the Stackelberg game\.",
        Ask("sweep --devices 16 --attackers 30% --designs two-layer,flchain --episodes 3 --replications 2 "
            + "--incentive stackelberg").Text);

    private static string ReadHeadline(CommandReply reply) => reply.Accepted.Out.Split("\n\n")[0].Replace('\n', ' ');

    private static double ReadDelay(CommandReply reply, string design) => reply.ReadRows("summary.csv")
        .Where(row => row["scheme"] == design && row["metric"] == "delay" && row["episode"] == "")
        .Where(row => row.GetValueOrDefault("network.devices-per-mec", "") is "" or "6" or "10")
        .Select(row => double.Parse(row["mean"])).Last();

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
