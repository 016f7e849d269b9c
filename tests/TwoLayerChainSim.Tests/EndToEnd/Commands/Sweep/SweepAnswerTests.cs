using System.Globalization;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Studies.Measurements;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The answer of a sweep with several metrics, and the words and units of its figures.</summary>
[Trait("Category", "EndToEnd")]
public class SweepAnswerTests : ResultScratch
{
    private const string Scenario = """
        name: s
        episodes: 2
        replications: 3
        environment: feng2022
        network: { mec-nodes: 3 }
        learning: { mode: timing-only, parameters: 250000 }
        sweep: { metrics: [delay, bytes_total, ledger_bytes, decided_last] }
        """;

    private const string Designs = "scheme=flchain,vanilla-plain";

    [Theory]
    [InlineData("network.devices-per-mec=2,4", true)]
    [InlineData("scheme+network.devices-per-mec=two-layer+2,flchain+4", false)]
    public void A_design_is_named_only_if_all_runs_have_it(string axis, bool isNamed) =>
        Assert.Equal(isNamed, Sweep("--axis", axis).Contains("Design: two-layer.", StringComparison.Ordinal));

    [Fact]
    public void Two_designs_are_compared_by_their_total_of_devices_in_one_table()
    {
        var text = Sweep("--axis", "network.devices-per-mec=8,4", "--axis", Designs, "--set", "consensus.leader=turns");

        // A server gets 24 updates of 1 MB, 16 of them over the backbone, and the model goes to 2 nodes and 3 cells.
        Assert.Matches(@"^The central server is the fastest with 12 to 24 devices\. With 12 devices instead ", text);
        Assert.Contains("server has the lowest traffic", text, StringComparison.Ordinal);
        Assert.Matches(@"24 Central server \S+ 45\.0 0 – [^F]*12 FLchain \S+ \S+ 12\.0 ", text);
    }

    [Fact]
    [Trait("Category", "LongManual")]
    public void The_page_shows_the_table_for_the_contract()
    {
        var page = File.ReadAllText(Path.Combine(SourceTree.Root, "docs/model/designs/smart-contract.md"));
        var shown = page.Split("```text\n")[1].Split("```")[0];

        var answer = InProcessCli.RunAsTyped(["sweep", "smart-contract", "--output", $"{Scratch}/contract"]).Out;

        Assert.Contains(shown, answer, StringComparison.Ordinal);
        Assert.InRange(answer.Split('\n').Length, 1, 30);
    }

    [Fact]
    public void Figures_use_words_and_their_tables_have_the_drawn_values()
    {
        Sweep("--axis", "network.devices-per-mec=4,8", "--axis", Designs);

        var figure = $"{Scratch}/out/figures/bytes-total-by-devices-per-mec";
        Assert.Matches("(?s)>Devices<.*>Traffic per episode \\(MB\\)<", File.ReadAllText($"{figure}.svg"));
        Assert.Contains(
            "x=devices,y=flchain_bytes_total_MB]", File.ReadAllText($"{figure}.tex"), StringComparison.Ordinal);
        var row = ResultFolderCheck.Rows($"{figure}.csv")[1];
        Assert.Equal(("24", "45.00256"), (row["devices"], row["vanilla_plain_bytes_total_MB"]));
        Assert.DoesNotContain("vanilla_plain_bytes_total_B", row.Keys);
    }

    [Fact]
    public void A_count_is_the_mean_over_the_episodes_and_the_answer_says_so()
    {
        var text = Sweep(
            "--axis", "scheme=blockfl-pow", "--metric", "forks", "--replications", "1", "--set", "episodes=20",
            "--set", "blockfl.mining-rate=0.1 Hz", "--set", "backbone.delay-mean=2 s",
            "--set", "learning.parameters=100");

        var forks = ResultFolderCheck.Rows($"{Scratch}/out/metrics.csv").Where(row => row["metric"] == "forks")
            .Select(row => double.Parse(row["value"], CultureInfo.InvariantCulture)).ToArray();
        var stated = Regex.Match(text, @"^The number of forks per episode .*? is (\d\.\d+)").Groups[1].Value;
        Assert.Equal(20, forks.Length);
        Assert.NotEqual(forks[^1], forks.Average());
        Assert.Equal(forks.Average(), double.Parse(stated, CultureInfo.InvariantCulture), tolerance: 0.005);
    }

    [Theory]
    [InlineData("view_changes", "view changes per episode")]
    [InlineData("d2d_share", "mean D2D share")]
    [InlineData("epsilon", "final epsilon")]
    [InlineData("samples_held", "final samples held")]
    [InlineData("score_f1", "final score f1")]
    [InlineData("setup_delay", "setup delay")]
    public void The_name_of_a_value_says_what_it_covers(string metric, string words) =>
        Assert.Equal(words, PlainNames.NameSummary(MetricCatalog.Find(metric)));

    [Fact]
    public void Output_for_programs_keeps_keys_and_units() => Assert.Contains(
        "vanilla-plain,network.devices-per-mec,8,bytes_total,B,45002560,",
        Sweep("--axis", "network.devices-per-mec=4,8", "--axis", Designs, "--format", "csv"),
        StringComparison.Ordinal);

    [Fact]
    public void Devices_stay_per_node_if_another_axis_changes_their_total() => Assert.Matches(
        "With 8 devices per site instead of 1, and 4 sites",
        Sweep("--axis", "network.devices-per-mec=1,8", "--axis", "network.mec-nodes=3,4"));

    [Theory]
    [InlineData(Designs, "network.devices-per-mec=4,8")]
    [InlineData("network.devices-per-mec=4,8", Designs)]
    public void Designs_compete_on_either_axis(string first, string second) => Assert.Matches(
        @"^The central server has the lowest traffic .* 12 to 24 devices\. With 24 devices .* to 45\.0 MB\. ",
        Sweep("--axis", first, "--axis", second, "--metric", "bytes_total"));

    [Fact]
    public void Protocols_are_ranked_at_each_size_with_short_names_and_their_tolerance()
    {
        var text = Sweep(
            "--axis", "sites=8,3,4,6", "--axis", "gmuc.consensus=pbft,hotstuff", "--designs", "two-layer",
            "--devices", "24", "--metric", "messages_gmuc");

        // PBFT sends 2n(n - 1) messages, and HotStuff 7(n - 1).
        Assert.Matches(@"\(PBFT\) has the lowest .* with 3 sites.* \(HotStuff\) with 4 to 8 sites\.", text);
        Assert.Contains("Of 8 sites, PBFT and HotStuff can survive 2 crashing or lying.", text);
        var figure = File.ReadAllText($"{Scratch}/out/figures/messages-gmuc-by-sites.svg");
        Assert.All([">PBFT<", ">HotStuff<", "#0072B2", "#D55E00"], part => Assert.Contains(part, figure));
    }

    [Fact]
    public void A_protocol_that_stopped_is_not_the_best_and_the_timeout_is_named()
    {
        var text = Sweep(
            "--axis", "gmuc.consensus=pbft,raft", "--metric", "view_changes", "--set", "consensus.leader=first",
            "--set", "consensus.view-timeout=20 s", "--set", "consensus.patience=4",
            "--set", "network.mec-nodes=5", "--set", "faults=[{kind: crash, on: mec-nodes, nodes: [0, 3]}]");

        Assert.Contains("of two-layer (Raft) is", text);
        Assert.Matches(@"leader of the global chain costs a timeout of 20\.0 s.*consensus.leader=elected", text);
    }

    [Theory]
    [InlineData("feng2022", "device")]
    [InlineData("cross-silo", "participant")]
    public void The_answer_and_the_table_file_have_plain_names(string environment, string noun)
    {
        var text = Sweep(
            "--axis", "collection.drop-out=0,0.3", "--metric", "throughput_updates,decided_last", "--tasks", "2",
            "--environment", environment);

        Assert.Contains($"chance that a {noun} drops out = 0", text, StringComparison.OrdinalIgnoreCase);
        Assert.Matches(@"rate of aggregated updates [^:]*\d per second", text);
        Assert.Contains(
            $">Chance that a {noun} drops out<",
            File.ReadAllText($"{Scratch}/out/figures/throughput-updates-by-drop-out.svg"));
        Assert.Equal(
            $"Chance that a {noun} drops out,Rate of aggregated updates (1/s),Decided last (s)",
            File.ReadLines($"{Scratch}/out/table.csv").First());
    }

    [Fact]
    public void An_equals_sign_separates_a_phrase_from_its_value_in_a_heading()
    {
        Sweep("--axis", "network.devices-per-mec=2,4", "--axis", "collection.drop-out=0,0.3", "--metric", "delay");

        Assert.Equal(
            "Devices,chance that a device drops out = 0,chance that a device drops out = 0.3",
            File.ReadLines($"{Scratch}/out/table.csv").First());
    }

    [Theory]
    [InlineData("devices_selected", "3", "rises from 6.00 to 12.0")]
    [InlineData("bytes_total", "1", "one replication cannot confirm")]
    [InlineData("messages_gmuc", "3", "stays at about 12.0")]
    public void No_direction_too_few_runs_and_ties_name_no_best(string metric, string runs, string expected)
    {
        var text = Sweep("--axis", "network.devices-per-mec=2,4", "--metric", metric, "--replications", runs);

        Assert.Contains(expected, text);
        Assert.DoesNotContain("best", text);
    }

    [Fact]
    public void A_reversed_order_at_another_point_gets_its_own_winner() => Assert.Matches(
        "^Two-layer averaged is the fastest with backhaul 1 Mbit/s, and FLchain with backhaul 1 Gbit/s",
        Sweep("--axis", "backbone.rate=1 Mbit/s,1 Gbit/s", "--axis", "scheme=two-layer-averaged,flchain"));

    [Fact]
    public void One_replication_confirms_no_difference()
    {
        var text = Sweep("--axis", Designs, "--replications", "1");

        Assert.Matches("^The central server seems to be the fastest, [^.]*one replication cannot confirm it", text);
        Assert.DoesNotContain(" has the lowest", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("backbone.delay-mean", "mean backbone delay")]
    [InlineData("devices.cpu-min", "minimum device CPU")]
    [InlineData("episodes", "episodes")]
    [InlineData("flchain.block-share", "FLchain block share")]
    [InlineData("aggregation.rule+attacks.label-attack", "aggregation rule and label attack")]
    public void Keys_are_named_by_rules(string key, string words) => Assert.Equal(words, PlainNames.NameKey(key));

    [Fact]
    public void Every_key_and_metric_has_a_name_without_signs()
    {
        Assert.All(ScenarioKeys.All, key => Assert.Matches(@"^\w[\w -]*$", PlainNames.NameKey(key.Path)));
        Assert.All(MetricCatalog.RunMetrics, metric => Assert.DoesNotContain('_', PlainNames.NameMetric(metric)));
    }

    [Theory]
    [InlineData("B", 52_340, "52.3 kB")]
    [InlineData("1", 11_240_000, "11.2 million")]
    [InlineData("s", 1500, "1500 s")]
    public void Large_values_get_a_larger_unit(string unit, double value, string text) =>
        Assert.Equal(text, ReadableUnit.Choose(unit, value).Format(value));

    /// <summary>Returns the whole answer with single spaces between its words.</summary>
    private string Sweep(params string[] options)
    {
        File.WriteAllText($"{Scratch}/s.yaml", Scenario);
        var result = InProcessCli.RunReal(["sweep", $"{Scratch}/s.yaml", "--output", $"{Scratch}/out", .. options]);
        Assert.True(result.ExitCode == 0, result.Error);
        return Regex.Replace(result.Out, @"\s+", " ");
    }
}
