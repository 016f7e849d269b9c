using System.Text.RegularExpressions;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Studies.Tables;
using TwoLayerChainSim.Tests.Cli;
using Row = System.Collections.Generic.Dictionary<string, string>;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>What <c>run</c> says about pay and exclusions, checked against devices.csv and other runs.</summary>
[Trait("Category", "EndToEnd")]
public class DeviceAnswerTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Timed = "--episodes 4 --replications 2 --set learning.mode=timing-only";
    private const string Game = $"--devices 20 --incentive stackelberg {Timed}";
    private const string Skew = "--set learning.partition=quantity-skew";
    private const string Both = $"--devices 24 --incentive combined --attackers 25% {Skew} {Timed}";

    [Theory]
    [InlineData("--seed 1", 1)]
    [InlineData("--seed 2 --designs flchain", 1)]
    [InlineData("--seed 3 --attackers 20%", 1)]
    [InlineData("--seed 4 --sites 2 --tasks 2", 2)]
    public void The_game_has_the_numbers_of_its_devices(string options, int tasks)
    {
        var run = Ask($"run {Game} {Skew} {options}");
        var workers = run.Devices.Where(row => row["selected"] == "1").ToArray();
        var bill = Sum(run.Devices, "payment") / (2 * 4);
        var publishers = tasks > 1 ? "the publishers pay" : "publisher pays";

        Assert.Contains(
            $"Under the Stackelberg game, devices train at {FormatRange(workers, "frequency_hz", 1e9)} GHz for "
            + $"{FormatRange(workers, "training_price")} tokens a minute, and earn "
            + $"{FormatRange(workers.Where(row => row["update"] == "used"), "payment")} tokens", run.Text);
        Assert.Contains($"{publishers} {EstimateText.Significant(bill, 3)} tokens", run.Text);
        Assert.Contains("An episode of", run.Text);
        Assert.DoesNotContain("work is equal", run.Text);
        Assert.All(workers.Where(row => row["replication"] == "0").GroupBy(row => row["device"]), device =>
        {
            var shown = run.Read("table.csv").Single(row => Regex.IsMatch(row["Devices"], $@"\b{device.Key}\b"));
            Assert.Equal(device.Count(row => row["update"] == "used"), Get(shown, "Updates used"));
            Assert.Equal(Sum(device, "payment"), Get(shown, "Total pay"), 0.005 * Sum(device, "payment"));
            Assert.Equal(Sum(device, "frequency_hz") / device.Count() / 1e9, Get(shown, "GHz"), 0.001);
        });
        Assert.All(run.Read("figures/work.csv"), row => Assert.Equal("work_Gcycles", row["x_name"]));
    }

    [Fact]
    public void Equal_work_is_said_to_be_equal_and_no_saving_is_given_without_its_cost()
    {
        var text = Ask($"run {Game} --set devices.energy-coefficient=1e-28").Text;

        Assert.StartsWith("Honest workers compute about equally fast", text);
        Assert.Contains($"their work is equal; vary it with {Skew}", text);
        Assert.DoesNotMatch("(less|more) energy", text);
        Assert.Contains("compare --incentive none,stackelberg measures its effect on energy and time", text);
    }

    [Theory]
    [InlineData("--seed 1")]
    [InlineData("--seed 2 --set attacks.suspected=0.3")]
    [InlineData("--seed 3 --set attacks.detected=0.3")]
    public void The_short_answer_has_the_pay_and_the_exclusions_of_each_half(string options)
    {
        var run = AskBriefly(
            $"run --devices 24 --incentive stackelberg --budget enough --attackers 25% {Skew} {Timed} {options}");
        var devices = (
            from row in run.Devices
            group row by (Run: row["replication"], row["device"]) into rows
            let clock = rows.Where(row => row["selected"] == "1").Average(row => Get(row, "frequency_hz"))
            let isOut = Get(rows.ElementAt(2), "reputation") < 0.5
            orderby clock
            select (rows.Key.Run, IsMalicious: rows.First()["malicious"] == "1", Clock: clock,
                Pay: Sum(rows, "payment") / 4, IsOut: isOut)).ToArray();
        var honest = devices.Where(device => !device.IsMalicious).GroupBy(device => device.Run).ToArray();
        var (faster, slower) = (honest.SelectMany(all => all.Skip(9)), honest.SelectMany(all => all.Take(9)));
        var attackers = devices.Where(device => device.IsMalicious);

        var groups = new[] { ("faster half", faster), ("slower half", slower), ("Attackers", attackers) };
        foreach (var (name, group) in groups)
        {
            var shutOut = group.GroupBy(device => device.Run, (_, all) => (double)all.Count(device => device.IsOut));
            var row = Regex.Match(
                run.Text,
                $@"{name} {group.Average(device => device.Clock) / 1e9:0.00} GHz (\S+) "
                + $"{Phrases.FormatRange(shutOut)} of {group.Count() / 2} ");
            Assert.True(row.Success, run.Text);
            Assert.Equal(group.Average(device => device.Pay), CsvNumbers.TryParse(row.Groups[1].Value)!.Value, 0.0005);
        }

        Assert.Contains("Devices that compute faster earn more.", run.Text);
        Assert.True(attackers.All(device => device.IsOut) || !run.Text.Contains("All attackers are shut out"));
    }

    /// <summary>The contract's block rewards go to leaders, whatever their speed.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Faster_devices_are_said_to_earn_more_only_if_they_do_in_every_run(int seed)
    {
        var run = AskBriefly($"run --devices 16 --incentive contract {Timed} --seed {seed} --set movement.churn=0");
        var gains =
            from row in run.Devices
            group row by (Run: row["replication"], row["device"]) into rows
            orderby Sum(rows.Where(row => row["selected"] == "1"), "frequency_hz")
            group Sum(rows, "payment") by rows.Key.Run into pay
            select pay.Skip(8).Sum() / pay.Take(8).Sum();

        Assert.Equal(gains.Min() > 1.02, run.Text.StartsWith("Devices that compute faster earn more."));
    }

    [Fact]
    public void The_episode_by_which_all_attackers_are_out_is_that_of_the_slowest_run()
    {
        var run = AskBriefly("run --devices 20 --attackers 20% --replications 4 --set learning.mode=timing-only");
        var lastUse = run.Devices.Where(row => row["malicious"] == "1" && Get(row, "reputation") >= 0.5)
            .Max(row => Get(row, "episode"));

        Assert.StartsWith($"All attackers are shut out by episode {lastUse + 2}.", run.Text);
    }

    [Fact]
    public void A_budget_that_leaves_devices_idle_opens_the_answer_and_they_have_a_row()
    {
        var run = AskBriefly($"run --devices 20 --incentive stackelberg --budget 1 {Timed} {OptionSets.LargeModel}");
        var hired = run.Devices.Count(row => row["selected"] == "1") / 8.0;

        Assert.StartsWith($"A budget of 1 hires {hired:0.#} devices per episode.", run.Text);
        Assert.Contains("Honest, never trained", run.Text);
    }

    [Fact]
    public void The_rewards_of_a_design_are_not_those_of_the_game()
    {
        var run = Ask($"run {Game} --scheme blade-fl");
        var own = Sum(Ask($"run --devices 20 {Timed} --scheme blade-fl").Devices, "payment") / (2 * 4);
        var ofGame = (Sum(run.Devices, "payment") / (2 * 4)) - own;

        Assert.Contains($"publisher pays {EstimateText.Significant(ofGame, 3)} tokens", run.Text);
        Assert.Contains($"own rewards add {EstimateText.Significant(own, 3)} ", run.Text);
    }

    [Theory]
    [InlineData("two-layer.selection-threshold=0.5,0", true, false)]
    [InlineData("two-layer.selection-threshold=0.5,0.2", false, false)]
    [InlineData("two-layer.selection-threshold=0.5,0 --incentive contract --set two-layer.quality-check=none",
        false, false)]
    [InlineData("contract.reputation-min=0.5,0 --incentive contract", true, true)]
    [InlineData("contract.reputation-min=0.5,0 --incentive contract --set two-layer.selection-threshold=0",
        true, false)]
    public void A_swept_threshold_names_only_the_defences_that_acted(string axis, bool hasCheck, bool hasOther)
    {
        var text = Ask($"sweep --devices 20 --attackers 20% {Timed} --axis {axis}").Text;

        Assert.Equal(hasCheck, text.Contains("the update check stays on", StringComparison.Ordinal));
        Assert.Equal(hasOther, text.Contains("a second threshold", StringComparison.Ordinal));
    }

    [Fact]
    public void Many_devices_have_the_quartiles_of_their_pay()
    {
        var run = Ask($"run --devices 240 --designs central --incentive stackelberg {Skew} {Timed}");
        double[] totals =
        [
            .. run.Devices.Where(row => (row["replication"], row["selected"]) == ("0", "1"))
                .GroupBy(row => row["device"], (_, rows) => Sum(rows, "payment")).Order(),
        ];

        Assert.Contains($"the {totals.Length} working devices", run.Text);
        Assert.Equal(
            Enumerable.Range(0, 5).Select(i => EstimateText.Significant(totals[i * (totals.Length - 1) / 4], 3)),
            run.Read("table.csv").Select(row => row["Total pay"]));
    }

    [Fact]
    public void The_contract_has_a_row_for_each_type()
    {
        var run = Ask($"run --devices 40 --incentive contract --attackers 20% {Timed}");
        var types =
            from row in run.Devices
            where (row["replication"], row["episode"], row["selected"]) == ("0", "4", "1")
            group row by (Type: row["contract_type"], Ghz: Get(row, "frequency_hz") / 1e9) into same
            orderby same.Key
            let pay = EstimateText.Significant(Sum(same, "payment") / same.Count(), 3)
            select $"{same.Key.Type} {same.Key.Ghz:0.000} {same.Count()} {pay}";

        Assert.Equal(types, run.Read("table.csv")
            .Select(row => $"{row["Type"]} {row["Agreed CPU (GHz)"]} {row["Devices"]} {row["Pay per device"]}"));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void Exclusions_and_returns_follow_the_reputations(int seed)
    {
        var run = Ask($"run --devices 40 --attackers 20% --episodes 8 --replications 1 --seed {seed} "
            + "--set learning.mode=timing-only --set two-layer.probation=1 --set attacks.suspected=0.3");

        // A reputation after one episode decides about the next, and nobody is out of the first.
        var histories = run.Devices.GroupBy(row => row["device"]).ToLookup(
            device => device.First()["malicious"],
            device => device.SkipLast(1).Select(row => Get(row, "reputation") < 0.5).Prepend(false).ToList());
        foreach (var group in histories)
        {
            int[] since = [.. group.Where(isOut => isOut[^1]).Select(isOut => isOut.LastIndexOf(false) + 2)];
            var noun = group.Key == "1" ? "attackers" : "honest devices";
            var episodes = Phrases.FormatRange(since.Select(episode => (double)episode));
            Assert.Matches($"keep out[^.]* {since.Length} of {group.Count()} {noun}", run.Text);
            Assert.Contains($"The exclusions of {noun} begin in episode {episodes}.", run.Text);
        }

        var returned = histories["0"].Count(isOut => !isOut[^1] && isOut.Contains(true));
        Assert.Matches($"Out only for a while:[^.]* {returned} honest device", run.Text);
    }

    [Theory]
    [InlineData("--incentive none", "turn that off with --set two-layer.selection-threshold=0")]
    [InlineData("--set two-layer.selection-threshold=0", "keep out 0 of 4 attackers, and 0 of 16 honest devices")]
    [InlineData("--set attacks.whitewashing=true", "attackers came back under a new identity")]
    [InlineData("--incentive contract --designs flchain", "FLchain has no reputations")]
    [InlineData("--incentive contract --set contract.reputation-min=0.9", "16 of 16 honest devices")]
    [InlineData("--incentive combined --metric energy,traffic", "^Two-layer needs .* An episode .* 16 honest")]
    [InlineData($"--incentive stackelberg --set stackelberg.budget=100.01 {OptionSets.LargeModel}",
        "declined.*leaves only 0.01")]
    [InlineData("--incentive stackelberg --set stackelberg.model-value=0.01", "more than they add")]
    [InlineData("--incentive stackelberg --set stackelberg.pace=1.5GHz", "too slow")]
    [InlineData($"--incentive stackelberg {Skew} --set stackelberg.budget=1000000", "no share of any budget")]
    public void The_answer_says_what_happened(string options, string expected) =>
        Assert.Matches(expected, Ask($"run --devices 20 --attackers 20% {Timed} {options}").Text);

    [Fact]
    public void The_details_need_no_device_table_and_the_answer_survives_the_journal()
    {
        static string GetOpening(Reply reply) => reply.Text.Split("Simulated:")[0];
        static string GetDetails(Reply reply) => GetOpening(reply).Split("Under the")[1];
        var whole = Ask($"run {Both}");
        var withoutTable = Ask($"run {Both} --set device-table=never");
        string[] parts = [Ask($"run {Both} --part 1/2").Folder, Ask($"run {Both} --part 2/2").Folder];

        Assert.Matches("Under .* Reputations keep out", GetOpening(whole));
        var bill = Phrases.SplitSentences(withoutTable.Text)[0];
        Assert.StartsWith("The publisher pays", bill);
        Assert.Contains(bill, whole.Text);
        Assert.Equal(GetDetails(whole).Replace($" {bill}", ""), GetDetails(withoutTable));
        Assert.Equal(GetOpening(whole), GetOpening(Ask("collect", parts)));
    }

    [Theory]
    [InlineData("by budget", "^A budget of .* hires .* an unlimited budget hires")]
    [InlineData("with and without reputations", @"share of attackers .* 0\+0 [^a-z]* 0 0 .*At a threshold of 0")]
    public void The_offered_command_answers_the_next_question(string purpose, string expected)
    {
        var run = AskBriefly($"run --devices 24 --incentive combined --attackers 25% --metric traffic {Timed}");

        Assert.Matches(expected, Follow(run, purpose).Text);
    }

    [Fact]
    public void The_offered_command_finds_the_data_of_the_user()
    {
        var run = AskBriefly(
            "run --devices 12 --incentive combined --attackers 25% --episodes 2 --replications 1 --metric traffic",
            "--data", scratch.MakeImages());

        Assert.Contains("an unlimited budget hires", Follow(run, "by budget").Text);
    }

    [Theory]
    [InlineData("sweep --incentive stackelberg --axis leader=exact", "stackelberg.leader")]
    [InlineData("run --incentive joint --set leader=exact", "stackelberg.leader")]
    [InlineData("run --incentive contract --set patience=1", "contract.patience")]
    [InlineData("run --set patience=1", "consensus.patience")]
    public void A_suggested_key_is_that_of_the_chosen_incentive(string command, string key) =>
        Assert.Contains($"did you mean '{key}'", InProcessCli.RunAsTyped([.. command.Split(' '), "--dry-run"]).Error);

    [Fact]
    public void Each_incentive_gets_its_change_of_the_episode()
    {
        var text = Ask($"compare --devices 20 --designs two-layer {Timed} --incentive none,stackelberg,contract").Text;

        Assert.All(
            ["Stackelberg", "Contract", "a plain deadline"], name => Assert.Matches($"With {name}[^.]* episode", text));
    }

    private static double Get(Row row, string column) => CsvNumbers.TryParse(row[column])!.Value;

    private static double Sum(IEnumerable<Row> rows, string column) => rows.Sum(row => Get(row, column));

    private static string FormatRange(IEnumerable<Row> rows, string column, double unit = 1)
    {
        double[] values = [.. rows.Select(row => Get(row, column) / unit)];
        return $"{EstimateText.Significant(values.Min(), 2)} to {EstimateText.Significant(values.Max(), 2)}";
    }

    private Reply Follow(Reply run, string purpose)
    {
        var offer = Regex.Match(run.Text, $"{purpose}, twolayerchain sweep (.*?) (Try it|Report:)").Groups[1];
        var words = Regex.Matches(offer.Value, "'[^']*'|[^ ]+").Select(word => word.Value.Trim('\''));
        return Ask("sweep", [.. words]);
    }

    private Reply Ask(string command, params string[] arguments) => AskBriefly(command, [.. arguments, "--verbose"]);

    private Reply AskBriefly(string command, params string[] arguments)
    {
        var folder = scratch.NewFolder();
        var result = InProcessCli.RunAsTyped([.. command.Split(' '), .. arguments, "--output", folder]);
        Assert.True(result.ExitCode == 0, result.Out + result.Error);
        Assert.DoesNotContain(" ...", result.Out);
        return new(Regex.Replace(result.Out, @"\s+", " "), folder);
    }

    private sealed record Reply(string Text, string Folder)
    {
        public Row[] Devices => field ??= Read("devices.csv");

        public Row[] Read(string file) => [.. ResultFolderCheck.Rows(Path.Combine(Folder, file))];
    }
}
