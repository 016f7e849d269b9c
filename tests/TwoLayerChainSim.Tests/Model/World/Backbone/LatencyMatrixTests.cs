using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Files.Latencies;

namespace TwoLayerChainSim.Tests.Model.World.Backbone;

/// <summary>Round trips between places, and the network that they make.</summary>
public class LatencyMatrixTests
{
    [Theory]
    [InlineData("ms,a,b\na,2,30\nb,50,2", 20)] // the mean of both directions, halved
    [InlineData("ms,a,b\r\na,,30\r\nb,,\r\n", 15)]
    [InlineData("from,to,RTT (s)\na,b,0.03", 15)]
    [InlineData("from,to,rtt_us\na,b,30000", 15)]
    [InlineData("from,to,rtt_min\na,b,30", 15)]
    [InlineData("s,a,b\na,,0.03\nb,,", 15)]
    [InlineData(",a [s],b [s]\na,,0.03\nb,,", 15)]
    [InlineData(",a,b\n,s,s\na,,0.03\nb,,", 15)]
    [InlineData("Round trips in seconds\n,a,b\na,,0.03\nb,,", 15)]
    [InlineData("Round trips in the US\n,a,b\na,,30\nb,,", 15)]
    public void A_message_takes_half_of_the_round_trip(string text, double expected) =>
        Assert.Equal(expected, Ms(LatencyMatrix.Parse(text).Between(["a", "b"], 2, 1e9), 0, 1), 9);

    [Fact]
    public void Nodes_take_the_places_in_turn_and_every_place_gets_a_node()
    {
        var matrix = LatencyMatrix.Parse("ms,a,b,c\na,2,30,8\nb,30,4,8\nc,8,8,6");
        var five = matrix.Between(["b", "a"], 5, 1e9);
        Assert.Equal(["b", "a", "b#2", "a#2", "b#3"], five.Nodes.Select(node => node.Name));
        Assert.Equal((2, 15), (Ms(five, 0, 4), Ms(five, 0, 3)));
        Assert.Equal(3, matrix.Between(["a", "b", "c"], 1, 1e9).Nodes.Length);
    }

    [Fact]
    public void Messages_take_the_direct_link_even_if_a_detour_is_shorter()
    {
        var graph = LatencyMatrix.Parse("ms,a,b,c\na,,90,10\nb,,,10\nc,,,").Between(["a", "b", "c"], 3, 1e9);
        Assert.Single(new BackboneNetwork(new Simulator(), graph, new(1, 0)).Routes.Route(0, 1));
    }

    /// <summary>One table as spreadsheets, R and pandas write it, and as people type it.</summary>
    [Theory]
    // write.csv
    [InlineData(
        "\"\",\"New York\",\"Zürich\",\"c\"\n\"New York\",0,90.5,10\n\"Zürich\",90.5,0,1200\n\"c\",10,1200,0\n")]
    // write.table
    [InlineData("\"New York\" \"Zürich\" \"c\"\n\"New York\" 0 90.5 10\n\"Zürich\" 90.5 0 1200\n\"c\" 10 1200 0\n")]
    // write.csv2
    [InlineData(
        "\"\";\"New York\";\"Zürich\";\"c\"\n\"New York\";NA;90,5;10\n\"Zürich\";90,5;NA;1200\n\"c\";10;1200;NA\n")]
    [InlineData("sep=;\r\n;New York;Zürich;c;;\r\nNew York;0;90,5;10;;\r\nZürich;;0;1.200;;\r\nc;;;0;;\r\n;;;;;\r\n")]
    [InlineData("Round trips\n\nms,New York,Zürich,c\nNew York,0,90.5,10\nc,10,\"1,200\",0\nZürich,90.5,0,\"1,200\"\n")]
    [InlineData("ms\tNew York\tZürich\tc\nNew York\t\t90.5 ms\t10 ms\nZürich\t\t\t1200 ms\n")]
    [InlineData(
        "PING,New York,Zürich,c,Remarks\n,ms,ms,ms,\nNEW YORK,0,90.5,10,checked\nZürich,90.5,0,1200,\nc,10,1200,0,")]
    [InlineData("ms;to;from\n90,5;Zürich;New York\n1200;c;Zürich\n10;c;New York\n")]
    [InlineData("from,to,ms\nNew York,Zürich,90.5\nc,Zürich,1200\nNew York,c,10\n")]
    [InlineData("from,to,ms\nNew\u00a0York,Zürich\u00a0,90.5\nc,Zürich,1\u00a0200\nNew York,c,10\n")]
    public void Common_table_formats_are_read(string text)
    {
        var graph = LatencyMatrix.Parse(text).Between(["New York", "Zürich", "c"], 3, 1e9);
        Assert.Equal((45.25, 600, 5), (Ms(graph, 0, 1), Ms(graph, 1, 2), Ms(graph, 0, 2)));
    }

    [Theory]
    [InlineData("", "1: ")]
    [InlineData("ms,a,a\na,,1\na,,", "1: expected each name once")]
    [InlineData("ms,a,b\nc,,1\nb,,", "2: expected the name of a place above the columns, found 'c'")]
    [InlineData("ms,a,b\na,,1\na,,", "3: expected each name once; a is in line 2 too")]
    [InlineData("ms,a,b\na,,1,4\nb,", "2: expected 2 round trips")]
    [InlineData("ms,a,b\na,,-1\nb,,", "2: expected 0 to 1000000 ms, found '-1'")]
    [InlineData("ms,a,b\na,,0.03 s\nb,,", "2: expected 0 to 1000000 ms, found '0.03 s'")]
    [InlineData("ms,a,b\na,,\"1,234\"\nb,,", "2: expected a number without thousands separators, found '1,234'")]
    [InlineData("ms,a,b\na,,\nb,,", "3: expected a round trip from b to a")]
    [InlineData(
        "ms,a,b\n# a comment\n#REF!,,1\nb,1,", "3: expected the name of a place above the columns, found '#REF!'")]
    [InlineData("ms,from,to\n3,a,b\n#REF!,b,a\n4,a,c", "3: expected 0 to 1000000 ms, found '#REF!'")]
    [InlineData("from,ms,to\na,3,b\nb,about 3,a\na,4,c", "3: expected 0 to 1000000 ms, found 'about 3'")]
    [InlineData("from,to,ms\na,b,3\na,c,4", "3: expected a round trip from c to b")]
    [InlineData(",a (s),b (ms)\na,,1\nb,,", "1: expected one unit for all round trips")]
    [InlineData("from,to,ms\na,b,3\na,c,4\nTotal,,7", "4: expected two places and their round trip")]
    public void A_malformed_table_is_rejected_with_its_line(string text, string message) => Assert.StartsWith(
        message, Assert.Throws<FormatException>(() => LatencyMatrix.Parse(text)).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("from,to,ms\na,b,3\na,c,4\nb,c,5")]
    [InlineData("ms,to,from\n3,b,a\n4,c,a\n5,c,b")]
    [InlineData("Destination,Source,ms\nb,a,3\nc,a,4\nc,b,5")]
    public void The_order_of_the_columns_does_not_change_that_of_the_places(string text) =>
        Assert.Equal("a b c", string.Join(' ', LatencyMatrix.Parse(text).Places));

    private static double Ms(BackboneGraph graph, int from, int to) =>
        graph.Links.Single(link => (link.From, link.To) == (from, to)).Delay.MeanSeconds * 1e3;
}
