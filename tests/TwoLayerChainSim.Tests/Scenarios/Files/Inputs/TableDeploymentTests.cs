using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Tests.Laws;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Scenarios.Files.Inputs;

/// <summary>A table of 7 machines in 4 towns, in deployments that have other sizes or list their devices.</summary>
public sealed class TableDeploymentTests
{
    private static readonly string[] Towns = ["Wels", "Steyr", "Linz", "Graz"];

    private static readonly string[] Machines =
        ["Wels-0", "Steyr-0", "Steyr-1", "Steyr-2", "Linz-0", "Linz-1", "Graz-0"];

    private static readonly string[] Rows =
    [
        "learning.data=idx", "learning.label=fault",
        "learning.data-directory=" + Write(
            "town,machine,load,fault",
            from machine in Machines
            from row in Enumerable.Range(0, 20)
            select $"{GetTown(machine)},{machine},{row * 7 % 13},{row % 2}"),
    ];

    private static readonly string[] SiteTable = [.. Rows, "learning.site-column=town"];

    private static readonly string[] Table = [.. SiteTable, "learning.device-column=machine"];

    private static readonly string Links = "backbone.file=" + Write(
        "source,target,delay (ms)",
        ["Wien,Bregenz,8", "Wien,Villach,6", "Wien,Graz,2", "Graz,Linz,3", "Linz,Wels,1", "Linz,Steyr,1"]);

    private static readonly string Sites = "backbone.file=" + Write(
        "name,latitude,longitude", Towns.Reverse().Select(town => $"{town},{Locate(town)}"));

    [Theory]
    [InlineData(7)]
    [InlineData(7, "total-devices=7")]
    [InlineData(7, "network.devices-per-mec=2")]
    [InlineData(6, "total-devices=6")]
    [InlineData(8, "total-devices=8")]
    [InlineData(8, "plan.devices=8")]
    [InlineData(8, "plan.devices=8", "network.devices-per-mec=2")]
    public void A_total_overrules_the_table(int devices, params string[] size) =>
        Assert.Equal(devices, Read([.. Table, .. size]).Settings.World.DeviceCount);

    /// <summary>The towns have 1, 3, 2 and 1 machines.</summary>
    [Theory]
    [InlineData("total-devices=4", 1, 1, 1, 1)]
    [InlineData("total-devices=5", 1, 2, 1, 1)]
    [InlineData("total-devices=8", 1, 4, 2, 1)]
    [InlineData("total-devices=21", 3, 9, 6, 3)]
    [InlineData("network.devices-per-mec=7", 4, 12, 8, 4)]
    public void Another_total_keeps_the_proportions_of_the_sites(string size, params int[] devices)
    {
        var nodes = ListNodes(CreateWorld([.. Table, Links, size])).ToList();

        Assert.Equal(devices, Towns.Select(town => nodes.Count(node => node == town)));
    }

    [Theory]
    [InlineData(14, 2, 6, 4, 2)]
    [InlineData(9, 2, 3, 2, 2)]
    public void Tasks_at_all_sites_keep_the_proportions_too(int total, params int[] devices)
    {
        var world = CreateWorld([.. Table, Links, $"total-devices={total}", "load.tasks=2", "load.task-cells=0"]);

        Assert.Equal(devices, Towns.Select(town => ListNodes(world).Count(node => node == town)));
    }

    [Fact]
    public void Several_tasks_have_just_the_devices_of_the_table() => Assert.Equal(
        ListNodes(CreateWorld([.. Table, Links])).Count(),
        ListNodes(CreateWorld([.. Table, Links, "load.tasks=3", "load.task-cells=2"])).Count());

    [Fact]
    public void A_search_for_more_devices_limits_the_voters_of_the_fullest_site()
    {
        var scenario = Read([.. Table, "total-devices=140"]);

        var most = new LeverCatalog(scenario).CreateMoreDevices().Steps[0];

        Assert.InRange(scenario.Changed(most.Changes).Settings.World.MostDevicesPerMec, 80, 100);
    }

    [Fact]
    public void Sampling_has_a_step_for_each_size_of_the_fullest_site()
    {
        var steps = new LeverCatalog(Read(Table)).ListRemedies().Single(lever => lever.Name == "sampling").Steps;

        Assert.Equal(["sample-0.6", "sample-0.5", "sample-0.3"], steps.Select(step => step.Name));
    }

    [Fact]
    public void A_total_with_the_share_of_the_table_is_another_run() =>
        Assert.NotEqual(Read(Table).ConfigHash, Read([.. Table, "total-devices=8"]).ConfigHash);

    [Theory]
    [InlineData(4)]
    [InlineData(7)]
    [InlineData(8)]
    [InlineData(21)]
    [InlineData(21, "load.tasks=2", "load.task-cells=4")]
    [InlineData(21, "backbone.sites=random")]
    public void Each_site_keeps_its_node_and_its_machines(int devices, params string[] more)
    {
        var world = CreateWorld([.. Table, Links, $"total-devices={devices}", .. more]);

        Assert.Equal(devices, world.Topology.Devices.Length);
        Assert.Equal(Towns.Order(), ListNodes(world).Distinct().Order());
        Assert.Equal(ListNodes(world), SampleDivision.NameDevices(world).Select(GetTown));
    }

    [Fact]
    public void Devices_that_stand_for_sites_keep_their_nodes()
    {
        var world = CreateWorld(
            [.. Rows, "learning.device-column=town", Links, "total-devices=10"]);

        Assert.Equal(ListNodes(world), SampleDivision.NameDevices(world));
    }

    [Theory]
    [InlineData("the table names 7 devices, but the scenario has 8", "total-devices=8")]
    [InlineData("it names 4 sites, but the scenario has 5", "network.mec-nodes=5")]
    [InlineData("one task, but the scenario has 2", "load.tasks=2", "load.task-cells=2", "total-devices=7")]
    [InlineData("found 7, but each task needs a device at each of its 4 sites", "load.tasks=2", "load.task-cells=0")]
    [InlineData("it names 4 sites, but 3 take part", "load.tasks=1", "load.task-cells=3")]
    public void Training_names_the_size_that_differs(string cause, params string[] size) => Assert.Contains(
        ScenarioReader.ReadText("", "test.yaml", [.. Table.Concat(size).Select(ScenarioOverride.Parse)]).Diagnostics,
        diagnostic => $"{diagnostic}".Contains(cause));

    [Fact]
    public void Listed_devices_train_on_their_own_rows_at_their_own_sites()
    {
        var run = SchemeRuns.Create(
            "two-layer", [.. Table, Sites, List(Machines), "network.mec-nodes=4", SchemeRuns.Training]);
        var names = SampleDivision.NameDevices(run.World);

        Assert.Equal(run.World.Topology.Devices.Select(device => device.Listed!.Id), names);
        Assert.Equal(ListNodes(run.World), names.Select(GetTown));
        Assert.NotNull(SchemeRuns.Execute(run).Last.Accuracy);
    }

    [Theory]
    [InlineData("Linz-1", "Linz-1", "Graz", "the table has 'Linz-1' at 'Linz', but its nearest site is 'Graz'")]
    [InlineData("Linz-1", "Linz-9", "Linz", "the names match only in part")]
    [InlineData("Wels-0", null, null, "no listed device is nearest to 'Wels'")]
    public void A_list_that_contradicts_the_table_cannot_train(string removed, string? id, string? town, string cause)
    {
        var list = List(Machines.Except([removed]), id is null ? [] : [$"{id},{Locate(town!)}"]);

        var error = Assert.Throws<InputException>(
            () => RunFactory.LoadWorld(Read([.. Table, Sites, list, SchemeRuns.Training])));

        Assert.Contains(cause, error.Message);
    }

    [Fact]
    public void Without_training_a_site_may_have_no_listed_device()
    {
        var scenario = Read([.. SiteTable, Sites, List(Machines[1..])]);
        var factory = new RunFactory(scenario, data: null);

        Assert.Contains(factory.Warnings, warning => $"{warning}".Contains("no listed device is nearest to 'Wels'"));
        Assert.NotEmpty(SchemeRuns.Execute(factory.Create(replication: 0)).Reports);
    }

    private static string Write(string headings, IEnumerable<string> rows) =>
        InputTables.Write(headings, rows).Replace('~', ' ');

    private static string GetTown(string machine) => machine.Split('-')[0];

    private static string Locate(string town) => $"48.{Array.IndexOf(Towns, town)},14";

    private static string List(IEnumerable<string> machines, params string[] more) =>
        "network.device-file=" + Write(
            "id,latitude,longitude",
            [.. machines.Reverse().Select(machine => $"{machine},{Locate(GetTown(machine))}"), .. more]);

    /// <summary>Reads keys without the sizes that <see cref="SchemeRuns"/> states.</summary>
    private static ResolvedScenario Read(string[] settings) => ScenarioReader.ReadText(
        "learning: {mode: timing-only}", "test.yaml", [.. settings.Select(ScenarioOverride.Parse)]).Scenario!;

    private static SimulatedWorld CreateWorld(string[] settings) =>
        new RunFactory(Read(settings), data: null).Create(replication: 0).World;

    private static IEnumerable<string> ListNodes(SimulatedWorld world) =>
        from device in world.Topology.Devices
        select world.Topology.Backbone.Names[world.Topology.Cells[device.Cell].BackboneNode];
}
