using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Schemes.Episodes.Collection;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>Tests the settings of the section <c>collection</c>, in a world of 3 cells with 4 devices each.</summary>
public class CollectionTests
{
    /// <summary>Makes training take 63 to 188 s, so that transfers hardly affect the order of arrival.</summary>
    private const string SlowTraining = "devices.cycles-per-operation=100000";

    /// <summary>The processor cycles of one device's training with <see cref="SlowTraining"/>.</summary>
    private const double TrainingCycles = 6.0 * 7850 * 40 * 100_000;

    public static TheoryData<string> SchemesWithTrainingDevices =>
        [.. SchemeRuns.AllSchemes.Where(scheme => scheme != "crowdsensing")];

    [Theory]
    [InlineData(2)]
    [InlineData(5)]
    [InlineData(9)]
    public void The_collection_lasts_as_long_as_the_Kth_order_statistic(int k)
    {
        // The K-th arrival comes from the K-th fastest of n processors, which are uniform between 1 and 3 GHz. So its
        // speed is 1 + 2 B GHz, where B has the distribution Beta(n + 1 - K, K).
        const int n = 10, replications = 200;
        var expectedMean = 1 + (2.0 * (n + 1 - k) / (n + 1));
        var expectedDeviation = 2 * Math.Sqrt((double)k * (n + 1 - k) / ((n + 1) * (n + 1) * (n + 2)));
        var scenario = SchemeRuns.Scenario(
            "scheme=vanilla-plain", "episodes=1", "network.mec-nodes=1", $"network.devices-per-mec={n}", SlowTraining,
            $"collection.share=0.{k}");
        var factory = new RunFactory(scenario, null);

        var speedsGhz = Enumerable.Range(0, replications)
            .Select(replication => SchemeRuns.Execute(factory.Create(replication, 1)).First.Delay)
            .Select(delay => TrainingCycles / (delay.Train + delay.Upload).TotalSeconds / 1e9)
            .ToArray();

        var mean = speedsGhz.Average();
        var deviation = Math.Sqrt(speedsGhz.Average(speed => (speed - mean) * (speed - mean)));
        Assert.Equal(expectedMean, mean, tolerance: 3 * expectedDeviation / Math.Sqrt(replications));
        Assert.Equal(expectedDeviation, deviation, tolerance: 0.2 * expectedDeviation);
    }

    [Theory]
    [InlineData("two-layer", true)]
    [InlineData("two-layer-capped", true)]
    [InlineData("flchain", true)]
    [InlineData("blockfl-pow", true)]
    [InlineData("blockfl-bft", true)]
    [InlineData("vanilla-plain", false)]
    [InlineData("blade-fl", false)]
    public void The_share_counts_per_cell_or_per_task(string scheme, bool isPerCell)
    {
        var run = SchemeRuns.Run(scheme, SlowTraining, "collection.share=0.3");

        // Rounded up, 30 % are 2 of a cell's 4 devices, and 4 of the task's 12.
        var expected = isPerCell ? 3 * 2 : 4;
        Assert.All(run.Reports, report =>
            Assert.Equal((expected, 12 - expected), (report.Counts.Aggregated, report.Incentive.Late)));
        Assert.All(run.Verdicts, verdict => Assert.Null(verdict.Problem));
    }

    [Fact]
    public void In_crowdsensing_the_share_counts_edge_servers()
    {
        string[] market = ["crowdsensing.max-value=2", "crowdsensing.max-profit=20", "episodes=6"];

        Assert.Equal(3, SchemeRuns.Run("crowdsensing", market).Last.Counts.Aggregated);
        Assert.Equal(2, SchemeRuns.Run("crowdsensing", [.. market, "collection.share=0.5"]).Last.Counts.Aggregated);
    }

    [Theory]
    [MemberData(nameof(SchemeRuns.SchemesThatTrainAtOnce), MemberType = typeof(SchemeRuns))]
    public void The_deadline_ends_the_wait_for_slow_devices(string scheme)
    {
        var run = SchemeRuns.Run(scheme, SlowTraining, "collection.deadline=100 s", "episodes=1");

        var inTime = GetTrainingSeconds(run).Count(seconds => seconds < 100);
        Assert.InRange(inTime, 1, 11);
        Assert.Equal(inTime, run.First.Counts.Aggregated);
        Assert.Equal(SimDuration.FromSeconds(100), run.First.Delay.Train + run.First.Delay.Upload);
    }

    [Theory]
    [MemberData(nameof(SchemeRuns.SchemesThatTrainAtOnce), MemberType = typeof(SchemeRuns))]
    public void Uploads_stop_at_the_deadline_and_do_not_burden_later_episodes(string scheme)
    {
        // Training takes 1.9 ms, and an update needs much longer than the remaining 0.1 ms.
        string[] settings = [.. SchemeRuns.Constant, "episodes=3"];
        var whole = SchemeRuns.Run(scheme, settings).First.Effort;
        var run = SchemeRuns.Run(scheme, [.. settings, "collection.deadline=2 ms"]);

        Assert.All(run.Reports, report => Assert.Equal((0, 12), (report.Counts.Aggregated, report.Incentive.Late)));
        Assert.InRange(run.Last.Effort.UplinkBits, 1, whole.UplinkBits / 4);
        Assert.InRange(run.Last.Effort.D2dBits, 0, whole.D2dBits / 4);
        Assert.Equal(run.First.Effort.UplinkBits, run.Last.Effort.UplinkBits);
    }

    [Fact]
    public void A_cell_whose_devices_are_all_late_before_the_reference_is_trained_gets_no_block()
    {
        var run = SchemeRuns.Run("two-layer", "environment=metro-5g", "collection.deadline=1 us");

        Assert.Equal([0, 0], run.Reports.Select(report => report.Counts.Aggregated));
    }

    [Fact]
    public void Late_devices_spend_energy_until_the_collection_closes()
    {
        var run = SchemeRuns.Run("vanilla-plain", SlowTraining, "collection.deadline=100 s", "episodes=1");

        // A processor draws 1e-28 f³ watts. The radio adds far less than 1 J.
        var world = run.Run.World;
        var expectedJoules = GetTrainingSeconds(run)
            .Select((seconds, device) => 1e-28 * Math.Pow(world.FrequencyHz(device), 3) * Math.Min(seconds, 100))
            .Sum();
        Assert.Equal(expectedJoules, run.First.Effort.DeviceEnergyJoules, tolerance: 1);
    }

    [Fact]
    public void Being_late_costs_no_reputation()
    {
        // Devices whose reputation fell below the threshold would not be selected in most episodes.
        var run = SchemeRuns.Run("two-layer", SlowTraining, "collection.share=0.5", "episodes=8");

        Assert.All(run.Reports, report => Assert.Equal((12, 6), (report.Counts.Selected, report.Incentive.Late)));
    }

    [Theory]
    [MemberData(nameof(SchemesWithTrainingDevices))]
    public void An_episode_is_abandoned_below_the_minimum(string scheme)
    {
        var run = SchemeRuns.Run(scheme, "collection.drop-out=0.25", "collection.minimum=0.75", "episodes=6");

        Assert.Contains(run.Reports, report => report.Collection!.IsAbandoned);
        Assert.Contains(run.Reports, report => !report.Collection!.IsAbandoned);
        foreach (var report in run.Reports)
        {
            var arrived = 12 - report.Collection!.DroppedOut;
            Assert.Equal(arrived < 9, report.Collection.IsAbandoned);
            Assert.Equal(arrived < 9 ? 0 : arrived, report.Counts.Aggregated);
        }

        Assert.All(run.Verdicts, verdict => Assert.Null(verdict.Problem));
    }

    [Fact]
    public void An_abandoned_episode_leaves_the_model_as_it_was()
    {
        var run = SchemeRuns.Run(
            "flchain", SchemeRuns.Training, "collection.drop-out=0.5", "collection.minimum=1", "episodes=1");

        Assert.Equal(run.Run.Tasks[0].Task.Learning.InitialModel.Parameters, run.Model().Parameters);
    }

    [Fact]
    public void A_minimum_above_the_share_is_rejected()
    {
        var (scenario, diagnostics) = SchemeRuns.Read("collection.share=0.5", "collection.minimum=0.6");

        Assert.Null(scenario);
        Assert.Contains("at most collection.share", string.Join('\n', diagnostics));
    }

    [Theory]
    [MemberData(nameof(SchemesWithTrainingDevices))]
    public void Every_scheme_gets_the_same_new_sample_in_each_episode(string scheme)
    {
        string[] settings = ["collection.sample=0.5", "episodes=4"];
        string[] DescribeSamples(FinishedRun run) =>
            [.. run.Reports.Select(report => string.Join(' ', report.Collection!.UsedBySpeed))];

        var run = SchemeRuns.Run(scheme, settings);

        Assert.All(run.Reports, report => Assert.Equal((6, 6), (report.Counts.Selected, report.Counts.Aggregated)));
        Assert.Equal(DescribeSamples(SchemeRuns.Run("vanilla-ideal", settings)), DescribeSamples(run));
        Assert.True(DescribeSamples(run).Distinct().Count() > 1);
    }

    [Fact]
    public void The_first_third_to_arrive_is_the_fastest_third()
    {
        var report = SchemeRuns.Run("vanilla-plain", SlowTraining, "collection.share=0.33").First;

        Assert.Equal([0, 0, 1], CollectionMetrics.UsedBySpeed.Select(metric => metric.Of(report)));
    }

    [Fact]
    public void Attackers_who_skip_training_take_the_first_places()
    {
        string[] settings = [SlowTraining, "collection.share=0.5", "attacks.malicious-fraction=0.5"];

        var training = SchemeRuns.Run("vanilla-plain", settings).First.Collection!;
        var skipping = SchemeRuns.Run("vanilla-plain", [.. settings, "attacks.skip-training=true"]).First.Collection!;

        Assert.True(training.MaliciousShare < 1);
        Assert.Equal(1, skipping.MaliciousShare);
    }

    [Theory]
    [MemberData(nameof(SchemeRuns.Schemes), MemberType = typeof(SchemeRuns))]
    public void A_deadline_that_nobody_misses_changes_nothing(string scheme)
    {
        var plain = SchemeRuns.Run(scheme).Last;
        var limited = SchemeRuns.Run(scheme, "collection.deadline=100 h").Last;

        Assert.Equal(plain, limited with { Collection = null });
    }

    [Theory]
    [MemberData(nameof(SchemeRuns.Schemes), MemberType = typeof(SchemeRuns))]
    public void Real_training_gives_the_same_results_on_one_and_three_threads(string scheme)
    {
        string[] settings =
            [SchemeRuns.Training, "collection.sample=0.75", "collection.share=0.6", "collection.drop-out=0.2"];
        IEnumerable<double?> Measure(int threads)
        {
            var run = SchemeRuns.Execute(SchemeRuns.Create(scheme, replication: 0, settings, threads));
            return Measurement.Collect(run.Reports).Select(measurement => measurement.Value);
        }

        Assert.Equal(Measure(threads: 1), Measure(threads: 3));
    }

    private static double[] GetTrainingSeconds(FinishedRun run) =>
        [.. Enumerable.Range(0, 12).Select(device => TrainingCycles / run.Run.World.FrequencyHz(device))];
}
