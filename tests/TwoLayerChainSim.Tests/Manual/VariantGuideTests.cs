using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Manual;

/// <summary>The guide on variants, followed in an empty folder as a reader would.</summary>
[Trait("Category", "Soak")]
public class VariantGuideTests
{
    [Fact]
    [Trait("Category", "LongManual")]
    public void Each_command_takes_the_variant_of_the_file()
    {
        using var cli = new CliRunner();

        var results = CommandPage.AssertTranscriptIsTrue(
            "guides/variant.md", arguments => CommandPage.RunInFolder(cli, arguments));

        Assert.Equal([0, 0, 0, 0], results.Select(result => result.ExitCode));
        Assert.DoesNotContain(results, result => result.Error.Contains("has no effect"));
        Assert.All(results.Skip(1), result => Assert.Contains("Mine", result.Out));
    }
}
