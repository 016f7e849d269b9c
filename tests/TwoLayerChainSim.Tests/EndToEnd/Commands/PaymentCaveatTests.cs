using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Studies.Measurements;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The caveats on budgets, in the answers of the commands that show payments.</summary>
[Trait("Category", "EndToEnd")]
public class PaymentCaveatTests : ResultScratch
{
    [Theory]
    [InlineData("stackelberg", "stackelberg.budget=150,300", true)]
    [InlineData("stackelberg", "stackelberg.budget=150,300 --axis network.devices-per-mec=4,6", true)]
    [InlineData("stackelberg", "stackelberg.budget=100.0001,300", false)]
    [InlineData("contract", "stackelberg.budget=150,300", false)]
    [InlineData("contract", "contract.budget-per-device=100,200", true)]
    [InlineData("contract", "contract.budget-per-device=24,200", false)]
    public void A_budget_that_never_binds_is_named(string incentive, string axis, bool isNamed) => Assert.Equal(
        isNamed,
        Ask($"sweep --set incentive={incentive} --axis {axis}").Contains("never binds", StringComparison.Ordinal));

    private string Ask(string command)
    {
        File.WriteAllText($"{Scratch}/s.yaml", """
            episodes: 2
            replications: 2
            network: {mec-nodes: 4, devices-per-mec: 5}
            learning: {mode: timing-only}
            attacks: {malicious-fraction: 0, malfunctioning-mec-nodes: 0}
            """);
        var words = command.Split(' ');
        var result = InProcessCli.RunReal([words[0], $"{Scratch}/s.yaml", .. words[1..], "--output", $"{Scratch}/out"]);
        Assert.True(result.ExitCode == 0, result.Error);
        Assert.DoesNotContain(" ...", result.Out, StringComparison.Ordinal); // A cut caveat would lose its way out.
        return Regex.Replace(result.Out, @"\s+", " ");
    }
}
