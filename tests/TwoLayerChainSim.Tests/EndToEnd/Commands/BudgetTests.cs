using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Laws;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>One budget for all payments, the incentive joint, and the limits that answers name.</summary>
[Trait("Category", "EndToEnd")]
public class BudgetTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Timed = "--set learning.mode=timing-only --replications 1 --episodes 1";
    private const string Unequal = "--set learning.partition=quantity-skew";

    [Theory]
    [InlineData("--incentive stackelberg")]
    [InlineData($"--incentive stackelberg {Unequal} --set stackelberg.pace=0.8GHz --voters 2")]
    [InlineData($"--incentive stackelberg {Unequal} --set stackelberg.leader=posted-price --designs flchain")]
    [InlineData($"--incentive joint {Unequal} --environment feng2022 --shards 2")]
    [InlineData("--incentive joint --set two-layer.lmuc-consensus=pow")]
    [InlineData("--incentive contract --environment feng2022")]
    [InlineData($"--incentive combined {Unequal}")]
    public void More_budget_never_hires_fewer_devices_and_the_named_one_hires_all(string options)
    {
        var all = Ask($"run {Timed} {options} --budget enough");
        var enough = double.Parse(Regex.Match(all.Text, @"about ([\d.]+) tokens hire all").Groups[1].Value);
        double[] budgets = [.. Enumerable.Range(1, 20).Select(step => Math.Round(enough * step / 20, 6))];

        var sweep = Ask($"sweep {Timed} {options} --budget {string.Join(',', budgets)}");

        double[] hired = [.. budgets.Select(budget => sweep.Measure("devices_selected", ("budget", $"{budget}")))];
        Assert.Equal(hired.Order(), hired);
        Assert.InRange(hired.Distinct().Count(), 5, 20);
        Assert.Equal(all.Measure("devices_selected"), hired[^1]);
        Assert.All(budgets, budget => Assert.InRange(sweep.Measure("payment", ("budget", $"{budget}")), 0, budget));
    }

    /// <summary>At one deadline, the price of a sample grows with the square of a device's samples.</summary>
    [Fact]
    public void The_cheapest_samples_are_hired_first()
    {
        double[] ListPay(string budget) =>
            ReadPayments(Ask($"run {Timed} --incentive stackelberg {Unequal} --designs flchain --budget {budget}"));
        double[] prices = [.. ListPay("enough").Where(pay => pay > 0).Order()];

        var hired = ListPay("1").Where(pay => pay > 0).Order();

        Assert.Equal(prices.TakeWhile((_, index) => prices[..(index + 1)].Sum() <= 1), hired);
    }

    /// <summary>A voter earns 0.19 tokens among 10 devices, and 0.72 among 275.</summary>
    [Theory]
    [InlineData("10", 45, 55, 0.2)]
    [InlineData("enough", 1050, 1200, 0.8)]
    [Trait("Category", "LongFindings")]
    public void Devices_are_hired_at_every_site_and_check_only_hired_updates(
        string budget, int least, int most, double pay)
    {
        var workers = Ask($"run {Timed} --incentive stackelberg --devices 1200 --budget {budget}")
            .ReadRows("devices.csv").Where(row => row["update"] == "used").ToArray();

        Assert.InRange(workers.Length, least, most);
        Assert.Equal(4, workers.DistinctBy(row => int.Parse(row["device"]) / 300).Count());
        Assert.InRange(workers.Max(row => double.Parse(row["payment"])), 0.18, pay);
    }

    [Fact]
    public void Joint_pays_for_training_once()
    {
        var question = $"run {Timed} {Unequal} --budget enough --set stackelberg.margin=0.1 --incentive";

        var game = ReadPayments(Ask($"{question} stackelberg"));

        Assert.Equal(game, ReadPayments(Ask($"{question} joint --set contract.block-reward=0")));
        Assert.Equal(game.Sum() + 4, ReadPayments(Ask($"{question} joint")).Sum(), 6);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    [Trait("Category", "LongFindings")]
    public void In_the_scenario_honest_devices_work_at_unequal_speeds_and_earn_the_most(int seed)
    {
        var reply = Ask($"run incentives --seed {seed}");

        var groups = reply.ReadRows("devices.csv").ToLookup(row => row["malicious"] == "1");
        double Average(bool isMalicious, string column) =>
            groups[isMalicious].Average(row => double.Parse(row[column]));
        var speeds = groups[false].Where(row => row["update"] == "used")
            .Select(row => double.Parse(row["frequency_hz"]));
        Assert.Contains("100 % of the admitted devices train", reply.Text);
        Assert.True(speeds.Max() > 2 * speeds.Min());
        Assert.True(Average(true, "payment") < Average(false, "payment") && Average(false, "utility") > 0);
        var stated = Regex.Match(reply.Text, @"An attacker earns ([\d.]+) tokens").Groups[1].Value;
        Assert.Equal(Average(true, "payment"), double.Parse(stated), tolerance: 0.05 * Average(true, "payment"));
        Assert.Empty(Law.ListViolations(new RunFiles(Ask($"{reply.Command} --replications 1").Folder)));
    }

    [Fact]
    public void A_list_of_budgets_has_a_table_and_a_figure_that_a_rerun_repeats()
    {
        var first = Ask("compare --incentive joint --budget enough,6 --episodes 2 --replications 2");
        var again = scratch.NewFolder();

        InProcessCli.RunAsTyped(["compare", first.GetPath("config.yaml"), "--threads", "3", "--output", again]);

        Assert.Equal(["6", "enough"], first.ReadRows("table.csv").Select(row => row["Budget"]));
        Assert.Equal(8, first.ReadRows("figures/budget.csv").Count);
        Assert.Equal(ResultFolderCheck.Hashes(first.Folder), ResultFolderCheck.Hashes(again));
        Assert.Empty(ResultFolderCheck.Problems(first.Folder));
    }

    [Theory]
    [InlineData("run --budget 2", "joint, stackelberg, contract or combined")]
    [InlineData("compare --budget 1,2 --incentive deadline", "nobody is paid")]
    [InlineData("run --budget 0 --incentive joint", "above 0")]
    [InlineData("run --budget 2 --incentive joint --set stackelberg.leader=published-complete", "exact or posted")]
    public void A_budget_that_cannot_act_is_refused(string command, string cause) =>
        Assert.Contains(cause, Ask(command).Cause);

    [Theory]
    [InlineData(Unequal, "stackelberg.shapley-reading", "sum")]
    [InlineData("--set stackelberg.mining-budget=1e-6", "stackelberg.mining-budget", "10")]
    [InlineData("--set stackelberg.budget=106", "stackelberg.budget", "150")]
    [InlineData("--set stackelberg.model-value=1", "stackelberg.model-value", "100")]
    [InlineData("--set stackelberg.pace=0.8GHz", "stackelberg.pace", "0.4GHz")]
    public void The_named_key_ends_the_idleness(string options, string key, string value)
    {
        var idle = Ask($"run {Timed} --incentive stackelberg {options}");

        var mended = CommandReply.Ask($"run --set {key}={value}", scratch.NewFolder(), idle.GetPath("config.yaml"));

        Assert.Matches($"do not train, [^.]*{key}", idle.Text);
        Assert.True(mended.Measure("devices_selected") > idle.Measure("devices_selected"));
    }

    [Theory]
    [InlineData("stackelberg --set stackelberg.leader=posted-price --set stackelberg.budget=2", true)]
    [InlineData("contract --set contract.block-reward=20", true)]
    [InlineData("stackelberg --set stackelberg.budget=50", false)]
    public void A_bill_above_a_budget_of_the_papers_is_named(string options, bool isNamed)
    {
        var reply = Ask($"run {Timed} --incentive {options}");

        Assert.True(reply.Measure("payment") > 0);
        Assert.Equal(isNamed, reply.Text.Contains("exceeds the budget"));
    }

    [Fact]
    public void Among_equal_reputations_poisoners_get_the_lower_types()
    {
        var types = Ask("run --incentive contract --scheme flchain --attackers 20% --replications 1 --episodes 4")
            .ReadRows("devices.csv").Where(row => row["selected"] == "1" && row["episode"] == "4")
            .ToLookup(row => row["malicious"], row => int.Parse(row["contract_type"]));

        Assert.True(types["1"].Max() < types["0"].Average());
    }

    private static double[] ReadPayments(CommandReply reply) =>
        [.. reply.ReadRows("devices.csv").Select(row => double.Parse(row["payment"]))];

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
