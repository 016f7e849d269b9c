using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

[Trait("Category", "EndToEnd")]
public class BuiltInVariantTests
{
    [Theory]
    [InlineData("two-layer-hardened", "hardened takes a median in each cell", "trimmed")]
    [InlineData("two-layer-hardened-v1", "hardened v1 uses a trimmed mean", "median in each cell")]
    [InlineData("Two-layer hardened: scheme=flchain", "Two-layer hardened", "median in each cell")]
    public void The_answer_says_what_a_hardened_variant_stands_for(string variant, string said, string unsaid)
    {
        var result = InProcessCli.RunAsTyped("why", SampleStudy.Resolve("samples/timed.yaml"), "--variant", variant);

        Assert.Contains(said, result.Out, StringComparison.Ordinal);
        Assert.DoesNotContain(unsaid, result.Out, StringComparison.Ordinal);
    }
}
