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

        var rejected = InProcessCli.RunFull("collect", PathOf("parts"), "--output", PathOf("all"));
        Write("parts/r.csv", Table);
        Succeed("collect", PathOf("parts"), "--output", PathOf("all"));

        Assert.Equal(2, rejected.ExitCode);
        Assert.Contains("r.csv", rejected.Error, StringComparison.Ordinal);
        Assert.Contains("beside the parts", rejected.Error, StringComparison.Ordinal);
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
        var result = InProcessCli.RunFull([.. arguments, "--progress", "off"]);
        Assert.True(result.ExitCode == 0, result.Out + result.Error);
        return result.Out + result.Error;
    }
}
