using SimSharp;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Engine.Events;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Tests.Model.Schemes;
using SimSharpEnvironment = SimSharp.Simulation;

namespace TwoLayerChainSim.Tests.Cli;

/// <summary>A user's Sim# process in the simulated world.</summary>
public class SimSharpProcessTests
{
    public static TheoryData<string> SchemesWithFaults =>
        [.. SchemeCatalog.Entries.Where(entry => !entry.IgnoresAttacks).Select(entry => entry.Name)];

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Durations_have_their_ordinary_meaning_on_both_engines(bool usesSimSharpEngine)
    {
        var calendar = usesSimSharpEngine ? new SimSharpCalendar() : null;
        var world = SchemeRuns.Compose("flchain", settings: [], calendar).World;
        var times = new List<(long Nanoseconds, double SimSharpSeconds)>();
        IEnumerable<Event> Wait(SimSharpEnvironment env, SimulatedWorld _)
        {
            yield return env.Timeout(TimeSpan.FromMinutes(2));
            times.Add((world.Simulator.Now.Nanoseconds, env.NowD));
            yield return env.TimeoutD(0.5) | env.Timeout(TimeSpan.FromDays(365 * 1000));
            times.Add((world.Simulator.Now.Nanoseconds, env.NowD));
        }

        new SimSharpProcess("waits", Wait).Start(world);
        world.Simulator.Run(cancellation: TestContext.Current.CancellationToken);

        Assert.Equal([(120_000_000_000, 120), (120_500_000_000, 120.5)], times);
    }

    [Fact]
    public void A_resource_serves_its_users_in_turn()
    {
        var world = SchemeRuns.World();
        var starts = new List<double>();
        IEnumerable<Event> Use(SimSharpEnvironment env, Resource crew)
        {
            using var request = crew.Request();
            yield return request;
            starts.Add(env.NowD);
            yield return env.Timeout(TimeSpan.FromSeconds(3));
        }

        IEnumerable<Event> StartUsers(SimSharpEnvironment env, SimulatedWorld _)
        {
            var crew = new Resource(env, capacity: 1);
            yield return env.Process(Use(env, crew)) & env.Process(Use(env, crew)) & env.Process(Use(env, crew));
        }

        new SimSharpProcess("crew", StartUsers).Start(world);
        world.Simulator.Run(cancellation: TestContext.Current.CancellationToken);

        Assert.Equal([0.0, 3.0, 6.0], starts);
    }

    [Theory]
    [MemberData(nameof(SchemesWithFaults))]
    public void Taking_a_node_down_equals_the_fault_mec_down(string scheme)
    {
        string[] settings = ["episodes=3", "network.mec-nodes=4"];
        var undisturbed = SchemeRuns.Run(scheme, settings);
        var planned = SchemeRuns.Run(
            scheme, [.. settings, "faults=[{kind: mec-down, nodes: [1], from-episode: 2, to-episode: 2}]"]);

        // The outage begins during the first episode and ends during the second.
        var secondEpisodeStart = TimeSpan.FromTicks(planned.Reports[0].EndedAt.Nanoseconds / 100);
        IEnumerable<Event> TakeDown(SimSharpEnvironment env, SimulatedWorld world)
        {
            using var outage = world.TakeDown(mec: 1);
            yield return env.Timeout(secondEpisodeStart + TimeSpan.FromMicroseconds(1));
        }

        var run = SchemeRuns.Create(scheme, settings);
        new SimSharpProcess("outage", TakeDown).Start(run.World);
        var unplanned = SchemeRuns.Execute(run);

        Assert.Equal(planned.Reports, unplanned.Reports);
        Assert.NotEqual(undisturbed.Reports, unplanned.Reports);
    }

    [Fact]
    public void An_endless_process_ends_with_the_run_and_changes_no_result()
    {
        var steps = 0;
        IEnumerable<Event> Tick(SimSharpEnvironment env, SimulatedWorld _)
        {
            for (; ; steps++)
            {
                yield return env.TimeoutD(0.01);
            }
        }

        var run = SchemeRuns.Create("two-layer");
        new SimSharpProcess("endless", Tick).Start(run.World);
        var reports = SchemeRuns.Execute(run).Reports;

        Assert.Equal(SchemeRuns.Run("two-layer").Reports, reports);
        Assert.Equal(reports[^1].EndedAt.Nanoseconds / 10_000_000, steps);
    }

    [Fact]
    public void Random_numbers_follow_the_seed_and_the_replication()
    {
        static double Draw(int replication, string seed)
        {
            var draw = 0.0;
            var world = SchemeRuns.Create("flchain", replication, [seed]).World;
            new SimSharpProcess("draws", (env, _) =>
            {
                draw = env.RandUniform(0, 1);
                return [];
            }).Start(world);
            return draw;
        }

        Assert.Equal(Draw(0, "seed=1"), Draw(0, "seed=1"));
        Assert.Distinct([Draw(0, "seed=1"), Draw(1, "seed=1"), Draw(0, "seed=2")]);
    }

    [Theory]
    [InlineData(false, "there is no MEC node 7; allowed: 0 to 2")]
    [InlineData(true, "the simulator advances the clock")]
    public void A_failure_names_the_process_and_the_cause(bool runsTheClock, string cause)
    {
        IEnumerable<Event> Fail(SimSharpEnvironment env, SimulatedWorld world)
        {
            yield return env.TimeoutD(0.001);
            _ = runsTheClock ? env.RunD(until: 5) : world.TakeDown(mec: 7);
        }

        var run = SchemeRuns.Create("flchain");
        new SimSharpProcess("faulty", Fail).Start(run.World);

        var message = Assert.Throws<SimulationException>(() => SchemeRuns.Execute(run)).Message;
        Assert.Contains("the Sim# process 'faulty' failed at ", message, StringComparison.Ordinal);
        Assert.Contains(cause, message, StringComparison.Ordinal);
    }
}
