using System.IO.Compression;
using System.Text;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Studies.Storage.Disk;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>No file fills the memory: every reader has a limit and says it.</summary>
[Trait("Category", "EndToEnd")]
[Trait("Category", "Linux")]
public class ReaderLimitTests
{
    private const string Endless = "/dev/zero";

    [Theory]
    [InlineData("larger than 16 MB", "campaign", "replay", Endless)]
    [InlineData("larger than 16 MB", "validate", Endless)]
    [InlineData("larger than 16 MB", "run", Endless)]
    [InlineData("larger than 16 MB", "game", Endless)]
    public void An_endless_file_is_refused(string message, params string[] arguments)
    {
        var result = InProcessCli.Run(arguments);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void An_endless_scenario_is_read_only_up_to_the_limit()
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        var text = ScenarioText.Load(Endless, new DiagnosticList());
        var allocated = GC.GetAllocatedBytesForCurrentThread() - before;

        Assert.Null(text);
        Assert.InRange(allocated, 16_000_000, 20_000_000);
    }

    [Theory]
    [InlineData("movement.trace-file", '0', 65, "a line is longer than 64 MB")]
    [InlineData("backbone.file", '0', 65, "a line is longer than 64 MB")]
    [InlineData("backbone.round-trips", '\n', 251, "the content is larger than 250 MB")]
    [InlineData("movement.trace-file", '\n', 1001, "the decompressed content is larger than 1000 MB")]
    public void A_small_gzip_file_with_too_much_content_is_rejected(
        string key, char content, int megabytes, string message)
    {
        using var folder = new CliRunner();
        var path = Path.Combine(folder.Folder, "large.gz");
        using var megabyte = new MemoryStream();
        using (var gzip = new GZipStream(megabyte, CompressionLevel.Optimal))
        {
            gzip.Write(Encoding.ASCII.GetBytes(new string(content, 1_000_000)));
        }

        // Concatenated gzip files are one gzip file.
        File.WriteAllBytes(path, [.. Enumerable.Repeat(megabyte.ToArray(), megabytes).SelectMany(bytes => bytes)]);
        string[] model = key == "movement.trace-file" ? ["--set", "movement.model=trace"] : [];

        var result = InProcessCli.RunReal(
            ["run", "--set", "learning.mode=timing-only", "--set", $"{key}={path}", .. model, "--dry-run"]);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains($"large.gz: {message}", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_message_repeats_at_most_60_characters_of_a_cell_of_a_trace()
    {
        using var folder = new CliRunner();
        var name = folder.Write("trace.csv", $"time,id,x,y\n0,a,{new string('x', 5000)},1\n");

        var result = InProcessCli.RunReal(
            "run", "--dry-run", "--set", "movement.model=trace", "--set",
            $"movement.trace-file={folder.Folder}/{name}");

        Assert.Contains($"'{new string('x', 60)}...'", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_sweep_with_too_many_combinations_is_rejected()
    {
        var values = string.Join(',', Enumerable.Range(1, 50));
        string[] keys = ["episodes", "consensus.workers", "learning.local-epochs"];

        var result = InProcessCli.RunReal(
            ["sweep", "feng2022", "--dry-run", .. keys.SelectMany(key => new[] { "--axis", $"{key}={values}" })]);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains("50 x 50 x 50 values give 125,000 combinations", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void Running_out_of_memory_names_the_settings_to_lower()
    {
        using var cli = new CliRunner();
        cli.Environment["DOTNET_GCHeapHardLimit"] = "0x4000000"; // 64 MiB

        var result = cli.Run("run", "--set", "learning.train-samples=1000000", "--threads", "1");

        Assert.Equal(1, result.ExitCode);
        Assert.Matches("out of memory.*network.devices-per-mec", result.Error);
        Assert.DoesNotContain("Exception", result.Out + result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void Result_files_are_read_up_to_their_length_and_a_gibibyte()
    {
        using var folder = new CliRunner();
        var path = Path.Combine(folder.Folder, folder.Write("journal.ndjson", "{}"));
        var store = new DiskStore();
        Assert.Equal("{}"u8.ToArray(), store.Read(path));
        Assert.Empty(store.Read(Endless));

        // A hole, which takes no room on the disk.
        using (var file = File.OpenWrite(path))
        {
            file.SetLength((1L << 30) + 1);
        }

        Assert.Contains(
            "at most 1073741824", Assert.Throws<IOException>(() => store.Read(path)).Message, StringComparison.Ordinal);
    }
}
