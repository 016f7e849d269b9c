using System.Xml.Linq;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Tests.Answers.Figures;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Answers;

/// <summary>The map of the report against the positions that it is made of.</summary>
public class WorldMapTests
{
    [Theory]
    [InlineData("network.mec-nodes=6", "gmuc.shards=2", "attacks.malicious-fraction=0.5")]
    [InlineData("network.mec-nodes=1", "network.devices-per-mec=1")]
    [InlineData("network.mec-nodes=6", "load.tasks=3", "load.task-cells=2")]
    public void The_map_is_valid_accessible_svg(params string[] settings) =>
        Assert.Equal(string.Empty, SvgRules.Violations(Map(settings)!.ToSvg()));

    [Fact]
    public void A_line_joins_devices_in_range_within_a_cell()
    {
        var map = Map("network.mec-nodes=2", "network.devices-per-mec=8", "d2d.range=25 m")!;

        (int Cell, double X, double Y)[] devices =
        [
            .. map.ToCsv().Split('\n').Where(line => line.StartsWith("device", StringComparison.Ordinal))
                .Select(line => line.Split(','))
                .Select(cells => (int.Parse(cells[2]), double.Parse(cells[4]), double.Parse(cells[5]))),
        ];
        var near = devices.SelectMany((one, i) => devices[(i + 1)..].Where(other =>
            other.Cell == one.Cell && Math.Pow(one.X - other.X, 2) + Math.Pow(one.Y - other.Y, 2) <= 25 * 25));
        Assert.Equal(16, devices.Length);
        Assert.InRange(near.Count(), 1, 55);
        Assert.Equal(near.Count(), Part(map, "device-to-device links").Elements().Count());
    }

    [Fact]
    public void Without_links_between_devices_there_are_no_lines() =>
        Assert.Empty(Part(Map("d2d.enabled=false")!, "device-to-device links").Elements());

    [Fact]
    public void A_world_with_too_many_devices_has_no_map() => Assert.Null(Map("network.devices-per-mec=400"));

    private static IReportMap? Map(params string[] settings) => WorldMap.Create(SchemeRuns.Scenario(settings));

    private static XElement Part(IReportMap map, string name) =>
        XElement.Parse(map.ToSvg()).Elements().Single(part => (string?)part.Attribute("data-curve") == name);
}
