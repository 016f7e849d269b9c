using System.Text.Json.Nodes;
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
    public void Some_parts_of_another_commit_give_tables_because_nothing_can_resume_them()
    {
        var file = Write("s.yaml", Scenario);
        Succeed("sweep", file, "--axis", "episodes=1,2,3,4", "--output", PathOf("parts"), "--part", "1/2");
        var lines = File.ReadAllLines(PathOf("parts/part-1-of-2/journal.ndjson"));
        var head = JsonNode.Parse(lines[0])!;
        head["Build"]!["Commit"] = "11111111";
        File.WriteAllLines(PathOf("parts/part-1-of-2/journal.ndjson"), [head.ToJsonString(), .. lines.Skip(1)]);

        var answer = Succeed("collect", PathOf("parts"), "--output", PathOf("all"));

        Assert.Contains("The study is incomplete", answer);
        Assert.NotEmpty(ResultFolderCheck.Rows(PathOf("all/metrics.csv")));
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

    [Theory]
    [InlineData("--devices 8,16 --target-accuracy 20%", "\"size\"")]
    [InlineData("--sites 4,5 --devices 20", "-in-public-5g")]
    public void Parts_of_a_build_that_planned_fewer_runs_are_collected(string lists, string added)
    {
        const string Brief = "--designs central,flchain --episodes 2 --replications 1 --set learning.model=softmax";
        Succeed([.. $"compare {lists} {Brief} --part 1/1".Split(' '), "--output", PathOf("parts")]);
        var lines = File.ReadAllLines(PathOf("parts/part-1-of-1/journal.ndjson"));
        string[] kept = [.. lines.Skip(1).Where(line => !line.Contains(added, StringComparison.Ordinal))];
        var head = JsonNode.Parse(lines[0])!;
        head["Build"]!["Model"] = new string('0', 64);
        File.WriteAllLines(PathOf("parts/part-1-of-1/journal.ndjson"), [head.ToJsonString(), .. kept]);
        var note = JsonNode.Parse(File.ReadAllText(PathOf("parts/part-1-of-1/part.json")))!;
        note["runs"] = kept.Length;
        Write("parts/part-1-of-1/part.json", note.ToJsonString());

        var answer = Succeed("collect", PathOf("parts"), "--output", PathOf("all"));

        Assert.Contains($"The tables have the numbers of {kept.Length} runs", answer);
        var runs = ResultFolderCheck.Rows(PathOf("all/metrics.csv")).DistinctBy(row => row["run_id"]);
        Assert.Equal(kept.Length, runs.Count());
        Assert.Empty(ResultFolderCheck.Problems(PathOf("all")));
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
