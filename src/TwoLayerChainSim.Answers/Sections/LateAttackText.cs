using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Failures;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Answers.Sections;

/// <summary>The dip and the recovery of the score if attackers behave well at first.</summary>
internal static class LateAttackText
{
    private const double Margin = Ranking.DefaultMargin / 100;

    /// <summary>Describes the design with the deepest dip; empty unless an attack begins within the runs.</summary>
    public static string Describe(
        ImmutableArray<ObservedPoint> points, IEnumerable<ReplicationResult> results, LearningScore score)
    {
        var runs = results.Where(result => result.IsFinished).ToLookup(result => result.Run.Point);
        var dips =
            from point in points
            where point.Run.ReportsScores && point.HasAttackingDevices && point.Attacks.FirstEpisode > 1
            let episodes = ListEpisodes(runs[point.Run.Key.Point], score.Metric, point)
            where episodes.Length > 1 && episodes[0].Number < point.Attacks.FirstEpisode
            select new Dip(point, episodes, episodes.Skip(1).MinBy(episode => episode.Mean)!);
        if (dips.MaxBy(dip => dip.Depth) is not { } deepest)
        {
            return string.Empty;
        }

        var (before, lowest) = (deepest.Episodes[0], deepest.Lowest);
        var opening = $"Once the attack begins in episode {deepest.Point.Attacks.FirstEpisode}, the mean {score.Name}";
        if (deepest.Depth <= Margin)
        {
            return $"{opening} never dips by more than {Margin}.";
        }

        var recovery = deepest.Episodes.FirstOrDefault(
            episode => episode.Number > lowest.Number && episode.Mean >= before.Mean - Margin);
        var end = recovery is null ? "does not recover" : $"recovers in episode {recovery.Number}";
        var difference = PairedComparison.Compute(lowest.Values, before.Values).Difference;
        var doubt = difference.High < 0 ? string.Empty : $"; {Phrases.DescribeDoubt(difference.Count, "the dip")}";
        var design = points.Length > 1 ? $" most in {PlaceText.NameDesign([deepest.Point], points)}," : string.Empty;
        return $"{opening} dips{design} from {before.Mean:0.000} to {lowest.Mean:0.000} in episode {lowest.Number}, "
            + $"and {end}{doubt}.";
    }

    /// <summary>Lists the scores from the last episode before the attack. Tasks are averaged.</summary>
    private static Scores[] ListEpisodes(IEnumerable<ReplicationResult> runs, Metric metric, ObservedPoint point) =>
    [
        .. from run in runs
           from score in run.Measurements
           where score.Metric == metric
           where score.Episode >= point.Attacks.FirstEpisode - 1 && score.Episode <= FindLastEpisode(point)
           group (run.Run.Replication, Value: score.Value ?? 0) by score.Episode!.Value into episode
           orderby episode.Key
           let byRun = episode.GroupBy(score => score.Replication, score => score.Value)
           select new Scores(episode.Key, byRun.ToDictionary(tasks => tasks.Key, tasks => tasks.Average())),
    ];

    /// <summary>Returns the last episode of the model that was trained before the attack.</summary>
    /// <remarks>A later task starts with a new model, whose low score is no dip.</remarks>
    private static int FindLastEpisode(ObservedPoint point)
    {
        var (load, episodes) = (point.Settings.World.Load, point.Settings.Episodes);
        return load.TaskEpisodes == 0
            ? episodes
            : Math.Min(episodes, load.CountTurns(point.Attacks.FirstEpisode - 1) * load.TaskEpisodes);
    }

    /// <param name="Values">The score of each replication. It is 0 if the parameters overflowed.</param>
    private sealed record Scores(int Number, Dictionary<int, double> Values)
    {
        public double Mean => Values.Values.Average();
    }

    private sealed record Dip(ObservedPoint Point, Scores[] Episodes, Scores Lowest)
    {
        public double Depth => Episodes[0].Mean - Lowest.Mean;
    }
}
