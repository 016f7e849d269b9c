using System.Globalization;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>
/// Each row says what it belongs to, also among the rows of other experiments, and what was asked for was run.
/// </summary>
[Trait("Category", "EndToEnd")]
public class SelfExplainingTablesTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    [Fact]
    public void Runs_under_different_settings_never_share_an_id()
    {
        var ids = new[] { "0 dB", "3 dB" }
            .Select(shadowing => Run("--set", $"radio.shadowing={shadowing}").Folder)
            .Select(folder => Rows(folder, "metrics.csv").Select(row => row["run_id"]).Distinct().ToArray())
            .ToArray();

        Assert.All(ids, ofRun => Assert.Equal(2, ofRun.Length));
        Assert.Empty(ids[0].Intersect(ids[1]));
    }

    [Fact]
    public void Run_makes_as_many_replications_as_it_is_asked_for_and_shows_their_means()
    {
        var (result, folder) = Run("--replications", "4", "--format", "csv");

        Assert.Equal(4, ResultFolderCheck.Manifest(folder).GetProperty("usedRuns").GetInt32());
        var delays =
            Rows(folder, "metrics.csv").Where(row => row["metric"] == "delay" && row["episode"] == "2").ToArray();
        Assert.Equal(["0", "1", "2", "3"], delays.Select(row => row["replication"]));
        var lines = result.Out.Split('\n');
        var shown = lines[2].Split(',')[Array.IndexOf(lines[0].Split(','), "delay_s")];
        Assert.Equal(delays.Average(row => Number(row["value"])), Number(shown), 1e-12);
    }

    [Fact]
    public void Results_of_several_replications_are_labelled_as_means()
    {
        Assert.Contains("Episodes, means of 2 replications", Run().Result.Out, StringComparison.Ordinal);
        Assert.DoesNotContain("means of", Run("--replications", "1").Result.Out, StringComparison.Ordinal);
    }

    /// <summary>
    /// Runs that train have a delay too, that of other episodes: the study keeps it from the curve of delay.
    /// </summary>
    [Theory]
    [InlineData("metrics.csv")]
    [InlineData("summary.csv")]
    public void Every_row_of_a_comparison_names_its_study(string table)
    {
        var studies = Rows(study.Baseline, table).ToLookup(row => row["study"]);

        Assert.Equal(["accuracy", "delay", "malfunctions"], studies.Select(rows => rows.Key).Order());
        Assert.Contains(studies["accuracy"], row => row["metric"] == "accuracy");
        Assert.All(studies["delay"], row => Assert.NotEmpty(row["network.devices-per-mec"]));
        Assert.All(studies["accuracy"], row => Assert.Empty(row["network.devices-per-mec"]));
    }

    private (CliResult Result, string Folder) Run(params string[] more)
    {
        var folder = study.NewFolder();
        var result = InProcessCli.RunReal(
            [
                "run", study.Scenario, "--set", "learning.mode=timing-only", "--progress", "off", "--output", folder,
                .. more,
            ]);
        Assert.True(result.ExitCode == 0, result.Error);
        return (result, folder);
    }

    private static IReadOnlyList<Dictionary<string, string>> Rows(string folder, string table) =>
        ResultFolderCheck.Rows(Path.Combine(folder, table));

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);
}
