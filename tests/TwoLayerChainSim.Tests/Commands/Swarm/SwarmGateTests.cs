using TwoLayerChainSim.Commands.Swarm;

namespace TwoLayerChainSim.Tests.Commands.Swarm;

/// <summary>
/// The fault-injection campaign that every commit must pass: 20,000 scenarios over all protocols, with all checkers.
/// </summary>
[Trait("Category", "Soak")]
public class SwarmGateTests
{
    private const int Scenarios = 20_000;

    [Fact]
    public void Every_scenario_ends_with_a_verdict_that_its_faults_allow()
    {
        var report = new SwarmCampaign(new() { Scenarios = Scenarios, Seed = 2022, RepeatOneIn = 100 })
            .Run(stop: TestContext.Current.CancellationToken);
        Assert.True(
            report.Failures.IsEmpty, string.Join("\n\n", report.Failures.Select(failure => failure.ToString())));
        Assert.True(report.UnknownShare < 0.05, $"{report.UnknownShare:P1} of the scenarios tested nothing");
        Assert.Equal(Scenarios, report.Scenarios);
    }
}
