using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Studies.Explaining;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>A resource that is made slow, and costs something, is what the explanation blames first.</summary>
public class PlantedCauseTests
{
    private const double Matters = 0.1;

    [Theory]
    [InlineData("two-layer", "the processor of device", 1000)]
    [InlineData("two-layer", "the message processor of", 100)]
    [InlineData("two-layer", "the link from", 10)]
    [InlineData("two-layer", "the radio link between", 250)]
    [InlineData("flchain", "the processor of device", 1000)]
    [InlineData("flchain", "the message processor of", 100)]
    [InlineData("flchain", "the link from", 10)]
    [InlineData("flchain", "the radio link between", 250)]
    [InlineData("blockfl-bft", "the message processor of", 200)]
    [InlineData("blockfl-bft", "the link from", 10)]
    public void A_planted_cause_of_delay_is_ranked_first(string scheme, string kind, double factor)
    {
        var scenario = SchemeRuns.Scenario($"scheme={scheme}", "network.devices-per-mec=6", "episodes=1");
        var (found, wrong) = (0, new List<string>());
        for (var replication = 0; replication < 3; replication++)
        {
            var plain = RecordedRun.Of(scenario, replication);
            var planted = plain.World.Simulator.Causes!.MeanSeconds.Keys.Select(cause => cause.Resource).Distinct()
                .Where(resource => resource.What!.StartsWith(kind, StringComparison.Ordinal)).Take(replication + 1)
                .Last();
            var explanation =
                new Explainer(scenario, replication, new ResourceChange(planted, factor))
                    .Explain(1, 1, TestContext.Current.CancellationToken);
            var before = plain.Episodes[0].Report.Delay.Total;
            var lost = explanation.Episode.Delay.Total - before;
            if (lost < before.Scale(Matters))
            {
                continue;
            }

            // What cost more without being planted may stand before it.
            var first = explanation.Savings.First(saving =>
                saving.Resource == planted || (saving.Resource.Who != Cause.Any && saving.Time < lost));
            found += first.Resource == planted ? 1 : 0;
            if (first.Resource != planted)
            {
                wrong.Add(
                    $"{replication}: {explanation.Names.Describe(planted)} cost {lost}, but {first.Time} less "
                        + $"{first.Condition}");
            }
        }

        Assert.True(found > 0 && wrong.Count == 0, $"{found} found\n" + string.Join('\n', wrong));
    }
}
