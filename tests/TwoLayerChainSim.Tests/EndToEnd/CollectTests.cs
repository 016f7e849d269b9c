using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>
/// <c>collect</c> takes the settings from the parts, whatever has become of the scenario or the defaults.
/// </summary>
[Trait("Category", "EndToEnd")]
public class CollectTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private const string Scenario = """
        name: s
        episodes: 2
        replications: 1
        network: {mec-nodes: 4, devices-per-mec: 2}
        learning: {mode: timing-only}

        """;

    private readonly string _folder = study.NewFolder();

    /// <summary>The hot spot's default size follows the cell, so the stored settings must not freeze it.</summary>
    [Theory]
    [InlineData(null, "sweep", "--axis", "network.cell-radius=60 m,500 m")]
    [InlineData(null, "sweep", "--axis", "environment=metro-5g,rural-lte", "--variant", "A: scheme=flchain")]
    [InlineData(null, "run", "--scheme", "flchain", "--seed", "7", "--set", "environment=campus")]
    [InlineData("episodes: 3", "run", "--quick")]
    public void A_deleted_or_edited_scenario_gives_the_bytes_of_one_machine(
        string? edited, string command, params string[] options)
    {
        var file = Write("study/s.yaml", Scenario);
        Succeed([command, file, .. options, "--output", PathOf("whole")]);
        Succeed([command, file, .. options, "--output", PathOf("parts"), "--part", "1/1"]);
        Directory.Delete(PathOf("study"), recursive: true);
        if (edited is not null)
        {
            Write("study/s.yaml", edited);
        }

        Succeed("collect", PathOf("parts"), "--output", PathOf("all"));

        Assert.Equal(ResultFolderCheck.Hashes(PathOf("whole")), ResultFolderCheck.Hashes(PathOf("all")));
    }

    [Fact]
    public void A_missing_input_file_is_named_and_then_found_beside_the_parts()
    {
        const string Table = "ms,a,b\na,0,80\nb,80,0";
        Write("study/r.csv", Table);
        var file = Write("study/s.yaml", Scenario + "backbone: {round-trips: r.csv}");
        Succeed("run", file, "--output", PathOf("parts"), "--part", "1/1");
        Directory.Delete(PathOf("study"), recursive: true);

        var rejected = InProcessCli.RunReal("collect", PathOf("parts"), "--output", PathOf("all"));
        Write("parts/r.csv", Table);
        Succeed("collect", PathOf("parts"), "--output", PathOf("all"));

        Assert.Equal(2, rejected.ExitCode);
        Assert.Contains("r.csv", rejected.Error, StringComparison.Ordinal);
        Assert.Contains("beside the parts", rejected.Error, StringComparison.Ordinal);
    }

    /// <summary>The released programs wrote these parts of <see cref="Scenario"/>.</summary>
    [Theory]
    [InlineData("revision-0", true)]
    [InlineData("revision-0", false)]
    [InlineData("revision-1", true)]
    [InlineData("revision-1", false)]
    public void Parts_of_a_release_keep_their_settings_and_are_not_simulated_again(string release, bool hasScenario)
    {
        var config = CopyReleasedPart(release);
        if (hasScenario)
        {
            Write("s.yaml", Scenario);
        }

        var output = Succeed("collect", PathOf("part"), "--output", PathOf("all"));

        Assert.Equal(config, File.ReadAllText(PathOf("all/config.yaml")));
        Assert.Contains("another build", output, StringComparison.Ordinal);
        Assert.Empty(ResultFolderCheck.Problems(PathOf("all")));
    }

    [Fact]
    public void Resume_does_not_describe_runs_of_the_first_release_with_todays_defaults()
    {
        CopyReleasedPart("revision-0");

        var resumed = InProcessCli.RunReal("run", Write("s.yaml", Scenario), "--resume", "--output", PathOf("part"));

        Assert.Equal(2, resumed.ExitCode);
        Assert.Contains("give different numbers when repeated", resumed.Error, StringComparison.Ordinal);
    }

    /// <summary>Copies a part whose command names s.yaml in this test's folder, and returns its config.yaml.</summary>
    private string CopyReleasedPart(string release)
    {
        var source = Path.Combine(AppContext.BaseDirectory, "Data", "released", release);
        var scenarioPath = System.Text.Json.JsonSerializer.Serialize(PathOf("s.yaml"));
        foreach (var file in Directory.GetFiles(source))
        {
            var text = File.ReadAllText(file).Replace("\"s.yaml\"", scenarioPath, StringComparison.Ordinal);
            Write($"part/{Path.GetFileName(file)}", text);
        }

        return File.ReadAllText(PathOf("part/config.yaml"));
    }

    private string PathOf(string name) => Path.Combine(_folder, name);

    private string Write(string name, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(PathOf(name))!);
        File.WriteAllText(PathOf(name), text);
        return PathOf(name);
    }

    private static string Succeed(params string[] arguments)
    {
        var result = InProcessCli.RunReal([.. arguments, "--progress", "off"]);
        Assert.True(result.ExitCode == 0, result.Out + result.Error);
        return result.Out + result.Error;
    }
}
