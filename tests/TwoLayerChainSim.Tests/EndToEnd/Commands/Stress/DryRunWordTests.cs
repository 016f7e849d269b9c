using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The words of <c>stress --dry-run</c>.</summary>
[Trait("Category", "EndToEnd")]
public class DryRunWordTests
{
    [Theory]
    [InlineData]
    [InlineData("--verbose")]
    public void Only_programs_get_the_ids_of_the_searches(params string[] options)
    {
        string[] command = ["stress", "--dry-run", "--quick", "--designs", "vanilla-plain,flchain", .. options];

        var text = InProcessCli.RunAsTyped(command).Out;
        var csv = InProcessCli.RunAsTyped([.. command, "--format", "csv"]).Out;

        Assert.Contains("FLchain: search for limits", text);
        Assert.DoesNotMatch("scheme|limit-|Vanilla", text);
        Assert.StartsWith("scheme,", csv);
        Assert.Contains("\nlimit-flchain,", csv);
    }
}
