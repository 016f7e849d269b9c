using System.Text.RegularExpressions;
using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Tests.Studies.Measurements;

namespace TwoLayerChainSim.Tests.Commands.Compare;

public class CurveRankingTests
{
    private static readonly FigureRows DelayByDevices = new(Metrics.Delay, SampleExperiment.Key, string.Empty);

    [Fact]
    public void A_replication_that_one_scheme_did_not_finish_is_left_out_of_both()
    {
        var rows = SampleExperiment.Table.Rows.Where(row =>
            row.Run.Scheme == "flchain" || row.Run.Replication != 1
                || row.Run.GetSweptValue(SampleExperiment.Key) != "50");
        PairedComparison Compare(MetricTable table) =>
            new Ranking(DelayByDevices.Collect(table, 50), RankingScale.Delay).CompareValues("two-layer", "flchain");

        var whole = Compare(SampleExperiment.Table);
        var reduced = Compare(new MetricTable([SampleExperiment.Key], rows));

        Assert.Equal(-2.5, whole.Difference.Mean!.Value, 1e-12);
        Assert.Equal((3, 0), (whole.Difference.Count, whole.Unpaired));
        Assert.Equal((2, 1), (reduced.Difference.Count, reduced.Unpaired));
    }

    /// <summary>
    /// Each interval alone would be without 0; that of the smallest difference is not when all three hold together.
    /// </summary>
    [Theory]
    [InlineData(0.10, true)]
    [InlineData(0.40, false)]
    [InlineData(-0.40, false)]
    public void The_intervals_of_the_differences_hold_together(double difference, bool includesZero)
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

        var answers = SampleExperiment.BuildContent(table, Summary.Compute(table)).Answer.Sections[0].Statistics
            .Where(answer => answer.Contains(" minus ", StringComparison.Ordinal)).ToArray();

        Assert.True(alone.Low > 0 || alone.High < 0);
        Assert.Equal(3, answers.Length);
        Assert.All(answers, answer =>
        {
            Assert.Contains(", simultaneous over 3 comparisons)", answer, StringComparison.Ordinal);
            var ends = Regex.Match(answer, "CI ([+−])[0-9.]+ to ([+−])");
            Assert.Equal(includesZero, ends.Groups[1].Value != ends.Groups[2].Value);
        });
    }

    [Fact]
    public void There_is_nothing_to_compare_where_nothing_was_measured()
    {
        Assert.Empty(DelayByDevices.Collect(SampleExperiment.Table, 49));
    }
}
