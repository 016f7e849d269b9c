using TwoLayerChainSim.Model.World.Traces;
using TwoLayerChainSim.Scenarios.Files.Tables;
using TwoLayerChainSim.Scenarios.Files.Traces;

namespace TwoLayerChainSim.Tests.Model.World.Traces;

/// <summary>The forms in which measurements of phones are published.</summary>
public sealed class PublishedTraceTests : IDisposable
{
    private const string Log = "time (s),bandwidth (Mbit/s)\n";

    private readonly TraceFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Fact]
    public void A_log_without_ids_is_one_trace_whose_repeated_seconds_are_averaged()
    {
        var trace = Assert.Single(Read($"{Log}0,2\n1,2\n1,6\n2,9").All);

        Assert.Equal(("log", 3_000_000_000, 5e6), (trace.Id, trace.PeriodNanoseconds, trace.Downlink!.Mean));
    }

    [Fact]
    public void A_folder_has_one_trace_for_each_log()
    {
        _files.Write("README.md", "Logs of May");
        _files.Write("b.csv", $"{Log}0,7");
        var folder = Path.GetDirectoryName(_files.Write("a.txt", $"{Log}0,3"))!;

        Assert.Equal(
            [("a", 3e6), ("b", 7e6)],
            DeviceTraceTable.ReadFile(folder).All.Select(trace => (trace.Id, trace.Uplink!.Mean)));
    }

    [Fact]
    public void A_pair_of_packet_times_gives_the_rates_of_both_directions()
    {
        // One packet of 1,500 bytes per millisecond is 12 Mbit/s.
        _files.Write("lte.down", string.Join('\n', Enumerable.Range(1, 3000)));
        var up = _files.Write("lte.up", string.Join('\n', Enumerable.Range(1, 500).Select(packet => 4 * packet)));

        var trace = Assert.Single(DeviceTraceTable.ReadFile(Path.GetDirectoryName(up)!).All);

        Assert.Equal((3e6, 12e6), (trace.Uplink!.Mean, trace.Downlink!.Mean));
    }

    [Theory]
    [InlineData("0 1000\n2000 3000", "1=time (ms),2=bandwidth (kbit/s)")]
    [InlineData("t,communication\n0,1000\n2,3000", "communication=bandwidth (kbit/s)")]
    [InlineData(
        "Timestamp,DL_bitrate,UL_bitrate\n2019.12.16_13.40.04,1000,8\n2019.12.16_13.40.06,3000,8",
        "UL_bitrate=uplink (kbit/s),DL_bitrate=downlink (kbit/s)")]
    public void The_option_that_a_refusal_shows_makes_the_log_readable(string text, string items)
    {
        Assert.Contains($"--columns \"{items}\"", Assert.Throws<TableException>(() => Read(text)).Message);

        var trace = Assert.Single(Read(text, items.Split(',')).All);

        Assert.Equal((4_000_000_000, 2e6), (trace.PeriodNanoseconds, trace.Downlink!.Mean));
    }

    [Fact]
    public void The_day_numbers_of_a_spreadsheet_need_their_unit()
    {
        const string Text = "id,Timestamp,bandwidth (Mbit/s)\na,45322.25,1\na,45322.5,2";

        Assert.Contains("looks like days", Assert.Throws<TableException>(() => Read(Text)).Message);
        Assert.Equal(12 * 3600e9, Read(Text, "Timestamp=time (d)").All[0].PeriodNanoseconds);
    }

    [Theory]
    [InlineData("Anna,0,1\nanna,1,2", 1)]
    [InlineData("K,0,1\nK,1,1\nk,0,2\nk,1,2", 2)]
    public void Ids_in_two_spellings_are_one_device_if_their_times_continue(string rows, int devices) =>
        Assert.Equal(devices, Read($"id,{Log}{rows}").All.Length);

    private DeviceTraces Read(string text, params string[] columns) =>
        DeviceTraceTable.ReadFile(_files.Write("log.csv", text), new ColumnNames(columns));
}
