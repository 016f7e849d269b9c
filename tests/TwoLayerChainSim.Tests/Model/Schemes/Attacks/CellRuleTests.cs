namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>A robust rule inside each cell, followed by one over the cells.</summary>
public class CellRuleTests
{
    /// <summary>A fifth of the devices send large reversed updates, and no check stops them.</summary>
    private static readonly string[] Attacked =
    [
        SchemeRuns.Training, "episodes=4", "learning.learning-rate=0.3", "network.devices-per-mec=9",
        "two-layer.quality-check=none", "attacks.label-attack=none", "attacks.update-attack=sign-reversal",
        "attacks.update-strength=20", "attacks.malicious-fraction=0.2", "aggregation.rule=median",
        "learning.train-samples=1500",
    ];

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain-edge")]
    public void A_median_in_each_cell_removes_attackers_who_spoil_most_cell_means(string scheme)
    {
        double Run(string cellRule) => SchemeRuns.Run(
            scheme, [.. Attacked, $"aggregation.cell-rule={cellRule}"]).Last.Accuracy!.Value;

        Assert.InRange(Run("fedavg"), 0, 0.2);
        Assert.InRange(Run("median"), 0.4, 1);
    }

    [Fact]
    public void With_a_cell_rule_two_layer_relays_as_little_as_with_means()
    {
        long Measure(params string[] settings) => SchemeRuns.Run("two-layer", settings).Last.Effort.BackboneBits;

        var withMeans = Measure();

        Assert.Equal(withMeans, Measure("aggregation.rule=median", "aggregation.cell-rule=median"));
        Assert.True(Measure("aggregation.rule=median") > 1.5 * withMeans);
    }

    [Fact]
    public void The_cell_rule_costs_computing_time()
    {
        double Measure(string cellRule) => SchemeRuns.Run(
            "two-layer", "network.overheads=true", $"aggregation.cell-rule={cellRule}").First.Delay.Total.TotalSeconds;

        Assert.True(Measure("median") > Measure("fedavg"));
    }

    [Theory]
    [InlineData("true")]
    [InlineData("false")]
    public void A_cell_rule_costs_nothing_if_every_update_crosses_to_the_shard(string isEarly)
    {
        string[] relaying =
            ["network.overheads=true", "two-layer.cross-chain=updates", $"two-layer.early-validation={isEarly}"];
        string[] withRule = [.. relaying, "aggregation.cell-rule=median"];

        Assert.Equal(
            SchemeRuns.Run("two-layer", relaying).First.Delay, SchemeRuns.Run("two-layer", withRule).First.Delay);
    }
}
