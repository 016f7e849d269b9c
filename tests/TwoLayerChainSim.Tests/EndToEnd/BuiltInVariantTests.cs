using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

[Trait("Category", "EndToEnd")]
public class BuiltInVariantTests
{
    [Theory]
    [InlineData("two-layer-hardened", "hardened takes a median at each site", "trimmed")]
    [InlineData("Two-layer hardened: scheme=flchain", "two-layer hardened", "median at each site")]
    public void The_answer_says_what_a_hardened_variant_stands_for(string variant, string said, string unsaid)
    {
        var result = InProcessCli.RunAsTyped("why", SampleStudy.Resolve("samples/timed.yaml"), "--variant", variant);

        var text = result.Out.ReplaceLineEndings(" ");
        Assert.Contains(said, text, StringComparison.Ordinal);
        Assert.DoesNotContain(unsaid, text, StringComparison.Ordinal);
    }
}
