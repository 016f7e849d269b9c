using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Environments;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>Every design works with its defaults in every environment.</summary>
public class DesignDefaultTests
{
    public static TheoryData<string> Environments => [.. EnvironmentCatalog.Entries.Select(entry => entry.Name)];

    [Theory]
    [MemberData(nameof(Environments))]
    public void Every_design_uses_updates_in_every_episode(string environment) =>
        Assert.All(SchemeRuns.AllSchemes, scheme => AssertLearns(scheme, environment));

    [Fact]
    public void The_block_time_of_BLADE_FL_follows_a_large_model_in_the_papers_environment() =>
        AssertLearns("blade-fl", "feng2022", new ScenarioOverride("learning.parameters", "20000000"));

    private static void AssertLearns(string scheme, string environment, params ScenarioOverride[] changes)
    {
        var scenario = ScenarioReader.ReadText(
            "{}", "plain.yaml",
            [
                new("scheme", scheme), new("environment", environment), new("episodes", "2"),
                new("network.devices-per-mec", "3"), new("learning.mode", "timing-only"), .. changes,
            ]).Scenario!;

        var run = SchemeRuns.Execute(new RunFactory(scenario, data: null).Create(replication: 0));

        Assert.All(run.Reports, report => Assert.True(report.Counts is { Aggregated: > 0, Forks: < 20 }));
        Assert.All(run.Verdicts, verdict => Assert.Null(verdict.Problem));
    }
}
