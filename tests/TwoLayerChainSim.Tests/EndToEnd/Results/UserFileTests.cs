using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Storage.Disk;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The program replaces only files that it wrote itself.</summary>
[Trait("Category", "EndToEnd")]
public sealed class UserFileTests : IDisposable
{
    private static readonly string[] Small =
        ["--devices", "8", "--episodes", "1", "--replications", "1", "--set", "learning.mode=timing-only"];

    private readonly CliRunner _cli = new();

    [Theory]
    [InlineData("--trace", "a.json", """{"nodes":[{"id":"A"}],"links":[]}""")]
    [InlineData("--trace", "a.json", """{"displayTimeUnit":"ms","traceEvents":[]}""")]
    [InlineData("--play", "a.html", "<!doctype html><p>Mine</p>")]
    public void Why_replaces_only_an_earlier_file_of_the_same_kind(string option, string name, string mine)
    {
        var path = PathOf(_cli.Write(name, mine));
        CliResult Ask() => InProcessCli.RunAsTyped(["why", .. Small, option, path]);

        var refused = Ask();

        Assert.Contains($"{option} would overwrite", refused.Error);
        Assert.Equal((2, "", mine), (refused.ExitCode, refused.Out, File.ReadAllText(path)));
        File.WriteAllText(path, "");
        Assert.Equal((0, 0), (Ask().ExitCode, Ask().ExitCode));
    }

    [Fact]
    public void New_replaces_its_schema_unless_the_user_has_changed_it()
    {
        var path = PathOf(_cli.Write(ScenarioSchema.FileName, ScenarioSchema.ToJson()));
        Assert.DoesNotContain("was kept", _cli.Run("new", "a").Error + _cli.Run("new", "b").Error);
        var written = File.ReadAllText(path);
        Assert.Contains("SHA-256", written);
        (string Name, string Mine)[] edits =
        [
            ("c", written.Replace("seed", "germ")),
            ("d", """{"title": "Roads"}"""),
            ("e", ScenarioSchema.ToJson().Replace("seed", "germ")),
        ];

        foreach (var (name, mine) in edits)
        {
            File.WriteAllText(path, mine);
            Assert.Contains("your scenario.schema.json was kept", _cli.Run("new", name).Error);
            Assert.Equal(mine, File.ReadAllText(path));
            Assert.True(File.Exists(PathOf($"{name}.yaml")));
        }
    }

    [Fact]
    public void A_resumed_study_keeps_its_runs_and_the_users_files()
    {
        InProcessCli.RunAsTyped(["run", .. Small, "--part", "1/1", "--output", _cli.Folder]);
        var folder = Directory.GetDirectories(_cli.Folder).Single();
        var (summary, temporary) = (Path.Combine(folder, "summary.csv"), Path.Combine(folder, "metrics.csv.tmp"));
        File.WriteAllText(summary, "mine");
        var journal = File.ReadAllText(Path.Combine(folder, ReplicationJournal.FileName));
        CliResult Resume() => InProcessCli.RunAsTyped(["run", .. Small, "--resume", "--output", folder]);

        Assert.Matches(@"overwrite\s+summary\.csv", Resume().Error);

        Assert.Equal(journal, File.ReadAllText(Path.Combine(folder, ReplicationJournal.FileName)));
        File.Move(summary, temporary);
        Assert.Equal(0, Resume().ExitCode);
        Assert.Equal("mine", File.ReadAllText(temporary));
    }

    [Fact]
    public void A_picture_is_replaced_unless_the_user_has_changed_it()
    {
        var game = Path.Combine(SourceTree.Root, "topologies", "games", "contract.yaml");
        Assert.Equal(0, _cli.Run("game", game, "--output", "out").ExitCode);
        Assert.Equal(0, _cli.Run("game", game, "--output", "out", "--resume").ExitCode);
        var picture = PathOf(_cli.Write("out/figures/choices.png", "mine"));

        Assert.Contains("choices.png", _cli.Run("game", game, "--output", "out", "--resume").Error);

        Assert.Equal("mine", File.ReadAllText(picture));
    }

    [Fact]
    public void A_file_named_latest_and_a_changed_record_stay()
    {
        var latest = PathOf(_cli.Write("latest", "mine\n"));
        var record = PathOf(_cli.Write("pbft-1.yaml", "mine"));

        LatestFile.PointTo(PathOf("20260101-120000-abcdef"), new DiskStore());
        string[] written = [.. Enumerable.Range(0, 2).Select(_ => FileOwnership.WriteUnderFreeName(record, "ours"))];

        Assert.Equal(("mine\n", "mine"), (File.ReadAllText(latest), File.ReadAllText(record)));
        Assert.All(written, path => Assert.Equal(PathOf("pbft-1-2.yaml"), path));
    }

    public void Dispose() => _cli.Dispose();

    private string PathOf(string name) => Path.Combine(_cli.Folder, name);
}
