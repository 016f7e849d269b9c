using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Scenarios;

namespace TwoLayerChainSim.Tests.Commands.Plan;

/// <summary>The other chain as a remedy for a missed deadline.</summary>
public class OtherChainTests
{
    [Theory]
    [InlineData("flchain", "scheme: two-layer")]
    [InlineData("two-layer", "scheme: flchain")]
    [InlineData(null, "scheme: vanilla-plain")]
    [InlineData("flchain", "aggregation: {at-edge: true}")]
    [InlineData(null, "flchain: {consensus: raft}")]
    [InlineData(null, "flchain: {mode: asynchronous}")]
    [InlineData(null, "scheme: flchain\ntwo-layer: {certificate-check: false}")]
    public void The_other_chain_is_offered_only_if_it_needs_no_more_trust(string? expected, string settings)
    {
        var lever = ListRemedies(settings).Single(lever => lever.Name == LeverCatalog.OtherChainName);

        Assert.Equal(expected, lever.Steps.SingleOrDefault()?.Changes.Single().Value);
    }

    [Theory]
    [InlineData("flchain-edge reference", "scheme: two-layer")]
    [InlineData("flchain-edge none", "scheme: flchain")]
    [InlineData("", "aggregation: {rule: median}")]
    [InlineData("", "flchain: {consensus: raft}")]
    public void Edge_averaging_is_offered_only_with_the_same_check_and_trust(string expected, string settings)
    {
        var steps = ListRemedies(settings).Single(lever => lever.Name == "edge-averaging").Steps;

        Assert.Equal(expected, string.Join(' ', steps.SelectMany(step => step.Changes, (_, change) => change.Value)));
    }

    [Fact]
    public void The_other_chain_comes_before_every_change_that_can_cost_accuracy() => Assert.Contains(
        LeverCatalog.OtherChainName,
        ListRemedies("scheme: two-layer").TakeWhile(lever => !lever.AffectsLearning).Select(lever => lever.Name));

    private static IEnumerable<PlanLever> ListRemedies(string settings)
    {
        var read = ScenarioReader.ReadText($"plan: {{devices: 8, sites: 4, deadline: 1 s}}\n{settings}", "q.yaml");
        return new LeverCatalog(OperatorQuestion.Expand(read).Scenario!).ListRemedies();
    }
}
