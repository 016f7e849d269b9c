using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Support;
using static TwoLayerChainSim.Tests.EndToEnd.ReplyRules;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Options with several values, and the tables that answer them.</summary>
[Trait("Category", "EndToEnd")]
public class OptionListTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Brief = "--episodes 2 --replications 1";
    private const string Timed = $"{Brief} --set learning.mode=timing-only";

    private const string Trained = $"{Brief} --set learning.model=softmax --set learning.samples-per-device=50 "
        + "--set learning.validation-samples=50 --set learning.train-samples=4000 --set learning.test-samples=200 "
        + "--set learning.learning-rate=0.3";

    [Theory]
    [InlineData("sites", "8,5", "--devices 16 --attackers 2 --crashed 25%")]
    [InlineData("sites", "24,20", "--devices 24 --shards 5")]
    [InlineData("compromised", "1,0", "--devices 12")]
    [InlineData("crashed", "1,0", "--devices 12")]
    [InlineData("tasks", "2,1", "--devices 16")]
    public void A_listed_value_gives_the_results_of_that_value_alone(string name, string list, string others)
    {
        var last = list.Split(',')[^1];
        var common = $"compare --designs flchain --environment metro-5g {others} {Trained}";

        var listed = Ask($"{common} --{name} {list}");
        var again = CommandReply.Ask("compare", scratch.NewFolder(), listed.GetPath("config.yaml"));
        var single = Ask($"{common} --{name} {last}");

        Assert.All(["delay", "loss"], metric => Assert.Equal(
            single.Measure(metric, ("scheme", "flchain"), ("study", "accuracy")),
            listed.Measure(metric, ("scheme", "flchain"), (name, last))));
        Assert.Equal(ResultFolderCheck.Hashes(listed.Folder), ResultFolderCheck.Hashes(again.Folder));
    }

    [Fact]
    public void A_compromised_site_keeps_its_device_beside_a_list_of_attackers()
    {
        var listed = Ask($"sweep --devices 12 --compromised 1 --attackers 0,25% {Trained}");
        var single = Ask($"run --devices 12 --compromised 1 --attackers 0 {Trained}");

        Assert.Equal(single.Measure("accuracy"), listed.Measure("accuracy", ("attackers", "0")));
    }

    [Fact]
    public void Every_share_of_attackers_has_a_row()
    {
        const string Common = $"compare --designs two-layer,flchain --devices 20 {Trained}";
        string[] shares = ["0", "0.1", "0.2", "0.3", "0.4", "0.5"];

        var reply = Ask($"{Common} --attackers {string.Join(',', shares)} --verbose");

        string Format(string design, string share) =>
            $"{reply.Measure("accuracy", ("scheme", design), ("attacks.malicious-fraction", share)):0.000}";
        var rows = ReadTable(reply).ToLookup(row => row[0]);
        Assert.Equal(["0 %", "10 %", "20 %", "30 %", "40 %", "50 %"], rows["Accuracy"].Select(row => row[1]));
        Assert.Equal(shares.Select(share => Format("flchain", share)), rows["Accuracy"].Select(row => row[3]));
        Assert.Equal(["flchain", "two-layer"], ListDesigns(reply));
    }

    [Fact]
    public void A_sweep_over_attackers_opens_with_accuracy_and_shows_percentages()
    {
        var reply = Ask($"sweep --designs two-layer,flchain --devices 12 --attackers 0,25% {Trained} "
            + "--set aggregation.check=reference --set aggregation.reference-memory=0");

        Assert.Matches(@"^No design keeps its accuracy if 25 % attack\. They then lose up to . points", reply.Text);
        Assert.Equal(["Accuracy", "25 %"], ReadTable(reply)[1][..2]);
    }

    [Fact]
    public void Two_lists_give_a_row_for_each_pair_and_a_column_for_each_design()
    {
        var reply = Ask(
            $"sweep --designs blockfl,flchain,two-layer --clients 12,24 --backhaul 1Gbit/s,10Mbit/s {Timed}");

        var rows = ReadTable(reply);
        var delay = reply.Measure("delay", ("scheme", "two-layer"), ("devices", "24"), ("backbone.rate", "10000000"));
        Assert.Equal(
            ["12, 1 Gbit/s", "12, 10 Mbit/s", "24, 1 Gbit/s", "24, 10 Mbit/s"],
            rows.Select(row => $"{row[0]}, {row[1]}"));
        Assert.Equal(delay, double.Parse(rows[3][4]), tolerance: 0.5);
    }

    [Theory]
    [InlineData(20, false)]
    [InlineData(23, true)]
    public void Twenty_rows_are_printed_and_the_others_are_in_the_file(int count, bool isCut)
    {
        var sizes = string.Join(',', Enumerable.Range(1, count));

        var reply = Ask($"sweep --designs central --devices 4 --model-size {sizes}kB {Timed}");

        Assert.Equal(20, ReadTable(reply).Length);
        Assert.Equal(isCut, reply.Text.Contains("the other 3 are in table.csv"));
        Assert.Equal(count, reply.ReadRows("table.csv").Count);
    }

    [Fact]
    public void Variants_with_their_own_sites_are_timed_at_the_listed_devices()
    {
        const string Common = $"compare --variant A:~sites=4 --variant B:~sites=8 {Timed}";

        var reply = Ask($"{Common} --devices 16,32,48 --verbose");
        var again = CommandReply.Ask("compare", scratch.NewFolder(), reply.GetPath("config.yaml"));
        var single = Ask($"{Common} --devices 48").Measure("delay", ("scheme", "b"), ("study", "deployment"));

        IEnumerable<string> ReadCurve(string figure, string column) =>
            reply.ReadRows($"figures/{figure}.csv").Where(row => row["b_delay_s"] != "").Select(row => row[column]);
        var times = ReadTable(reply).Where(row => row[0] == "Time (s)").ToArray();
        Assert.Contains("Per episode with 4 to 8 sites", reply.Text);
        Assert.Equal(["16", "32", "48"], times.Select(row => row[1]));
        Assert.Equal(1, double.Parse(times[2][3]) / single, tolerance: 0.005);
        Assert.Equal(times[2][3], ReadTable(again).Single(row => row[0] == "B")[3]);
        Assert.Equal(["16", "32", "48"], ReadCurve("delay-by-devices", "devices"));
        Assert.Equal(["4", "8", "12"], ReadCurve("fig5b", "devices_per_mec"));
        Assert.Equal(ResultFolderCheck.Hashes(reply.Folder), ResultFolderCheck.Hashes(again.Folder));
    }

    [Fact]
    public void A_verdict_names_the_devices_of_all_its_designs()
    {
        var reply = Ask($"compare --variant A:~sites=4 --variant B:~sites=5 --devices 16,32 {Timed} --verbose");

        Assert.Contains("With 32 devices instead of 16,", reply.Text);
    }

    [Fact]
    public void Listed_totals_are_simulated_as_they_are()
    {
        var reply = Ask($"sweep --designs flchain --axis devices=5,12,30 {Timed}");

        var points = reply.ReadRows("figures/delay-by-devices.csv");
        Assert.Equal(["5", "12", "30"], ReadTable(reply).Select(row => row[0]));
        Assert.Equal(["5", "12", "30"], points.Select(row => row["devices"]));
    }

    [Fact]
    public void The_figure_of_delay_has_the_asked_totals()
    {
        var reply = Ask($"compare --designs flchain --devices 12,28 {Timed}");

        Assert.Equal(["12", "28"], reply.ReadRows("figures/delay-by-devices.csv").Select(row => row["devices"]));
        Assert.Equal(["3", "7"], reply.ReadRows("figures/fig5b.csv").Select(row => row["devices_per_mec"]));
    }

    [Fact]
    public void One_crashed_site_of_four_is_tolerated_and_two_stop_the_chain()
    {
        var rows = ReadTable(Ask($"compare --designs two-layer,flchain --devices 8 --crashed 1,2 {Timed}"));

        Assert.All(rows[0], cell => Assert.True(double.Parse(cell) > 0));
        Assert.Equal(["2", "stopped", "stopped"], rows[1]);
    }

    [Theory]
    [InlineData("compare --crashed 0,100%", "With 100 % crashed sites")]
    [InlineData("compare --crashed 25,50,100%", "With 50 % or 100 % crashed sites")]
    [InlineData("sweep --crashed 0,4", "With 4 crashed sites")]
    [InlineData("sweep --axis crashed=0,2,100%", "With 2 or 100 % crashed sites")]
    public void A_failure_names_a_share_as_a_share(string command, string opening) =>
        Assert.StartsWith(opening, Ask($"{command} --designs flchain --devices 8 {Timed}").Text);

    [Fact]
    public void A_failure_names_the_attackers_as_the_table_does() => Assert.StartsWith(
        "FLchain does not keep its accuracy if 100 % attack. It then only guesses.",
        Ask($"compare --attackers 0,100% --designs flchain --devices 12 {Trained}").Text);

    [Fact]
    public void An_option_replaces_the_axis_of_a_file()
    {
        var file = Ask($"compare --designs flchain --sites 4,8 --devices 16 --crashed 0,1 {Timed}")
            .GetPath("config.yaml");

        var oneSize = CommandReply.Ask("compare --sites 5", scratch.NewFolder(), file);
        var moreDevices = CommandReply.Ask("compare --devices 32", scratch.NewFolder(), file);

        Assert.Contains("5 sites and 16 devices", oneSize.Text);
        Assert.Contains("4 to 8 sites × 4 to 8 devices", moreDevices.Text);
    }

    [Fact]
    public void Further_values_that_change_only_times_add_no_training()
    {
        double Estimate(string options) => Ask($"sweep --sites 8 --devices 80 {options} --dry-run --format csv")
            .Accepted.Out.Trim().Split('\n').Skip(1).Sum(line => double.Parse(line.Split(',')[^1]));
        double EstimateTraining(string list) => Estimate(list) - Estimate($"{list} --set learning.mode=timing-only");

        var once = EstimateTraining("--axis shards=1");

        Assert.Equal(1, EstimateTraining("--shards 1,2 --backhaul 1Gbit/s,2Gbit/s") / once, tolerance: 0.01);
        Assert.Equal(2, EstimateTraining("--attackers 0,10%") / once, tolerance: 0.01);
    }

    [Theory]
    [InlineData("run --sites 4,8", "--sites: found '4,8'; allowed: one value; compare takes a list")]
    [InlineData("stress --backhaul 1Gbit/s,2Gbit/s", "compare takes a list")]
    [InlineData("compare --compromised 12,5%", "shares as in 5%,12.5%")]
    [InlineData("compare --rounds 1,500", "1500, or a list in brackets")]
    [InlineData("compare --sites 4,many", "--sites: found 'many'")]
    [InlineData("compare --sites 4,8 --assumptions", "give each option one value")]
    [InlineData("sweep --sites 4,8 --axis sites=5,6", "--sites and --axis both list")]
    public void A_list_that_cannot_act_is_refused(string command, string cause) =>
        Assert.Contains(cause, Ask($"{command} --dry-run").Cause);

    [Fact]
    public void A_warning_names_the_studies_that_a_list_replaces() => Assert.Contains(
        "leaves out compare.warm-up, privacy.probe",
        Ask("compare --sites 4,8 --set compare.warm-up=1 --set privacy.probe=true --dry-run").Accepted.Error);

    [Fact]
    public void That_warning_does_not_ask_for_one_load_alone() => Assert.Contains(
        "leave out --transactions", Ask("compare --transactions 500 --set compare.warm-up=1 --dry-run").Accepted.Error);

    [Fact]
    public void Failures_in_a_grid_keep_their_times_and_count_deployments()
    {
        var reply = Ask($"compare --sites 4,7 --devices 30 --compromised 0,1,2 --designs flchain --quick {Trained}");

        Assert.Contains("With 2 compromised sites and 4 sites, FLchain stopped", reply.Text);
        Assert.Contains("In 3 of 6 deployments, FLchain learned nothing", reply.Text);
        Assert.Equal(3, ReadTable(reply).Count(row => row[^1].EndsWith(" (failed)", StringComparison.Ordinal)));
        Assert.Contains("4 to 7 sites and 30 devices", reply.Text);
        Assert.DoesNotContain("warning", reply.Result.Error);
    }

    [Fact]
    public void A_list_of_one_value_is_that_value() =>
        Assert.Equal(Ask($"run --sites 5 {Timed}").Config, Ask($"run --sites [5] {Timed}").Config);

    [Fact]
    [Trait("Category", "LongManual")]
    public void The_guide_shows_the_verdicts_and_tables_of_its_commands()
    {
        var page = File.ReadAllText(Path.Combine(SourceTree.Root, "docs", "guides", "compare.md"));

        CommandPage.AssertTranscriptIsTrue("guides/compare.md", arguments =>
        {
            var command = string.Join(' ', arguments);
            var result = Ask(page.Contains($"$ twolayerchain {command}") ? command : "run --dry-run").Accepted;
            return result with { Out = string.Join("\n\n", result.Out.Split("\n\n").Take(2)) };
        });
    }

    private static IEnumerable<string> ListDesigns(CommandReply reply) =>
        reply.ReadRows("metrics.csv").Select(row => row["scheme"]).Distinct().Order(StringComparer.Ordinal);

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
