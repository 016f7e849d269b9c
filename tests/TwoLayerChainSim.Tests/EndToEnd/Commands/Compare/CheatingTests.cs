using System.Text.RegularExpressions;
using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Free riders, and the answer on whether cheating pays.</summary>
[Trait("Category", "EndToEnd")]
public class CheatingTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private const string Small = "--sites 2 --devices 20 --attackers 20% --set episodes=5 --set movement.churn=0";

    [Theory]
    [InlineData(1)]
    [Trait("Category", "LongFindings")]
    public void The_check_stops_poisoners_and_only_pay_for_fresh_work_stops_free_riders(int seed)
    {
        var (text, folder) = Execute(
            $"compare --designs two-layer --incentive none,stackelberg,contract --attackers 20% --seed {seed} "
                + "--verbose");

        Assert.StartsWith("In two-layer, poisoning does not pay. Free riding pays.", text);
        Assert.Contains("The update check stops poisoners, not the incentive", text);
        Assert.Matches(@"fresh-work\) leaves a free rider a profit of −0\.0\d with Stackelberg and −0\.\d+ with", text);
        Assert.Contains("the leader pays the lowest price that is accepted", text);

        // The game's price covers the cost and no more, and a free rider has hardly any cost.
        var bars = ResultFolderCheck.Rows(Path.Combine(folder, "figures", "cheating.csv"));
        Assert.InRange(Number(bars[0], "honest_kept"), -0.05, 0.05);
        Assert.InRange(Number(bars[0], "free_rider_faint_noise_kept"), 0.9, 1.1);
    }

    [Theory]
    [Trait("Category", "LongFindings")]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void The_finding_on_cheating_holds_for_other_seeds(int seed) =>
        The_check_stops_poisoners_and_only_pay_for_fresh_work_stops_free_riders(seed);

    [Fact]
    public void Without_a_check_the_answer_credits_no_protection() => Assert.Contains(
        "No update is checked, and the incentive does not stop poisoners",
        Execute($"compare {Small} --designs flchain --as-published --incentive none,stackelberg --verbose").Text);

    [Fact]
    public void Different_currencies_share_no_axis()
    {
        var folder = Execute($"compare {Small} --designs two-layer --incentive stackelberg,contract").Folder;

        var pareto = File.ReadAllText(Path.Combine(folder, "figures", "pareto.tex"));
        Assert.Contains("y=payment_ratio", pareto);
        Assert.DoesNotContain("y=payment_token", pareto);
        var panels = File.ReadAllText(Path.Combine(folder, "figures", "earnings.tex")).Split("\\nextgroupplot")[1..];
        Assert.Equal(4, panels.Length);
        var points = ResultFolderCheck.Rows(Path.Combine(folder, "figures", "earnings.csv"));
        Assert.Equal(
            ["a cumulative_income", "b cumulative_utility", "c cumulative_income", "d cumulative_utility"],
            points.Select(row => $"{row["panel"]} {row["y_name"]}").Distinct());
    }

    [Theory]
    [InlineData("free-rider-noise", "-0.05", 1, 1)]
    [InlineData("free-rider-noise", "0.05", 0, 0)]
    [InlineData("free-rider-delta", "0.05", 0.9, 1)]
    public void A_stricter_check_stops_only_the_free_rider_that_sends_noise(
        string attack, string threshold, double least, double most)
    {
        var folder = Execute(
            $"run {Small} --scheme two-layer --incentive stackelberg --set attacks.update-attack={attack} "
            + $"--set aggregation.reference-threshold={threshold}").Folder;

        var rows = ResultFolderCheck.Rows(Path.Combine(folder, "devices.csv")).Where(row => row["malicious"] == "1");
        Assert.InRange(rows.Average(row => row["update"] == "used" ? 1 : 0), least, most);
    }

    [Fact]
    public void Attackers_that_lose_less_than_honest_devices_have_not_gained()
    {
        var earnings = new Earnings([-3.1, -3, -3.2], [-8.5, -8.4, -8.6], 11.6);

        Assert.False(earnings.HasAttackPaid);
        Assert.True(earnings.IsWorkUnderpaid);
    }

    [Fact]
    public void An_attack_with_a_smaller_profit_has_paid_less() => Assert.Contains(
        "Attacking paid less than honest work",
        Execute($"run {Small} --incentive stackelberg --set stackelberg.margin=1 --set attacks.first-episode=4 "
            + "--verbose").Text);

    [Fact]
    public void The_option_for_voters_overrides_a_tuned_design() => Assert.Contains(
        "4 voters per site",
        Execute($"run {Small} --designs two-layer-tuned --voters 4 --set learning.mode=timing-only").Text);

    [Fact]
    public void All_rows_have_the_bill_of_the_attack_that_was_asked_for()
    {
        var text = Execute(
            $"compare {Small} --attack free-rider --incentive stackelberg,contract --designs two-layer,flchain --quick")
            .Text;

        var bills = Regex.Matches(text, @"Stackelberg (?:\(FLchain\) )?\S+ \S+ \S+ (\d\.\d\d) ");
        Assert.StartsWith("In two-layer, free riding", text);
        Assert.Equal(double.Parse(bills[0].Groups[1].Value), double.Parse(bills[1].Groups[1].Value), 0.05);
    }

    [Fact]
    public void The_incentive_gets_no_credit_for_exclusions_after_false_votes() => Assert.Matches(
        @"The update check stops poisoners, not the incentive: without the check, a poisoner gets (9\d|1\d\d)",
        Execute("compare --sites 4 --devices 20 --attackers 40% --incentive stackelberg,contract --designs two-layer "
            + "--quick --seed 7 --verbose").Text);

    [Theory]
    [InlineData("--devices 8 --attackers 0,25%", "0 % stackelberg .* 25 % contract")]
    [InlineData("--devices 8,16", "8 stackelberg .* 16 contract")]
    public void A_list_beside_a_list_of_incentives_has_its_rows(string list, string rows) => Assert.Matches(
        rows,
        Execute($"compare {list} --incentive stackelberg,contract --designs two-layer --episodes 2 --quick").Text);

    [Fact]
    public void An_attack_that_loses_in_every_run_has_not_paid() =>
        Assert.False(new Earnings([-0.4, -0.9], [0.8, 0.85], 1).HasAttackPaid);

    [Fact]
    public void The_check_gets_no_credit_for_an_attack_that_passes_it() => Assert.Matches(
        "^In two-layer, poisoning (may )?pays? .* Neither the update check nor the incentive stops poisoners",
        Execute("compare --sites 4 --devices 20 --attackers 30% --attack alie --incentive contract,joint "
            + "--designs two-layer --quick --verbose").Text);

    [Fact]
    public void A_chain_that_pays_nobody_gives_no_verdict_on_cheating()
    {
        var reply = CommandReply.Ask(
            $"compare {Small} --designs two-layer --incentive stackelberg,contract --compromised 1 --replications 2 "
                + "--set learning.model=softmax --set learning.samples-per-device=16 --verbose",
            study.NewFolder());

        Assert.StartsWith("Two-layer stopped", reply.Text);
        Assert.Contains("poisoning cannot be judged (nobody was paid)", reply.Text);
        Assert.DoesNotMatch("does not pay|stops poisoners|does not cover", reply.Text);
    }

    [Theory]
    [InlineData(8, true)]
    [InlineData(24, false)]
    public void The_answer_says_if_sites_are_too_small_to_test_fresh_work(int devices, bool isTooSmall)
    {
        var reply = CommandReply.Ask(
            $"run --designs two-layer --sites 4 --devices {devices} --episodes 3 --replications 2 --attackers 15% "
                + "--attack free-rider-noise --incentive stackelberg --set pay-for=fresh-work --verbose",
            study.NewFolder());

        Assert.Equal(isTooSmall, reply.Text.Contains("passes all updates if it sees fewer than 3"));
    }

    [Theory]
    [InlineData("run --incentive contract --budget 1.2", "nobody was paid", "can fail the test")]
    [InlineData("compare --incentive stackelberg,deadline", "fewer than 3", "Riders that adapt")]
    public void The_answer_on_fresh_work_names_no_false_cause(string command, string cause, string falseCause)
    {
        var reply = CommandReply.Ask(
            $"{command} --designs two-layer --sites 4 --devices 8 --episodes 3 --replications 2 --attackers 15% "
                + "--set pay-for=fresh-work --verbose",
            study.NewFolder());

        Assert.Contains(cause, reply.Text);
        Assert.DoesNotContain(falseCause, reply.Text);
    }

    [Theory]
    [InlineData("compare --incentive stackelberg,contract --crashed 2", "cannot be judged (the design stopped)")]
    [InlineData("run --incentive joint --crashed 2", "The pay cannot be judged: the design stopped.")]
    [InlineData("run --incentive stackelberg --compromised 1", "The pay cannot be judged: nobody was paid.")]
    public void A_stopped_design_gives_no_verdict_on_the_attack_or_the_reward(string command, string expected)
    {
        var reply = CommandReply.Ask(
            $"{command} {Small} --designs two-layer --replications 2 "
                + "--set learning.model=softmax --set learning.samples-per-device=16 --verbose",
            study.NewFolder());

        Assert.Contains(expected, reply.Text);
        Assert.Contains("A global chain of two-layer stopped", reply.Text);
        Assert.DoesNotMatch("not pay|no better|stops poisoners|does not cover", reply.Text);
    }

    private static double Number(Dictionary<string, string> row, string column) =>
        double.Parse(row[column], System.Globalization.CultureInfo.InvariantCulture);

    private (string Text, string Folder) Execute(string command)
    {
        var folder = study.NewFolder();
        var result = InProcessCli.RunAsTyped([.. command.Split(' '), "--progress", "off", "--output", folder]);
        Assert.Equal(0, result.ExitCode);
        return (Regex.Replace(result.Out, @"\s+", " "), folder);
    }
}
