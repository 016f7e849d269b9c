using System.Text;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Files.GraphMl;
using TwoLayerChainSim.Scenarios.Files.Networks;
using TwoLayerChainSim.Scenarios.Files.Tables;

namespace TwoLayerChainSim.Tests.Scenarios.Files.Networks;

/// <summary>Tables of links in <c>backbone.file</c>.</summary>
public sealed class LinkTableTests : IDisposable
{
    private const string Plain = "from,to,rate (Mbit/s),delay (ms)\nGraz,Linz,1000,2.5\nLinz,Wels,50,1";

    private readonly string _path = Path.GetTempFileName();

    public void Dispose() => File.Delete(_path);

    [Theory]
    [InlineData(Plain)]
    [InlineData("Links, May\nSite A;Site B;Bandwidth [Gbps];Latency/ms\r\nWels;Linz;0,05;1\r\nGraz;Linz;1;2,5\r\n;;;")]
    [InlineData("node1\tnode2\tcapacity\trtt\nGraz\tLinz\t1 Gbit/s\t5 ms\nLinz\tWels\t50 Mbps\t2000 us")]
    [InlineData("a b bw_mbps length_km\nGraz Linz 1000 500\nLinz Wels 50 200")]
    [InlineData("A-End,Z-End,RATE,DELAY\n,,MBIT/S,ms\nGraz,Linz,\"1,000\",2.5\nLinz,Wels,50,1\nTotal,,1050,3.5")]
    [InlineData("source,target,bw_mbps,delay_ms\nGraz,Linz,1000,2\nLinz,Graz,,3\nlinz,Wels,50,1\nWels,Wels,1,1")]
    [InlineData("""
        {"nodes": [{"id": "Wels"}, {"id": "Linz"}, {"id": "Graz"}],
         "links": [{"source": "Graz", "target": "Linz", "rate (Mbit/s)": 1000, "delay (ms)": 2.5},
                   {"source": "Linz", "target": "Wels", "rate (Mbit/s)": 50, "delay (ms)": 1}]}
        """)]
    public void Every_layout_gives_the_same_network(string text) =>
        Assert.Equal(["Graz-Linz 1000 Mbit/s 2.5 ms", "Linz-Wels 50 Mbit/s 1 ms"], ListLinks(Import(text).Graph));

    [Fact]
    public void A_table_may_be_saved_as_UTF_16()
    {
        File.WriteAllText(_path, Plain.Replace("Wels", "Wörgl", StringComparison.Ordinal), Encoding.Unicode);

        Assert.Equal(["Graz", "Linz", "Wörgl"], NetworkFile.Read(_path).Graph!.Nodes.Select(node => node.Id));
    }

    [Theory]
    [InlineData("Cádiz", "ca\u0301diz.", 3)]
    [InlineData("12", "1.2e+01", 3)]
    [InlineData("Münster", "Munster", 4)]
    public void Two_ways_to_type_a_name_are_one_site(string one, string other, int sites)
    {
        File.WriteAllText(_path, $"from,to\nA,{one}\n{other},B");

        Assert.Equal(sites, NetworkFile.Read(_path).Graph!.Nodes.Length);
    }

    [Fact]
    public void Rows_in_the_same_direction_are_parallel_links() => Assert.Equal(
        ["Graz-Linz 10 Mbit/s 1 ms", "Graz-Linz 1000 Mbit/s 2.5 ms", "Linz-Wels 50 Mbit/s 1 ms"],
        ListLinks(Import($"{Plain}\nGraz,Linz,10,1").Graph));

    [Theory]
    [InlineData("src_id;src_name;src_lat;src_lon;dst_id;dst_name;dst_lat;dst_lon")]
    [InlineData("from;from name;Latitude;Longitude;to;to name;Latitude;Longitude")]
    [InlineData("node 1;name 1;lat1;lon1;node 2;name 2;lat2;lon2")]
    public void The_ends_may_have_labels_and_positions(string headings)
    {
        var graph = Import($"{headings}\n7;Graz;47,0;15,5;12;Linz;48;15,5").Graph;

        Assert.Equal(("Graz", new GeoLocation(47, 15.5)), (graph.Names[0], graph.Nodes[0].Location!.Value));

        // A degree of latitude is 111.2 km, and light in fibre takes 5 µs for each.
        Assert.Equal(556e-6, Assert.Single(graph.Links).Delay.MeanSeconds, tolerance: 1e-6);
    }

    [Fact]
    public void The_order_of_the_rows_does_not_choose_among_equal_parts()
    {
        string[] rows = ["C,D,1", "A,B,1"];
        var options = new BackboneImportOptions { LargestComponent = true };

        Assert.Equal(
            ListLinks(Import($"from,to,delay_ms\n{rows[0]}\n{rows[1]}", options).Graph),
            ListLinks(Import($"from,to,delay_ms\n{rows[1]}\n{rows[0]}", options).Graph));
    }

    [Theory]
    [InlineData("name,lat,lon,from,to\nRoof,48.2,16.3,2019,2021\nMast,48.3,16.4,2021,2024")]
    [InlineData("lat,lon,zone,grade\n1,2,A,B\n48.3,16.4,B,A")]
    [InlineData("Sites from 2019 to 2024\nlat,lon\n48.2,16.3\n48.3,16.4")]
    public void A_list_of_sites_is_no_table_of_links(string text)
    {
        File.WriteAllText(_path, text);

        Assert.Equal(2, NetworkFile.Read(_path).Sites!.Unlinked.Nodes.Length);
    }

    [Theory]
    [InlineData($"{Plain}\nWels,,5,1", ":4: the column 'to' names no site")]
    [InlineData($"{Plain}\n#REF!,Graz,5,1", ":4: the column 'from' names no site")]
    [InlineData($"{Plain}\nWels,Graz,5,1,5", ":4: found 5 cells below 4 headings")]
    [InlineData($"{Plain}\nWels,Graz,fast,1", ":4: rate (Mbit/s) is 'fast'")]
    [InlineData($"{Plain}\nWels,Graz,5,", ":4: 1 of 3 links have no delay; give them a column 'delay (ms)'")]
    [InlineData("a;b;bw_mbps;delay_ms\nA;B;1.800;1\nB;C;950;1", ":2: bw_mbps is '1.800': its point may separate")]
    [InlineData("a,b,lat a,lon a,lat b,lon b\nA,B,1,2,3,4\nB,C,5,4,7,8", ":3: the latitude of B is '5', but '3'")]
    [InlineData("from,to", ":1: no row below these headings")]
    public void An_error_names_its_line_and_cause(string text, string message) =>
        Assert.Contains(message, Assert.Throws<GraphMlException>(() => Import(text)).Message, StringComparison.Ordinal);

    [Fact]
    public void Skipped_rows_and_unused_columns_are_reported()
    {
        var report = Import("from,to,delay_ms,cost\nA,B,1,70\nSurvey of May").Report;

        Assert.Equal("cost", Assert.Single(report.Ignored).Name);
        Assert.Contains(":3: skipped this row", Assert.Single(report.Warnings), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("rate (Mbit/s),rtt (ms)", "1000,10", "200,30")]
    [InlineData("rate,rtt", "1 Gbit/s,10 ms", "200 Mbit/s,0.03 s")]
    [InlineData("rate (Mbit/s),rtt (ms)", "1 Gbit/s,10", "200,0.03 s")]
    public void Repeated_measurements_between_regions_are_averaged(string headings, string first, string second)
    {
        var link = Assert.Single(Import($"src_region,dst_region,{headings}\na,b,{first}\na,b,{second}").Graph.Links);

        Assert.Equal(600e6, link.RateBitsPerSecond);
        Assert.Equal(0.01, link.Delay.MeanSeconds, precision: 9);
    }

    [Fact]
    public void A_square_of_round_trips_has_a_link_for_each_measured_pair()
    {
        var links = Import(",north,south,east\nnorth,0,80,\nsouth,80,0,20\neast,,20,0").Graph.Links;

        Assert.Equal([0.01, 0.04], links.Select(link => Math.Round(link.Delay.MeanSeconds, digits: 9)).Order());
    }

    [Fact]
    public void A_table_beyond_the_limit_is_refused()
    {
        var rows = Enumerable.Range(0, LinkTable.MaximumLinks + 1).Select(site => $"{site},{site + 1}");

        var error = Assert.Throws<TableException>(() => Import($"from,to\n{string.Join('\n', rows)}"));

        Assert.Contains("more than 100,000 rows of links", error.Message, StringComparison.Ordinal);
    }

    private static string[] ListLinks(BackboneGraph graph) =>
    [
        .. graph.Links.Select(link => $"{graph.Names[link.From]}-{graph.Names[link.To]} "
            + $"{link.RateBitsPerSecond / 1e6:G6} Mbit/s {link.Delay.MeanSeconds * 1e3:G6} ms"),
    ];

    private BackboneImport Import(string text, BackboneImportOptions? options = null)
    {
        File.WriteAllText(_path, text);
        return BackboneImport.From(NetworkFile.Read(_path).Graph!, options ?? new());
    }
}
