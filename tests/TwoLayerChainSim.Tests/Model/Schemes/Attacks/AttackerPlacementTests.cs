namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>Attackers who choose their places, among 3 cells of 4 devices.</summary>
public class AttackerPlacementTests
{
    [Theory]
    [InlineData("together", 0.5, new[] { 4, 2, 0 })]
    [InlineData("half-cells", 0.42, new[] { 2, 2, 1 })]
    public void Devices_take_one_cell_after_the_other(string placement, double share, int[] expected)
    {
        var world = SchemeRuns.World(
            $"attacks.placement={placement}", FormattableString.Invariant($"attacks.malicious-fraction={share}"));

        Assert.Equal(
            expected,
            world.Topology.Devices.GroupBy(device => device.Cell)
                .Select(cell => cell.Count(device => world.IsMalicious[device.Id])));
    }

    [Fact]
    public void Attackers_beyond_half_of_every_cell_keep_their_number()
    {
        var world = SchemeRuns.World("attacks.placement=half-cells", "attacks.malicious-fraction=0.75");

        Assert.Equal(9, world.IsMalicious.Count(isMalicious => isMalicious));
    }

    [Theory]
    [InlineData("vanilla-plain", "aggregation.at-edge=false", 1)]
    [InlineData("vanilla-plain", "aggregation.at-edge=true", 2)]
    [InlineData("flchain-edge", "network.mec-nodes=7", 2)]
    [InlineData("flchain", "network.mec-nodes=7", 0)]
    [InlineData("two-layer", "network.mec-nodes=7", 0)]
    public void Each_result_that_a_colluding_node_computes_unchecked_is_captured(
        string scheme, string setting, int expected)
    {
        var run = SchemeRuns.Run(scheme, "attacks.placement=together", "attacks.malicious-mec-nodes=2", setting);

        Assert.Equal(expected, run.First.Counts.Captured);
    }
}
