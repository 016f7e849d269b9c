using TwoLayerChainSim.Commands.Compare.Answer;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;

namespace TwoLayerChainSim.Tests.Commands.Compare;

/// <summary>What malfunctions cost is said of the schemes where it is shown.</summary>
public class MalfunctionCostTests
{
    [Theory]
    [InlineData(0.9, "Malfunctions add delay per episode: Two-layer 0.90 s.")]
    [InlineData(0.0, "")]
    public void The_cost_comes_from_paired_replications(double cost, string sentence)
    {
        var rows =
            from scheme in new[] { "two-layer", "flchain" }
            from replication in Enumerable.Range(0, 5)
            from nodes in new[] { 0, 1 }
            let swept = new SweptValue[]
            {
                new(RunPurpose.Column, RunPurpose.Malfunctions.Label),
                new(ScenarioSettings.MalfunctionsKey, $"{nodes}"),
            }
            let own = scheme == "two-layer" ? nodes * cost : 0
            select new MetricRow(
                new("s", scheme, swept, replication, 1),
                new(Metrics.Delay, 10 + replication + own + (0.01 * nodes * (replication - 2)), Task: "0"));

        Assert.Equal(
            sentence, MalfunctionCost.Describe(new([RunPurpose.Column, ScenarioSettings.MalfunctionsKey], rows)));
    }
}
