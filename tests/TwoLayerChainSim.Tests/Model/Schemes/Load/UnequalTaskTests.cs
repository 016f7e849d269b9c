using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Tests.Model.Schemes.Load;

/// <summary>Tasks with their own model sizes, and tasks that follow each other.</summary>
public class UnequalTaskTests
{
    private const string Shared = """
        environment: metro-5g
        episodes: 2
        network: {mec-nodes: 4, devices-per-mec: 2}
        load: {tasks: 2, task-cells: 0}
        gmuc: {chains: area}
        learning: {mode: timing-only}
        attacks: {malicious-fraction: 0, malfunctioning-mec-nodes: 0}
        """;

    private const string InTurn = """
        episodes: 8
        network: {mec-nodes: 2, devices-per-mec: 10}
        load: {task-episodes: 4}
        learning: {mode: timing-only}
        attacks: {malicious-fraction: 0.2, malfunctioning-mec-nodes: 0, detected: 1, detected-first: 1}
        """;

    [Fact]
    public void A_list_of_equal_sizes_gives_the_delays_of_a_single_size() => Assert.Equal(
        Execute(Create(Shared, "learning.parameters=50000")).Select(report => report.EndedAt),
        Execute(Create(Shared, "load.parameters=[50000, 50000]")).Select(report => report.EndedAt));

    [Theory]
    [InlineData("1250000", "3 min")]
    [InlineData("20000000", "40 min")]
    public void The_time_of_a_slow_task_includes_a_late_outage(string parameters, string start)
    {
        var run = Create(
            Shared, "scheme=vanilla-plain", $"load.parameters=[{parameters}, 100000]", "episodes=30",
            $"faults=[{{kind: mec-down, nodes: [0], start: {start}, stop: 60 min}}]");
        var reports = Execute(run);

        var measured = TaskMetrics.Collect(run, reports, warmUpEpisodes: 0)
            .Single(one => one is { Task: "", Episode: null } && one.Metric == Metrics.Delay);

        double[] delays = [.. reports.Where(one => one.Task == 0).Select(one => one.Delay.Total.TotalSeconds)];
        Assert.InRange(delays.Max(), 1000, 4000);
        Assert.Equal(delays.Average(), measured.Value!.Value, tolerance: 1e-6);
    }

    [Theory]
    [InlineData("store-and-forward")]
    [InlineData("flows")]
    public void The_loads_of_sites_do_not_depend_on_the_episodes_after_the_window(string transfer)
    {
        double[] Measure(int episodes)
        {
            var run = Create(
                Shared, "network.mec-nodes=8", "load.task-cells=4", "gmuc.chains=task", $"episodes={episodes}",
                "load.parameters=[20000000, 100000]", $"backbone.transfer={transfer}");
            Execute(run);
            return [.. run.NetworkLoad.Measure().Sites.Select(site => site.SentBytes)];
        }

        Assert.All(Measure(1).Zip(Measure(10)), pair => Assert.Equal(1, pair.First / pair.Second, tolerance: 0.05));
    }

    [Fact]
    public void The_limit_on_fast_episodes_cuts_no_episode_of_the_slow_task_out_of_the_loads()
    {
        static double MeasureTraffic(int parameters, string faults = "")
        {
            var run = Create(Shared, $"load.parameters=[2500, {parameters}]", "episodes=3", $"faults=[{faults}]");
            Execute(run);
            return run.NetworkLoad.Measure().Sites.Sum(site => site.SentBytes);
        }

        var usual = MeasureTraffic(10_000_000);

        var withLateFault = MeasureTraffic(10_000_000, "{kind: mec-down, nodes: [1], start: 200 s, stop: 201 s}");
        Assert.Equal(1, withLateFault / usual, tolerance: 0.05);
        Assert.InRange(MeasureTraffic(25_000_000) / usual, 2, 2.6);
    }

    [Fact]
    public void One_more_parameter_changes_neither_the_delays_nor_the_timed_episodes()
    {
        static LoadReport Measure(int size)
        {
            var run = Create(Shared, $"load.parameters=[250000, {size}]", "episodes=5", "radio.fading=none",
                "radio.downlink-bandwidth=1 MHz");
            Execute(run);
            return run.Load!;
        }

        var (equal, unequal) = (Measure(250_000), Measure(250_001));

        Assert.Equal(equal.Delays.Length, unequal.Delays.Length);
        Assert.InRange(unequal.Length.TotalSeconds / equal.Length.TotalSeconds, 0.999, 1.001);
    }

    [Fact]
    public void A_small_task_waits_for_the_rest_of_a_large_block()
    {
        var run = Create(
            Shared, "environment=feng2022", "load.parameters=[1000, 2500000]", "gmuc.window=1", "backbone.port=pair",
            "backbone.rate=10 Mbit/s", "backbone.delay-mean=50 ms", "backbone.delay-deviation=0 s",
            "consensus.processing=0 s");
        var world = run.World;
        var chain = new ModelChain(world, [0, 1, 2, 3], "pbft", "shared");
        Episode[] episodes =
            [.. run.Tasks.Select(one => new Episode(world, one.Task, 1, new Dictionary<int, LocalUpdate>()))];
        void Submit(int task, double atSeconds, long bits) => world.Simulator.Spawn(async () =>
        {
            await world.Simulator.Delay(SimDuration.FromSeconds(atSeconds));
            var model = run.Tasks[task].Scheme.Model;
            await chain.Decide(episodes[task], model, model, new ModelBlock([], bits, []));
        });

        Submit(task: 1, atSeconds: 0, bits: 80_000_000);
        Submit(task: 0, atSeconds: 1, bits: 32_000);
        world.Simulator.Run(cancellation: TestContext.Current.CancellationToken);

        // The block takes 80 Mbit / 10 Mbit/s, three phases of 50 ms, and 100 ms of storing. One second had passed.
        var wait = episodes[0].Counts.ChainWait!;
        Assert.Equal(8 + 0.15 + 0.1 - 1, wait.Time.TotalSeconds, tolerance: 0.002);
        Assert.Equal(1, wait.Task);
        Assert.Null(episodes[1].Counts.ChainWait);
    }

    [Fact]
    public void A_fast_task_is_timed_through_whole_episodes_of_the_slow_one_but_not_through_all()
    {
        var run = Create(Shared, "load.parameters=[1000, 1000000]", "episodes=50");
        var reports = Execute(run);

        var timed = run.Load!.TimedEpisodes;
        Assert.Equal(1, timed[^1].Task);
        Assert.InRange(timed.Count(report => report.Task == 0), 50 + TaskWindow.EnoughEpisodes, 250);
        Assert.InRange(timed.Count(report => report.Task == 1), 1, 10);
        Assert.Equal(100, reports.Count);
    }

    [Fact]
    public void A_small_model_does_not_wait_for_the_whole_download_of_a_large_one()
    {
        var run = Create(Shared, "load.parameters=[1000, 25000000]", "episodes=1", "learning.samples-per-device=1");
        Execute(run);

        var downloads = run.Load!.TimedEpisodes.ToLookup(one => one.Task, one => one.Delay.Download.TotalSeconds);
        Assert.InRange(downloads[0].Max(), 0, downloads[1].Single() / 10);
    }

    [Fact]
    public void Two_layer_starts_the_second_task_without_the_attackers_of_the_first()
    {
        var reports = Execute(Create(InTurn));

        Assert.Equal([0, 0, 0, 0, 1, 1, 1, 1], reports.Select(report => report.Task));
        Assert.Equal((4, 0), (reports[0].Counts.SelectedMalicious, reports[4].Counts.SelectedMalicious));
    }

    [Fact]
    public void Attackers_that_behave_in_the_first_task_are_selected_for_the_second()
    {
        var reports = Execute(Create(InTurn, "attacks.first-episode=5"));

        Assert.All(reports[..4], report => Assert.Equal(0, report.Counts.RejectedMalicious));
        Assert.Equal(4, reports[4].Counts.RejectedMalicious);
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    [InlineData("blade-fl")]
    public void Each_task_starts_with_a_new_model_and_its_own_ledgers(string scheme)
    {
        var run = Create(InTurn, $"scheme={scheme}");
        var ledgers = run.Execute(CancellationToken.None);

        Assert.Equal([4, 4], run.Tasks.Select(one => one.Scheme.Model.Version));
        Assert.Distinct(ledgers.Select(ledger => ledger.Chain));
    }

    private static SchemeRun Create(string text, params string[] changes) => new RunFactory(
        ScenarioReader.ReadText(text, "test").Scenario!.Changed(changes.Select(ScenarioOverride.Parse)), data: null)
        .Create(replication: 0);

    private static List<EpisodeReport> Execute(SchemeRun run)
    {
        var reports = new List<EpisodeReport>();
        run.EpisodeCompleted += reports.Add;
        run.Execute(CancellationToken.None);
        return reports;
    }
}
