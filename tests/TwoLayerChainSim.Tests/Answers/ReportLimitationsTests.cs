using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Answers;

public class ReportLimitationsTests
{
    [Fact]
    public void Reference_data_for_only_some_schemes_is_a_limitation() => Assert.Equal(
        "Not like for like: clean reference data check the updates of Two-layer, but not those of "
            + "FLchain and BlockFL (PoW). Much of a gap can come from the check.",
        Assert.Single(Of(SchemeRuns.Training, "compare.defence=own")));

    [Fact]
    public void A_rule_that_uses_reference_data_counts_as_a_filter()
    {
        var runs = ((string[])["fltrust", "median"]).SelectMany(rule => Study.FromScenario(
            SchemeRuns.Scenario(SchemeRuns.Training, "scheme=flchain", $"aggregation.rule={rule}")).PlanRuns());

        Assert.Contains(
            "of FLchain in some runs, but not those of FLchain in the others.",
            Assert.Single(ReportLimitations.DescribeUnequalChecks(runs, Legend.OfSchemes)),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(SchemeRuns.Training, "aggregation.check=reference")]
    [InlineData(SchemeRuns.Training, "two-layer.quality-check=cosine")]
    [InlineData(SchemeRuns.Training, "compare.defence=own", "aggregation.rule=fltrust")]
    [InlineData("learning.mode=timing-only")]
    public void Equal_checks_and_timing_only_runs_add_no_limitation(params string[] settings) =>
        Assert.Empty(Of(settings));

    private static IEnumerable<string> Of(params string[] settings) =>
        ReportLimitations.DescribeUnequalChecks(
            Comparison.Create(SchemeRuns.Scenario(settings)).Runs, Legend.OfSchemes);
}
