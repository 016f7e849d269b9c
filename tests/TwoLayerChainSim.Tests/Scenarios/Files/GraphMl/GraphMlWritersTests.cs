using System.IO.Compression;
using System.Text;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Files.GraphMl;
using static TwoLayerChainSim.Tests.Scenarios.Files.GraphMl.GraphMlFiles;

namespace TwoLayerChainSim.Tests.Scenarios.Files.GraphMl;

/// <summary>One three-node line network, in the GraphML dialects of common tools.</summary>
public class GraphMlWritersTests
{
    private const string Positions = """
        <key attr.name="Latitude" for="node" id="lat"/><key attr.name="Longitude" for="node" id="lon"/>
        """;

    [Theory]
    [InlineData("yed")]
    [InlineData("networkx")]
    [InlineData("neo4j")]
    [InlineData("cytoscape")]
    [InlineData("gephi")]
    public void Ordinary_files_of_other_programs_are_read(string writer)
    {
        var graph = Import(GraphMlFiles.File(writer + ".graphml")).Graph;
        Assert.Equal(3, graph.Nodes.Length);
        var aachen = Assert.IsType<int>(graph.Find("Aachen"));
        Assert.Equal(50, graph.Nodes[aachen].Location?.LatitudeDegrees);
        Assert.Equal([55.6, 278.0], graph.Links.Select(link => Math.Round(link.LengthMetres / 1000, 1)).Order());
    }

    [Fact]
    public void Gzipped_files_are_read()
    {
        var path = Path.GetTempFileName();
        using (var packed = new GZipStream(System.IO.File.Create(path), CompressionLevel.Fastest))
        {
            packed.Write(Encoding.UTF8.GetBytes("<graphml><graph><node id='a'/></graph></graphml>"));
        }

        Assert.Equal("a", GraphMlReader.ReadFile(path).Nodes.Single().Id);
        System.IO.File.Delete(path);
    }

    [Fact]
    public void Links_without_positions_have_the_delay_of_the_settings_when_asked_for()
    {
        var law = new DelayDistribution(new NormalDistribution(3, 1), SimDuration.FromMilliseconds(1));
        var document = Graph(Node("a") + Node("b") + """
            <node id="c"/><edge source="a" target="b"/><edge source="b" target="c"/>
            """);
        var import = Import(document, new() { MissingPosition = MissingPosition.DelayMean, DefaultDelay = law });
        Assert.Equal((1, law), (import.Notes.DefaultedDelays, import.Graph.Links[1].Delay));
        Assert.Equal(5e-6, import.Graph.Links[0].Delay.MeanSeconds, 12);
    }

    [Fact]
    public void A_file_without_positions_gives_one_error_with_a_remedy()
    {
        var document =
            Text("<graphml><graph><node id='a'/><node id='b'/><edge source='a' target='b'/></graph></graphml>");
        foreach (var rule in new[] { MissingPosition.Refuse, MissingPosition.MedianOfNeighbours })
        {
            var error = Assert.Single(
                Assert.Throws<GraphMlException>(() => Import(document, new() { MissingPosition = rule })).Errors);
            Assert.Contains(
                "no node has a position (the attributes Latitude and Longitude, or lat", error,
                StringComparison.Ordinal);
            Assert.Contains("set backbone.missing-position to delay-mean", error, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void A_shared_line_cannot_host_a_MEC_node()
    {
        var graph = Import(Text($"""
            <graphml>{Positions}<key attr.name="hyperedge" for="node" id="h"/><graph>
            <node id="0"><data key="h">1</data></node><node id="1"><data key="h">0</data></node>
            <node id="2"/><node id="3"/>
            <edge source="0" target="1"/><edge source="0" target="2"/><edge source="0" target="3"/></graph></graphml>
            """), new() { MissingPosition = MissingPosition.DelayMean }).Graph;
        foreach (var rule in new[] { SiteRule.First, SiteRule.ByDegree, SiteRule.Random })
        {
            Assert.Equal([1, 2, 3], new MecSites(rule).In(graph, 4, new(1, 0)).Distinct().Order());
        }
    }

    [Theory]
    [InlineData("100", "M", 100e6)]
    [InlineData("2.5", "Gbps", 2.5e9)]
    [InlineData("64", "kbit/s", 64e3)]
    [InlineData("9600", "bps", 9600.0)]
    [InlineData("100", "MB/s", 8e8)]
    [InlineData("100", "MBd", null)]
    [InlineData("100", "Mega", null)]
    [InlineData("100", "", null)]
    public void Units_of_speeds_are_known_or_rejected(string speed, string unit, double? expected)
    {
        var document = Text($"""
            <graphml>{Positions}<graph><node id="a"><data key="lat">1</data><data key="lon">1</data></node>
            <node id="b"><data key="lat">2</data><data key="lon">1</data></node>
            <edge source="a" target="b"><data key="LinkSpeed">{speed}</data>
            <data key="LinkSpeedUnits">{unit}</data></edge></graph>
            </graphml>
            """);
        if (expected is { } rate)
        {
            Assert.Equal(rate, Import(document).Graph.Links[0].RateBitsPerSecond);
        }
        else
        {
            var message = Assert.Throws<GraphMlException>(() => Import(document)).Message;
            Assert.Contains("test.graphml:3: LinkSpeed 100 ", message, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void Each_direction_keeps_its_speed()
    {
        var nodes = Node("a") + Node("b", "1");
        const string There = """<edge directed="true" source="a" target="b"><data key="speed">5</data></edge>""";
        const string Back = """<edge directed="true" source="b" target="a"><data key="speed">7</data></edge>""";
        var link = Assert.Single(Import(Graph(nodes + Back + There)).Graph.Links);
        Assert.Equal((5, 7), (link.GetRate(sender: 0), link.GetRate(sender: 1)));
        Assert.Equal(2, Import(Graph(nodes + There + There)).Graph.Links.Length);
    }
}
