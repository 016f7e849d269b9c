using TwoLayerChainSim.Studies.Tables;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The files site-loads.csv and link-loads.csv, with their sentences and their map.</summary>
[Trait("Category", "EndToEnd")]
public class LoadFileTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Line = """
        {"nodes": [{"id": "a", "label": "Graz"}, {"id": "b", "label": "Linz"}, {"id": "c", "label": "=Wels<b>"}],
         "links": [{"source": "a", "target": "b", "bandwidth": "100 Mbit/s", "delay": "2 ms"},
                   {"source": "b", "target": "c", "bandwidth": "10 Mbit/s", "delay": "2 ms"}]}
        """;

    private const string Timed =
        "--devices 12 --model-size 1MB --episodes 2 --set learning.mode=timing-only --set movement.churn=0";

    [Fact]
    public void The_links_of_a_line_carry_the_bytes_that_are_counted_by_hand()
    {
        var (result, folder) = Execute(
            $"run --designs central {Timed} --replications 1 --verbose --set backbone.server-site=Graz");

        // The server is in Graz. Each other site sends it 4 updates, and gets the model back.
        var (model, update) = (1e6, 1e6 + 64);
        var links = Read(folder, "link-loads.csv");
        Assert.Equal(["Linz '=Wels<b>", "Graz Linz"], ReadEnds(folder));
        Assert.Equal((4 * update) + model, Parse(links[0]["traffic_bytes"]));
        Assert.Equal((8 * update) + (2 * model), Parse(links[1]["traffic_bytes"]));
        Assert.Equal(2 * model, Parse(links[1]["forward_bytes"]));

        var means = Read(folder, "metrics.csv").Where(row => row["episode"].Length == 0);
        var delay = Parse(means.Single(row => row["metric"] == "delay")["value"]);
        Assert.Equal(4 * update * 8 / (0.9 * 10e6) / delay, Parse(links[0]["busy_share"]), tolerance: 1e-9);
        Assert.Contains("The busiest link, =Wels<b>–Linz, is busy", result.Out.ReplaceLineEndings(" "));

        // Linz only forwards the traffic of the third site.
        var sites = Read(folder, "site-loads.csv");
        Assert.Equal([2 * model, 4 * update, 4 * update], sites.Select(site => Parse(site["sent_bytes"])));
        Assert.All(sites, site => Assert.Equal(("4", ""), (site["devices"], site["storage_bytes"])));
    }

    [Fact]
    public void The_page_opens_the_map_and_keeps_names_as_text()
    {
        var page = File.ReadAllText(Path.Combine(Execute($"run {Timed} --replications 1").Folder, "report.html"));

        var map = page.IndexOf("drawn on a circle", StringComparison.Ordinal);
        Assert.InRange(map, 0, page.IndexOf("id=\"more\"", StringComparison.Ordinal));
        Assert.Contains(">=Wels&lt;b&gt;</text>", page);
        Assert.DoesNotContain("Wels<b>", page);
    }

    [Fact]
    public void Collected_parts_give_the_same_files()
    {
        const string Command = $"run {Timed} --replications 2";
        string[] parts = [Execute($"{Command} --part 1/2").Folder, Execute($"{Command} --part 2/2").Folder];
        var collected = scratch.NewFolder();

        InProcessCli.RunAsTyped(["collect", .. parts, "--output", collected]);

        var whole = Execute(Command).Folder;
        Assert.Equal("2", Read(whole, "site-loads.csv")[0]["replications"]);
        Assert.Equal(Read(whole, "site-loads.csv"), Read(collected, "site-loads.csv"));
        Assert.Equal(Read(whole, "link-loads.csv"), Read(collected, "link-loads.csv"));
    }

    [Fact]
    public void A_small_plan_names_its_sites_and_writes_the_loads_of_its_advice()
    {
        var (result, folder) = Execute("plan --sites 4 --devices 12 --model-size 1MB --deadline 1h --verbose");

        Assert.Contains("Sites: Graz (2 sites), Linz, =Wels<b>.", result.Out.ReplaceLineEndings(" "));
        Assert.All(Read(folder, "site-loads.csv"), site => Assert.True(Parse(site["storage_bytes"]) > 1e6));
        Assert.Equal(["Linz '=Wels<b>", "Graz Linz"], ReadEnds(folder));
    }

    private static double Parse(string cell) => CsvNumbers.TryParse(cell)!.Value;

    /// <summary>Reads the ends of each link as a spreadsheet sees them, with any protecting apostrophe.</summary>
    private static IEnumerable<string> ReadEnds(string folder) => File.ReadLines(Path.Combine(folder, "link-loads.csv"))
        .Skip(1).Select(line => string.Join(' ', line.Split(',')[..2]));

    private static Dictionary<string, string>[] Read(string folder, string file) =>
        [.. ResultFolderCheck.Rows(Path.Combine(folder, file))];

    private (CliResult Result, string Folder) Execute(string command)
    {
        var (network, folder) = (scratch.PathOf("line.json"), scratch.NewFolder());
        File.WriteAllText(network, Line);
        var result = InProcessCli.RunAsTyped([.. command.Split(' '), "--network", network, "--output", folder]);
        Assert.True(result.ExitCode == 0, result.Out + result.Error);
        return (result, folder);
    }
}
