using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Model.Schemes;
using TwoLayerChainSim.Tests.Studies.Measurements;

namespace TwoLayerChainSim.Tests.Scenarios.Files.Inputs;

/// <summary>Every reader names what it ignored or skipped, and warns only if that may matter.</summary>
public class ReadDiagnosticsTests : ResultScratch
{
    private const string Network = "backbone.file";
    private const string Devices = "network.device-file";
    private const string Trace = "movement.trace-file";
    private const string RoundTrips = "backbone.round-trips";

    /// <summary>The beginning of a network with one link of 111 km, up to the link's attributes.</summary>
    private const string Link =
        "graph [ node [ id 0 lat 48 lon 16 ] node [ id 1 lat 49 lon 16 ]\nedge [ source 0 target 1 ";

    private const string Log = "id,time,lon,lat\n7,0,16.001,48\n7,10,16.002,48\n";

    [Theory]
    [InlineData(Devices, "lat,lon,frequency,city\n48,16,1.8,Graz", "did you mean 'cpu (GHz)'", "'frequency'", "'city'")]
    [InlineData(Devices, "lat,lon,procesor\n48,16,fast", ":1: ignored the column 'procesor'", "'cpu (GHz)'")]
    [InlineData(Devices, "lat,lon,frequency (Hz)\n48,16,1", "'frequency (Hz)'")]
    [InlineData(Devices, "lat,lon,Takt\n48,16,1800", "'Takt'", "devices may have")]
    [InlineData(Devices, "lat,lon,cpu (MHz)\n48,16,1.800", ":2: this cpu has only 1.8 MHz")]
    [InlineData(Devices, "time,lat,lon\n0,48,16\n5,48.001,16", "'time'", Trace)]
    [InlineData(Devices, "bus,lat,lon\na,48,16\na,48.001,16", ":3: bus a has another position in line 2", Trace)]
    [InlineData(Network, "lat,lon,latency\n48,16,5", "'latency'", RoundTrips)]
    [InlineData(Network, Log, "suggests a log", Trace)]
    [InlineData(Network, Link + "delay 5 ] ]", "the link attribute 'delay'", "did you mean 'latency_ms'?")]
    [InlineData(Network, Link + "bandwith_mbps 5 ] ]", "'bandwith_mbps'", "did you mean 'bandwidth_mbps'?")]
    [InlineData(Network, Link + "rate \"5 MBd\" ] ]", "'rate'", "known name and unit")]
    [InlineData(Network, Link + "data [ latency_ms 5 ] ] ]", "'data.latency_ms'")]
    [InlineData(Network, Link + "weight 5 ] ]", "'weight'", "links may have")]
    [InlineData(Network, Link + "dist 20 ] ]", ":2: dist is 20 km for the link 0-1", "111.2 km apart")]
    [InlineData(Network, Link + "length 1 ] ]", ":2: length is 1 for the link 0-1")]
    [InlineData(Network, Link + "dist 111000 ] ]", ":2: dist is 111000 km")]
    [InlineData(Trace, Log + "7,20,0,0\n7,30,,", ":4: skipped this row", "1 more")]
    [InlineData(Trace, Log + "7,20,200,48", ":4: this position cannot be in degrees")]
    [InlineData(Trace, "id,date,time,x,y\n7,mon,0,0,0\n7,mon,5,9,0", "'date'")]
    [InlineData(RoundTrips, "from,to,rtt,bandwidth\na,b,5,100", ":1: ignored the column 'bandwidth'")]
    public void What_may_matter_gets_one_warning(string key, string text, params string[] parts)
    {
        var warning = Assert.Single(Read(key, text), message => !message.IsNote);

        Assert.Equal(key, warning.Key);
        Assert.All(parts, part => Assert.Contains(part, warning.Message, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(Devices, "lat,lon,IP,PostCode\n48,16,10.0.0.7,8010", "the columns 'IP', 'PostCode'")]
    [InlineData(Network, "lat,lon,start time,user id\n48,16,1,a\n49,16,2,a", "the columns 'start time', 'user id'")]
    [InlineData(Network, Link + "dist 150 LinkLabel \"10 Gbit/s\" ] ]", "the link attribute 'LinkLabel'")]
    [InlineData(Network, Link + "length 111000 ecmp [ uni 5 ] ] ]", "the link attribute 'ecmp.uni'")]
    [InlineData(Trace, "id,time,x,y,speed\n7,0,0,0,2\n7,5,9,0,2", "the column 'speed'")]
    [InlineData(RoundTrips, "from,to,min,avg\na,b,4,5", "the column 'min'")]
    public void Descriptions_get_only_a_note(string key, string text, string names)
    {
        var note = Assert.Single(Read(key, text));

        Assert.True(note.IsNote, note.Message);
        Assert.EndsWith($"ignored {names}", note.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Devices, "id,lat,lon,clock (GHz)\na,48,16,2")]
    [InlineData(Network, Link + "latency_ms 5 capacity_gbps 1 ] ]")]
    [InlineData(Trace, Log)]
    public void A_file_that_is_read_completely_gets_no_message(string key, string text) =>
        Assert.Empty(Read(key, text));

    [Fact]
    public void A_log_is_refused_as_a_list_of_devices() => Assert.Contains(
        ":3: taxi_id 1 has another position in line 2",
        Assert.Throws<InputException>(() => Read(Devices, "taxi_id,time,lat,lon\n1,0,48,16\n1,5,48.001,16")).Message,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("run")]
    [InlineData("run", "--dry-run")]
    [InlineData("why", "feng2022")]
    [InlineData("validate", "feng2022")]
    public void A_command_prints_the_warning_once(params string[] command)
    {
        string[] settings =
        [
            .. Write(Network, Link + "delay 5 ] ]"), "learning.mode=timing-only", "episodes=1",
            "attacks.malfunctioning-mec-nodes=0",
        ];
        string[] output = command is ["run"] ? ["--output", $"{Scratch}/out", "--replications", "1"] : [];

        var result =
            InProcessCli.RunReal([.. command, .. output, .. settings.SelectMany(set => new[] { "--set", set })]);

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Single(
            result.Error.Split('\n'), line => line.Contains("warning: backbone.file", StringComparison.Ordinal));
    }

    private ScenarioDiagnostic[] Read(string key, string text) =>
        [.. new RunFactory(SchemeRuns.Scenario(Write(key, text)), data: null).FileWarnings];

    /// <summary>Writes a file, and returns the settings of a scenario that reads it.</summary>
    private string[] Write(string key, string text)
    {
        File.WriteAllText($"{Scratch}/input", text);
        File.WriteAllText($"{Scratch}/site.csv", "lat,lon\n48,16");
        string[] others = key switch
        {
            Devices => [$"{Network}={Scratch}/site.csv"],
            Trace => ["movement.model=trace", "network.devices-per-mec=1"],
            _ => [],
        };
        return [$"{key}={Scratch}/input", "network.mec-nodes=1", .. others];
    }
}
