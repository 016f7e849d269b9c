using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Commands.Compare;

/// <summary>The verb compare: designs on equal terms.</summary>
public class ComparisonTermsTests
{
    [Theory]
    [InlineData("same", "auto", QualityCheck.Reference, QualityCheck.Reference)]
    [InlineData("same", "none", QualityCheck.Reference, QualityCheck.None)]
    [InlineData("same", "cosine", QualityCheck.Reference, QualityCheck.Cosine)]
    [InlineData("own", "none", QualityCheck.Reference, QualityCheck.None)]
    [InlineData("none", "auto", QualityCheck.None, QualityCheck.None)]
    [InlineData("none", "cosine", QualityCheck.None, QualityCheck.Cosine)]
    public void All_schemes_judge_updates_as_the_scenario_says(
        string defence, string check, QualityCheck twoLayer, QualityCheck others)
    {
        var runs = Comparison.Create(SchemeRuns.Scenario(
            SchemeRuns.Training, $"compare.defence={defence}", $"aggregation.check={check}")).Runs;
        Assert.All(runs, run =>
        {
            var settings = run.Scenario.Settings;
            var found = SchemeCatalog.Find(settings.Scheme).Check(settings.World, settings.Schemes);
            Assert.Equal(settings.Scheme.StartsWith("two-layer", StringComparison.Ordinal) ? twoLayer : others, found);
        });
    }

    [Fact]
    public void FLchain_does_not_wait_for_a_model_that_its_nodes_can_compute()
    {
        string[] settings = [.. SchemeRuns.Constant, "episodes=1"];
        double Delay(string transfer) =>
            SchemeRuns.Run(
                "flchain", [.. settings, $"flchain.transfer={transfer}"]).First.Delay.GlobalChain.TotalSeconds;

        // A hop of 2 t, 1 t to store the model, and hardly any time to send it.
        Assert.Equal(0.3, Delay("separate") - Delay("block"), 1e-3);
    }
}
