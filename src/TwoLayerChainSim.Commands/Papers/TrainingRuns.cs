using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Papers;

/// <summary>
/// Helpers for reproductions that run scenarios: reading a scenario, running its variants, and evaluating their
/// accuracy.
/// </summary>
internal static class TrainingRuns
{
    /// <summary>Maximum number of replications, because training is slow.</summary>
    private const int MaxReplications = 5;

    /// <summary>The x axis, which counts episodes.</summary>
    private static readonly FigureAxis Round = new("round", "Round", Unit: "1");

    public static FigureAxis Accuracy { get; } = FigureAxis.Of(Metrics.Accuracy, "Test accuracy");

    /// <summary>
    /// Parses a scenario and applies the user's seed, folder of training images and overrides from
    /// <paramref name="settings"/>.
    /// </summary>
    /// <param name="file">The scenario's name in error messages.</param>
    /// <param name="changes">
    /// Overrides, each as <c>key=value</c>. If the user overrides the same key, the user's value wins.
    /// </param>
    public static ResolvedScenario ReadScenario(
        this ReproductionSettings settings, string text, string file, params IEnumerable<string> changes)
    {
        string[] common = ["environment=feng2022", $"seed={settings.Seed}"];
        var overrides = common.Concat(changes).Concat(settings.Overrides)
            .Select(change => change.Split('=', 2))
            .GroupBy(pair => pair[0], pair => pair[1])
            .Select(values => new ScenarioOverride(values.Key, values.Last()));

        ScenarioOverride[] images = settings.Data is null
            ? []
            :
            [
                new ScenarioOverride("learning.data", "idx", "--data"),
                new ScenarioOverride("learning.data-directory", settings.Data, "--data"),
            ];
        var read = ScenarioReader.ReadText(text, file, [.. overrides, .. images]);
        return read.Scenario ?? throw new InputException(read.Diagnostics);
    }

    /// <summary>
    /// Runs variants of a scenario and returns the reports by variant, replication and episode. Replications with the
    /// same index use the same random streams in all variants, so they can be paired.
    /// </summary>
    /// <param name="variants">The overrides of each variant, each as <c>key=value</c>.</param>
    public static EpisodeReport[][][] Run(
        this ReproductionSettings settings, string scenario, params IReadOnlyList<string[]> variants)
    {
        ResolvedScenario[] scenarios =
            [.. variants.Select(changes => settings.ReadScenario(scenario, "reproduce.yaml", changes))];
        // All variants use the same images, so they are loaded once.
        var images = DataSource.Load(scenarios[0]).Images;
        var replications = Math.Min(settings.Replications, MaxReplications);
        var runs = variants.Select(_ => new EpisodeReport[replications][]).ToArray();
        ParallelLoop.For(variants.Count * replications, i =>
        {
            var (variant, replication) = Math.DivRem(i, replications);
            runs[variant][replication] = new RunFactory(scenarios[variant], images).Create(replication).RunEpisodes();
        }, settings.Threads);
        return runs;
    }

    /// <summary>Executes a run and returns the report of each episode.</summary>
    public static EpisodeReport[] RunEpisodes(this SchemeRun run) =>
        [.. EndedRun.Execute(run, CancellationToken.None).Reports];

    /// <summary>Returns a metric of the last episode of each replication.</summary>
    public static double[] GetFinalValues(this EpisodeReport[][] runs, Func<EpisodeReport, double?> metric) =>
        [.. runs.Select(run => metric(run[^1])!.Value)];

    /// <summary>
    /// Estimates the mean of <paramref name="values"/> minus <paramref name="others"/>, paired by replication.
    /// </summary>
    public static Estimate PairedDifference(this double[] values, double[] others) =>
        Estimate.OfMean([.. values.Zip(others, (value, other) => value - other)]);

    /// <summary>Creates a figure of the test accuracy by round.</summary>
    /// <param name="runs">The name and the replications of each curve; at most 5, one per available colour.</param>
    public static Figure PlotAccuracyByRound(
        string id, string title, string description, params IEnumerable<(string Name, EpisodeReport[][] Runs)> runs)
    {
        var curves = runs.Select((variant, i) =>
            CurveChart.Curve(variant.Name, color: i, (CurveLine)(i % 3), EstimateAccuracies(variant.Runs)));
        return CurveChart.Create(
            id, title, $"{description} Bands are 95 % intervals of the mean over replications.", Round, Accuracy,
            curves);
    }

    private static IEnumerable<(double Round, Estimate Accuracy)> EstimateAccuracies(EpisodeReport[][] replications) =>
        replications[0].Select((report, round) =>
            ((double)report.Episode, Estimate.OfMean([.. replications.Select(run => run[round].Accuracy!.Value)])));
}
