using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A value that the user chose holds, even if it equals the default, and also in a rerun.</summary>
[Trait("Category", "EndToEnd")]
public class ChosenKeyTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Timed = "--episodes 1 --replications 1 --set learning.mode=timing-only";

    private const string Trained =
        "--sites 4 --devices 8 --episodes 2 --replications 1 --designs flchain --set learning.test-samples=200";

    private const string Stress = $"stress {Trained} --attackers 1";

    [Theory]
    [InlineData("compare --set compare.delay-devices=[8] --environment campus")]
    [InlineData("sweep --axis sites=4")]
    [InlineData("map --x sites=4,5 --y backhaul=1Gbit/s,2Gbit/s")]
    [InlineData("stress --compromised 1")]
    public void The_voters_of_a_tuned_design_are_stored(string command)
    {
        var question = $"{command} --devices 32 --designs two-layer-tuned,flchain {Timed}";

        var folder = Ask($"{question} --voters all");

        Assert.NotEqual(ReadValues(Ask(question), "delay"), ReadValues(folder, "delay"));
        AssertRepeats(command, folder);
    }

    [Fact]
    public void The_defence_of_a_table_of_designs_is_stored()
    {
        var file = Path.Combine(scratch.NewFolder(), "table.yaml");
        File.WriteAllText(file, """
            compare:
              designs: [flchain]
              trade-off: {A: {scheme: flchain}, B: {scheme: two-layer}}
              studies: {Checked: {compare.defence: same}}
            """);

        AssertRepeats("compare", Ask($"compare {Timed} --devices 6 --as-published", file));
    }

    [Fact]
    public void Stress_keeps_a_chosen_default()
    {
        var (open, chosen) = (Ask(Stress), Ask($"{Stress} --set learning.samples-per-device=300"));

        Assert.NotEqual(ReadValues(open, "accuracy"), ReadValues(chosen, "accuracy"));
        AssertRepeats("stress", open);
        AssertRepeats("stress", chosen);

        var resumed = InProcessCli.RunAsTyped([.. Stress.Split(' '), "--resume", "--output", chosen]);
        Assert.Contains("learning.samples-per-device was", resumed.Error);
    }

    [Fact]
    public void An_edited_line_of_a_stored_file_is_chosen()
    {
        var file = Path.Combine(Ask(Stress), "config.yaml");
        File.WriteAllText(file, File.ReadAllText(file).Replace("samples-per-device: auto", "samples-per-device: 20"));

        Assert.Equal(
            ReadValues(Ask($"{Stress} --set learning.samples-per-device=20"), "accuracy"),
            ReadValues(Ask("stress", file), "accuracy"));
    }

    [Theory]
    [InlineData("--parameters 5M")]
    [InlineData("--environment metro-5g")]
    public void The_small_model_of_stress_has_the_delay_of_the_deployment(string model)
    {
        var expected = ReadValues(Ask($"run {Trained} {model}"), "delay").Average();

        var delay = ResultFolderCheck.Rows(Path.Combine(Ask($"{Stress} {model} --as-published"), "metrics.csv"))
            .Where(row => (row["metric"], row["stress.misbehaviours"]) == ("delay", "none"))
            .Average(row => double.Parse(row["value"]));

        Assert.InRange(delay / expected, 0.99, 1.01);
    }

    [Fact]
    public void An_axis_keeps_a_chosen_attack()
    {
        const string Question = $"{Trained} --set attacks.label-attack=flip --set attacks.update-attack=none";

        var swept = Ask($"sweep {Question} --axis compromised=1 --metric accuracy");

        Assert.Equal(ReadValues(Ask($"run {Question} --compromised 1"), "accuracy"), ReadValues(swept, "accuracy"));
        AssertRepeats("sweep", swept);
    }

    [Theory]
    [InlineData("shards", "2")]
    [InlineData("sites", "4")]
    [InlineData("devices", "16")]
    [InlineData("tasks", "2")]
    [InlineData("voters", "2")]
    [InlineData("model-size", "2MB")]
    [InlineData("backhaul", "10Mbit/s")]
    [InlineData("attackers", "25%")]
    [InlineData("compromised", "1")]
    public void A_flag_means_the_same_in_a_variant(string flag, string value)
    {
        const string Common = $"{Timed} --environment campus";
        string[] sizes = ["--sites 8", "--devices 32"];
        var others = string.Join(' ', sizes.Where(size => !size.Contains(flag)));
        var expected = ReadValues(Ask($"run {Common} {others} --{flag} {value}"), "delay");
        var question = $"{Common} {string.Join(' ', sizes)} --variant Mine:{flag}={value}";

        var compared = Ask($"compare {question} --set compare.delay-devices=[4]");

        Assert.Equal(expected, ReadValues(Ask($"run {question}"), "delay"));
        Assert.Equal(expected, ReadValues(Ask($"sweep {question}"), "delay"));
        Assert.Subset(ReadValues(compared, "delay").ToHashSet(), expected.ToHashSet());
        AssertRepeats("compare", compared);
    }

    [Fact]
    public void A_network_brings_its_sites_to_a_variant()
    {
        var file = Path.Combine(scratch.NewFolder(), "sites.csv");
        File.WriteAllText(file, "name,latitude,longitude\nA,52,13\nB,53,13\nC,52,14\nD,53,14\nE,54,13\nF,54,14\n");
        var expected = ReadValues(Ask($"run {Timed} --devices 12 --network", file), "delay");

        foreach (var command in (string[])["run", "sweep"])
        {
            var folder = Ask($"{command} {Timed} --devices 12 --variant", $"Mine: network={file}");

            Assert.Equal(expected, ReadValues(folder, "delay"));
        }
    }

    [Theory]
    [InlineData("auto", 0)]
    [InlineData("random", 2)]
    public void Writing_out_a_default_does_not_prevent_resuming(string placement, int exitCode)
    {
        var question = $"sweep {Timed} --devices 12 --axis compromised=1";

        var resumed = InProcessCli.RunAsTyped(
            [.. question.Split(' '), "--set", $"attacks.placement={placement}", "--resume", "--output", Ask(question)]);

        Assert.Equal(exitCode, resumed.ExitCode);
    }

    [Fact]
    public void A_robust_design_keeps_its_name_with_other_voters()
    {
        var folder = Ask($"run {Timed} --devices 12 --designs two-layer-robust --voters all");

        Assert.Contains("An episode of two-layer robust", File.ReadAllText(Path.Combine(folder, "report.html")));
    }

    [Theory]
    [InlineData("--variant Mine:scheme=two-layer-robust", "1 voter per site")]
    [InlineData("--designs two-layer-robust --variant Mine:scheme=flchain", "1 voter per site")]
    [InlineData("--designs two-layer-robust --shards 1,2", "1 voter per site")]
    [InlineData("--variant Mine:scheme=two-layer-robust,voters=2", "2 voters per site")]
    public void The_option_for_voters_reaches_a_robust_design_among_variants(string designs, string expected)
    {
        var folder = Ask($"compare {Timed} --devices 16 --voters 1 {designs}");

        Assert.Contains(expected, File.ReadAllText(Path.Combine(folder, "report.html")));
    }

    [Theory]
    [InlineData("shards=many", "shards: found 'many'")]
    [InlineData("shards=2,gmuc.shards=2", "sets gmuc.shards twice")]
    [InlineData("as-published=true", "write --as-published")]
    [InlineData("shard=2", "did you mean 'shards'")]
    public void A_wrong_flag_in_a_variant_is_named(string changes, string message)
    {
        var result = InProcessCli.RunAsTyped("compare", "--variant", $"Mine: {changes}", "--dry-run");

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(message, result.Error);
    }

    private static double[] ReadValues(string folder, string metric) =>
    [
        .. ResultFolderCheck.Rows(Path.Combine(folder, "metrics.csv"))
            .Where(row => row["metric"] == metric && row["value"] != "")
            .Select(row => double.Parse(row["value"])),
    ];

    private void AssertRepeats(string command, string folder) => Assert.Equal(
        ResultFolderCheck.Hashes(folder),
        ResultFolderCheck.Hashes(Ask(command.Split(' ')[0], Path.Combine(folder, "config.yaml"))));

    private string Ask(string command, params string[] file)
    {
        var folder = scratch.NewFolder();
        var result = InProcessCli.RunAsTyped([.. command.Split(' '), .. file, "--threads", "1", "--output", folder]);
        Assert.True(result.ExitCode is 0 or 3, result.Error);
        return folder;
    }
}
