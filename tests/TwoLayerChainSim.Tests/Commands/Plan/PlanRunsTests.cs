using System.Collections.Immutable;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Tests.Studies.Measurements;

namespace TwoLayerChainSim.Tests.Commands.Plan;

public class PlanRunsTests
{
    private static readonly ImmutableArray<PlannedRun> Candidates = new Study(
        ScenarioReader.ReadText("{name: plan, seed: 7, learning: {mode: timing-only}}", "plan.yaml").Scenario!,
        [new Axis("gmuc.shards", ["1", "3"])],
        Replications: 1).PlanRuns();

    private readonly MemoryStore _store = new();

    [Fact]
    public void Runs_arrive_in_order_and_only_consumed_runs_are_stored()
    {
        using var folder = Open();
        var runs = new PlanRuns(Candidates, CreateRunner(folder, threads: 3), Make);

        Assert.Equal([2, 3, 4, 5], runs.EnumerateFrom(0, 2).Take(4).Select(run => run.Delays[0]));
        Assert.Equal(4, runs.Used(0).Count);
        Assert.Equal([2, 3, 4, 5], folder.Results().Select(run => run.Run.Replication));
    }

    [Fact]
    public void Stored_runs_are_not_repeated()
    {
        using (var folder = Open())
        {
            _ = new PlanRuns(Candidates, CreateRunner(folder, threads: 1), Make).EnumerateFrom(1, 0).Take(3).Count();
        }

        var made = new List<int>();
        using var again = Open();
        var runs = new PlanRuns(
            Candidates,
            CreateRunner(again, threads: 1),
            (key, factory, cancellation) =>
            {
                made.Add(key.Replication);
                return Make(key, factory, cancellation);
            });

        Assert.Equal([0, 1, 2, 3], runs.EnumerateFrom(1, 0).Take(4).Select(run => run.Delays[0]));
        Assert.Equal([3], made);
    }

    [Fact]
    public void A_failing_run_is_named_and_ends_the_runs_of_its_candidate_only()
    {
        using var folder = Open();
        var runs = new PlanRuns(
            Candidates,
            CreateRunner(folder, threads: 2),
            (key, factory, cancellation) => key == Candidates[0].Key.WithReplication(2)
                ? throw new ArgumentException("no room")
                : Make(key, factory, cancellation));

        Assert.Equal(2, runs.EnumerateFrom(0, 0).Take(20).Count());
        Assert.Empty(runs.EnumerateFrom(0, 20).Take(20));
        Assert.Equal(20, runs.EnumerateFrom(1, 0).Take(20).Count());
        Assert.Equal(
            "plan, two-layer, gmuc.shards = 1, replication 2, seed 7: no room",
            Assert.Single(folder.Results(), run => !run.IsFinished).Outcome.Reason);
    }

    /// <summary>A run with one episode, whose length is the number of the run.</summary>
    private static ReplicationResult Make(RunKey key, RunFactory factory, CancellationToken cancellation) =>
        ReplicationResult.Finished(key, []) with { Delays = [key.Replication] };

    private static StudyRunner CreateRunner(ResultFolder folder, int threads) => new(threads) { Folder = folder };

    private ResultFolder Open() => ResultFolder.Create(
        new() { Output = SampleExperiment.Folder, Resume = true },
        new("plan", "name: plan\n", ["gmuc.shards"], []) { IsOpen = true },
        _store,
        new SampleExperiment.FixedClock());
}
