using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Tests.Model.Schemes;
using TwoLayerChainSim.Tests.Simulation;

namespace TwoLayerChainSim.Tests.Model.World.Geometry;

/// <summary>
/// Cells lie where the network file has their sites: in towns.graphml 0 and 2 are neighbours, 1 and 3 far from all.
/// </summary>
public class SiteLayoutTests
{
    private static readonly string[] Towns =
        [$"backbone.file={SensitivityContexts.GraphMl("towns.graphml")}", "network.mec-nodes=4"];

    [Fact]
    public void Base_stations_are_as_far_apart_as_their_nodes()
    {
        var topology = SchemeRuns.World(Towns).Topology;
        GeoLocation On(Cell cell) => topology.Backbone.Nodes[cell.BackboneNode].Location!.Value;

        Assert.All(topology.Cells, one => Assert.All(topology.Cells.Remove(one), other =>
            Assert.InRange(
                one.BaseStation.DistanceMetres(other.BaseStation) / On(one).DistanceMetres(On(other)), 0.999, 1.001)));
    }

    [Fact]
    public void Spread_sites_share_nodes_and_are_numbered_by_region()
    {
        var cells = SchemeRuns.World([.. Towns, "network.mec-nodes=8", "backbone.sites=spread"]).Topology.Cells;

        Assert.Equal([0, 0, 2, 2, 1, 1, 3, 3], cells.Select(cell => cell.BackboneNode));
        Assert.Equal(500 * Math.Sqrt(3), cells[4].BaseStation.DistanceMetres(cells[5].BaseStation), 3);
    }

    [Theory]
    [InlineData(0, true, 0)]
    [InlineData(1, true, 4)]
    [InlineData(1, false, 0)]
    public void Devices_of_a_failed_site_are_lost_unless_they_reach_another_site(int site, bool areAtSites, int cutOff)
    {
        string[] settings =
            [
                .. Towns, $"faults=[{{kind: mec-down, nodes: [{site}]}}]",
                $"backbone.cells-at-sites={(areAtSites ? "true" : "false")}",
            ];
        var map = WorldMap.Create(SchemeRuns.Scenario(settings))!;

        Assert.All(
            SchemeRuns.Run("two-layer", settings).Reports, report => Assert.Equal(16 - cutOff, report.Counts.Selected));
        Assert.Contains(
            $"down: {4 - cutOff} devices taken over, {cutOff} cut off", map.ToSvg(), StringComparison.Ordinal);
        Assert.Contains($",1,4,{4 - cutOff},{cutOff},", map.ToCsv(), StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(SchemeRuns.Schemes), MemberType = typeof(SchemeRuns))]
    public void No_radio_transfer_reaches_a_distant_site(string scheme)
    {
        var run = SchemeRuns.Run(
            scheme,
            [
                .. Towns, "network.mec-nodes=5", "network.devices-per-mec=2", "episodes=4",
                "attacks.malfunctioning-mec-nodes=1",
                "movement.model=random-waypoint", "radio.fading=ergodic",
            ]);

        Assert.All(run.Reports, report => Assert.InRange(report.Delay.Total.TotalSeconds, 0, 300));
    }
}
