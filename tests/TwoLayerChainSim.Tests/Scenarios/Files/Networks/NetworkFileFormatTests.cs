using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Files.GraphMl;
using TwoLayerChainSim.Scenarios.Files.Networks;

namespace TwoLayerChainSim.Tests.Scenarios.Files.Networks;

/// <summary>Networks in GML and node-link JSON, and the message for an unknown format.</summary>
public sealed class NetworkFileFormatTests : IDisposable
{
    private readonly string _path = Path.GetTempFileName();

    /// <summary>One network in several dialects: Tromsø and Oslo, with a link of 10 Gbit/s.</summary>
    public static TheoryData<string> Dialects =>
    [
        """
        Creator "Topology Zoo Toolset"
        graph
        [
          # a comment with a " and a ]
          Note "two
          lines [sic]"
          node [ id 0 label "Tromsø" Longitude 18.96 Internal 1 Latitude 69.65 graphics [ x 1.0 y 2.0 ] ]
          node [ id 1 label "Oslo" Longitude 10.75 Latitude 59.91 ]
          edge [ source 0 target 1 id "e0" LinkSpeed "10" LinkSpeedUnits "G" ]
          edge [ source 1 target 1 ]
        ]
        """,
        """
        graph [ directed 1
          node [ id 0 label "Troms&#248;" pos 18.96 pos 69.65 ] node [ id 1 label "Oslo" pos 10.75 pos 59.91 ]
          edge [ source 0 target 1 LinkSpeedRaw 1.E+10 ] edge [ source 1 target 0 LinkSpeedRaw NAN ] ]
        """,
        """
        {"directed": false, "graph": {"stats": {"nodes": 2, "links": 1}},
         "nodes": [{"name": "Troms\u00f8", "pos": [18.96, 69.65], "id": 0},
                   {"name": "Oslo", "pos": [10.75, 59.91], "id": 1, "height": NaN}],
         "edges": [{"dist": 1148.2, "LinkSpeedRaw": 1e10, "ecmp_fwd": {"uni": 1}, "source": 0, "target": 1}]}
        """,
        """
        {"nodes": [{"id": "a", "label": "Tromsø", "lat": 69.65, "lon": 18.96},
                   {"id": "b", "label": "Oslo", "lat": "59.91", "lon": "10.75"}],
         "links": [{"source": 0, "target": 1, "LinkSpeedRaw": 1e10}]}
        """,
    ];

    public void Dispose() => File.Delete(_path);

    [Theory]
    [MemberData(nameof(Dialects))]
    public void Every_dialect_gives_the_same_network(string text)
    {
        var graph = Import(text);

        Assert.Equal(["Tromsø", "Oslo"], graph.Nodes.Select(node => node.Label));
        Assert.Equal([new(69.65, 18.96), new(59.91, 10.75)], graph.Nodes.Select(node => node.Location!.Value));
        Assert.Equal(1e10, Assert.Single(graph.Links).RateBitsPerSecond);
    }

    [Theory]
    [InlineData("""
        {"nodes": [{"id": "R0", "pos": [188, 463]}, {"id": "R1", "pos": [21, 76]}],
         "links": [{"source": "R0", "target": "R1", "dist": 400}]}
        """)]
    [InlineData(
        "graph [ node [ id 0 lon 188 lat 463 ] node [ id 1 lon 21 lat 76 ] edge [ source 0 target 1 dist 400 ] ]")]
    [InlineData("""
        {"nodes": [{"id": 0, "pos": [-170, 10]}, {"id": 1, "pos": [170, 80]}],
         "links": [{"source": 0, "target": 1, "length_km": 400}]}
        """)]
    [InlineData("""
        <graphml><graph><node id="a"/><node id="b"/>
        <edge source="a" target="b"><data key="distance (m)">400 000</data></edge></graph></graphml>
        """)]
    public void A_network_in_a_plane_takes_its_delays_from_the_lengths_of_its_links(string text)
    {
        var graph = Import(text);

        Assert.All(graph.Nodes, node => Assert.Null(node.Location));
        Assert.Equal(0.002, Assert.Single(graph.Links).Delay.MeanSeconds, precision: 9);
    }

    [Theory]
    [InlineData("latency_ms 50 bandwidth_mbps 200")]
    [InlineData("rtt_ms 100 capacityGbps 0.2")]
    [InlineData("delay \"50ms\" bw \"200 Mbit\"")]
    [InlineData("OneWayDelay_us \"50'000\" data_rate_kbit_s \"200 000\"")]
    [InlineData("latency_ms 7 tlc_latency_s 0.05 speed_gbps 7 LinkSpeedRaw 2e8")]
    public void Common_names_give_the_delay_and_the_rate_of_a_link(string attributes)
    {
        var graph = Import($"graph [ node [ id 0 ] node [ id 1 ] edge [ source 0 target 1 {attributes} ] ]");

        Assert.Equal(0.05, graph.Links[0].Delay.MeanSeconds, precision: 9);
        Assert.Equal(2e8, graph.Links[0].RateBitsPerSecond, precision: 3);
    }

    [Theory]
    [InlineData("graph [", "a 1\n", 500_000, "]")]
    [InlineData("{\"nodes\": [", "1,\n", 500_000, "]}")]
    public void The_number_of_elements_is_limited(string start, string element, int count, string end) =>
        Assert.Contains(
            "more than 500000 elements",
            Assert.Throws<GraphMlException>(
                () => Import(start + string.Concat(Enumerable.Repeat(element, count)) + end)).Message,
            StringComparison.Ordinal);

    [Fact]
    public void The_size_of_a_file_is_limited() => Assert.Contains(
        "larger than 16 MB",
        Assert.Throws<IOException>(() => Import("graph [" + new string('\n', 16_000_000))).Message,
        StringComparison.Ordinal);

    [Theory]
    [InlineData(
        "graph [ node [ id 0 ] node [ id 1 ]\n edge [ source 0 target 1 dist \"1,800\" ] ]",
        ":2: dist is '1,800', which is not a number")]
    [InlineData("graph [\n node [ id 0 ]\n node [ id 1", ":3: the file ends before this node does")]
    [InlineData("graph [\n node [ id ] ]", ":2: invalid GML: found ']', expected the value of id")]
    [InlineData("graph [ node [ id 0 ]\n node [ id 0 ] ]", ":2: node 0 is already in line 1")]
    [InlineData("graph [ node [ id 0 ]\n edge [ source 0 target 7 ] ]", ":2: the edge ends at node 7, which does not")]
    [InlineData("{\"nodes\": [{\"id\": 0}],\n\"links\": [{\"source\": 0}]}", ":2: the edge has no target")]
    [InlineData("{\"nodes\": [\n{\"id\" 0}]}", ":2: invalid JSON: ")]
    [InlineData(
        "graph [ node [ id 0 pos 0.1 pos 0.9 ] node [ id 1 pos 0.5 pos 0.2 ] edge [ source 0 target 1 ] ]",
        ":1: no node has a position")]
    public void An_error_names_its_line(string text, string problem) => Assert.StartsWith(
        _path + problem, Assert.Throws<GraphMlException>(() => Import(text)).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("")]
    [InlineData("graph G { a -- b }")]
    [InlineData("town,people\nGraz,300000")]
    [InlineData("<gexf><graph/></gexf>")]
    [InlineData("{\"nodes\": [{\"id\": 0, \"lat\": 1, \"lon\": 2}], \"adjacency\": [[]]}")]
    [InlineData("PK\u0003\u0004\0")]
    public void An_unknown_format_gets_the_list_of_known_ones(string text) => Assert.Contains(
        "the known formats are GraphML, GML, node-link JSON, and a CSV list of sites",
        Assert.Throws<GraphMlException>(() => Import(text)).Message,
        StringComparison.Ordinal);

    [Fact]
    public void A_binary_file_is_said_not_to_be_text() => Assert.Contains(
        "the file is not text",
        Assert.Throws<GraphMlException>(() => Import("\0\0\0")).Message,
        StringComparison.Ordinal);

    private BackboneGraph Import(string text)
    {
        File.WriteAllText(_path, text);
        return BackboneImport.From(NetworkFile.Read(_path).Graph!, new BackboneImportOptions()).Graph;
    }
}
