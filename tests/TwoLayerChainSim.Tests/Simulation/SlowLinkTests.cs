using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>Messages that are still on their way when the world has moved on.</summary>
public class SlowLinkTests
{
    [Theory]
    [MemberData(nameof(SchemeRuns.Schemes), MemberType = typeof(SchemeRuns))]
    public void Late_messages_to_and_from_devices_that_have_left_do_no_harm(string scheme)
    {
        var scenario = ScenarioReader.ReadText(
            $$"""
            scheme: {{scheme}}
            episodes: 8
            learning: {mode: timing-only}
            network: {devices-per-mec: 6}
            d2d: {enabled: false}
            radio: {access-mean: 1 t, access-deviation: 20 t}
            movement: {churn: 0.3}
            """,
            "late", []).Scenario!;

        Assert.Equal(8, SchemeRuns.Execute(new RunFactory(scenario, null).Create(0)).Reports.Count);
    }

    [Fact]
    public void A_fork_in_every_mining_race_is_reported_with_its_cause()
    {
        Assert.Contains(
            "every race forked", SchemeRuns.Run("blade-fl", "blade-fl.block-time=1 ms").Verdicts[0].Problem,
            StringComparison.Ordinal);
        Assert.Null(SchemeRuns.Run("blade-fl", "blade-fl.block-time=10 s").Verdicts[0].Problem);
    }
}
