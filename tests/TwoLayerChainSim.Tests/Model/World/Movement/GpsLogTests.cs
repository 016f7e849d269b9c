using TwoLayerChainSim.Model.World.Movement;
using TwoLayerChainSim.Scenarios.Files.Movement;

namespace TwoLayerChainSim.Tests.Model.World.Movement;

/// <summary>The flaws of published GPS logs: repeated and unsorted rows, lost fixes and missing headings.</summary>
public sealed class GpsLogTests : IDisposable
{
    private const string Headings = "id,time,lon,lat\n";
    private const string First = "7,2008-02-02 15:36:08,116.511,39.921\n";
    private const string Second = "7,2008-02-02 15:46:08,116.513,39.925\n";

    private const string GeoLifeHeader =
        "Geolife trajectory\r\nWGS 84\r\nAltitude is in Feet\r\nReserved 3\r\n0,2,255,My Track,0,0,2,8421376\r\n0\r\n";

    private const string GeoLifeTrack = GeoLifeHeader
        + "39.921,116.511,0,492,39480.650093,2008-02-02,15:36:08\r\n"
        + "39.925,116.513,0,492,39480.657037,2008-02-02,15:46:08\r\n";

    private readonly string _path = Path.GetTempFileName();

    public void Dispose() => File.Delete(_path);

    [Theory]
    [InlineData(Headings + First + First + Second + First)]
    [InlineData(Headings + Second + First)]
    [InlineData(Headings + First + "7,2008-02-02 15:36:08,116.5111,39.921\n" + Second)]
    [InlineData(Headings + First + "7,2008-02-02 15:40:00,0.0,0.0\n8,2008-02-02 15:40:00,0,0\n" + Second)]
    [InlineData(Headings + First + "7,2008-02-02 15:40:00,,\n" + Second)]
    [InlineData(Headings + First + "7,2008-02-02 15:40:00,NaN,NaN\n" + Second)]
    [InlineData("user_id,tracked_at,long,lat\n" + First + Second)]
    [InlineData(GeoLifeTrack)]
    [InlineData(First + Second + Second)]
    [InlineData("2008-02-02 15:36:08;7;39,921;116,511;1\n2008-02-02 15:46:08;7;39,925;116,513;0")]
    [InlineData("7\t2008-02-02 15:36:08\t116.511\t39.921\n7\t2008-02-02 15:46:08\t116.513\t39.925")]
    [InlineData("2008-02-02 15:36:08\t7\t39,921\t116,511\r\n2008-02-02 15:46:08\t7\t39,925\t116,513\r\n")]
    [InlineData("\"7\"\t\"2008-02-02 15:36:08\"\t116.511\t39.921\n\"7\"\t\"2008-02-02 15:46:08\"\t116.513\t39.925")]
    public void A_flawed_log_gives_the_path_of_the_clean_one(string text) =>
        Assert.Equal(ReadSinglePath(Headings + First + Second), ReadSinglePath(text));

    [Theory]
    [InlineData(
        Headings + First + "7,2008-02-02 15:36:08,116.6,39.921",
        ":3: this node already has another position at time 2008-02-02 15:36:08; delete one")]
    [InlineData(Headings + "7,23:59:50,16.1,48.1\n7,00:00:10,16.1,48.1", ":3: time 00:00:10 comes after 23:59:50")]
    [InlineData("7,2020-05-06 10:00:00,16.37,48.2", ":1: the table has no headings, and either of 16.37 and 48.2")]
    [InlineData(
        "id,Zeit,lon,lat\n" + First,
        ":1: the columns are id, Zeit, lon, lat; needed are time, id, x and y (or lon and lat); only time is missing, "
            + "so rename its column")]
    [InlineData(GeoLifeHeader + "39.9,116.5,0", ":7: found '39.9,116.5,0'; a row of GeoLife has")]
    public void An_ambiguous_log_gets_its_line_and_a_way_out(string text, string problem) => Assert.StartsWith(
        _path + problem, Assert.Throws<TraceException>(() => ReadSinglePath(text)).Message, StringComparison.Ordinal);

    [Fact]
    public void Concatenated_GeoLife_files_are_nodes_that_begin_together()
    {
        File.WriteAllText(_path, GeoLifeTrack + GeoLifeTrack.Replace("2008", "2009", StringComparison.Ordinal));

        var trace = MovementTraceReader.ReadFile(_path);

        Assert.Equal(trace.Walk(node: 0, area: default), trace.Walk(node: 1, area: default));
    }

    /// <summary>Returns the waypoints of a log that must have exactly one node.</summary>
    private Waypoint[] ReadSinglePath(string text)
    {
        File.WriteAllText(_path, text);
        var trace = MovementTraceReader.ReadFile(_path);
        Assert.Equal(1, trace.Nodes);
        return [.. trace.Walk(node: 0, area: default)];
    }
}
