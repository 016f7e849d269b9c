using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Files.Networks;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Scenarios.Files.Positions;

/// <summary>Lists of base stations in <c>backbone.file</c>.</summary>
public sealed class SiteListTests : IDisposable
{
    private readonly string _path = Path.GetTempFileName();

    public void Dispose() => File.Delete(_path);

    [Theory]
    [InlineData("SITE_ID,LATITUDE,LONGITUDE,NAME\n7,-37.81,144.96,\"Roof, east\"\n8,-37.82,144.97,Mast")]
    [InlineData("Sites, May\n\nLongitude (deg);Latitude (deg)\r\n144,96;-37,81\r\n144,97;-37,82\r\n;")]
    [InlineData("site_lat  site_lon\n37.81S  144.96E\n37.82°S  144.97°E")]
    [InlineData("""
        LTE,505,1,9,11,0,144.96,-37.81,500,3,1,0,0,0
        LTE,505,1,9,12,0,144.96,-37.81,500,3,1,0,0,0
        GSM,505,1,9,13,0,144.97,-37.82,500,3,1,0,0,0
        """)]
    [InlineData("date,location(latitude/lontitude),user id\n1,-37.81/144.96,a\n1,,b\n2,-37.82/144.97,a\n3,0/0,c")]
    [InlineData("graph [ node [ id 0 lat -37.81 lon 144.96 ] node [ id 1 lat -37.82 lon 144.97 ] ]")]
    public void Every_layout_gives_the_same_sites(string text)
    {
        File.WriteAllText(_path, text);

        var sites = NetworkFile.Read(_path).Sites!.Unlinked.Nodes;

        Assert.Equal([new(-37.81, 144.96), new(-37.82, 144.97)], sites.Select(site => site.Location!.Value));
    }

    [Theory]
    [InlineData("lat,lon\n1,2\n144.9,-37.8", ":3: found latitude '144.9'", "may be exchanged")]
    [InlineData("lat,lon\n48.2,", ":2: found latitude '48.2' and longitude ''", "decimal degrees")]
    [InlineData("lat,lon\n48,2,16,3", ":2: found 4 cells below 2 headings", "quotation marks")]
    [InlineData("from_lat,from_lon,to_lat,to_lon\n1,2,3,4", ":1: the columns from_lat", "keep one latitude")]
    [InlineData("lat,lon\n0,0", ":1: no row", "has a position")]
    public void An_error_names_its_line_and_cause(string text, string start, string advice)
    {
        File.WriteAllText(_path, text);

        var message = Assert.ThrowsAny<FormatException>(() => NetworkFile.Read(_path)).Message;

        Assert.StartsWith(_path + start, message, StringComparison.Ordinal);
        Assert.Contains(advice, message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_selected_sites_have_the_cells_and_the_links_of_the_environment()
    {
        WriteSites(count: 2000);
        var plain = SchemeRuns.World("environment=metro-5g");

        var world = SchemeRuns.World(
            "environment=metro-5g", $"backbone.file={_path}", "backbone.sites=by-name",
            "backbone.site-names=[s0, s1, s1999]");

        var cells = world.Topology.Cells;
        Assert.Equal(111.2, cells[0].BaseStation.DistanceMetres(cells[1].BaseStation), tolerance: 0.5);
        Assert.Equal(
            plain.Topology.Backbone.Links.Select(link => (link.RateBitsPerSecond, link.Delay.MeanSeconds)),
            world.Topology.Backbone.Links.Select(link => (link.RateBitsPerSecond, link.Delay.MeanSeconds)));
        Assert.Equal(PortSharing.Shared, world.Options.Backbone.Port);
        Assert.True(
            ScenarioKeys.Get("backbone.delay-mean").When.HoldsIn(SchemeRuns.Scenario($"backbone.file={_path}")));
    }

    [Fact]
    public void A_skipped_row_gets_a_warning()
    {
        File.WriteAllText(_path, "lat,lon\n48.2,16.3\n0,0\n48.3,16.3");

        var warning = Assert.Single(BackboneFile.Warnings(SchemeRuns.Scenario($"backbone.file={_path}")));

        Assert.Contains($"{_path}:3: skipped this row", warning.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_plan_has_a_MEC_node_at_each_site()
    {
        WriteSites(count: 120);
        ScenarioOverride[] question =
            [new("backbone.file", _path), new("plan.devices", "600"), new("plan.deadline", "10 s")];

        var expanded = OperatorQuestion.Expand(ScenarioReader.ReadText("name: plan", "plan", question)).Scenario!;

        // Each candidate of a plan is such a change of the expanded question.
        var scenario = expanded.With(new ScenarioOverride("gmuc.shards", "1")).Scenario!;

        Assert.Equal(120, scenario.Settings.World.MecNodes);
        Assert.Equal(PortSharing.Shared, scenario.Settings.World.Backbone.Port);
        Assert.Equal(120 * 119 / 2, BackboneFile.Load(scenario).Links.Length);
    }

    /// <summary>Writes sites s0, s1, ... that lie 0.001 degrees of latitude, or 111.2 m, apart.</summary>
    private void WriteSites(int count) => File.WriteAllLines(
        _path,
        Enumerable.Range(0, count)
            .Select(site => FormattableString.Invariant($"s{site},{48 + (site * 0.001)},16"))
            .Prepend("id,lat,lon"));
}
