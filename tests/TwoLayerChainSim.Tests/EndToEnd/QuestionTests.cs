using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A question needs no file: options describe its deployment.</summary>
[Trait("Category", "EndToEnd")]
public class QuestionTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Timed = "--episodes 1 --set learning.mode=timing-only";

    [Fact]
    public void Shards_divide_one_task_and_leave_no_site_out()
    {
        var (result, folder) = Ask($"compare --sites 5 --devices 20 --shards 2 {Timed} --set movement.churn=0");

        var selected = ResultFolderCheck.Rows(Path.Combine(folder, "metrics.csv"))
            .Where(row => row["metric"] == "devices_selected" && row["network.devices-per-mec"] == "4");
        Assert.Equal([("0", "20")], selected.Select(row => (row["task"], row["value"])).Distinct());
        Assert.Equal(
            ["5", "10", "20", "40"],
            ResultFolderCheck.Rows(Path.Combine(folder, "figures", "overview.csv")).Select(row => row["devices"]));
        Assert.DoesNotContain("fig5b", File.ReadAllText(Path.Combine(folder, "report.html")));
        Assert.Contains("The shards apply only to two-layer and FLchain.", result.Out.ReplaceLineEndings(" "));
        Assert.DoesNotMatch("malicious|malfunction", result.Out);
    }

    [Theory]
    [InlineData($"run --attackers 25% {Timed}", "25 % malicious")]
    [InlineData($"run --attackers 0.25 {Timed}", "25 % malicious")]
    [InlineData($"run --attackers 3 {Timed}", "25 % malicious")]
    [InlineData($"run classroom --shards 1 {Timed}", "feng2022 with 4 sites × 3 devices;")]
    [InlineData($"sweep --axis compression.bits=8,32 --designs FLchain,central {Timed}", "The central server")]
    [InlineData($"compare --variant two-layer-tuned --variant blockfl-pow {Timed}", "BlockFL (PoW)")]
    [InlineData($"run --set attacks.malicious-mec-nodes=1 --set attacks.mec-attack=lie {Timed}", "(lying)")]
    [InlineData($"stress {Timed}", "Fewest attackers that broke most runs")]
    [InlineData("why --environment campus --episodes 1", "campus with 4 sites × 3 devices")]
    [InlineData("plan --deadline 1h --quick --environment campus --shards 1 --attackers 25%", "campus")]
    public void Each_command_takes_the_options(string command, string expected) =>
        Assert.Contains(expected, Ask($"{command} --sites 4 --devices 12").Result.Out.ReplaceLineEndings(" "));

    [Theory]
    [InlineData("--sites 8 --devices 5", 2, "it is the total")]
    [InlineData("--attackers 120%", 2, "--attackers: found '120%'")]
    [InlineData("--devices 8 --attackers 9", 2, "up to 8 devices")]
    [InlineData("--sites 3 --shards 4", 2, "--shards: gmuc.shards: found 4")]
    [InlineData("--designs flchian", 2, "'flchain'")]
    [InlineData("--devices 1,500", 2, "1500, or a list in brackets")]
    [InlineData("--devices 100,200", 0, "this is a list of sizes")]
    [InlineData("--attackers 12,5%", 2, "--attackers: found '12,5%'")]
    [InlineData("--attackers 0,2", 2, "--attackers: found '0,2'")]
    [InlineData("--designs flchain --variant A:", 0, "names no scheme")]
    [InlineData("--sites 5 --set network.mec-nodes=6", 2, "keep one")]
    [InlineData($"--sites 8 --set compare.delay-mec-nodes=4 {Timed}", 0, "compare.delay-mec-nodes: has no effect")]
    [InlineData("--sites 200 --devices 4000 --designs central", 0, "too many to train")]
    public void An_option_that_cannot_apply_as_given_is_named(string options, int exitCode, string message)
    {
        var result = InProcessCli.RunAsTyped(["compare", "--dry-run", .. options.Split(' ')]);

        Assert.Contains(message, result.Error);
        Assert.Equal(exitCode, result.ExitCode);
    }

    [Fact]
    public void A_new_file_is_the_same_question_also_after_its_size_is_edited()
    {
        using var cli = new CliRunner();
        cli.Run("new", "question", "--sites", "8", "--devices", "16", "--shards", "2", "--parameters", "25k");
        var file = Path.Combine(cli.Folder, "question.yaml");
        File.WriteAllText(file, File.ReadAllText(file).Replace(" mec-nodes: 8", " mec-nodes: 9"));

        Assert.Equal(
            Read(Ask($"compare --sites 9 --devices 16 --shards 2 --parameters 25k {Timed}").Folder),
            Read(Ask($"compare {Timed}", file).Folder));

        static string Read(string folder) => File.ReadAllText(Path.Combine(folder, "metrics.csv"));
    }

    [Fact]
    public void The_designs_of_the_command_line_replace_every_list_of_a_file()
    {
        using var cli = new CliRunner();
        var file = Path.Combine(cli.Folder, "lists.yaml");
        File.WriteAllText(file, "episodes: 1\ncompare: {designs: [two-layer], delay-schemes: [blade-fl]}");

        var rows = ResultFolderCheck.Rows(
            Path.Combine(Ask($"compare --designs flchain {Timed}", file).Folder, "metrics.csv"));

        Assert.Equal(["flchain"], rows.Select(row => row["scheme"]).Distinct());
    }

    [Fact]
    public void The_generated_samples_of_a_file_grow_with_a_size_on_the_command_line()
    {
        var (_, folder) = Ask("run --sites 5 --devices 25 --episodes 1", scratch.Scenario);

        Assert.Contains("train-samples: 400  # = 600\n", File.ReadAllText(Path.Combine(folder, "config.yaml")));
    }

    [Theory]
    [InlineData("flchain,blockfl,central", "timing only")]
    [InlineData("two-layer", "training on")] // Its check may reject an honest update.
    public void A_sweep_of_delays_trains_only_if_they_can_depend_on_it(string designs, string activity)
    {
        var command = $"sweep --designs {designs} --devices 4 --episodes 2 --replications 1 --metric delay --axis "
            + "compression.keep=0.5,1 --set learning.train-samples=2400 --set learning.test-samples=10";

        var (result, folder) = Ask(command);

        Assert.Contains($"Simulated: {activity}", result.Out);
        Assert.Equal(Read(Ask($"{command} --metric accuracy,energy").Folder), Read(folder));

        static string Read(string folder) => File.ReadAllText(Path.Combine(folder, "figures", "delay-by-keep.csv"));
    }

    private (CliResult Result, string Folder) Ask(string command, params string[] file)
    {
        var folder = scratch.NewFolder();
        var words = command.Split(' ');
        string[] output = words[0] == "why" ? [] : ["--output", folder];
        var result = InProcessCli.RunReal([.. words, .. file, .. output]);
        Assert.True(result.ExitCode == (words[0] == "plan" ? 4 : 0), result.Out + result.Error);
        return (result, folder);
    }
}
