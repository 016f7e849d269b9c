using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Tests.Model.Schemes;

public class SchemeRunTests
{
    [Fact]
    public void A_task_that_stops_before_its_last_episode_is_a_failure_and_not_a_short_run()
    {
        var exception = Assert.Throws<SimulationException>(() => Run(world => new Completion(world.Simulator)));
        Assert.StartsWith("task 0 is deadlocked since", exception.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_exception_in_a_scheme_ends_the_run_and_reports_the_simulated_time() => Assert.Contains(
        "a process failed at 0 s: broken",
        Assert.Throws<SimulationException>(() => Run(_ => throw new InvariantException("broken"))).Message,
        StringComparison.Ordinal);

    [Fact]
    public void A_cancelled_run_stops()
    {
        using var cancelled = new CancellationTokenSource();
        cancelled.Cancel();
        var run = SchemeRuns.Create("blockfl-bft");
        Assert.Throws<OperationCanceledException>(() => run.Execute(cancelled.Token));
    }

    [Fact]
    public void Devices_bear_the_cost_of_each_training_and_not_of_a_restart()
    {
        var once = MeasureCost(trainings: 1, restarts: 0);

        Assert.True(once > 0);
        Assert.Equal(once, MeasureCost(trainings: 1, restarts: 2));
        Assert.Equal(3, MeasureCost(trainings: 3, restarts: 0) / once, tolerance: 1e-9);
    }

    private static double MeasureCost(int trainings, int restarts)
    {
        var template = SchemeRuns.Create("blockfl-pow", "incentive=stackelberg");
        var task = template.Tasks[0].Task;
        var run = new SchemeRun(template.World, [(task, new Repeating(task, trainings, restarts))], episodes: 1);

        // No update is used, so nobody is paid.
        return -SchemeRuns.Execute(run).Reports[0].Devices!.Honest.Utility!.Value;
    }

    private static void Run(Func<SimulatedWorld, Completion> wait)
    {
        var world = SchemeRuns.World();
        var task = new FederatedTask(0, [0, 1, 2], new Averaging());
        new SchemeRun(world, [(task, new Waiting(() => wait(world)))], episodes: 1).Execute(CancellationToken.None);
    }

    private sealed class Repeating(FederatedTask task, int trainings, int restarts) : IScheme
    {
        public GlobalModel Model => task.Learning.InitialModel;

        public IReadOnlyList<CertifiedChain> Chains => [];

        public async Task Run(Episode episode)
        {
            episode.ComputeUpdates(Model, episode.World.DevicesOf(task));
            for (var training = 0; training < trainings; training++)
            {
                var collection = episode.Collect();
                await episode.World.ForEach(task.Cells, collection.At);
            }

            for (var restart = 0; restart < restarts; restart++)
            {
                episode.Clock.Restart();
            }
        }
    }

    private sealed class Waiting(Func<Completion> wait) : IScheme
    {
        public GlobalModel Model { get; } = GlobalModel.Of(0, [0]);

        public IReadOnlyList<CertifiedChain> Chains => [];

        public void Start()
        {
        }

        public async Task Run(Episode episode) => await wait();
    }
}
