using TwoLayerChainSim.Commands.Compare.Answer;
using TwoLayerChainSim.Studies.Explaining;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Compare;

/// <summary>
/// The analysis of the largest delay gap between two compared schemes. It simulates one episode of each scheme again
/// and compares their critical paths.
/// </summary>
/// <param name="runs">The planned runs of the comparison.</param>
/// <param name="folder">The result folder, which holds all of these runs.</param>
/// <param name="legend">The display names of the schemes.</param>
/// <param name="threads">The maximum number of simulations at a time.</param>
internal sealed class DelayAnalysis(IReadOnlyList<PlannedRun> runs, ResultFolder folder, Legend legend, int threads)
{
    /// <summary>Explains the largest clear gap between the first design of a delay study and another one.</summary>
    /// <returns>One sentence; none if there is no such gap, or if a variant itself asks for training.</returns>
    public string[] Explain(IEnumerable<CurveRanking> rankings)
    {
        var working = rankings.Where(one => one.Ranking.Contenders.Length == one.Ranking.Designs.Length)
            .Where(one => one.Rows.All(row => row.Measurement.Task is not "")); // The others repeat the largest task.
        if (working.SelectMany(ListGaps).MaxBy(gap => gap.Seconds) is not { } gap)
        {
            return [];
        }

        var slowRows = gap.Ranked.Rows.Where(row => row.Run.Scheme == gap.SlowScheme);
        var medianRow = SelectMedian(slowRows, row => row.Measurement.Value);
        var slowRun = runs.First(run => run.Key == medianRow.Run);
        if (slowRun.ReportsScores)
        {
            return [];
        }

        // The faster scheme's run of the same replication has the same random numbers.
        var replication = slowRun.Key.Replication;
        var fastRun = runs.First(run => run.Key.Scheme == gap.FastScheme
            && run.Key.Replication == replication
            && run.Key.Swept.SequenceEqual(slowRun.Key.Swept));

        var task = int.Parse(medianRow.Measurement.Task, CultureInfo.InvariantCulture);
        var explainer = new Explainer(slowRun.Scenario, replication);
        var steady = explainer.ListSteadyEpisodes(task, CancellationToken.None);
        var episode = steady.Length > 0
            ? SelectMedian(steady, report => report.Delay.Total.TotalSeconds).Episode
            : FindMedianEpisode(medianRow, slowRun.WarmUpEpisodes);

        // To need fewer simulations, only whole kinds of resource are sped up, and no single link or node.
        var slow = explainer.Explain(episode, threads, CancellationToken.None, areKindsEnough: true, task);
        var fastPath =
            new Explainer(fastRun.Scenario, replication).FindCriticalPath(episode, task, CancellationToken.None);

        if (slow.Path is not { } slowPath)
        {
            return [];
        }

        var text = $"{gap.Ranked.Prefix}{legend.Label(gap.SlowScheme)} is slower than {legend.Label(gap.FastScheme)} "
            + $"{gap.Ranked.Place}, mainly because of {DelayReason.Describe(slow, slowPath, fastPath)}.";
        return [text];
    }

    private IEnumerable<Gap> ListGaps(CurveRanking ranked)
    {
        var designs = ranked.Ranking.Designs;
        var first = designs.MinBy(design => legend.Rank(design.Id));
        return
            from fast in designs
            from slow in designs
            where (fast == first || slow == first) && fast != slow && ranked.Ranking.IsBetter(fast.Id, slow.Id)
            select new Gap(ranked, slow.Id, fast.Id, slow.Mean - fast.Mean);
    }

    /// <summary>Returns the number of the episode with the median delay in a row's run and task.</summary>
    private int FindMedianEpisode(MetricRow row, int warmUpEpisodes)
    {
        // The table in memory has only a run's last episode, so all its episodes are read from the folder.
        var delays = folder.Find(row.Run)!.Measurements
            .Where(measurement => measurement.Metric == Metrics.Delay && measurement.Task == row.Measurement.Task)
            .Where(measurement => measurement.Episode > warmUpEpisodes && measurement.Value is not null)
            .OrderBy(measurement => measurement.Episode);
        return SelectMedian(delays, delay => delay.Value).Episode!.Value;
    }

    private static T SelectMedian<T>(IEnumerable<T> items, Func<T, double?> getValue)
    {
        T[] ordered = [.. items.OrderBy(getValue)];
        return ordered[ordered.Length / 2];
    }

    private sealed record Gap(CurveRanking Ranked, string SlowScheme, string FastScheme, double Seconds);
}
