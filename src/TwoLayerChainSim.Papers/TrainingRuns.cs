using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Papers;

/// <summary>Runs in which devices train, for figures about accuracy, and the scenarios of figures.</summary>
internal static class TrainingRuns
{
    /// <summary>More replications than this take longer than they tell.</summary>
    private const int MostReplications = 5;

    private static readonly FigureAxis Round = new("round", "Round", "1");

    public static FigureAxis Accuracy { get; } = FigureAxis.Of(Metrics.Accuracy, "Test accuracy");

    /// <summary>A scenario with the seed and the images that were asked for.</summary>
    /// <param name="changes">
    /// Changes, each as <c>key=value</c>, before those of the settings; of several of one key the last one counts.
    /// </param>
    public static ResolvedScenario Read(
        this ReproductionSettings settings, string text, string file, params IEnumerable<string> changes)
    {
        string[] common = ["environment=feng2022", $"seed={settings.Seed}"];
        var overrides = common.Concat(changes).Concat(settings.Changes).Select(change => change.Split('=', 2))
            .GroupBy(pair => pair[0], pair => pair[1]).Select(key => new ScenarioOverride(key.Key, key.Last()));
        ScenarioOverride[] images = settings.Data is null
            ? []
            : [new("learning.data", "idx", "--data"), new("learning.data-directory", settings.Data, "--data")];
        var read = ScenarioReader.ReadText(text, file, [.. overrides, .. images]);
        return read.Scenario ?? throw new InputException(read.Diagnostics);
    }

    /// <summary>The episodes of each replication of a scenario with each of some changes; replications share their worlds.</summary>
    /// <param name="points">Changes, each as <c>key=value</c>.</param>
    public static EpisodeReport[][][] Run(
        this ReproductionSettings settings, string scenario, params IReadOnlyList<string[]> points)
    {
        ResolvedScenario[] scenarios = [.. points.Select(changes => settings.Read(scenario, "reproduce.yaml", changes))];
        var images = DataSource.Load(scenarios[0]).Images;
        var replications = Math.Min(settings.Replications, MostReplications);
        var runs = points.Select(_ => new EpisodeReport[replications][]).ToArray();
        ParallelLoop.For(points.Count * replications, i =>
        {
            var (point, replication) = (i / replications, i % replications);
            var (run, reports) = (new RunFactory(scenarios[point], images).Create(replication), new List<EpisodeReport>());
            run.EpisodeCompleted += reports.Add;
            run.Execute(CancellationToken.None);
            runs[point][replication] = [.. reports];
        }, settings.Threads);
        return runs;
    }

    /// <summary>A number of the last episode of each replication.</summary>
    public static double[] AtEnd(this EpisodeReport[][] runs, Func<EpisodeReport, double?> of) =>
        [.. runs.Select(run => of(run[^1])!.Value)];

    /// <summary>Means of the differences between two runs of the same replications.</summary>
    public static Estimate Less(this double[] values, double[] others) =>
        Estimate.OfMean([.. values.Zip(others, (value, other) => value - other)]);

    /// <summary>Test accuracy by round.</summary>
    /// <param name="runs">A name and the replications of each curve, at most 5.</param>
    public static Figure AccuracyByRound(
        string id, string title, string description, params IEnumerable<(string Name, EpisodeReport[][] Runs)> runs) => CurveChart.Of(
            id, title, $"{description} Bands are 95 % intervals of the mean over replications.", Round, Accuracy,
            runs.Select((one, i) => CurveChart.Curve(one.Name, i, (CurveLine)(i % 3), one.Runs[0].Select((report, round) => (
                (double)report.Episode, Estimate.OfMean([.. one.Runs.Select(run => run[round].Accuracy!.Value)]))))));
}
