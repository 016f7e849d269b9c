using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The command sweep from the command line to the folder.</summary>
[Trait("Category", "EndToEnd")]
public class SweepTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private const string Sound = "attacks.malfunctioning-mec-nodes=0";

    [Fact]
    public void Each_metric_option_adds_a_figure()
    {
        var (_, folder) = Sweep("--axis", "gmuc.shards=1,2", "--set", Sound, "--metric", "energy", "--metric", "delay");

        Assert.Equal(
            ["delay-by-shards.svg", "energy-by-shards.svg", "energy-total-by-shards.svg"],
            Directory.GetFiles(Path.Combine(folder, "figures"), "*.svg").Select(Path.GetFileName).Order());
    }

    [Fact]
    public void Every_point_has_the_numbers_of_a_run_of_its_own()
    {
        string[] settings = ["--set", Sound, "--set", "episodes=6"];
        var (result, folder) = Sweep(["--axis", "gmuc.shards=1,2", .. settings]);

        Assert.Equal(0, result.ExitCode);
        Assert.Empty(ResultFolderCheck.Problems(folder));
        foreach (var shards in (string[])["1", "2"])
        {
            // The same random numbers: a point does not depend on the others.
            var alone =
                study.Done("run", study.Scenario, $"shards-{shards}", ["--set", $"gmuc.shards={shards}", .. settings]);
            Assert.Equal(Numbers(alone), Numbers(folder, row => row["gmuc.shards"] == shards));
        }

        string[] figures = ["accuracy-by-shards", "delay-by-shards"];
        Assert.Equal(
            figures.SelectMany(ResultFolderCheck.FilesOf),
            Directory.GetFiles(Path.Combine(folder, "figures")).Select(Path.GetFileName).Order(StringComparer.Ordinal));
        Assert.Matches(@"\n\s+Shards\s+Two-layer\n[^\n]+\n\s+1\s+\S+ ± \S+\n\s+2\s+\S+ ± \S+\n", result.Out);
    }

    [Fact]
    public void Each_value_of_the_second_axis_has_a_curve()
    {
        var (result, folder) = Sweep(
            "--axis", "backbone.delay-mean=2 t,400 ms", "--axis", "network.devices-per-mec=2,3", "--metric",
            "messages_gmuc");

        Assert.Equal(0, result.ExitCode);
        Assert.Empty(ResultFolderCheck.Problems(folder));
        var figure = ResultFolderCheck.Rows(Path.Combine(folder, "figures", "messages-gmuc-by-delay-mean.csv"));
        Assert.Equal(["0.2", "0.4"], figure.Select(row => row["backbone_delay_mean_s"]));
        Assert.All(figure, row => Assert.NotEmpty(row["devices_per_mec_2_messages_gmuc"]));
        Assert.All(figure, row => Assert.NotEmpty(row["devices_per_mec_3_messages_gmuc"]));
        var again = PathOfResults();
        var replay = InProcessCli.RunReal(
            "sweep", Path.Combine(folder, "config.yaml"), "--axis", "backbone.delay-mean=2 t,400 ms", "--output", again,
            "--axis", "network.devices-per-mec=2,3", "--metric", "messages_gmuc", "--threads", "1");
        Assert.Equal(0, replay.ExitCode);
        Assert.Equal(ResultFolderCheck.Hashes(folder), ResultFolderCheck.Hashes(again));
    }

    [Fact]
    public void Axes_come_from_the_scenario_and_shares_over_categories_are_drawn_as_a_map()
    {
        var (result, folder) = Sweep(
            "--set",
            "sweep.axes=['attacks.label-attack+attacks.update-attack=flip+none,none+noise',"
                + "'aggregation.rule=fedavg,median']",
            "--set", "sweep.metrics=[accuracy]", "--set", "scheme=flchain");

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Empty(ResultFolderCheck.Problems(folder));
        var map = ResultFolderCheck.Rows(Path.Combine(folder, "figures", "accuracy-map.csv"));
        Assert.Equal(["flip", "noise"], map.Select(row => row.Values.First()).Distinct().Order(StringComparer.Ordinal));
        Assert.Equal(4, map.Count);
    }

    [Theory]
    [InlineData("sweep.axes=[]", "nothing varies")]
    [InlineData("sweep.axes=['gmuc.shards']", "allowed: key=a,b,c")]
    [InlineData("sweep.axes=['gmuc.shards+episodes=1,2']", "2 values joined by \\+")]
    public void Axes_that_cannot_be_read_are_named(string axes, string expected)
    {
        var (result, _) = Sweep("--set", axes);
        Assert.Equal(2, result.ExitCode);
        Assert.Matches(expected, result.Error);
    }

    [Fact]
    public void Schemes_are_an_axis_like_any_other()
    {
        var (result, folder) =
            Sweep("--axis", "scheme=two-layer,flchain", "--axis", "two-layer.lmuc-consensus=pbft,hotstuff");

        Assert.Equal(0, result.ExitCode);
        Assert.Empty(ResultFolderCheck.Problems(folder));
        Assert.Matches(@"\n\s+Two-layer\s+\S+ ± \S+\s+\S+ ± \S+\n", result.Out);
        Assert.Contains(
            ">FLchain<", File.ReadAllText(Path.Combine(folder, "figures", "delay-by-scheme.svg")),
            StringComparison.Ordinal);
        Assert.Contains(
            "xticklabels={{Two-layer},{FLchain}}",
            File.ReadAllText(Path.Combine(folder, "figures", "delay-by-scheme.tex")),
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_dry_run_lists_the_runs_and_writes_nothing()
    {
        var (result, folder) =
            Sweep("--axis", "gmuc.shards=2,1", "--axis", "scheme=two-layer,flchain", "--dry-run", "--format", "csv");

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Equal(
            ["scheme,gmuc.shards,runs", "two-layer,2,2", "flchain,2,2", "two-layer,1,2", "flchain,1,2"],
            result.Out.TrimEnd().Split('\n').Select(line => line[..line.LastIndexOf(',')]));
        Assert.False(Directory.Exists(folder));
    }

    [Fact]
    public void A_table_of_many_variants_leaves_none_out()
    {
        var variants = Enumerable.Range(1, 9).ToArray();
        var (result, _) = Sweep(
        [
            "--set", "learning.mode=timing-only", "--set", "episodes=1", "--replications", "1",
            .. variants.SelectMany(i => (string[])["--variant", $"Store {i}: scheme=flchain, consensus.store={i} t"]),
        ]);

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.All(variants, i => Assert.Matches($@"\n\s+Store {i}\s+\d+\.\d+\n", result.Out));
    }

    [Fact]
    public void One_point_is_a_sweep_too()
    {
        var (result, folder) =
            Sweep("--axis", "scheme=flchain", "--set", "learning.mode=timing-only", "--replications", "1");

        Assert.Equal(0, result.ExitCode);
        Assert.Empty(ResultFolderCheck.Problems(folder));
        Assert.Matches(@"\n\s+FLchain\s+\d+\.\d+\n", result.Out);
    }

    [Theory]
    [InlineData("--axis: gmuc.shards: found '0'", "--axis", "gmuc.shards=1,0", "--axis", "scheme=flchain,two-layer")]
    [InlineData("--axis: gmuc.shard: unknown key; did you mean 'gmuc.shards'?", "--axis", "gmuc.shard=1")]
    [InlineData("--axis: gmuc.shards: found 5 (above network.mec-nodes, which is 4)", "--axis", "gmuc.shards=1,5")]
    [InlineData("--axis: gmuc.shards: duplicate key", "--axis", "gmuc.shards=1", "--axis", "gmuc.shards=2")]
    [InlineData("is listed twice", "--axis", "backbone.delay-mean=2 t,200 ms")]
    [InlineData("--axis: seed: all points have the same; write --seed n", "--axis", "seed=1,2")]
    [InlineData("--axis gmuc.shards: write --axis key=a,b,c", "--axis", "gmuc.shards")]
    [InlineData("nothing varies")]
    [InlineData("'speed' not recognized", "--axis", "gmuc.shards=1", "--metric", "speed")]
    public void An_invalid_sweep_is_rejected_before_anything_runs(string named, params string[] arguments)
    {
        var (result, folder) = Sweep(arguments);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(named, result.Error, StringComparison.Ordinal);
        Assert.Empty(result.Out);
        Assert.False(Directory.Exists(folder));
    }

    [Fact]
    public void A_metric_that_no_program_reports_gets_a_warning()
    {
        var (result, _) = Sweep("--axis", "gmuc.shards=1", "--metric", "score_f1");

        Assert.Contains("No learning.program reported score_f1", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void Only_the_same_axes_are_resumed()
    {
        var (_, folder) = Sweep("--axis", "gmuc.shards=1");
        string[] again =
        [
            "sweep", study.Scenario, "--set", "attacks.malicious-fraction=0.5", "--resume", "--output", folder,
            "--axis",
        ];

        Assert.Contains(
            "complete already", InProcessCli.RunReal([.. again, "gmuc.shards=1"]).Out, StringComparison.Ordinal);
        var other = InProcessCli.RunReal([.. again, "gmuc.shards=1,2"]);
        Assert.Equal(2, other.ExitCode);
        Assert.Contains("sweep.axes was [\"gmuc.shards=1\"], is [\"gmuc.shards=1,2\"]", other.Error);
    }

    /// <summary>The numbers of a folder without what names the run.</summary>
    private static IEnumerable<string> Numbers(string folder, Func<Dictionary<string, string>, bool>? wanted = null) =>
        ResultFolderCheck.Rows(Path.Combine(folder, "metrics.csv")).Where(wanted ?? (_ => true)).Select(row =>
            $"{row["task"]} {row["replication"]} {row["episode"]} {row["metric"]} {row["value"]}");

    private (CliResult Result, string Folder) Sweep(params string[] arguments)
    {
        var folder = PathOfResults();
        string[] usual = ["--progress", "off", "--output", folder, "--set", "attacks.malicious-fraction=0.5"];
        return (InProcessCli.RunReal(["sweep", study.Scenario, .. usual, .. arguments]), folder);
    }

    private string PathOfResults() => Path.Combine(study.NewFolder(), "results");
}
