using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Tests.Laws;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Scenarios.Files.Inputs;

/// <summary>The ids of a movement trace name the devices or sites of the other files.</summary>
/// <remarks>Ship number k sails north at k m/s, and has a processor of k GHz.</remarks>
public class NamedMovementTests
{
    private const double MetresPerDegree = 111_195;

    private static readonly string[] Ships = ["Ada", "Berta", "Clara", "Dora"];

    /// <summary>The ids in the trace, each recorded longer than the next. No other file has the first.</summary>
    private static readonly string[] Recorded = ["Emma", "Clara", "Ada", "Dora", "Berta"];

    [Theory]
    [InlineData("device-table", "csv")]
    [InlineData("device-table", "sumo")]
    [InlineData("device-table two-devices", "csv")]
    [InlineData("device-table sybils", "csv")]
    [InlineData("site-table", "csv")]
    [InlineData("site-table site-list", "csv")]
    [InlineData("site-list", "sumo")]
    [InlineData("site-list random-sites", "csv")]
    [InlineData("device-list", "csv")]
    [InlineData("device-table device-list", "sumo")]
    public void Each_device_follows_the_path_of_its_name(string files, string format)
    {
        var scenario = Read(files, format, id => id.ToUpperInvariant());

        foreach (var world in Enumerable.Range(0, 3).Select(replication => CreateWorld(scenario, replication)))
        {
            var devices = Enumerable.Range(0, world.Topology.Devices.Length);
            Assert.Equal(ListNames(world).Select(GetNumber), devices.Select(device => MeasureSpeed(world, device)));
        }

        Assert.DoesNotContain(ListWarnings(scenario), warning => warning.Contains("only in"));
    }

    [Fact]
    public void A_device_replays_the_measurements_of_the_node_that_it_follows()
    {
        var world = CreateWorld(Read("traces", "csv"), replication: 0);

        Assert.Equal([5, 3, 1, 4], Enumerable.Range(0, 4).Select(device => MeasureSpeed(world, device)));
        Assert.Equal([5e9, 3e9, 1e9, 4e9], Enumerable.Range(0, 4).Select(world.FrequencyHz));
    }

    [Theory]
    [InlineData("device-table")]
    [InlineData("site-table")]
    [InlineData("site-list")]
    [InlineData("device-list")]
    [InlineData("traces")]
    public void Names_that_match_only_in_part_are_refused_with_both_lists(string files)
    {
        var error = Refuse(Read(files, "csv", id => id == "Ada" ? "Ida" : id));

        Assert.All(["only in part", "'Ada'", "'Ida'", "'Dora'"], text => Assert.Contains(text, error));
    }

    [Fact]
    public void Without_common_names_the_longest_records_are_followed_with_a_warning()
    {
        var scenario = Read("device-table", "csv", id => $"x{id}");

        var world = CreateWorld(scenario, replication: 0);
        Assert.Equal([5, 3, 1, 4], Enumerable.Range(0, 4).Select(device => MeasureSpeed(world, device)));
        Assert.Contains(ListWarnings(scenario), warning => warning.Contains("no name matches"));
    }

    [Fact]
    public void Listed_devices_cannot_follow_the_paths_of_others() =>
        Assert.Contains("no name matches", Refuse(Read("device-list", "csv", id => $"x{id}")));

    [Fact]
    public void A_trace_that_names_only_a_node_without_a_site_is_refused() => Assert.Contains(
        "no name matches", Refuse(Read("site-list first-site", "csv", id => id == "Ada" ? "Ida" : id)));

    private static int GetNumber(string ship) => ship[0] - 'A' + 1;

    private static SimulatedWorld CreateWorld(ResolvedScenario scenario, int replication) =>
        new(RunFactory.LoadWorld(scenario), new Simulator(), new RandomStreams(scenario.Seed, replication));

    private static string Refuse(ResolvedScenario scenario) =>
        Assert.Throws<InputException>(() => RunFactory.LoadWorld(scenario)).Message;

    private static IEnumerable<string> ListWarnings(ResolvedScenario scenario) =>
        new RunFactory(scenario, data: null).FileWarnings.Select(warning => warning.Problem);

    private static int MeasureSpeed(SimulatedWorld world, int device)
    {
        var start = world.DevicePositions.At(device, default);
        var end = world.DevicePositions.At(device, default(SimTime) + SimDuration.FromSeconds(1));
        return (int)Math.Round(start.DistanceMetres(end));
    }

    /// <summary>Returns each device's name, or else that of its site.</summary>
    private static IEnumerable<string> ListNames(SimulatedWorld world)
    {
        var ofTable = TableOwners.NameDevices(world.Options, world.Topology, world.Streams);
        string NameSite(int cell) => world.Options.HasSitesOfTable
            ? world.Options.Learning.Table!.Sites[world.TablePlaces[cell]].Name
            : world.Topology.Backbone.Names[world.BackboneNode(cell)];
        return world.Topology.Devices.Select(
            device => ofTable.ElementAtOrDefault(device.Id) ?? device.Listed?.Id ?? NameSite(device.Cell));
    }

    private static ResolvedScenario Read(string files, string format, Func<string, string>? rename = null)
    {
        var fixes =
            from ship in Recorded.Index()
            from seconds in new[] { 0, 10 - ship.Index }
            let latitude = 48 + (seconds * GetNumber(ship.Item) / MetresPerDegree)
            select (Id: rename?.Invoke(ship.Item) ?? ship.Item, Seconds: seconds, Latitude: latitude);
        var steps = fixes.Select(fix =>
            $"<timestep time='{fix.Seconds}'><vehicle id='{fix.Id}' x='14' y='{fix.Latitude}'/></timestep>");
        var trace = format == "sumo"
            ? Write("<fcd-export>", steps.Append("</fcd-export>"))
            : Write("time,id,lon,lat", fixes.Select(fix => $"{fix.Seconds},{fix.Id},14,{fix.Latitude}"));
        return SchemeRuns.Scenario(
        [
            "scheme=flchain", "learning.mode=timing-only", "network.mec-nodes=4", "network.devices-per-mec=1",
            "movement.model=trace", $"movement.trace-file={trace}", .. files.Split(' ').SelectMany(ListSettings),
        ]);
    }

    private static string[] ListSettings(string file)
    {
        static string WritePlaces(string heading, IEnumerable<string> names) =>
            Write($"{heading},lat,lon", names.Select((name, index) => $"{name},{48 + (0.002 * index)},14"));
        var rows = Ships.SelectMany(_ => Enumerable.Range(0, 20), (ship, row) => $"{ship},{row * 7 % 13},{row % 2}");
        string[] table =
            ["learning.data=idx", $"learning.data-directory={Write("ship,load,fault", rows)}", "learning.label=fault"];
        var speeds = Recorded.Order().Select(ship => $"{ship},{GetNumber(ship)}");
        return file switch
        {
            "device-table" => [.. table, "learning.device-column=ship"],
            "site-table" => [.. table, "learning.site-column=ship", "network.devices-per-mec=2"],
            "site-list" => [$"backbone.file={WritePlaces("name", Ships)}", "network.devices-per-mec=2"],
            "device-list" =>
            [
                $"backbone.file={WritePlaces("name", ["m1", "m2", "m3", "m4"])}",
                $"network.device-file={WritePlaces("device_id", Ships.Reverse())}",
            ],
            "traces" => [$"devices.trace-file={Write("device_id,cpu (GHz)", speeds)}"],
            "two-devices" => ["network.mec-nodes=2"],
            "first-site" => ["network.mec-nodes=1", "backbone.sites=first", "attacks.malfunctioning-mec-nodes=0"],
            "random-sites" => ["network.mec-nodes=2", "backbone.sites=random"],
            "sybils" => ["attacks.malicious-fraction=0.5", "attacks.sybil-identities=2"],
            _ => throw new ArgumentException(file),
        };
    }

    private static string Write(string headings, IEnumerable<string> rows) =>
        InputTables.Write(headings, rows).Replace('~', ' ');
}
