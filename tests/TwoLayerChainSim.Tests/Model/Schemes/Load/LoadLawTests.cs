using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Model.Schemes.Load;

/// <summary>Laws of queueing systems that hold whatever the stations do, and relations between runs.</summary>
public class LoadLawTests
{
    private const double UnitSeconds = 0.1;

    [Theory]
    [InlineData(2, TaskPlacement.Near)]
    [InlineData(6, TaskPlacement.Far)]
    public void Every_task_is_always_in_an_episode(int shards, TaskPlacement placement)
    {
        // Little's law.
        var report = new LoadCase { Shards = shards, Placement = placement }.Run(40).Load!;
        Assert.InRange(report.EpisodesPerSecond * Mean(report), 12 * 0.98, 12 * 1.02);
        Assert.All(report.Busy, busy => Assert.InRange(busy, 0, 1));
    }

    [Fact]
    public void Station_busy_times_equal_the_work_of_chains_and_tasks()
    {
        var one = new LoadCase { Shards = 6 };
        var run = one.Run(10);

        // A block of n members takes 2 n (n - 1) messages of 0.05 t and n times 1 t of storing; a merged model 1 t in
        // each cell.
        var (nodes, world) = (run.World.Shared!, run.World);
        var blocks = nodes.Chains.Sum(chain => chain.Use.Blocks);
        var episodes = run.Tasks.Select(task => task.Scheme.Chains[0].Chain.Blocks.Count).ToArray();
        var merged =
            run.Tasks.Zip(episodes).Sum(task => task.First.Scheme.Chains.Count > one.Cells + 1 ? task.Second : 0);
        Relative.Equal(blocks * 24 * 0.05 * UnitSeconds, Sum(nodes.Processors.Select(processor => processor.BusyTime)));
        Relative.Equal(((4 * blocks) + (3 * merged)) * UnitSeconds, Sum(nodes.Stores.Select(store => store.BusyTime)));
        Assert.Equal(
            episodes.Sum() * one.Cells * one.Devices * ((32.0 * one.Parameters) + 512) / one.Radio,
            Sum(world.Cellular.UplinkTimes()), 5);
    }

    [Theory]
    [InlineData(0.8)]
    [InlineData(2)]
    public void On_a_saturated_chain_an_episode_lasts_one_block_per_task(double local)
    {
        var run = new LoadCase { Shards = 2, Cells = 2, Local = local }.Run(25);
        var block = run.World.Shared!.Chains.Average(chain => chain.BusyTime.TotalSeconds / chain.Use.Blocks);
        Assert.InRange(Mean(run.Load!), 6 * block * 0.98, 6 * block * 1.02);
        Assert.Equal(StationKind.Chain, run.Load!.Binding);
    }

    [Fact]
    public void With_all_times_doubled_episodes_take_twice_as_long()
    {
        var one = new LoadCase { Tasks = 6 };
        var slow = one with
        {
            Local = 2 * one.Local,
            UnitSeconds = 2 * one.UnitSeconds,
            Rate = one.Rate / 2,
            Radio = one.Radio / 2,
        };
        Assert.All(
            Delays(one.Run(10)).Zip(Delays(slow.Run(10))), pair => Assert.Equal(2 * pair.First, pair.Second, 6));
    }

    [Fact]
    public void Nodes_and_shards_without_tasks_change_nothing()
    {
        var small = new LoadCase { Nodes = 12, Shards = 3, Tasks = 6, Cells = 2 };
        var large = small with { Nodes = 24, Shards = 6, Tasks = 12, Begun = 6 };
        Assert.Equal(Delays(small.Run(10)), Delays(large.Run(10)));
    }

    [Fact]
    public void A_task_with_its_own_shard_is_unaffected_by_other_tasks()
    {
        var all = new LoadCase { Shards = 6, Tasks = 6 };
        var (together, alone) = (all.Run(10), (all with { Begun = 1 }).Run(10));
        Assert.Equal(SimDuration.Zero, together.Load!.Chains.Waited);
        Assert.Equal(Blocks(alone), Blocks(together)[..10]);

        static SimTime[] Blocks(SchemeRun run) =>
            [.. run.Tasks[0].Scheme.Chains[^1].Chain.Blocks.Select(block => block.Header.Time)];
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    public void One_task_on_shared_nodes_takes_as_long_as_one_with_nodes_of_its_own(string scheme)
    {
        string[] settings = ["episodes=8", "attacks.malfunctioning-mec-nodes=1", "gmuc.block-content=updates"];
        var own = SchemeRuns.Run(scheme, settings);
        var shared = SchemeRuns.Run(scheme, [.. settings, "load.tasks=1"]);
        Assert.Equal(own.Reports.Select(report => report.Delay), shared.Reports.Select(report => report.Delay));
        Assert.Equal(own.Reports.Select(report => report.Effort), shared.Reports.Select(report => report.Effort));
    }

    [Fact]
    public void A_task_learns_the_same_model_in_two_shards_as_in_one()
    {
        string[] settings =
            [
                SchemeRuns.Training, "network.mec-nodes=4", "load.tasks=1", "gmuc.chains=area", "episodes=1",
                "learning.train-samples=1000",
            ];
        var (one, two) =
            (SchemeRuns.Run("two-layer", settings), SchemeRuns.Run("two-layer", [.. settings, "gmuc.shards=2"]));
        Assert.Equal(one.Last.Loss!.Value, two.Last.Loss!.Value, 4);
        Assert.Equal(one.Last.Counts.Aggregated, two.Last.Counts.Aggregated);
        Assert.All(two.Verdicts, verdict => Assert.Null(verdict.Problem));
    }

    [Fact]
    public void Votes_pass_between_the_packets_of_a_block()
    {
        var simulator = new Simulator();
        var still = new BackboneOptions { DelayMeanUnits = 0, DelayDeviationUnits = 0, RateBitsPerSecond = 1e6 };
        var network = new BackboneNetwork(simulator, BackboneGraph.FullMesh(3, still), new(1, 0), PortSharing.Shared);
        var arrivals = new List<(int What, double Seconds)>();
        var log = new Log(what => arrivals.Add((what, simulator.Now.TotalSeconds)));
        network.Send(0, 1, 1_000_000, log, 0);
        network.Send(0, 2, 1_000_000, log, 1);
        network.Send(0, 2, 4_000, log, 2);
        simulator.Run(cancellation: TestContext.Current.CancellationToken);
        Assert.Equal([(2, 0.004), (0, 1), (1, 2)], arrivals);
        Assert.Equal(2, network.SendingTimes().Max().TotalSeconds);
    }

    private static double Mean(LoadReport report) => report.Delays.Average(delay => delay.TotalSeconds);

    private static double[] Delays(SchemeRun run) => [.. run.Load!.Delays.Select(delay => delay.TotalSeconds)];

    private static double Sum(IEnumerable<SimDuration> times) => times.Sum(time => time.TotalSeconds);

    private sealed class Log(Action<int> write) : IEventHandler
    {
        public void Handle(long token) => write((int)token);
    }
}
