using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Tests.Model.Schemes;
using TwoLayerChainSim.Tests.Simulation;

namespace TwoLayerChainSim.Tests.Studies.Running;

public class EqualRunsTests
{
    [Theory]
    [MemberData(nameof(SchemeRuns.Schemes), MemberType = typeof(SchemeRuns))]
    public void A_run_has_the_same_result_alone_and_beside_a_longer_one(string scheme)
    {
        string[][] cases =
        [
            .. RandomScenario.Some(3),
            ["collection.share=0.5", "incentive=stackelberg", "attacks.malfunctioning-mec-nodes=1"],
            ["environment=metro-5g", "movement.model=gauss-markov", "faults=[{kind: mec-down, count: 1}]"],
            ["flchain.mode=asynchronous"],
            [SchemeRuns.Training, "attacks.malicious-fraction=0.4", "attacks.malicious-votes=true"],
        ];

        Assert.All(cases, settings =>
        {
            var runs = Plan("episodes=1,2", [.. settings, $"scheme={scheme}"]);
            Assert.Equal(SimulateFirst(runs[0]), SimulateFirst(runs));
        });
    }

    [Theory]
    [InlineData(1, "episodes=1,2")]
    [InlineData(1, "compare.city-devices=5,6")]
    [InlineData(2, "compare.capped-committee=5,6")]
    [InlineData(2, "backbone.rate=1 Mbit/s,2 Mbit/s")]
    [InlineData(2, "episodes=1,2", "privacy.noise=gaussian")]
    [InlineData(2, "episodes=1,2", "load.tasks=2")]
    [InlineData(2, "episodes=1,2", "learning.program=[python, mine.py]")]
    public void Only_equal_runs_share_a_simulation(int simulations, string axis, params string[] settings) =>
        Assert.Equal(simulations, EqualRuns.Group(Plan(axis, settings)).Count());

    private static PlannedRun[] Plan(string axis, string[] settings)
    {
        var parts = axis.Split('=', ',');
        return [.. new Study(SchemeRuns.Scenario(settings), [new Axis(parts[0], [.. parts[1..]])], 1).PlanRuns()];
    }

    private static byte[] SimulateFirst(params PlannedRun[] runs) =>
        ReplicationJournal.EncodeLine(new StudyRunner().Simulate(runs[0].Scenario, runs)[0]);
}
