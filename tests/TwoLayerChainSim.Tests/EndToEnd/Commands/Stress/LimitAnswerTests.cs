using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The short answer of <c>stress</c> says what its runs measured, and no more.</summary>
[Trait("Category", "EndToEnd")]
public class LimitAnswerTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private const string Small = "stress --sites 4 --devices 20 --set stress.trials=1 "
        + "--set stress.malicious-devices=[0] --set stress.byzantine-mec-nodes=[0]";

    private const string Timed = "--set learning.mode=timing-only";

    [Theory]
    [InlineData("two-layer,flchain", "^FLchain has the safest ledger")]
    [InlineData("two-layer,flchain,flchain-edge", "^(?!.*[Tt]wo-layer.* safest).* and .* have the safest ledgers")]
    public void A_ledger_that_devices_cannot_attack_is_safer_than_one_that_they_break(string designs, string start) =>
        Assert.Matches(start, Ask($"{Timed} --designs {designs}").Text);

    private (string Text, string Folder) Ask(string options)
    {
        var folder = study.NewFolder();
        var result = InProcessCli.RunAsTyped([.. $"{Small} {options}".Split(' '), "--output", folder]);
        Assert.True(result.ExitCode == 0, result.Error);
        return (Regex.Replace(result.Out, @"\s+", " "), folder);
    }
}
