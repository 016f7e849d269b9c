using System.Globalization;
using System.Text.Json;
using TwoLayerChainSim.Commands.Compare.Assumptions;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Tables;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A comparison in a city that grows by sites names a boundary, its cause and the trust at stake.</summary>
[Trait("Category", "EndToEnd")]
public class CityTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    /// <summary>With links this slow, the designs cross in a city that takes a moment to simulate.</summary>
    private const string Town = """
        environment: metro-5g
        learning: {mode: timing-only, parameters: 1663370, operations: 12273152}
        two-layer: {cross-chain: aggregate}
        backbone: {rate: 100 Mbit/s}
        devices: {cpu-shares: [1 GHz=1]}
        radio: {rate-model: shannon, neighbour-load: 0, uplink-bandwidth: 12.5 MHz, downlink-bandwidth: 10.7 MHz}
        compare:
          designs: []
          delay-schemes: [two-layer, flchain, vanilla-ideal]
          delay-devices: [2]
          city-sites: [1, 6, 8]
          city-devices: 6
          delay-replications: 3
          warm-up: 1
        """;

    [Fact]
    public void The_verdict_names_the_boundary_and_its_cause_among_designs_of_equal_trust()
    {
        var (answer, folder) = Compare();

        var verdict = answer.GetProperty("verdict").GetString();
        Assert.Matches(
            @"^Among blockchains that record every update, FLchain is the fastest with 1 site, and two-layer "
            + @"with 6 to 8 sites.* because each site sends one certified mean",
            verdict);
    }

    [Fact]
    public void A_winner_without_certified_means_gets_a_stage_as_its_cause()
    {
        var (answer, _) = Compare(
            "--variant", "Whole: scheme=flchain", "--variant", "Sparse: scheme=flchain, compression.keep=0.01");

        Assert.Matches(
            "^Sparse is the fastest with 1 to 8 sites.* Sparse saves [0-9.]+ s in the stage 'Exchange of updates'",
            answer.GetProperty("verdict").GetString());
    }

    [Fact]
    public void Mixing_sends_every_update_so_the_rival_of_certified_means_may_be_two_layer()
    {
        var (answer, _) = Compare(
            "--variant", "Means: scheme=two-layer",
            "--variant", "Mixed: scheme=two-layer, aggregation.mixing=nearest-neighbours");

        Assert.Matches(
            "^Means is the fastest .*, because each site sends one certified mean",
            answer.GetProperty("verdict").GetString());
    }

    [Theory]
    [InlineData(0, ", without malfunctions.")]
    [InlineData(1, ".")]
    public void The_timing_is_without_malfunctions_unless_a_variant_sets_them(int nodes, string end)
    {
        var (answer, _) = Compare(
            "--variant", "FLchain: scheme=flchain",
            "--variant", $"Other: scheme=two-layer, attacks.malfunctioning-mec-nodes={nodes}");

        Assert.Contains($"after a warm-up of 1{end}", answer.GetProperty("setup").ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(6, 3)]
    [InlineData(125, 1)]
    public void Only_a_large_city_is_bisected_with_one_replication(int devicesPerSite, int replications)
    {
        var size = new ScenarioOverride("compare.city-devices", $"{devicesPerSite}");

        var question = RankingQuestion.Create(ScenarioReader.ReadText(Town, "town.yaml", [size]).Scenario!)[0];

        Assert.Equal(replications, question.BisectionReplications);
    }

    [Fact]
    public void A_design_without_updates_does_not_win()
    {
        var (answer, _) = Compare(
            "--variant", "FLchain: scheme=flchain", "--variant", "Other: scheme=flchain, collection.deadline=1 s");

        Assert.Matches(
            @"^Other used no update: most devices missed collection.deadline.*FLchain takes",
            answer.GetProperty("verdict").GetString());
    }

    [Theory]
    [InlineData("collection.sample=0.5", "Other aggregates only")]
    [InlineData(
        "aggregation.at-edge=true, flchain.consensus=raft",
        "Other must trust every leader. FLchain trusts 2/3 of sites for its ledger, "
            + "but every site for its model.")]
    public void A_winner_on_unequal_terms_gets_a_caveat(string change, string expected)
    {
        var (answer, _) =
            Compare("--variant", "FLchain: scheme=flchain", "--variant", $"Other: scheme=flchain, {change}");

        Assert.Contains(
            answer.GetProperty("caveats").EnumerateArray(),
            caveat => caveat.GetString()!.Contains(expected, StringComparison.Ordinal));
    }

    [Fact]
    public void The_mean_of_a_run_leaves_out_the_warm_up()
    {
        var delays = ReadCsv(Compare().Folder, "metrics.csv")
            .Where(row => row["metric"] == "delay" && row["devices"] == "48" && row["scheme"] == "flchain")
            .Where(row => row["replication"] == "0")
            .ToDictionary(row => row["episode"], row => row["value"]);

        Assert.NotEqual(delays["1"], delays["2"]);
        Assert.Equal(delays["2"], delays[""]);
    }

    [Theory]
    [InlineData("--set", "network.mec-nodes=4")]
    [InlineData("--variant", "A: network.mec-nodes=4", "--variant", "B: scheme=flchain")]
    public void A_size_on_the_command_line_replaces_the_city_also_in_a_rerun(params string[] options)
    {
        var (answer, folder) = Compare(options);

        Assert.DoesNotMatch(@"\d sites", answer.GetProperty("verdict").GetString());
        Assert.Contains("  city-sites: []\n", File.ReadAllText(Path.Combine(folder, "config.yaml")));
    }

    [Fact]
    public void A_city_with_another_layout_is_refused_with_a_way_out()
    {
        var file = Path.Combine(scratch.NewFolder(), "town.yaml");
        File.WriteAllText(file, $"{Town}\nload: {{tasks: 2}}");

        var result = InProcessCli.RunAsTyped("compare", file, "--dry-run");

        Assert.Contains("town.yaml:11:", result.Error, StringComparison.Ordinal);
        Assert.Contains("cannot grow by sites with load.tasks", result.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("compare: {city-sites: [4, 300]}", "blockfl-bft")]
    [InlineData("network: {devices-per-mec: 500}", "blockfl-bft", "two-layer")]
    [InlineData("compare: {delay-devices: [500]}")]
    public void A_design_is_left_out_only_of_a_costly_size_that_the_user_did_not_list(
        string yaml, params string[] expected)
    {
        var scenario = ComparisonTerms.DeriveKeys(
            ScenarioReader.ReadText($"learning: {{mode: timing-only}}\ncompare.designs: []\n{yaml}", "large.yaml")
                .Scenario!);

        var omitted = Comparison.Create(scenario).Studies.SelectMany(one => one.TooCostly, (_, run) => run.Key);

        Assert.Equal(expected, omitted.Select(run => run.Scheme).Distinct().Order());
        Assert.Empty(Comparison.Create(scenario).Runs.Select(run => run.Key).Intersect(omitted));
    }

    private static double Parse(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static Dictionary<string, string>[] ReadCsv(string folder, string name)
    {
        using var file = File.OpenRead(Path.Combine(folder, name));
        var lines = Csv.Read(file).ToList();
        return [.. lines.Skip(1).Select(cells => lines[0].Zip(cells).ToDictionary())];
    }

    private (JsonElement Answer, string Folder) Compare(params string[] options)
    {
        var file = Path.Combine(scratch.NewFolder(), "town.yaml");
        File.WriteAllText(file, Town);
        var folder = scratch.NewFolder();
        var result = InProcessCli.RunAsTyped(["compare", file, "--format", "json", "--output", folder, .. options]);
        Assert.True(result.Out.Length > 0, result.Error);
        return (JsonElement.Parse(result.Out), folder);
    }
}
