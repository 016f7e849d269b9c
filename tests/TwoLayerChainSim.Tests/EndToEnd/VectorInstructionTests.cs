using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>
/// Results do not depend on the vector instructions of the machine: the runtime is told to do without some.
/// </summary>
[Trait("Category", "EndToEnd")]
public sealed class VectorInstructionTests
{
    private static readonly string[] Run =
    [
        "run", "tiny.yaml", "--output", "results", "--progress", "off",
        "--set", "learning.model=mlp", "--set", "attacks.malfunction=gaussian",
        "--set", "learning.samples-per-device=67", "--set", "learning.train-samples=2000", "--replications", "1",
    ];

    private static readonly Lazy<string> WithAllInstructions = new(() => Simulate(without: null));

    [Fact]
    [Trait("Category", "Soak")]
    public void Metrics_have_the_same_bytes_without_AVX2() =>
        Metrics_have_the_same_bytes_without_vector_instructions("DOTNET_EnableAVX2");

    [Theory]
    [InlineData("DOTNET_EnableHWIntrinsic")]
    [InlineData("DOTNET_EnableAVX2")]
    [InlineData("DOTNET_EnableAVX512")]
    [Trait("Category", "LongRandom")]
    public void Metrics_have_the_same_bytes_without_vector_instructions(string instructions)
    {
        Assert.Contains(",loss,", WithAllInstructions.Value, StringComparison.Ordinal);
        Assert.Equal(WithAllInstructions.Value, Simulate(without: instructions));
    }

    private static string Simulate(string? without)
    {
        using var cli = new CliRunner();
        cli.Write("tiny.yaml", TinyStudy.Yaml);
        if (without is not null)
        {
            cli.Environment[without] = "0";
        }

        var result = cli.Run(Run);
        Assert.True(result.ExitCode == 0, result.Error);
        return File.ReadAllText(Path.Combine(cli.Folder, "results", "metrics.csv"));
    }
}
