using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Answers;

public class ReportLimitationsTests
{
    private const string Attacked = "attacks.malicious-fraction=0.3";

    [Fact]
    public void Reference_data_for_only_some_schemes_is_a_limitation() => Assert.Equal(
        "Not like for like: clean reference data check the updates of Two-layer, but not those of "
            + "FLchain, BlockFL (PoW) and Central server. Much of a gap can come from the check.",
        Assert.Single(Of(SchemeRuns.Training, "compare.defence=own")));

    [Fact]
    public void A_rule_that_uses_reference_data_counts_as_a_filter()
    {
        var runs = ((string[])["fltrust", "median"]).SelectMany(rule => Study.FromScenario(
            SchemeRuns.Scenario(SchemeRuns.Training, Attacked, "scheme=flchain", $"aggregation.rule={rule}"))
            .PlanRuns());

        Assert.Contains(
            "of FLchain in some runs, but not those of FLchain in the others.",
            Assert.Single(ReportLimitations.DescribeUnequalChecks(runs, Legend.OfSchemes, FindScore)),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(SchemeRuns.Training, "aggregation.check=reference")]
    [InlineData(SchemeRuns.Training, "two-layer.quality-check=cosine")]
    [InlineData(SchemeRuns.Training, "compare.defence=own", "aggregation.rule=fltrust")]
    [InlineData(SchemeRuns.Training, "compare.defence=own", "attacks.malicious-fraction=0")]
    [InlineData(SchemeRuns.Training, "compare.defence=own", "compare.designs=[two-layer, flchain, flchain-checked]")]
    [InlineData("learning.mode=timing-only")]
    public void There_is_no_limitation_unless_the_check_is_an_unshown_advantage(params string[] settings) =>
        Assert.Empty(Of(settings));

    [Fact]
    public void Equal_scores_add_no_limitation() => Assert.Empty(ReportLimitations.DescribeUnequalChecks(
        Comparison.Create(SchemeRuns.Scenario(SchemeRuns.Training, Attacked, "compare.defence=own")).Runs,
        Legend.OfSchemes, _ => 0.8));

    private static double? FindScore(PlannedRun run) => run.Scenario.Settings.UsesValidationSets ? 0.8 : 0.7;

    private static IEnumerable<string> Of(params string[] settings) =>
        ReportLimitations.DescribeUnequalChecks(
            Comparison.Create(SchemeRuns.Scenario([Attacked, .. settings])).Runs, Legend.OfSchemes, FindScore);
}
