using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>
/// Results do not depend on the vector instructions of the machine: the runtime is told to do without some.
/// </summary>
[Trait("Category", "EndToEnd")]
public sealed class VectorInstructionTests : IDisposable
{
    private static readonly string[] Run =
    [
        "run", "tiny.yaml", "--output", "results", "--progress", "off",
        "--set", "learning.model=mlp", "--set", "attacks.malfunction=gaussian",
        "--set", "learning.samples-per-device=67", "--set", "learning.train-samples=2000",
    ];

    private readonly CliRunner _cli = new();

    [Theory]
    [InlineData("DOTNET_EnableHWIntrinsic")]
    [InlineData("DOTNET_EnableAVX2")]
    [InlineData("DOTNET_EnableAVX512")]
    public void Metrics_have_the_same_bytes_without_vector_instructions(string instructions)
    {
        _cli.Write("tiny.yaml", TinyStudy.Yaml);
        var expected = Metrics();

        _cli.Environment[instructions] = "0";

        Assert.Contains(",loss,", expected, StringComparison.Ordinal);
        Assert.Equal(expected, Metrics());
    }

    /// <inheritdoc/>
    public void Dispose() => _cli.Dispose();

    private string Metrics()
    {
        var result = _cli.Run([.. Run, "--force"]);
        Assert.True(result.ExitCode == 0, result.Error);
        return File.ReadAllText(Path.Combine(_cli.Folder, "results", "metrics.csv"));
    }
}
