using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Laws;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Every command gives the amounts of the whole deployment, however it is divided into tasks.</summary>
[Trait("Category", "Soak")]
public class TotalLawTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Size =
        "--sites 8 --devices 32 --set learning.mode=timing-only --episodes 3 --replications 2 --model-size 1MB";

    private const string Cooperation = "--set gmuc.shards=2 --set gmuc.strategy=cooperation";

    [Theory]
    [InlineData("--tasks 4")]
    [InlineData("--tasks 2 --incentive stackelberg")]
    [InlineData("--tasks 4 --designs flchain --environment wide-area --set load.task-cells=2")]
    [InlineData("--tasks 2 --model-size 40kB,400kB")]
    [InlineData("--tasks 2 --designs smart-contract")]
    [InlineData("--set gmuc.shards=2 --designs central")]
    [InlineData(Cooperation)]
    public void Every_amount_is_the_sum_of_the_sites_or_devices_and_a_share_of_it_is_noticed(string options)
    {
        var question = new RandomQuestion(["--sites 8", "--devices 32", "--episodes 4", "--replications 1"]).Timed
            .With("--model-size 100kB").With(Regex.Split(options, " (?=--)"));
        var run = new Deployment(question, seed: 1, scratch.NewFolder).Files;

        Assert.Empty(Law.ListViolations(run));
        Law[] applying = [.. TotalLaws.All.Where(law => law.Check(run).Any())];
        Assert.InRange(applying.Length, 2, TotalLaws.All.Count);
        Assert.All(applying, law => LawTests.PlantError(law, run));
    }

    [Theory]
    [InlineData("compare --designs two-layer")]
    [InlineData("sweep --designs flchain")]
    public void Traffic_does_not_fall_with_the_tasks_and_keeps_its_part_between_sites(string command)
    {
        var rows = ReadTable($"{command} {Size} --tasks 1,4 --metric traffic");

        var traffic = rows.ToDictionary(row => row["Tasks"], row => ReadAmount(row, "Traffic"));
        Assert.InRange(traffic["4"] / traffic["1"], 0.9, 1.5);
        Assert.All(rows, row => Assert.Contains(row.Keys, heading => heading.Contains("between sites")));
    }

    [Fact]
    public void Cooperating_shards_spend_the_energy_of_all_their_devices()
    {
        var rows = ReadTable(
            $"compare {Size} --metric energy --variant Area:~scheme=two-layer,~shards=2 "
            + "--variant Coop:~scheme=two-layer,~gmuc.shards=2,~gmuc.strategy=cooperation");

        Assert.InRange(ReadAmount(rows[0], "Total energy") / ReadAmount(rows[1], "Total energy"), 0.8, 1.25);
    }

    [Fact]
    public void A_run_draws_one_figure_of_the_total_and_names_the_backhaul()
    {
        var (answer, folder) = Ask($"run {Size} {Cooperation} --metric traffic");

        var figures = Directory.GetFiles(folder, "metric-bytes-total*.svg", SearchOption.AllDirectories);
        Assert.Equal("metric-bytes-total-by-episode.svg", Path.GetFileName(Assert.Single(figures)));
        Assert.Contains("Backbone traffic", answer);
    }

    [Fact]
    public void The_short_table_of_traffic_has_the_part_between_sites() =>
        Assert.Matches("Traffic +Episode +Traffic between", Ask($"compare {Size} --metric traffic").Answer);

    /// <remarks>FLchain's sites send each update of 1 MB to the seven others.</remarks>
    [Theory]
    [InlineData("compare", "8,16", "FLchain +56 +112")]
    [InlineData("compare", "8,16,24,32,40", "FLchain +56 +112 +168 +224 +280")]
    [InlineData("compare", "8,12", @"12 +86 +84 +\d+ +\d+")]
    [InlineData("sweep --designs two-layer,flchain,blockfl,central", "8,16", @"16 +114 +112 +\d+ +\d+")]
    public void The_short_table_of_a_list_has_the_part_between_sites(string command, string devices, string row)
    {
        var (answer, _) = Ask($"{command} {Size.Replace("32", devices)} --metric traffic");

        Assert.Matches($@"Traffic between sites \(MB\) +{row}\s", answer);
    }

    [Fact]
    public void The_search_for_the_backhauls_traffic_finds_its_metric() =>
        Assert.Contains("--metric bytes_backbone", InProcessCli.RunAsTyped("list", "backhaul", "traffic").Out);

    [Theory]
    [InlineData("wide-area", 5)]
    [InlineData("cross-silo", 6)]
    public void The_sites_of_a_shard_lie_in_one_region(string environment, int regions)
    {
        var (_, folder) = Ask(
            $"run --sites {4 * regions} --devices {4 * regions} --shards {regions} --environment {environment} "
            + "--model-size 100kB --set learning.mode=timing-only --episodes 1 --replications 1");

        var regionsOfSites = ResultFolderCheck.Rows(Path.Combine(folder, "devices.csv"))
            .Select(device => device["site_name"].Split('#')[0]);
        Assert.All(regionsOfSites.Chunk(4), shard => Assert.Single(shard.Distinct()));
    }

    [Fact]
    public void Near_places_of_a_table_of_round_trips_share_a_shard()
    {
        var roundTrips = InputTables.Write(
            "from,Rome,Lima,Oslo,Quito",
            ["Rome,1,200,40,190", "Lima,200,1,210,30", "Oslo,40,210,1,200", "Quito,190,30,200,1"]);

        var (_, folder) = Ask(
            $"run --sites 4 --devices 4 --shards 2 --set backbone.round-trips={roundTrips} --model-size 100kB "
            + "--set learning.mode=timing-only --episodes 1 --replications 1");

        var sites = ResultFolderCheck.Rows(Path.Combine(folder, "site-loads.csv"));
        var places = sites.Select(site => $"{site["name"]} {site["shard"]}");
        Assert.Equal(["Rome 0", "Oslo 0", "Quito 1", "Lima 1"], places);
    }

    private static double ReadAmount(Dictionary<string, string> row, string heading) =>
        double.Parse(Regex.Match(row.First(cell => cell.Key.StartsWith(heading)).Value, "[0-9.]+").Value);

    private Dictionary<string, string>[] ReadTable(string command) =>
        [.. ResultFolderCheck.Rows(Path.Combine(Ask(command).Folder, "table.csv"))];

    private (string Answer, string Folder) Ask(string command)
    {
        var folder = scratch.NewFolder();
        var result = InProcessCli.RunAsTyped([.. CommandReply.Split(command), "--output", folder, "--threads", "1"]);
        Assert.True(result.ExitCode == 0, $"{result}");
        return (result.Out + result.Error, folder);
    }
}
