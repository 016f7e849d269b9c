using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Backbone;
using TwoLayerChainSim.Scenarios.Files.GraphMl;
using TwoLayerChainSim.Scenarios.Files.Latencies;
using TwoLayerChainSim.Scenarios.Files.Movement;
using TwoLayerChainSim.Scenarios.Files.Networks;
using TwoLayerChainSim.Scenarios.Files.Tables;
using TwoLayerChainSim.Scenarios.Files.Traces;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.Scenarios.Files.Tables;

/// <summary>Ordinary files that are easy to misread give their own values, or a message with the cause.</summary>
public sealed class MisreadFilesTests : IDisposable
{
    private const string Log = "time (s),bandwidth (Mbit/s)\n0,5\n1,5";

    private readonly string _folder = Directory.CreateTempSubdirectory().FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("from to rate_mbps delay_ms\nP Q 8 3\nQ R  5")]
    [InlineData("from to rate_mbps delay_ms\nP Q 8 3\nQ R \"\" 5")]
    [InlineData("from to rate_mbps delay_ms\nP  Q  8  3\nQ  R     5")]
    [InlineData("from to  rate_mbps delay_ms\nP    Q   8         3\n\"Q\"  \"R\"           5")]
    [InlineData("from to rate   delay\n        Mbit/s ms\nP    Q  8      3\nQ    R         5")]
    [InlineData("from,to,rate (MB/s),delay_ms\nP,Q,1,3\nQ,R,,5")]
    [InlineData("from,to,rate,delay_ms\nP,Q,1000000 B/s,3\nQ,R,,5")]
    [InlineData("from,to,rate_Mbit_s,delay_ms\n,,Mbps,msec\nP,Q,8,3\nQ,R,,5")]
    [InlineData("from,to,rate_mbps,min,avg,mdev\nP,Q,8,1,5,1\nP,Q,8,1,7,1\nQ,R,,1,10,1\nP,R,,0,0,0")]
    [InlineData("from,to,rate_mbps,rtt_min,rtt_avg_us\nP,Q,8,1,6000\nQ,R,,1,10000")]
    [InlineData("from,to,rate_mbps,delay_ms,avg,mdev\nP,Q,8,3,90,1\nQ,R,,5,90,1")]
    [InlineData("from,to,rate,unit,delay,unit\nP,Q,8000,kbit/s,3,ms\nQ,R,,,0.005,s")]
    [InlineData("from,to,rate_mbps,delay_ms,country\nP,Q,8,3,US\nQ,R,,5,US")]
    [InlineData("day,from,to,rate_mbps,rtt_ms\n1,P,Q,16,6\n2,P,Q,0,0\n1,Q,R,,10")]
    public void Links_have_the_values_of_the_clean_table(string text) =>
        Assert.Equal(ReadLinks("from,to,rate_mbps,delay_ms\nP,Q,8,3\nQ,R,,5"), ReadLinks(text));

    [Theory]
    [InlineData("from to rate_mbps delay_ms\nP Q 8 3\nQ R     5", ":3: found 3 cells for 4 columns")]
    [InlineData("<network xmlns=\"http://sndlib.zib.de/network\"/>", "TopoHub")]
    [InlineData("?SNDlib native format; type: network; version: 1.0\nNODES (", "TopoHub")]
    public void A_refused_network_names_its_cause(string text, string expected) =>
        Assert.Contains(expected, Record.Exception(() => ReadLinks(text))?.Message);

    [Theory]
    [InlineData("from to rate_mbps delay_ms\nP Q 8 3\nQ R 5", ":3: assumed that the last cells are missing")]
    [InlineData("from,to,rate_mbps\n,,KiB/s\nP,Q,8", ":2: ignored the unit KiB/s")]
    [InlineData("from,to,rate_mbps\nP,Q,8\n#1,P,8\n#2,P,8", ":3: skipped this row as a comment, and 1 more")]
    public void A_doubtful_reading_has_a_warning(string text, string expected) =>
        Assert.Contains(expected, Assert.Single(NetworkFile.Read(Write("links", text)).Graph!.Warnings));

    [Theory]
    [InlineData("   A  B  C\nA     10 20\nB  10    30\nC  20 30")]
    [InlineData("   A  B  C\nA  0  10 20\nB     0  30\nC        0")]
    [InlineData("ms A  B  C\nA  0     20\nB  10 0  30\nC     30 0")]
    [InlineData("    A   B   C\nA      10  20\nB          30\nC")]
    [InlineData(" A B C\nA  10 20\nB 10  30\nC 20 30 ")]
    public void A_square_aligned_by_spaces_keeps_its_gaps(string text)
    {
        var table = LatencyTable.Read(text);

        Assert.Equal((20.0, 30.0), (table.GetRoundTripMs(0, 2), table.GetRoundTripMs(1, 2)));
    }

    [Theory]
    [InlineData("bandwidth (Mbit/s)", "kbit/s")]
    [InlineData("bandwidth (MB/s)", "Mb/s")]
    [InlineData("bandwidth_Mbit_s", "kbps")]
    [InlineData("bandwidthMbps", "kB/s")]
    [InlineData("cpu_kHz", "MHz")]
    [InlineData("speed (km/h)", "m/s")]
    public void Two_units_of_one_column_are_refused(string heading, string unit)
    {
        var path = Write("log", $"time (s),available,{heading}\ns,,{unit}\n0,1,50");

        var error = Assert.Throws<TableException>(() => DeviceTraceTable.ReadFile(path));

        Assert.Contains($":2: found the unit {unit} below '{heading}'", error.Message);
    }

    [Theory]
    [InlineData("use\u0301", "us\u00E9")]
    [InlineData("N\u1ED9i", "No\u0302\u0323i")]
    [InlineData("\u0439", "\u0438\u0306")]
    [InlineData("\u1112\u1161\u11AB", "\uD55C")]
    [InlineData("\u30AC", "\u30AB\u3099")]
    public void Two_encodings_are_one_name_in_its_first_spelling(string first, string second)
    {
        string ListRows(string name, int count) => $"x,{name}!\n"
            + string.Concat(Enumerable.Range(0, count).Select(row => $"{row % 7}.5,{(row % 2 == 0 ? "A" : name)}\n"));
        Write("a.csv", ListRows(first, 10));
        Write("b.csv", ListRows(second, 30));
        var pairs = $"from,to,rtt_ms\nA,{first},5\n{second},B,5\n{second},C,5";
        var log = $"id,time,available\n{first},0,1\n{second},0,1";

        Assert.Equal(["A", first], TableReader.Read(_folder, new() { Label = $"{second}!" }).ClassNames.ToArray());
        Assert.Equal(["A", first, "B", "C"], LatencyTable.Read(pairs).Places.ToArray());
        Assert.Equal(["A", "B", "C", first], NetworkFile.Read(Write("n", pairs)).Graph!.Nodes.Select(node => node.Id));
        Assert.Equal(first, Assert.Single(DeviceTraceTable.ReadFile(Write("log", log)).All).Id);
        Assert.Equal(NodeNames.Fold(first), NodeNames.Fold(second));
    }

    [Fact]
    public void Different_accents_are_different_sites() => Assert.Single(ReadLinks("from,to,delay_ms\nLés,Lès,3"));

    [Theory]
    [InlineData("tram_0.5mbps", Log)]
    [InlineData("licence_plate_7.csv", Log)]
    [InlineData("empty.log", "")]
    public void A_skipped_file_is_named(string name, string text)
    {
        Write("bus.csv", Log);
        Write("README.md", "Logs");
        Write(name, text);

        Assert.Contains($"skipped '{name}';", Assert.Single(DeviceTraceTable.ReadFile(_folder).Report.Warnings));
        Assert.Contains($"Not read: '{name}'.", Assert.Single(new TableFiles(_folder).Warnings));
    }

    [Fact]
    public void A_folder_that_is_too_deep_is_named()
    {
        Directory.CreateDirectory(Path.Combine(_folder, "1/2/3/4/5/6/7/8/9"));
        Write("1/2/3/4/5/6/7/8/bus", Log);
        Write("1/2/3/4/5/6/7/8/9/tram", Log);

        var traces = DeviceTraceTable.ReadFile(_folder);

        Assert.Single(traces.All);
        Assert.Contains("skipped '1/2/3/4/5/6/7/8/9'", Assert.Single(traces.Report.Warnings));
    }

    [Theory]
    [InlineData("")]
    [InlineData("time\tbandwidth\n")]
    public void A_missing_unit_shows_the_median_under_each_likely_one(string headings)
    {
        var path = Write("walk", $"{headings}1\t195.0\n2\t800.0\n3\t1587.0");

        var message = Assert.Throws<TableException>(() => DeviceTraceTable.ReadFile(path)).Message;

        Assert.Contains("=bandwidth (Mbit/s)", message);
        Assert.Contains("0.8 Mbit/s if it is kbit/s, 6.4 Mbit/s if it is kB/s, 800 Mbit/s if it is Mbit/s", message);
    }

    [Theory]
    [InlineData("timestamp", "2026-03-01 10:00:00", "2026-03-02 10:00:00", 1)]
    [InlineData("Messung vom", "1.3.2026", "2.3.2026", 1)]
    [InlineData("checked", "1 Mar 2026", "2 Mar 2026", 1)]
    [InlineData("clock", "9:00", "10:00", 1)]
    [InlineData("time (s)", "0", "60", 1)]
    [InlineData("collected_at", "1772359200", "1772445600", 1)]
    [InlineData("polled", "3/1/26", "3/2/26", 1)]
    [InlineData("seconds_since_start", "0", "60", 1)]
    [InlineData("id,created_at,port", "1,2026-03-01,40001", "2,2026-03-02,40002", 1)]
    [InlineData("port,time", "eth0,10:00:00", "eth1,10:00:01", 2)]
    [InlineData("Day", "Mon", "Tue", 1)]
    [InlineData("date", "2026-03-01", "2026-03-01", 2)]
    [InlineData("installed", "2019-03-01", "2024-05-01", 2)]
    [InlineData("port", "0/0/1", "0/0/2", 2)]
    [InlineData("circuit,date", "a,2026-03-01", "b,2026-03-02", 2)]
    public void Rows_of_different_times_measure_one_link(string heading, string first, string second, int links)
    {
        var import = Import($"{heading},from,to,rate_mbps,delay_ms\n{first},P,Q,9,3\n{second},P,Q,7,3");

        Assert.Equal(links == 1 ? [8e6] : [9e6, 7e6], import.Graph.Links.Select(link => link.RateBitsPerSecond));
        Assert.Matches($"lines 2, 3.*{(links == 1 ? "averaged" : "summed")}", Assert.Single(import.Report.Notes));
    }

    [Theory]
    [InlineData("time,rate_mbps 1:00,8 2:00,8 2:00,8 3:00,8", 8e6)]
    [InlineData("time,rate_mbps 1:00,9 1:00,2 2:00,2 2:00,7 3:00,2", 8e6, 2e6)]
    [InlineData("date,rate_mbps 2026-03-01,9 2026-03-01,7 2026-03-02,9 2026-03-02,7", 8e6)]
    [InlineData("day,id,rate_mbps 1,x,9 1,y,2 2,x,7 2,y,2", 8e6, 2e6)]
    [InlineData("time,rate 1:00,0 2:00,10Mbit/s 3:00,20Mbit/s", 10e6)]
    [InlineData("time,rate_mbps 1:00,1 1:00,9 2:00,9 3:00,1 3:00,9", 9e6, 1e6)]
    [InlineData("day,id,rate_mbps 1,x,9 1,y,2 2,x,7", 8e6, 2e6)]
    [InlineData("day,LinkSpeed,LinkSpeedUnits 1,10,M 2,30,M", 20e6)]
    [InlineData("day,LinkSpeed,LinkSpeedUnits 1,,K 2,1,G 3,500,M", 750e6)]
    [InlineData("time,LinkSpeed,LinkSpeedUnits 1:00,1,G 1:00,2,M 2:00,2,M 2:00,3,G", 2e9, 2e6)]
    [InlineData("time,LinkSpeedRaw 1:00,900 1:00,200 2:00,200 2:00,700", 800.0, 200.0)]
    [InlineData("created,capacity_mbps 2019-03-01,8 2023-03-01,2", 8e6, 2e6)]
    public void Dated_links_are_parallel_if_simultaneous_named_or_in_an_inventory(string rows, params double[] rates)
    {
        var import = Import($"from,to,delay_ms,{rows}".Replace(" ", "\nP,Q,3,"));

        Assert.Equal(rates, import.Graph.Links.Select(link => link.RateBitsPerSecond));
    }

    [Fact]
    public void A_link_may_be_measured_on_only_one_day_of_a_log() => Assert.Equal(
        [8e6, 2e6],
        Import("day,from,to,rate_mbps,delay_ms\n1,P,Q,9,3\n1,P,Q,7,3\n1,Q,R,2,3\n2,Q,R,2,3").Graph.Links
            .Select(link => link.RateBitsPerSecond));

    [Theory]
    [InlineData(10)]
    [InlineData(40)]
    [InlineData(300)]
    public void Ids_name_parallel_links_in_a_log_of_any_length(int pairs)
    {
        var rows =
            from day in Enumerable.Range(1, 4)
            from link in Enumerable.Range(0, 2 * pairs)
            select $"\n2026-03-0{day},c{link},hub,s{link / 2},8,3";

        Assert.Equal(2 * pairs, Import($"date,id,from,to,rate_mbps,delay_ms{string.Concat(rows)}").Graph.Links.Length);
    }

    [Theory]
    [InlineData("5.5,Mbits/sec\n500,Kbits/sec", false)]
    [InlineData("5,5;Mbits/sec\n500;Kbits/sec", false)]
    [InlineData("5.5 Mbits/sec\n500 Kbits/sec", false)]
    [InlineData("time,rate,unit\n0,5.5,Mbit/s\n1,500,kbit/s", false)]
    [InlineData("0,5.5,Mbits/sec\n1,500,Kbits/sec", true)]
    [InlineData("time,upload,download,unit\n0,5.5,9,Mbps\n1,500,900,kbps", false)]
    [InlineData("0,5.5,Mbits/sec,0\n1,500,Kbits/sec,0", true)]
    [InlineData("unit,rate,time\nMbit/s,5.5,0\nkbit/s,500,1", false)]
    [InlineData("0,5500 kbit/s\n1,500 kbit/s", true)]
    [InlineData("10:00:00,5.5,LTE\n10:00:01,0.5,LTE", true)]
    public void A_log_is_read_with_the_unit_of_each_row_or_its_hint_works(string text, bool needsHint)
    {
        var path = Write("bus", text);
        var hint = Record.Exception(() => DeviceTraceTable.ReadFile(path))?.Message.Split('"')[1];

        var trace = Assert.Single(DeviceTraceTable.ReadFile(path, new ColumnNames(hint?.Split(',') ?? [])).All);

        Assert.Equal((needsHint, 3e6, 2_000_000_000), (hint is not null, trace.Uplink!.Mean, trace.PeriodNanoseconds));
    }

    [Theory]
    [InlineData("1,9 2,8 4,9 3,7 5,9", "\"1=time (s),2=bandwidth (kbit/s)\"")]
    [InlineData("18.7,Mbits/sec,0 9.1,Mbits/sec,0", "\"1=bandwidth\"")]
    [InlineData("9,4 3,7 8,2 1,5", "")]
    public void A_hint_takes_neither_times_for_rates_nor_rates_for_times(string rows, string hint)
    {
        var path = Write("log", rows.Replace(' ', '\n'));

        var message = Assert.Throws<TableException>(() => DeviceTraceTable.ReadFile(path)).Message;

        Assert.Equal(hint, Regex.Match(message, "\".*\"").Value);
    }

    [Theory]
    [InlineData("n/a,Mbits/sec\n5,Mbits/sec", ":1: bandwidth is 'n/a'")]
    [InlineData("time,rate,unit\n0,n/a,Mbps\n1,5,Mbps", ":2: rate is 'n/a'")]
    public void A_missing_first_rate_is_named(string text, string expected) =>
        Assert.Contains(expected, Record.Exception(() => DeviceTraceTable.ReadFile(Write("log", text)))?.Message);

    [Fact]
    public void Speed_tests_without_ids_are_one_device_each()
    {
        var traces = DeviceTraceTable.ReadFile(Write("tests", "down_Mbps,up_Mbps\n60,7\n80,2"));

        Assert.Equal([7e6, 2e6], traces.All.Select(trace => trace.Uplink!.Mean));
        Assert.Contains("each of the 2 rows is one device", Assert.Single(traces.Report.Warnings));
    }

    [Fact]
    public void Packet_times_ignore_the_columns_of_links_and_need_no_memory_for_outages()
    {
        var path = Write("a.log", "1\n9999999000");
        var before = GC.GetAllocatedBytesForCurrentThread();

        var curve = DeviceTraceTable.ReadFile(path, new ColumnNames(["1=from", "2=to"])).All[0].Uplink!;

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 10_000_000);
        Assert.Equal(12_000, curve.MeanWhilePositive);
        Assert.Equal(24_000 / 9_999_999.0, curve.Mean, precision: 12);
    }

    [Fact]
    public void Two_spellings_of_a_moving_node_have_a_warning()
    {
        var trace = MovementTraceReader.ReadFile(Write("cars", "time,id,x,y\n0,CAR,0,0\n9,car,200,300"));

        Assert.Contains("read 'CAR', 'car' as different nodes", Assert.Single(trace.Report.Warnings));
    }

    [Fact]
    public void Validation_checks_attacks_on_digits_that_it_does_not_generate()
    {
        var result = InProcessCli.RunFull(
            "validate", "feng2022", "--set", "learning.train-samples=200000", "--set", "attacks.target-to=11",
            "--set", "attacks.malicious-fraction=0.2", "--set", "attacks.label-attack=backdoor");

        Assert.Contains("found 11, but the data have 10 classes", result.Error);
    }

    private BackboneImport Import(string text) =>
        BackboneImport.From(NetworkFile.Read(Write("links", text)).Graph!, new BackboneImportOptions());

    private string[] ReadLinks(string text) => [.. Import(text).Graph.Links.Select(link => link.ToString())];

    private string Write(string name, string text)
    {
        var path = Path.Combine(_folder, name);
        File.WriteAllText(path, text);
        return path;
    }
}
