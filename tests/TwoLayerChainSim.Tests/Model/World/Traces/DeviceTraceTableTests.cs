using System.IO.Compression;
using System.Text;
using TwoLayerChainSim.Model.World.Traces;
using TwoLayerChainSim.Scenarios.Files.Traces;

namespace TwoLayerChainSim.Tests.Model.World.Traces;

/// <summary>The forms of a table of traces, and the messages about bad ones.</summary>
public sealed class DeviceTraceTableTests : IDisposable
{
    private const string Rates = "id,time,bandwidth (Mbit/s)\n";

    private readonly TraceFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData(
        "device_id,time (s),uplink (Mbit/s),downlink (Mbit/s),cpu (GHz),available", "a,0,1.5,8,1.8,1",
        "a,60,0,4,1.8,0")]
    [InlineData(
        "My phones", "", "Phone;Time [min];Upload kbit/s;Download kbit/s;CPU MHz;Online", "a;5;1500;8000;1800;yes",
        "a;6;0;4000;;no")]
    [InlineData(
        "client_id;t;ul_mbps;dl_mbps;clock;active", "a;07:00:00;1,5;8;1,8 GHz;TRUE", "a;07:01:00;0;4;1,8 GHz;FALSE")]
    [InlineData(
        "id\ttime_ms\tup (kB/s)\tdown (MB/s)\tcpu_ghz\tis_online", "a\t1700000000000\t187.5\t1\t1.8\t1.0",
        "a\t1700000060000\t0\t0.5\t1.8\t0.0")]
    [InlineData(
        "# log", "id,timestamp,uplink,downlink,cpu,available", "a,2024-01-31 23:59:30,1.5 Mbps,8 Mbps,1.8GHz,1",
        "id,timestamp,uplink,downlink,cpu,available", "a,2024-02-01 00:00:30,0 Mbps,4 Mbps,1.8GHz,0")]
    [InlineData("id,time,up,down,cpu（GHz）,online", ",,Mbit/s,[Mbit/s],,", "a,0 s,1.5,8,1.8,1", "a,1 min,0,4,1.8,0")]
    public void Ordinary_forms_give_the_same_trace(params string[] lines)
    {
        var traces = Read(string.Join('\n', lines));

        var trace = Assert.Single(traces.All);
        Assert.Empty(traces.Report.Ignored);
        Assert.Equal(("a", 120_000_000_000, 1.8e9), (trace.Id, trace.PeriodNanoseconds, trace.CpuHz));
        Assert.Equal((0.75e6, 6e6, 0.5), (trace.Uplink!.Mean, trace.Downlink!.Mean, trace.Online!.Mean));
    }

    [Fact]
    public void The_rows_of_several_devices_may_alternate_and_the_last_row_lasts_as_long_as_the_one_before()
    {
        var traces = Read($"{Rates}a,0,1\nb,0,7\na,1,2\na,4,3");

        Assert.Equal([16e6 / 7, 7e6], traces.All.Select(trace => trace.Uplink!.Mean));
        Assert.Equal(16e6 / 7, traces.Downlinks.Slowest);
    }

    [Fact]
    public void The_summary_leaves_out_offline_times_and_the_frequency_of_the_radio()
    {
        var traces = Read("id,time,bw_mbps,online,frequency (MHz)\na,0,8,1,700\na,1,0,0,3500\nb,0,1,0,700");

        Assert.Equal((8e6, 8e6), (traces.Downlinks.Median, traces.Downlinks.Slowest));
        Assert.Empty(traces.SpeedsHz);
    }

    [Fact]
    public void A_gzipped_file_of_windows_keeps_ids_that_differ_in_an_accent()
    {
        var path = _files.Write("traces.gz", "");
        using (var gzip = new GZipStream(File.Create(path), CompressionLevel.Fastest))
        {
            gzip.Write(Encoding.Latin1.GetBytes("id,cpu (GHz)\r\né,1\r\nè,2\r\n"));
        }

        Assert.Equal(["é", "è"], DeviceTraceTable.ReadFile(path).All.Select(trace => trace.Id));
    }

    [Theory]
    [InlineData("", ":1: found ''; expected a CSV table with headings such as device_id")]
    [InlineData("1,0,5,20", ":1: found '1,0,5,20'")]
    [InlineData(Rates, ":1: there is no row below")]
    [InlineData($"{Rates}a,0,5\na,1,-5", ":3: bandwidth (Mbit/s) is '-5'; allowed: 0 for an outage")]
    [InlineData($"{Rates}a,0,5\na,1,", ":3: bandwidth (Mbit/s) is empty; expected a number, or 0 for an outage")]
    [InlineData($"{Rates}a,0,NaN", ":2: bandwidth (Mbit/s) is 'NaN'")]
    [InlineData($"{Rates}a,0,1e999", ":2: bandwidth (Mbit/s) is '1e999'; allowed")]
    [InlineData($"{Rates}a,0,\"1,500\"", "may separate thousands or decimals")]
    [InlineData($"{Rates}a,0,1,5", ":2: found 4 cells below 3 headings")]
    [InlineData($"{Rates}a,1,5\nb,0,5\na,0,6", ":4: the time of device a is earlier than in line 2; sort")]
    [InlineData($"{Rates}a,1,5\na,0,6", ":3: the time of device a is earlier")]
    [InlineData($"{Rates}a,-1,5", ":2: time is '-1'; times must not be negative")]
    [InlineData($"{Rates}a,noon,5", ":2: time is 'noon'; expected a number")]
    [InlineData($"{Rates}a,1700000000000,5", "check the unit, as in 'time (ms)'")]
    [InlineData($"{Rates}a,0,5\na,2e9,5", ":3: the trace of device a is longer than 30 years")]
    [InlineData($"{Rates},0,5", ":2: id is empty")]
    [InlineData($"{Rates}b,0,1\na,0,0\na,1,0", ":3: bandwidth (Mbit/s) is always 0 for device a")]
    [InlineData("id,up (Mbit/s),down (Mbit/s)\na,1,0", ":2: down (Mbit/s) is always 0")]
    [InlineData("id,bandwidth (Mbit/s)\na,1\na,2", ":3: device a is already in line 2")]
    [InlineData("id,uplink (Mbit/s)\na,1", ":1: found 'uplink (Mbit/s)', but no downlink")]
    [InlineData("id,uplink,downlink\na,1,2", ":2: uplink is '1', without a known unit")]
    [InlineData("id,bandwidth (MHz)\na,1", ":2: bandwidth (MHz) is '1', without a known unit")]
    [InlineData("id,bw_mbps,throughput_kbps\na,1,2", ":1: the columns 'bw_mbps' and 'throughput_kbps'")]
    [InlineData("id,time (weeks),available\na,0,1", ":1: time (weeks) has an unknown unit")]
    [InlineData("id,time,cpu (GHz)\na,0,1\na,1,2", ":3: the cpu of device a differs from that in line 2")]
    [InlineData("id,cpu\na,1.8", ":2: cpu is '1.8', without a known unit")]
    [InlineData("id,available\na,0.8", ":2: available is '0.8'; write 1")]
    [InlineData("id,available\na,0", ":1: no device is ever online")]
    public void A_bad_table_gets_its_line_and_the_way_out(string text, string message) =>
        Assert.Contains(message, Assert.ThrowsAny<FormatException>(() => Read(text)).Message);

    [Fact]
    public void A_workbook_is_refused() =>
        Assert.Contains("save the table as CSV", Assert.Throws<IOException>(() => Read("PK\x03\x04")).Message);

    [Fact]
    public void Too_many_rows_are_refused_before_any_is_parsed()
    {
        var text = $"{Rates}a,0,bad{new string('\n', DeviceTraceTable.MaximumRows + 100)}";

        Assert.Contains("more than 10,000,000 rows", Assert.ThrowsAny<FormatException>(() => Read(text)).Message);
    }

    private DeviceTraces Read(string text) => DeviceTraceTable.ReadFile(_files.Write("traces.csv", text));
}
