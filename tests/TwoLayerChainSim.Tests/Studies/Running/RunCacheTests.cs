using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Studies.Running;

public class RunCacheTests
{
    [Fact]
    public void A_finished_point_is_reused_until_newer_ones_fill_the_cache()
    {
        static PlannedRun Plan(params string[] keys) => new Study(SchemeRuns.Scenario(keys), [], 1).PlanRuns()[0];
        var cache = new RunCache(capacity: 1000);
        var runner = new StudyRunner { Cache = cache };
        object Measure(PlannedRun run) => runner.Simulate(run.Scenario, [run])[0].Measurements;

        var first = Measure(Plan());
        Assert.Same(first, Measure(Plan("compare.delay-devices=[7]")));
        Assert.NotSame(first, Measure(Plan("backbone.rate=1 Mbit/s")));

        Assert.All(Enumerable.Range(1, 20), number => Assert.NotSame(first, Measure(Plan().WithReplication(number))));
        Assert.Null(cache.Find(Plan()));
        Assert.NotNull(cache.Find(Plan().WithReplication(20)));
    }
}
