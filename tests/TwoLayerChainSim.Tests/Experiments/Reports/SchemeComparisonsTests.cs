using System.Text.RegularExpressions;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Tests.Experiments.Measurements;

namespace TwoLayerChainSim.Tests.Experiments.Reports;

public class SchemeComparisonsTests
{
    private static readonly FigureRows DelayByDevices = new(Metrics.Delay, SampleExperiment.Key, string.Empty);

    [Fact]
    public void The_first_scheme_of_the_legend_is_compared_with_each_other_one()
    {
        var comparison = Assert.Single(SchemeComparisons.Compare(SampleExperiment.Table, DelayByDevices, 50));

        Assert.Equal(("two-layer", "flchain"), (comparison.First, comparison.Other));
        Assert.Equal(-2.5, comparison.Comparison.Difference.Mean!.Value, 1e-12);
        Assert.Equal(3, comparison.Comparison.Difference.Count);
    }

    [Fact]
    public void A_replication_that_one_scheme_did_not_finish_is_left_out_of_both()
    {
        var rows = SampleExperiment.Table.Rows.Where(row =>
            row.Run.Scheme == "flchain" || row.Run.Replication != 1
                || row.Run.GetSweptValue(SampleExperiment.Key) != "50");

        var comparison =
            Assert.Single(SchemeComparisons.Compare(new MetricTable([SampleExperiment.Key], rows), DelayByDevices, 50));

        Assert.Equal((2, 1), (comparison.Comparison.Difference.Count, comparison.Comparison.Unpaired));
    }

    /// <summary>
    /// Each interval alone would be without 0; that of the smallest difference is not when all three hold together. The
    /// finding and the interval beside it must say the same.
    /// </summary>
    [Theory]
    [InlineData(0.10, "does not differ significantly from")]
    [InlineData(0.40, "is more accurate than")]
    [InlineData(-0.40, "is less accurate than")]
    public void A_finding_agrees_with_its_simultaneous_interval(double difference, string finding)
    {
        string[] schemes = ["two-layer", "flchain", "blockfl-pow", "vanilla-ideal"];
        var rows =
            from scheme in schemes
            from replication in Enumerable.Range(0, 3)
            let value = scheme == "two-layer" ? 0.5 + difference + (0.03 * (replication - 1)) : 0.5
            select ReplicationResult.Finished(
                new RunKey("s", scheme, [], replication, 1), [new Measurement(Metrics.Accuracy, value, 0)]).Rows();
        var table = new MetricTable([], rows.SelectMany(ofRun => ofRun));
        var alone = Estimate.OfMean([difference - 0.03, difference, difference + 0.03]);

        var answers = ComparisonReport.BuildPlain(table, Summary.Compute(table)).Details
            .Where(answer => answer.Contains("difference", StringComparison.Ordinal)).ToArray();

        Assert.True(alone.Low > 0 || alone.High < 0);
        Assert.Equal(3, answers.Length);
        Assert.All(answers, answer =>
        {
            Assert.Contains(finding, answer, StringComparison.Ordinal);
            Assert.Contains(", simultaneous over 3 comparisons)", answer, StringComparison.Ordinal);
            var ends = Regex.Match(answer, "CI ([+−])[0-9.]+ to ([+−])");
            Assert.Equal(
                finding.Contains("not", StringComparison.Ordinal), ends.Groups[1].Value != ends.Groups[2].Value);
        });
    }

    [Fact]
    public void There_is_nothing_to_compare_where_nothing_was_measured()
    {
        Assert.Empty(SchemeComparisons.Compare(SampleExperiment.Table, DelayByDevices, 49));
    }
}
