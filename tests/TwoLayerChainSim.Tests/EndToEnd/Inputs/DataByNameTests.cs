using System.Buffers.Binary;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The option <c>--data mnist</c>. A loopback server replaces the public source.</summary>
[Trait("Category", "EndToEnd")]
public class DataByNameTests
{
    private const int Images = 40;

    private const string Scenario = """
        name: s
        scheme: vanilla-ideal
        episodes: 1
        replications: 1
        network: { mec-nodes: 1, devices-per-mec: 2 }
        learning: { samples-per-device: 10, validation-samples: 5 }
        """;

    [Fact]
    [Trait("Category", "LongManual")]
    public void Without_a_source_the_message_names_the_cache_and_a_torchvision_copy_then_works()
    {
        using var server = new LoopbackServer(_ => LoopbackServer.CreateResponse(503, []));
        using var cli = new CliRunner();
        cli.Environment["TLC_DATA_MIRROR"] = server.Address.ToString();
        cli.Environment["HOME"] = cli.Environment["XDG_CACHE_HOME"] = cli.Folder;
        string[] command = ["run", cli.Write("s.yaml", Scenario), "--data", "mnist", "--output", "out"];

        var offline = cli.Run(command);
        WriteDataSet(Path.Combine(cli.Folder, "data", "MNIST", "raw"));
        var local = cli.Run(command);

        Assert.Equal(2, offline.ExitCode);
        Assert.Contains(Path.Combine("twolayerchain", "datasets", "mnist"), offline.Error, StringComparison.Ordinal);
        Assert.Equal(["/mnist/train-images-idx3-ubyte.gz"], server.Requests);
        Assert.True(local.ExitCode == 0, local.Error);
        Assert.Contains(
            "data-name: \"mnist\"", File.ReadAllText($"{cli.Folder}/out/config.yaml"), StringComparison.Ordinal);
    }

    /// <summary>Writes uncompressed IDX files with images of 2 x 2 pixels.</summary>
    private static void WriteDataSet(string folder)
    {
        Directory.CreateDirectory(folder);
        foreach (var name in NamedDataSet.FileNames)
        {
            var hasImages = name.Contains("images", StringComparison.Ordinal);
            int[] header = hasImages ? [0x803, Images, 2, 2] : [0x801, Images];
            var headerBytes = header.Select(BinaryPrimitives.ReverseEndianness).SelectMany(BitConverter.GetBytes);
            var values = Enumerable.Range(0, hasImages ? 4 * Images : Images).Select(i => (byte)(i % 10));
            File.WriteAllBytes(
                Path.Combine(folder, Path.GetFileNameWithoutExtension(name)), [.. headerBytes, .. values]);
        }
    }
}
