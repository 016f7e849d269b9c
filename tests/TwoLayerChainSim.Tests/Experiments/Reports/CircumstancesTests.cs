using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Experiments.Reports;

/// <summary>The sentence about who misbehaves names what happened, and nothing else.</summary>
public class CircumstancesTests
{
    [Theory]
    [InlineData("30 % of devices tamper with their labels (flip);")]
    [InlineData("30 % of devices falsify their updates (absolute);", "attacks.label-attack=none", "attacks.update-attack=absolute")]
    [InlineData("tamper with their labels (flip) and falsify their updates (absolute);", "attacks.update-attack=absolute")]
    [InlineData("no device tampers with its labels;", "attacks.label-attack=none")]
    [InlineData("no MEC node malfunctions;", "attacks.malfunction-strength=0")]
    public void Attacks_are_named_as_they_are(string expected, params string[] settings)
    {
        var scenario = SchemeRuns.Scenario(["attacks.malicious-fraction=0.3", "attacks.malfunctioning-mec-nodes=1", .. settings]);
        Assert.Contains(expected, Circumstances.Of([scenario.Settings]), StringComparison.Ordinal);
    }
}
