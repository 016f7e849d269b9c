using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Studies.Measurements;

/// <summary>The time to an accuracy, with runs that never reach it.</summary>
public class AccuracyTargetTests
{
    [Fact]
    public void A_run_has_the_time_until_its_accuracy_first_reaches_the_target()
    {
        var reports = SchemeRuns.Run("vanilla-plain", SchemeRuns.Training, "episodes=4").Reports;
        var best = reports.Max(report => report.Accuracy!.Value);
        var reached = reports.TakeWhile(report => report.Accuracy < best).Count() + 1;
        var until = reports.Take(reached).Sum(report => report.Delay.Total.TotalSeconds);
        var all = reports.Sum(report => report.Delay.Total.TotalSeconds);

        var numbers = AccuracyTarget.Measure(reports, [best, 1], LearningScore.Plain)
            .ToDictionary(number => number.Metric.Name, number => number.Value);

        Assert.Equal(
            new Dictionary<string, double?>
            {
                ["accuracy_target"] = best,
                ["time_to_accuracy"] = until,
                ["time_to_accuracy_censored"] = 0,
                ["accuracy_target_2"] = 1,
                ["time_to_accuracy_2"] = all,
                ["time_to_accuracy_censored_2"] = 1,
            },
            numbers);
        Assert.All(numbers.Keys, name => Assert.Equal(name, MetricCatalog.Find(name).Name));
        Assert.Throws<FormatException>(() => MetricCatalog.Find("time_to_accuracy_1"));
    }

    [Fact]
    public void A_run_without_training_has_no_target_metrics() =>
        Assert.Empty(AccuracyTarget.Measure(SchemeRuns.Run("vanilla-plain").Reports, [0.5], LearningScore.Plain));

    [Theory]
    [InlineData(new double[] { 1, 2, 5 }, new double[0], 2.0)]
    [InlineData(new double[] { 1, 2, 5, 6 }, new double[0], 3.5)]
    [InlineData(new double[] { 1, 2 }, new double[] { 9 }, 2.0)]
    [InlineData(new double[] { 1, 2 }, new double[] { 9, 9 }, null)]
    [InlineData(new double[0], new double[] { 9 }, null)]
    public void The_median_counts_a_censored_run_as_the_longest(double[] reached, double[] others, double? median) =>
        Assert.Equal(median, new TargetTimes([.. reached], [.. others]).Median);

    [Fact]
    public void A_summary_has_the_median_and_how_many_reach_the_target_but_no_mean()
    {
        var target = AccuracyTarget.Create(1);
        (double Time, double Censored)[] runs = [(4, 0), (2, 0), (9, 1)];
        var table = new MetricTable([], runs.SelectMany((run, i) =>
        {
            var key = new RunKey("study", "two-layer", [], i, 1);
            return new Measurement[]
            {
                new(Metrics.Completed, 1), new(target.Value, 0.8),
                new(target.Time, run.Time),
                new(target.Censored, run.Censored),
            }.Select(number => new MetricRow(key, number));
        }));
        var row = Summary.Compute(table).Single(row => row.Metric == target.Time);
        Assert.Equal((2, 1, null, 4.0), (row.Estimate.Count, row.Censored, row.Estimate.Mean, row.Median));
    }
}
