using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Grids.Forecasts;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Scenarios.Files.Positions;

/// <summary>Lists of devices in <c>network.device-file</c>, which make cells differ in size.</summary>
public sealed class DeviceListTests : IDisposable
{
    /// <summary>Four sites from south to north, 1.1 km apart.</summary>
    private const string Sites = "lat,lon\n48.00,16\n48.01,16\n48.02,16\n48.03,16";

    /// <summary>Devices for cells of 0, 5, 1 and 0 devices. Two stand exactly at their site.</summary>
    private const string Devices = """
        lat,lon,cpu (MHz),speed
        48.021,16,500,36 km/h
        48.01,16,,0 m/s
        48.01,16,,
        48.0103,16.0002,,
        48.0098,16.0001,,
        48.013,16,,
        """;

    private readonly string _sitePath = Path.GetTempFileName();
    private readonly string _devicePath = Path.GetTempFileName();

    public void Dispose()
    {
        File.Delete(_sitePath);
        File.Delete(_devicePath);
    }

    [Fact]
    public void Each_device_joins_its_nearest_site_and_keeps_its_processor()
    {
        var world = SchemeRuns.World(WriteFiles(Devices));

        Assert.Equal([0, 5, 1, 0], world.Topology.Cells.Select(cell => world.Topology.DevicesOf(cell.Id).Length));
        Assert.Equal(111.2, world.DevicePositions.ToStation(device: 5, cell: 2), tolerance: 0.5);
        Assert.Equal(5e8, world.FrequencyHz(device: 5));
        Assert.InRange(world.FrequencyHz(device: 0), 1e9, 3e9);

        // Radio distances keep their minimums although the positions coincide.
        Assert.Equal(35, world.DevicePositions.ToStation(device: 0, cell: 1));
        Assert.Equal(3, world.DevicePositions.Between(device: 0, other: 1));
    }

    [Fact]
    public void A_device_moves_from_its_position_at_its_own_speed()
    {
        var world =
            SchemeRuns.World([.. WriteFiles(Devices), "movement.model=random-waypoint", "movement.speed-spread=0"]);
        double MeasureFirstSecond(int device) => world.Topology.Devices[device].Position.DistanceMetres(
            world.DevicePositions.At(device, SimTime.Zero + SimDuration.FromSeconds(1)));

        Assert.Equal(10, MeasureFirstSecond(device: 5), precision: 6);
        Assert.Equal(0, MeasureFirstSecond(device: 0));
        Assert.Equal(1.4, MeasureFirstSecond(device: 1), precision: 6);
    }

    [Theory]
    [MemberData(nameof(SchemeRuns.Schemes), MemberType = typeof(SchemeRuns))]
    public void Every_scheme_learns_in_cells_of_different_sizes_including_empty_ones(string scheme)
    {
        var run = SchemeRuns.Run(scheme, [.. WriteFiles(Devices), SchemeRuns.Training]);

        Assert.Equal(2, run.Reports.Count);
        Assert.All(run.Reports, report => Assert.InRange(report.Counts.Aggregated, 1, 6));
        Assert.All(run.Reports, report => Assert.InRange(report.Accuracy!.Value, 0, 1));
    }

    [Theory]
    [InlineData("lat,lon,speed\n48,16,3", ":2: speed is '3', without a known unit")]
    [InlineData("lat,lon,cpu_ghz\n48,16,1800", ":2: cpu_ghz is '1800'; allowed: 1 kHz to 1000 GHz")]
    [InlineData("id,lat,lon\na,48,16\na,48,16\na,48.01,16", ":4: device a is already in line 2")]
    [InlineData("lat,lon\n48,16\n16,48", ":3: this device is 4")]
    [InlineData("x,y\n1,2", ":1: expected a CSV table whose first row names the columns latitude and longitude")]
    public void An_error_names_its_line(string devices, string problem)
    {
        var error = Assert.Throws<InputException>(() => SchemeRuns.World(WriteFiles(devices)));

        Assert.Contains(_devicePath + problem, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Devices_need_sites_with_positions()
    {
        var error =
            Assert.Throws<InputException>(() => SchemeRuns.World([.. WriteFiles(Devices), "backbone.file=none"]));

        Assert.Contains("need cells at real positions", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_concurrent_task_without_devices_is_refused()
    {
        string[] settings = [.. WriteFiles(Devices), "load.tasks=4", "load.task-cells=1"];

        var error = Assert.Throws<InputException>(() => SchemeRuns.World(settings));

        Assert.Contains("task 0 gets no device", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_task_without_devices_is_rejected_in_any_replication_with_random_sites()
    {
        // Only if the two southern sites are drawn does one of them get all devices.
        var files = WriteFiles("lat,lon\n48.008,16\n48.02,16\n48.03,16");
        var scenario = SchemeRuns.Scenario(
            [.. files, "network.mec-nodes=2", "backbone.sites=random", "load.tasks=2", "load.task-cells=1"]);
        var factory = new RunFactory(scenario, data: null);

        var error =
            Assert.Throws<InputException>(() => Enumerable.Range(1, 50).ToList().ForEach(factory.CheckPlacement));

        Assert.Matches(@"random sites of replication [1-9]\d*, task \d gets no device", error.Message);
    }

    [Theory]
    [MemberData(nameof(SchemeRuns.Schemes), MemberType = typeof(SchemeRuns))]
    public void A_concurrent_task_without_devices_does_not_stop_the_clock(string scheme)
    {
        // The change bypasses the validation, and leaves tasks 0 and 3 without devices.
        var factory = new RunFactory(SchemeRuns.Scenario([.. WriteFiles(Devices), $"scheme={scheme}"]), data: null);
        var oneTaskPerCell =
            new RunChange(Episodes: 2, world => world with { Load = world.Load with { Tasks = 4, TaskCells = 1 } });

        var run = SchemeRuns.Execute(factory.Create(replication: 0, change: oneTaskPerCell));

        Assert.Equal(4 * 2, run.Reports.Count);
    }

    [Fact]
    public void The_size_of_the_network_gives_the_total_and_the_range_of_the_cells() => Assert.Equal(
        "4 sites and 6 devices (0 to 5 per site)",
        SizeText.Describe(SchemeRuns.Scenario(WriteFiles(Devices))));

    [Fact]
    public void One_crowded_cell_is_estimated_with_its_own_size()
    {
        var crowd = "lat,lon" + string.Concat(Enumerable.Repeat("\n48.01,16", 200));
        var oneCell = WorkEstimate.EstimateRun(
            SchemeRuns.Scenario("network.mec-nodes=1", "network.devices-per-mec=200"));

        var listed = WorkEstimate.EstimateRun(SchemeRuns.Scenario(WriteFiles(crowd)));

        Assert.InRange(listed.Events / oneCell.Events, 0.99, 1.01);
        Assert.InRange(listed.LocalChainBytes / oneCell.LocalChainBytes, 0.99, 1.01);
    }

    [Fact]
    public void A_distant_device_gets_a_warning()
    {
        var factory = new RunFactory(SchemeRuns.Scenario(WriteFiles("lat,lon\n48,16\n48.05,16")), data: null);

        var warning = Assert.Single(factory.Warnings).ToString();

        Assert.Contains(":3: this device is 2.2 km from the nearest MEC node", warning, StringComparison.Ordinal);
    }

    /// <summary>Writes the two files and returns the settings that use them.</summary>
    private string[] WriteFiles(string devices)
    {
        File.WriteAllText(_sitePath, Sites);
        File.WriteAllText(_devicePath, devices);
        return [$"backbone.file={_sitePath}", $"network.device-file={_devicePath}", "network.mec-nodes=4"];
    }
}
