using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>No file fills the memory: every reader has a limit and says it.</summary>
[Collection(InProcessCli.Collection)]
[Trait("Category", "EndToEnd")]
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
        var before = GC.GetAllocatedBytesForCurrentThread();
        var result = InProcessCli.Run(arguments);
        var allocated = GC.GetAllocatedBytesForCurrentThread() - before;

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
        Assert.InRange(allocated, 16_000_000, 20_000_000); // It is read by this thread, and no further.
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
