using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Experiments.Reports;

public class ReportLimitationsTests
{
    [Fact]
    public void Clean_samples_that_only_some_of_the_compared_have_are_a_limitation() => Assert.Equal(
        "Not like for like: clean reference data filter the updates of Two-layer (check: reference), but not those of "
            + "FLchain (check: none), BlockFL (PoW) (check: none). Much of a gap can come from the filter.",
        Assert.Single(Of(SchemeRuns.Training, "compare.defence=own")));

    [Theory]
    [InlineData(SchemeRuns.Training, "aggregation.check=reference")]
    [InlineData(SchemeRuns.Training, "two-layer.quality-check=cosine")]
    [InlineData("learning.mode=timing-only")]
    public void Nothing_is_said_where_all_have_them_or_none_or_nobody_trains(params string[] settings) => Assert.Empty(Of(settings));

    private static IEnumerable<string> Of(params string[] settings) =>
        ReportLimitations.OfChecks(Comparison.Runs(SchemeRuns.Scenario(settings)));
}
