using System.Text.RegularExpressions;
using TwoLayerChainSim.Studies.Tables;
using TwoLayerChainSim.Tests.Cli;
using static TwoLayerChainSim.Tests.EndToEnd.StatedOptions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The command plan says how many shards to use, and never calls a risky choice safe.</summary>
[Trait("Category", "EndToEnd")]
public class ShardQuestionTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string SlowChain = "--sites 16 --devices 16 --set consensus.processing=100ms";

    [Fact]
    public void Unsafe_shards_get_one_run_unless_the_answer_quotes_them()
    {
        var folder = Plan([.. SlowChain.Split(' '), "--compromised", "2"]).Folder;

        var rows = ResultFolderCheck.Rows(Path.Combine(folder, "shards.csv"));

        Assert.Equal(
            [":4", "unsafe:1", "unsafe:4", "use:4"], rows.Select(row => $"{row["advice"]}:{row["runs"]}").Order());
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, false)]
    public void A_key_of_faults_acts_through_the_outages_of_a_plan(int outages, bool hasWarning)
    {
        var options = $"--sites 4 --devices 4 --deadline 1min --outages {outages} --set backbone.server-site=mec1";

        var result = InProcessCli.RunAsTyped(["plan", .. options.Split(' '), "--dry-run"]);

        Assert.Equal((0, hasWarning), (result.ExitCode, result.Error.Contains("has no effect")));
    }

    [Fact]
    public void Shards_that_only_carry_every_update_are_compared_with_one_mean_per_site()
    {
        CommandReply Ask(string options) => CommandReply.Ask(
            $"plan --sites 12 --devices 48 --voters all --model-size 2MB --backhaul 20Mbit/s {options}",
            scratch.NewFolder());

        var withMeans = Ask("--set two-layer.cross-chain=aggregate --verbose");
        var seconds = double.Parse(Regex.Match(withMeans.Text, @"─ 1 ([\d.]+) ").Groups[1].Value);
        var said = Regex.Match(
            Ask("--as-published --verbose").Text, @"\(two-layer-averaged\), 1 shard takes only about ([\d.]+) s");

        Assert.Equal(seconds, double.Parse(said.Groups[1].Value), tolerance: 0.05 * seconds);
        Assert.DoesNotContain("(two-layer-averaged), 1 shard", withMeans.Text);
        Assert.DoesNotContain(
            "(two-layer-averaged), 1 shard", Ask("--as-published --set aggregation.rule=median --verbose").Text);
    }

    [Theory]
    [InlineData("--sites 4 --devices 4 --set learning.learning-rate=0.3", 0, "learning-rate: has no effect here")]
    [InlineData(SlowChain, 0, "Use 3 shards: .* 1 .* 3 .* <- use .* 10. kB")]
    [InlineData($"{SlowChain} --set scheme=flchain", 0, "Use [34] shards")]
    [InlineData($"{SlowChain} --compromised 15%", 0, "^Use 2 shards. More are faster, but 2 compromised sites could")]
    [InlineData($"{SlowChain} --compromised 2 --set plan.targets=[capture<=0.21]", 0, "Use 4 .* 20 %.*risk: 21 %")]
    [InlineData($"{SlowChain} --set attacks.malicious-mec-nodes=4", 0, "Use 1 shard.*More shards are not safe")]
    [InlineData($"{SlowChain} --compromised 2 --deadline 1h --quick --verbose", 4, "Sites .*break .*one .* unsafe")]
    [InlineData($"{SlowChain} --set plan.runs=1", 4, "No recommendation")]
    [InlineData("--sites 8 --devices 16 --parameters 1M --verbose", 0,
        "Use 1 shard.*Bottleneck: training.* saves [5-9]. %")]
    [InlineData("--sites 8 --devices 8 --compromised 1 --set gmuc.consensus=raft", 4, "No number of shards is safe")]
    [InlineData("--sites 8 --devices 8 --deadline 1h --set plan.byzantine-mec-nodes=3", 4, "No number of shards is")]
    [InlineData("--sites 8 --devices 8 --compromised 1 --outages 1 --shards 2", 4, "1 failed site.* 2 43 %")] // 3/7
    [InlineData("--sites 8 --devices 8 --compromised 1 --outages 1 --verbose", 0,
        "Use 1 shard.* and 1 failed site cannot")]
    [InlineData("--sites 8 --devices 8 --compromised 9", 2, "up to 8 sites")]
    [InlineData("--sites 8 --devices 8 --backhaul least", 2, "plan.deadline: is missing")]
    [InlineData("--sites 16 --shards 4 --compromised 3", 4, "^4 shards are not safe.* 2 3 54 %")] // 1 - 256/560
    [InlineData("--sites 8 --compromised 1 --quick", 0, "^Use 1 shard.* 8 sites × 10 devices")]
    [InlineData("--sites 8 --devices 8 --shards 1,4 --verbose", 0, @" 4 [\d.]+ \(rough\) \S+ 1 unsafe")]
    [InlineData("--sites 18 --shards 1,3 --quick", 0, @"Halt Fork Forge \S+ 1 \S+ s 7 6 12 .*3 \S+ s 3 2 4")]
    [InlineData("--sites 5 --consensus raft --quick", 0, @"Halt Fork Forge \S+ 1 \S+ s 1 1 1")]
    [InlineData("--sites 7 --crashed 1 --quick --verbose", 0, "2 compromised sites to halt a shard, 3 to fork.* 5 to")]
    [InlineData("--sites 8 --devices 8 --shards 9,10", 2, "network.mec-nodes")]
    [InlineData("--sites 8 --shards 1,2 --designs central --deadline 1s", 2, "has no shards to compare")]
    [InlineData("--sites 8 --devices 8 --shards 1,2 --set gmuc.shards=2", 2, "keep one")]
    [InlineData("--sites 1 --devices 2", 0, "^Use 1 shard.*! 1 site tolerates no faulty one")]
    [InlineData("--sites 3 --model-size 1MB --deadline 3s --quick", 4, @"\d devices meet.*3 sites tolerate no faulty")]
    [InlineData("--sites 3 --devices 3 --set gmuc.consensus=raft", 0, "3 sites tolerate no compromised one")]
    [InlineData("--sites 3 --devices 3 --compromised 1", 4, " 1 100 %.*3 sites tolerate no faulty one")]
    [InlineData("--sites 2 --devices 2 --outages 1", 2, "tolerate no faulty one; leave --outages out")]
    public void The_answer_follows_from_delay_and_risk(string options, int exitCode, string expected)
    {
        var (result, _) = Plan(options.Split(' '));

        Assert.Matches(expected, Regex.Replace(result.Out + result.Error, @"\s+", " "));
        Assert.Equal(exitCode, result.ExitCode);
    }

    [Theory]
    [InlineData("--devices 12", "use")]
    [InlineData("--devices 12 --deadline 1s --model-size 1MB", "")]
    [InlineData($"--deadline 2.8s --model-size 1MB {Averaged}", "use")]
    [Trait("Category", "LongSearch")]
    public void Every_listed_number_has_a_row_also_in_a_rerun(string options, string adviceOnOne)
    {
        var (result, folder) = Plan($"--sites 12 --shards 13,1,6,3 --quick --verbose {options}".Split(' '));
        var again = Plan(Path.Combine(folder, "config.yaml"), "--verbose");

        var rows = ResultFolderCheck.Rows(Path.Combine(folder, "shards.csv"));
        Assert.Equal(["1", "3", "6", "13"], rows.Select(row => row["shards"]));
        Assert.Equal(["", "", "unsafe-committee", "impossible"], rows.Select(row => row["reason"].Split(':')[0]));
        Assert.All([result, again.Result], one => Assert.Matches(
            $@"With 6 shards, .* With 13 shards, .* 1 [\d., ]+{adviceOnOne} [\d.]+ 3 [\d., ]+ 6 [\d., ]+ "
                + @"unsafe [\d. ]*13 impossible",
            Regex.Replace(one.Out, @"\s+", " ")));
        Assert.Equal(ResultFolderCheck.Hashes(folder), ResultFolderCheck.Hashes(again.Folder));
        Assert.Empty(ResultFolderCheck.Problems(folder));
    }

    [Fact]
    public void The_saving_is_that_of_the_table_although_its_rows_have_unequal_runs()
    {
        const string Links = $"--environment public-5g --backhaul 100Mbit/s {SpreadCells} {Averaged}";
        var (result, folder) = Plan($"--sites 12 --devices 24 --model-size 1MB {Links} --seed 1".Split(' '));

        var rows = ResultFolderCheck.Rows(Path.Combine(folder, "shards.csv")).SkipWhile(row => row["advice"] != "use");
        double[] delays = [.. rows.Select(row => CsvNumbers.TryParse(row["delay_s"])!.Value)];

        Assert.NotEqual(rows.First()["runs"], rows.MinBy(row => CsvNumbers.TryParse(row["delay_s"]))!["runs"]);
        Assert.Contains(
            $"More shards save at most {100 * (1 - (delays.Min() / delays[0])):0} %",
            Regex.Replace(result.Out, @"\s+", " "));
    }

    [Fact]
    public void The_stored_question_gives_the_same_files_with_other_threads()
    {
        var first = Plan([.. SlowChain.Split(' '), "--compromised", "1", "--threads", "1"]).Folder;

        var again = Plan(Path.Combine(first, "config.yaml"), "--threads", "3").Folder;

        Assert.Equal(ResultFolderCheck.Hashes(first), ResultFolderCheck.Hashes(again));
        Assert.Contains("use 3 shards", File.ReadAllText(Path.Combine(first, "figures", "shards.svg")));
    }

    [Theory]
    [InlineData("load: {tasks: 10, task-cells: 4}", "gmuc.members=4,5", 4, "0.59")]
    [InlineData("load: {tasks: 1, task-cells: 0}\ngmuc: {chains: area}", "gmuc.shards=1,4", 8, "0.35")]
    public void Table_and_figure_have_the_risk_that_was_asked(string layout, string axis, int sites, string risk)
    {
        using var cli = new CliRunner();
        var file = Path.Combine(cli.Folder, "plan.yaml");
        File.WriteAllText(file, $$"""
            episodes: 1
            network: {mec-nodes: 40, devices-per-mec: 1}
            learning: {mode: timing-only}
            {{layout}}
            plan: {vary: ["{{axis}}"], targets: ["delay p80 <= 60 s"], byzantine-mec-nodes: {{sites}}}
            """);

        var folder = Plan(file, "--quick").Folder;

        var stated = ResultFolderCheck.Rows(Path.Combine(folder, "plan.csv"))[^1]["capture_risk"];
        var drawn = ResultFolderCheck.Rows(Directory.GetFiles(Path.Combine(folder, "figures"), "capture*.csv")[0]);
        Assert.Equal(CsvNumbers.TryParse(risk)!.Value, CsvNumbers.TryParse(stated)!.Value, 0.005);
        Assert.Contains(stated, drawn[^1].Values);
    }

    private (CliResult Result, string Folder) Plan(params string[] options)
    {
        var folder = scratch.NewFolder();
        return (InProcessCli.RunAsTyped(["plan", .. options, "--output", folder]), folder);
    }
}
