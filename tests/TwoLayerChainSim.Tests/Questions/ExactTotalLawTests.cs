using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Scenarios;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Every command simulates the typed number of devices, divided as evenly as possible.</summary>
public class ExactTotalLawTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Timed = "--set learning.mode=timing-only --episodes 1 --replications 1";

    [Theory]
    [InlineData(20, 4, 100)]
    [InlineData(8, 1, 100)]
    [InlineData(7, 3, 22)]
    [InlineData(7, 3, 41)]
    [InlineData(5, 4, 61)]
    public void Sites_and_tasks_differ_by_at_most_one_device(int sites, int tasks, int devices)
    {
        var text = $"total-devices: {devices}\nnetwork.mec-nodes: {sites}\nload: {{tasks: {tasks}, task-cells: 0}}";
        var world = ScenarioReader.ReadText(text, "mine.yaml").Scenario!.Settings.World;

        var topology = WorldLayout.CreateTopology(world, new RandomStreams(1, 0));
        var taskByDevice = WorldLayout.AssignTasks(topology, FederatedTask.TasksOfCells(world));

        Assert.Equal((devices, devices), (world.DeviceCount, topology.Devices.Length));
        AssertEven(topology.Devices.CountBy(device => device.Cell), sites);
        AssertEven(taskByDevice.CountBy(task => task), tasks);
        AssertEven(topology.Devices.CountBy(device => (device.Cell * tasks) + taskByDevice[device.Id]), sites * tasks);
    }

    [Theory]
    [InlineData($"run --sites 4 --devices 10 {Timed}")]
    [InlineData($"sweep --sites 3,4 --devices 10 --designs flchain {Timed}")]
    [InlineData($"compare --sites 4 --devices 10,10 --designs flchain,central {Timed}")]
    [InlineData("plan --sites 4 --devices 10")]
    [InlineData("plan --devices 10 --deadline 10s --compromised 1 --quick")]
    public void The_answer_is_about_the_typed_devices(string command) =>
        Assert.Matches("Simulated: [0-9to ]+ sites and 10 devices", Ask(command).Text);

    [Fact]
    public void A_comparison_times_its_totals_and_not_the_next_equal_sites()
    {
        const string Options = $"--sites 4 {Timed} --designs flchain";
        var listed = Ask($"compare --devices 9,10,12 {Options},central");

        Assert.All([9, 10, 12], total => Assert.Equal(
            total, listed.Measure("devices_selected", ("scheme", "flchain"), ("devices", $"{total}"))));
    }

    [Fact]
    public void The_advice_of_a_plan_keeps_the_total()
    {
        var file = Ask("plan --sites 4 --devices 10").GetPath("recommended.yaml");

        Assert.Equal(10, CommandReply.Ask("run", scratch.NewFolder(), file).Measure("devices_selected"));
    }

    [Fact]
    public void A_search_for_limits_that_leaves_sites_out_keeps_the_size_of_the_others()
    {
        var stress = Ask("stress --sites 5 --devices 20 --designs two-layer --quick");

        var text = File.ReadAllText(stress.GetPath("attacks/two-layer-devices-ledger.yaml"));

        Assert.Contains("only their sites and one more are simulated", text);
        Assert.Contains("devices-per-mec: 4 ", text);
    }

    private static void AssertEven(IEnumerable<KeyValuePair<int, int>> sizes, int groups)
    {
        Assert.Equal(groups, sizes.Count());
        Assert.InRange(sizes.Max(size => size.Value) - sizes.Min(size => size.Value), 0, 1);
    }

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
