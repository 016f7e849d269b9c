namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>Attackers who choose their places, among 3 cells of 4 devices.</summary>
public class AttackerPlacementTests
{
    [Theory]
    [InlineData("together", 0.5, new[] { 4, 2, 0 })]
    [InlineData("half-cells", 0.42, new[] { 2, 2, 1 })]
    [InlineData("one-per-cell", 0.17, new[] { 1, 1, 0 })]
    public void Devices_take_one_cell_after_the_other(string placement, double share, int[] expected)
    {
        var world = SchemeRuns.World(
            $"attacks.placement={placement}", FormattableString.Invariant($"attacks.malicious-fraction={share}"));

        Assert.Equal(
            expected,
            world.Topology.Devices.GroupBy(device => device.Cell)
                .Select(cell => cell.Count(device => world.IsMalicious[device.Id])));
    }

    [Theory]
    [InlineData("half-cells", new[] { 0, 2, 0 })]
    [InlineData("fewest-per-cell", new[] { 0, 1, 1 })]
    [InlineData("one-per-cell", new[] { 0, 1, 1 })]
    [InlineData("together", new[] { 2, 0, 0 })]
    public void Only_devices_that_stay_together_begin_at_a_compromised_site(string placement, int[] expected)
    {
        var world = SchemeRuns.World(
            $"attacks.placement={placement}", "attacks.malicious-fraction=0.17", "attacks.malicious-mec-nodes=1");

        Assert.True(world.MaliciousMecNodes.Contains(0));
        Assert.Equal(
            expected,
            world.Topology.Devices.GroupBy(device => device.Cell)
                .Select(cell => cell.Count(device => world.IsMalicious[device.Id])));
    }

    /// <summary>Of 10 devices, 3 have 9 identities against 7. A trimmed mean drops 3 of 12, but 4 of 14.</summary>
    [Theory]
    [InlineData("median", 3, new[] { 3, 3, 0 })]
    [InlineData("median", 1, new[] { 5, 1, 0 })]
    [InlineData("median", 9, new[] { 1, 1, 1 })]
    [InlineData("trimmed-mean", 3, new[] { 2, 2, 2 })]
    [InlineData("trimmed-mean", 1, new[] { 4, 2, 0 })]
    [InlineData("fedavg", 1, new[] { 1, 1, 1 })]
    public void The_fewest_devices_outweigh_the_rule_of_a_cell(string rule, int identities, int[] expected)
    {
        var world = SchemeRuns.World(
            "attacks.placement=fewest-per-cell", "network.devices-per-mec=10", $"aggregation.cell-rule={rule}",
            $"attacks.sybil-identities={identities}",
            FormattableString.Invariant($"attacks.malicious-fraction={expected.Sum() / 30.0}"));

        Assert.Equal(
            expected,
            world.Topology.Devices.Where(device => device.SybilOwner is null).GroupBy(device => device.Cell)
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
