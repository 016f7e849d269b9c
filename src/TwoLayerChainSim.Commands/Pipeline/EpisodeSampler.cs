using TwoLayerChainSim.Answers.Explaining;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Studies.Explaining;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Pipeline;

/// <summary>The recorder of the sample episodes that report.html plays as an animation.</summary>
internal sealed class EpisodeSampler(ResolvedScenario scenario, Legend legend, IEnumerable<ReplicationResult> results)
{
    // These limits keep a report small and quick to write.
    private const int MaxEvents = 5_000;
    private const int MaxDevices = 200;
    private const int MaxSchemes = 6;
    private const int MaxEpisode = 4;

    private readonly ILookup<string, ReplicationResult> _finished =
        results.Where(result => result.IsFinished).ToLookup(result => result.Run.Point);

    /// <summary>Simulates a typical episode of each design again, without training, at one point of a study.</summary>
    /// <param name="timed">One run of each design in the verdict's deployment, which is played if it fits.</param>
    /// <returns>A player of the episodes; null if every point has too many devices.</returns>
    public EpisodePlayer? Record(IEnumerable<PlannedRun> runs, IReadOnlyList<PlannedRun> timed)
    {
        var isTooLarge = !timed.All(Fits);
        var point = timed.Count == 0 || isTooLarge ? ChoosePoint(runs) : [.. timed];
        point = [.. point.OrderBy(run => legend.Rank(run.Key.Scheme)).Take(MaxSchemes)];
        Delays[] delays = [.. point.Select(ReadDelays)];
        var (replication, episode) = ChooseTypical(delays);
        var recordings = new List<Recording>();
        foreach (var run in point)
        {
            // The changed scenario is null if it is invalid in timing-only mode. The scheme is then skipped.
            if (run.Scenario.With(TrainingNeed.Off).Scenario is { } timingOnly)
            {
                var explainer = new Explainer(timingOnly, replication);
                recordings.Add(explainer.Record(GetLabel(run), episode, task: null, MaxEvents, CancellationToken.None));
            }
        }

        if (recordings.Count == 0)
        {
            return null;
        }

        var means = point.Zip(delays, (run, one) => $"{GetLabel(run)} {EstimateText.Seconds(one.Mean)}");
        var introduction =
            (isTooLarge ? "The verdict's deployment is too large to play, and another design may lead here. " : "")
            + $"This is {DescribePoint(point)}. Of the early episodes, this one came closest to the means: "
            + $"{string.Join(", ", means)}."
            + (point.Any(run => run.Trains) ? " It is replayed without training, which can change its time." : "");
        return new EpisodePlayer(recordings, introduction)
        {
            Vocabulary = Vocabulary.Choose([.. point.Select(run => run.Scenario.Settings)]),
        };
    }

    private static bool Fits(PlannedRun run) => EpisodePlayer.CountDevices(run.Scenario) <= MaxDevices;

    /// <summary>Chooses one episode for all designs, so that they play in the same world.</summary>
    private static (int Replication, int Episode) ChooseTypical(Delays[] designs) => (
        from design in designs
        from episode in design.Episodes
        group Math.Abs((episode.Max() / design.Mean) - 1) by episode.Key into deviations
        orderby deviations.Count() descending, Math.Round(deviations.Max(), 3), deviations.Key
        select deviations.Key).FirstOrDefault((0, 1));

    private Delays ReadDelays(PlannedRun design)
    {
        var runs = _finished[design.Key.Point].ToDictionary(
            result => result.Run.Replication,
            result => result.Measurements.Where(one => one.Metric.Name == Metrics.Delay.Name).ToArray());
        var episodes =
            from run in runs
            from delay in run.Value
            where delay is { Episode: <= MaxEpisode, Value: not null }
            select (Key: (run.Key, delay.Episode!.Value), Seconds: delay.Value!.Value);
        return new Delays(
            runs.Values.Average(run => Measurement.GetFinal(run, Metrics.Delay)) ?? 0,
            episodes.ToLookup(one => one.Key, one => one.Seconds));
    }

    private string GetLabel(PlannedRun run) => legend.Label(run.Key.Scheme);

    /// <summary>
    /// Returns the runs of the point that best represents the scenario; none if all have too many devices.
    /// </summary>
    private PlannedRun[] ChoosePoint(IEnumerable<PlannedRun> runs)
    {
        var scenarioDevices = EpisodePlayer.CountDevices(scenario);

        // The criteria, in order:
        // 1. the user's own conditions, and the most runs that train a model;
        // 2. the most schemes;
        // 3. the device count closest to the scenario's;
        // 4. complete delays. With the swept value "stated", a run counts only the delays that Feng et al. state.
        return runs
            .Where(run => run is { Key.Replication: 0, Trials: null } && _finished.Contains(run.Key.Point) && Fits(run))
            .GroupBy(run => string.Join(", ", run.Key.Swept), (_, point) => point.ToArray())
            .OrderBy(point => point[0].IsAside)
            .ThenByDescending(point => point.Count(run => run.ReportsScores))
            .ThenByDescending(point => point.Length)
            .ThenBy(point => Math.Abs(EpisodePlayer.CountDevices(point[0].Scenario) - scenarioDevices))
            .ThenBy(point => point[0].Key.GetSweptValue("delays") == "stated")
            .FirstOrDefault([]);
    }

    private static string DescribePoint(PlannedRun[] point)
    {
        var environments = string.Join(" or ", point.Select(run => run.Scenario.Settings.Environment).Distinct());
        return $"{environments} with {SizeText.Describe([.. point.Select(run => run.Scenario)])}"
            + (point[0].Scenario.HasDefault("delays") ? "" : ", only the paper's delays");
    }

    /// <summary>A design's mean delay, and the delay of each task in the episodes that can be played.</summary>
    private sealed record Delays(double Mean, ILookup<(int Replication, int Episode), double> Episodes);
}
