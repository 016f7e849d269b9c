using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Tests.Answers;

public class IntervalTests
{
    [Theory]
    [InlineData("accuracy", 0.4, 0.6, "0.5 [0.0, 1.0]")]
    [InlineData("delay", 0.4, 0.6, "0.5 [0.0, 1.8]")]
    [InlineData("delay", 10.4, 10.6, "10.5 ± 1.3")]
    [InlineData("payoff_leader", 0.4, 0.6, "0.5 ± 1.3")]
    public void An_interval_is_clipped_to_the_range_of_its_metric(
        string metric, double one, double other, string text) =>
            Assert.Equal(
                text, EstimateText.Format(Estimate.OfMean([one, other]).ClipToRange(MetricCatalog.Find(metric))));
}
