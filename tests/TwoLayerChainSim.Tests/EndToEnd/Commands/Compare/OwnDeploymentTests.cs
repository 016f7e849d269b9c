using System.Globalization;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A comparison answers for the user's size, data and faults first, and further studies follow.</summary>
[Trait("Category", "EndToEnd")]
public class OwnDeploymentTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Timed = "learning.mode=timing-only";
    private const string NoMalfunction = "attacks.malfunctioning-mec-nodes=0";

    private static readonly string[] OneDesign =
        ["compare.accuracy-schemes=[two-layer]", "compare.delay-schemes=[two-layer]"];

    [Theory]
    [InlineData(Timed, NoMalfunction, "compare.delay-episodes=2", "compare.delay-devices=[9]")]
    [InlineData(Timed, NoMalfunction, "compare.delay-episodes=2", "compare.delay-mec-nodes=2")]
    [InlineData(Timed, NoMalfunction, "compare.delay-episodes=2", "compare.city-sites=[2]")]
    [InlineData(Timed, "attacks.malfunctioning-mec-nodes=1", "compare.delay-episodes=2")]
    [InlineData(Timed, NoMalfunction, "faults=[{kind: slow-device, count: 1, factor: 1000, from-episode: 2}]")]
    [InlineData("learning.partition=quantity-skew", "devices.cycles-per-operation=10000", "attackers=0", "episodes=4")]
    public void The_verdict_has_the_delay_of_the_command_run(params string[] settings)
    {
        var expected = ResultFolderCheck.Rows(Path.Combine(Execute("run", settings).Folder, "summary.csv"))
            .Single(row => row["metric"] == "delay" && row["episode"] == "")["mean"];

        var answer = Execute("compare", [.. settings, .. OneDesign]).Text;

        var stated = Regex.Match(answer, @"^An episode of two-layer takes ([\d.]+) s\.").Groups[1].Value;
        Assert.InRange(Parse(stated) / Parse(expected), 0.995, 1.005);
        Assert.Contains("Per episode with 4 sites × 3 devices", answer);
        Assert.Contains("Which design is faster with other sizes", answer);
    }

    [Fact]
    public void A_what_if_that_changes_nothing_has_the_delay_of_unequal_data()
    {
        string[] settings = ["learning.partition=quantity-skew", "devices.cycles-per-operation=10000"];
        var expected = ResultFolderCheck.Rows(Path.Combine(Execute("run", settings).Folder, "summary.csv"))
            .Single(row => row["metric"] == "delay" && row["episode"] == "")["mean"];

        var folder = Execute("compare", [.. settings, "compare.what-if={same: {compression.keep: 1}}"]).Folder;

        var rows = ResultFolderCheck.Rows(Path.Combine(folder, "what-if.csv"))
            .Where(row => row["scheme"] == "two-layer").ToArray();
        Assert.Equal(["baseline", "same"], rows.Select(row => row["what_if"]));
        Assert.All(rows, row => Assert.Equal(Parse(expected), Parse(row["mean"]), 1e-3));
    }

    [Fact]
    public void A_comparison_of_delays_keeps_the_default_malfunction() =>
        Assert.Contains("1 malfunctioning site", Execute("compare", [Timed, .. OneDesign]).Text);

    [Fact]
    public void The_causes_of_a_stop_and_its_exit_code_come_first()
    {
        var (result, text, _) = Execute(
            "compare", "gmuc.shards=2", "compare.delay-replications=0",
            "compare.variants={Alpha: {}, Beta: {two-layer.quality-check: none}}");

        Assert.Equal(3, result.ExitCode);
        Assert.Matches("^[^!]*! Alpha and Beta stopped[^!]*! A global chain of Alpha[^!]*stopped making", text);
    }

    [Fact]
    public void A_listed_study_has_the_numbers_of_a_sweep_also_in_a_rerun()
    {
        const string Axis = "'backbone.rate=1 Mbit/s,9 Mbit/s'";
        const string NoAttackers = "attacks.malicious-fraction=0";
        var sweep = Execute(
            "sweep", Timed, NoAttackers, "compression.bits=8", $"sweep.axes=[{Axis}, 'scheme=flchain,blade-fl']",
            "sweep.metrics=[energy]").Folder;
        var study = $"{{designs: [flchain, blade-fl], axis: {Axis}, metric: energy, compression.bits: 8}}";

        var (_, text, folder) = Execute(
            "compare",
            [Timed, NoAttackers, "compare.defence=own", $"compare.studies={{Slow links: {study}}}", .. OneDesign]);
        var again = scratch.NewFolder();
        InProcessCli.RunAsTyped("compare", Path.Combine(folder, "config.yaml"), "--output", again);

        Assert.Matches("Slow links: .*[Ee]nergy", text);
        Assert.Equal(
            File.ReadAllText(Path.Combine(sweep, "figures", "energy-by-rate.csv")),
            File.ReadAllText(Path.Combine(folder, "figures", "study-slow-links.csv")));
        Assert.Equal(ResultFolderCheck.Hashes(folder), ResultFolderCheck.Hashes(again));
    }

    [Theory]
    [InlineData("metric: dealy", "found 'dealy'")]
    [InlineData("axis: backbone.rate", "key=a,b,c")]
    [InlineData("designs: [flchian]", "'flchain'")]
    [InlineData("axis: 'scheme=flchain,two-layer'", "scheme")]
    public void An_invalid_study_is_refused(string field, string message)
    {
        var result = Execute("compare", $"compare.studies={{A: {{{field}}}}}").Result;

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(message, result.Error);
    }

    private static double Parse(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private (CliResult Result, string Text, string Folder) Execute(string command, params string[] settings)
    {
        var folder = scratch.NewFolder();
        var result = InProcessCli.RunReal(
            [command, scratch.Scenario, "--output", folder, .. settings.SelectMany(one => new[] { "--set", one })]);
        return (result, Regex.Replace(result.Out, @"\s+", " "), folder);
    }
}
