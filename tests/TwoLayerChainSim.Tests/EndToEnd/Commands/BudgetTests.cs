using System.Text.RegularExpressions;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Laws;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>One budget for all payments, the incentive joint, and the limits that answers name.</summary>
[Trait("Category", "EndToEnd")]
public class BudgetTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Once = "--set learning.mode=timing-only --replications 1 --episodes 1";
    private const string Timed = $"{Once} {OptionSets.LargeModel}";
    private const string Churn = "--set movement.churn=0.08";
    private const string Unequal = "--set learning.partition=quantity-skew";
    private const string Priced = $"run {Timed} --incentive stackelberg {Unequal} --designs flchain";

    [Theory]
    [InlineData("--incentive stackelberg")]
    [InlineData($"--incentive stackelberg {Unequal} --set stackelberg.pace=0.8GHz --voters 2")]
    [InlineData($"--incentive stackelberg {Unequal} --set stackelberg.leader=posted-price --designs flchain")]
    [InlineData($"--incentive joint {Unequal} --environment feng2022 --shards 2")]
    [InlineData("--incentive joint --set two-layer.lmuc-consensus=pow")]
    [InlineData("--incentive contract --environment feng2022")]
    [InlineData($"--incentive combined {Unequal}")]
    public void The_bill_stays_within_each_budget_and_the_named_one_hires_all(string options)
    {
        var all = Ask($"run {Once} {options} --budget enough --verbose");
        var enough = double.Parse(Regex.Match(all.Text, @"about ([\d.]+) tokens hire all").Groups[1].Value);
        double[] budgets = [.. Enumerable.Range(1, 20).Select(step => Math.Round(enough * step / 20, 6))];

        var sweep = Ask($"sweep {Once} {options} --budget {string.Join(',', budgets)}");

        double[] hired = [.. budgets.Select(budget => sweep.Measure("devices_selected", ("budget", $"{budget}")))];
        Assert.InRange(hired.Distinct().Count(), 5, 20);
        Assert.Equal(all.Measure("devices_selected"), hired[^1]);
        Assert.All(budgets, budget => Assert.InRange(sweep.Measure("payment", ("budget", $"{budget}")), 0, budget));
    }

    [Fact]
    public void An_offered_budget_has_three_digits() => Assert.Matches(
        @"budget=\d\.\d\d?,\d\.\d\d?,enough",
        Ask("run --attackers 1 --backhaul 200Mbit/s --compromised 10% --designs undefended --devices 25 --episodes 5 "
            + "--incentive contract --model-size 40kB --non-iid --replications 1 --set learning.mode=timing-only "
            + "--sites 5 --validators 1").Text);

    /// <summary>At one deadline, the price of a sample grows with the square of a device's samples.</summary>
    [Fact]
    public void Cheapest_first_hires_by_rising_price_per_sample()
    {
        double[] ListPay(string budget) => ReadPayments(Ask($"{Priced} --set hiring=cheapest-first --budget {budget}"));
        double[] prices = [.. ListPay("enough").Where(pay => pay > 0).Order()];

        var hired = ListPay("1").Where(pay => pay > 0).Order();

        Assert.Equal(prices.TakeWhile((_, index) => prices[..(index + 1)].Sum() <= 1), hired);
    }

    [Fact]
    public void The_game_hires_other_devices_in_each_episode_until_no_idle_one_fits()
    {
        var question = $"{Priced} --set stackelberg.deadline=200s";
        var prices = ReadPayments(Ask($"{question} --budget enough"));

        var episodes = ReadPayments(Ask($"{question.Replace("--episodes 1", "--episodes 60")} --budget 1"))
            .Chunk(prices.Length).ToArray();

        int[] affordable = [.. Enumerable.Range(0, prices.Length).Where(device => prices[device] is > 0 and < 0.5)];
        Assert.All(affordable, device => Assert.Contains(episodes, pay => pay[device] > 0));
        Assert.All(episodes, pay => Assert.InRange(
            1 - pay.Sum(), 0, affordable.Where(device => pay[device] == 0).Min(device => prices[device])));
    }

    /// <summary>A device costs 0.24 tokens, and the block of its site 1.</summary>
    [Fact]
    public void Where_blocks_cost_more_than_devices_a_budget_fills_site_after_site()
    {
        string[] budgets = ["2", "2.4", "2.5", "4", "5"];

        var reply =
            Ask($"compare {Timed} --incentive joint --budget {string.Join(',', budgets)}");

        var hired = budgets.Select(budget => reply.Measure("devices_selected", ("budget", budget)));
        Assert.Equal([4, 5, 6, 10, 12], hired);
    }

    [Fact]
    public void A_dearer_block_reward_hires_no_more_devices()
    {
        string[] rewards = ["0", "0.01", "0.04", "0.1", "0.22", "0.25", "0.5", "1"];

        var reply = Ask($"sweep {Timed} --incentive joint --budget 3 "
            + $"--axis contract.block-reward={string.Join(',', rewards)}");

        double[] hired =
            [.. rewards.Select(reward => reply.Measure("devices_selected", ("contract.block-reward", reward)))];
        Assert.Equal(hired.OrderDescending(), hired);
    }

    /// <summary>A device costs 0.18 tokens, and two thirds of a group must deliver.</summary>
    [Theory]
    [InlineData("--designs flchain-edge --budget 2.4 --set privacy.group=5", 10)]
    [InlineData("--designs central --sites 1 --devices 20 --budget 3 --set privacy.group=20", 16)]
    public void Under_secure_aggregation_a_budget_hires_only_groups_that_can_be_unmasked(string options, int hired)
    {
        var reply = Ask($"run --incentive stackelberg {options} --set learning.mode=timing-only "
            + $"{OptionSets.LargeModel} --replications 1");

        Assert.Equal(hired, reply.Measure("devices_selected"));
        Assert.Equal(8 * hired, reply.ReadRows("devices.csv").Count(row => row["update"] == "used"));
        Assert.DoesNotContain("lack of members", reply.Text);
    }

    [Fact]
    public void On_a_table_whose_devices_hold_the_same_classes_the_contract_prefers_the_large_ones()
    {
        var rows =
            from device in Enumerable.Range(0, 12)
            from row in Enumerable.Range(0, device % 4 == 0 ? 600 : 20)
            select $"d{device:00},{(row % 2) + (row % 7)},{row % 5},k{row % 2}";
        var file = Path.Combine(Directory.CreateDirectory(scratch.NewFolder()).FullName, "rows.csv");
        File.WriteAllLines(file, rows.Prepend("device,a,b,kind"));

        var jobs = Ask($"run --data {file.Replace(' ', '~')} --label kind --device-column device --sites 2 "
                + "--designs central --incentive contract --budget 1.5 --replications 1")
            .ReadRows("devices.csv").Where(row => row["selected"] == "1").ToArray();

        Assert.True(jobs.Count(row => row["device_name"] is "d00" or "d04" or "d08") > 0.7 * jobs.Length);
    }

    /// <summary>Each device has two of six classes and 100 to 122 rows, at the first site some more.</summary>
    [Theory]
    [InlineData("stackelberg --designs central --set stackelberg.rho=1e5", 0)]
    [InlineData("contract --designs central", 0)]
    [InlineData("contract --designs central", 500)]
    [InlineData("joint --designs two-layer", 0)]
    public void On_skewed_data_a_budget_is_as_accurate_as_a_random_draw_of_the_same_cost(string options, int extraRows)
    {
        var random = new RandomStreams(1, 0).Stream("rows");
        var rows =
            from device in Enumerable.Range(0, 12)
            from row in Enumerable.Range(0, 100 + (2 * device) + (device < 4 ? extraRows : 0))
            let kind = ((device / 2) + (row % 2)) % 6
            let features = Enumerable.Range(0, 6).Select(i => $"{(i == kind ? 3 : 0) + random.NextNormal():0.00}")
            select $"s{device / 4},d{device:00},{string.Join(',', features)},k{kind}";
        var file = Path.Combine(Directory.CreateDirectory(scratch.NewFolder()).FullName, "rows.csv");
        File.WriteAllLines(file, rows.Prepend("site,device,a,b,c,d,e,f,kind"));
        var question = $"run --data {file.Replace(' ', '~')} --label kind --site-column site --device-column device "
            + $"--episodes 30 --incentive {options}";
        var drawn = Ask($"{question} --budget enough --set collection.sample=0.25");

        var hired = Ask($"{question} --budget {1.05 * drawn.Measure("payment"):0.######}");

        Assert.True(ReadFinalAccuracy(hired) > ReadFinalAccuracy(drawn) - 0.01);

        static double ReadFinalAccuracy(CommandReply reply) => reply.ReadRows("metrics.csv")
            .Where(row => row["metric"] == "accuracy" && row["episode"] == "30")
            .Average(row => double.Parse(row["value"]));
    }

    [Theory]
    [InlineData("--incentive stackelberg")]
    [InlineData($"--incentive joint {Unequal} --budget 3")]
    [InlineData("--incentive stackelberg --set stackelberg.deadline=150s")]
    [InlineData("--incentive stackelberg --set stackelberg.leader=published-complete")]
    [InlineData("--incentive stackelberg --designs blade-fl --set stackelberg.budget=115")]
    [InlineData("--incentive stackelberg --set stackelberg.leader=posted-price --set stackelberg.client=published")]
    [InlineData("--incentive contract --set contract.frequency-unit=1.2GHz")]
    [InlineData("--incentive combined")]
    public void No_incentive_makes_a_device_miss_the_deadline_for_training(string options)
    {
        var reply = Ask($"run {Timed} {options} --set learning.deadline=70s");

        Assert.Equal(0, reply.Measure("devices_late"));
        Assert.True(reply.Measure("devices_selected") > 3);
    }

    /// <summary>Mining takes a part of the game's deadline, which the deadline for training does not limit.</summary>
    [Fact]
    public void The_game_hires_all_that_can_meet_the_deadline_for_training()
    {
        var question = $"run {Timed} --designs blade-fl --set learning.deadline=70s --incentive";
        var unpaid = Ask($"{question} none");

        var paid = Ask($"{question} stackelberg --budget enough");

        Assert.Equal(unpaid.Measure("devices_late"), paid.Measure("devices_abstaining"));
        Assert.Contains("too slow for learning.deadline", paid.Text);
    }

    [Fact]
    public void The_deadline_for_training_does_not_hurry_the_mining()
    {
        var question = $"run {Timed} --designs blade-fl --incentive stackelberg --budget enough";
        double ReadFrequency(CommandReply reply, string column) => reply.ReadRows("devices.csv")
            .Where(row => row["selected"] == "1").Average(row => double.Parse(row[column]));

        var (free, limited) = (Ask(question), Ask($"{question} --set learning.deadline=60s"));

        Assert.True(ReadFrequency(limited, "frequency_hz") > ReadFrequency(free, "frequency_hz"));
        var mining = ReadFrequency(limited, "consensus_frequency_hz") / ReadFrequency(free, "consensus_frequency_hz");
        Assert.InRange(mining, 0.99, 1.01);
    }

    [Fact]
    public void The_voters_do_not_use_up_the_time_that_a_deadline_for_training_saves() => Assert.InRange(
        Ask($"run {Timed} --incentive stackelberg --budget 8 --set learning.deadline=30s").Measure("delay"), 30, 40);

    [Fact]
    public void A_budget_hires_no_group_that_has_too_few_members_to_be_unmasked()
    {
        var updates = Ask("run --designs central --incentive stackelberg --budget 2.1 --set privacy.group=5 "
                + "--set learning.deadline=60s --set learning.mode=timing-only --replications 3 "
                + OptionSets.LargeModel)
            .ReadRows("devices.csv").Where(row => row["selected"] == "1").ToArray();

        Assert.NotEmpty(updates);
        Assert.All(updates, row => Assert.Equal("used", row["update"]));
    }

    [Theory]
    [InlineData("contract", "learning.deadline", "fast enough for learning.deadline")]
    [InlineData("stackelberg --designs central", "collection.deadline", "most devices missed collection.deadline")]
    public void A_deadline_that_stops_paid_devices_is_named(string incentive, string key, string cause)
    {
        var text = Ask($"run {Timed} --incentive {incentive} --set {key}=60s").Text;

        Assert.Contains(cause, text);
        Assert.DoesNotContain("budget=", text);
    }

    [Fact]
    public void The_table_has_the_share_of_block_rewards_and_the_figure_no_time_without_workers()
    {
        var reply = Ask($"compare {Timed} --incentive joint --budget 0.5,2,enough");

        var shares = reply.ReadRows("table.csv").Select(row => row["Block rewards (% of bill)"]).ToArray();
        Assert.Equal(100 / reply.Measure("payment", ("budget", "2")), double.Parse(shares[1]), tolerance: 0.5);
        Assert.Equal(400 / reply.Measure("payment", ("budget", "enough")), double.Parse(shares[2]), tolerance: 0.5);
        var budgets = reply.ReadRows("figures/budget.csv").ToLookup(row => row["y_name"], row => row["x_label"]);
        Assert.Equal(["0.5", "2", "enough"], budgets["payment_token"]);
        Assert.Equal(["2", "enough"], budgets["delay_s"]);
    }

    /// <summary>A voter earns 0.19 tokens among 10 devices, and 0.72 among 275.</summary>
    [Theory]
    [InlineData("10", 45, 55, 0.2)]
    [InlineData("enough", 1050, 1200, 0.8)]
    [Trait("Category", "LongFindings")]
    public void Devices_are_hired_at_every_site_and_check_only_hired_updates(
        string budget, int least, int most, double pay)
    {
        var workers = Ask($"run {Timed} --incentive stackelberg --devices 1200 --budget {budget} {Churn}")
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
        var reply = Ask($"run incentives --seed {seed} --verbose");

        var groups = reply.ReadRows("devices.csv").ToLookup(row => row["malicious"] == "1");
        double Average(bool isMalicious, string column) =>
            groups[isMalicious].Average(row => double.Parse(row[column]));
        var speeds = groups[false].Where(row => row["update"] == "used")
            .Select(row => double.Parse(row["frequency_hz"]));
        Assert.Matches(@"The budget hires (29|3\d)(\.\d)? devices", reply.Text);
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

    [Fact]
    public void A_starved_contract_does_not_price_the_devices_that_have_no_record() => Assert.Contains(
        "--budget enough gives the cost of all willing ones",
        Ask($"run {Timed} --incentive contract --budget 3 --verbose").Text);

    private static double[] ReadPayments(CommandReply reply) =>
        [.. reply.ReadRows("devices.csv").Select(row => double.Parse(row["payment"]))];

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
