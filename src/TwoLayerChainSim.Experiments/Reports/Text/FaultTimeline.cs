using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The faults of a scenario in the order in which they begin, and the episodes that they affect.</summary>
internal static class FaultTimeline
{
    /// <summary>The blocks or decisions that an episode lost. An episode that loses one has stalled.</summary>
    public static Metric Lost { get; } = MetricCatalog.Find("lost");

    public static bool Includes(this FaultSpec fault, int episode) =>
        fault.FirstEpisode <= episode && episode <= fault.LastEpisode;

    /// <summary>Returns the sentence "Faults: ..."; empty if no point has any.</summary>
    public static string Describe(IEnumerable<ObservedPoint> points)
    {
        var periods =
            from point in points
            where !point.Scheme.IgnoresAttacks
            from fault in point.Settings.World.Faults.Faults
            orderby fault.FirstEpisode, fault.Window.Start
            group fault.Kind.Name by DescribePeriod(fault, point.Settings.Episodes) into period
            select $"{Phrases.Join(period.Distinct())} {period.Key}";
        return string.Join("; ", periods) is { Length: > 0 } list ? $"Faults: {list}." : string.Empty;
    }

    /// <summary>Builds a table of the episodes. Neighbours with the same faults and stalls share a row.</summary>
    /// <returns>The table, and the sentence that names the stalled episodes.</returns>
    public static (ResultTable Table, string Stalls) Build(ImmutableArray<FaultSpec> faults, RunMeans means)
    {
        var phases = new List<List<Episode>>();
        var start = 0.0;
        foreach (var tasks in means.Episodes.GroupBy(entry => entry.Episode, entry => entry.Task).OrderBy(e => e.Key))
        {
            // A fault that is given by times is assigned to episodes by their mean durations.
            var seconds = tasks.Average(task => means.GetMean(task, tasks.Key, Metrics.Delay)) ?? 0;
            var active = faults.Where(fault => fault.Includes(tasks.Key)
                && ToSeconds(fault.Window.Start) < start + seconds && start < ToSeconds(fault.Window.End));
            var episode = new Episode(
                tasks.Key, string.Join(", ", active.Select(fault => fault.Kind.Name).Distinct()), seconds,
                HasStalled: tasks.Any(task => means.GetMean(task, tasks.Key, Lost) > 0));
            if (phases is not [.., [var last, ..]]
                || (last.Faults, last.HasStalled) != (episode.Faults, episode.HasStalled))
            {
                phases.Add([]);
            }

            phases[^1].Add(episode);
            start += seconds;
        }

        var table = ResultTable.Of<List<Episode>>(
            "answer",
            $"Episodes, mean of {Phrases.Count([means.Finished], "replication")}",
            [
                new("Episodes", phase => FormatNumbers(phase)),
                new("Faults", phase => phase[0].Faults.Length > 0 ? phase[0].Faults : "none"),
                new("Time", phase => $"{EstimateText.Significant(phase.Average(one => one.Seconds), digits: 3)} s"),
                new("Stall", phase => phase[0].HasStalled ? "yes" : "no"),
            ],
            phases);
        var stalled = phases.Where(phase => phase[0].HasStalled).ToArray();
        var episodes = stalled is [[_]] ? "episode" : "episodes";
        var runs = means.Finished > 1 ? " of at least one replication" : "";
        var recovery = phases[^1][0].HasStalled ? "" : ", and recovers";
        return (table, stalled.Length == 0
            ? "No episode stalls under the faults."
            : $"A chain stalls in {episodes} {Phrases.JoinFirst(stalled.Select(FormatNumbers))}{runs}{recovery}.");
    }

    private static string FormatNumbers(List<Episode> phase) =>
        Phrases.FormatRange(phase.Select(episode => (double)episode.Number));

    private static string DescribePeriod(FaultSpec fault, int episodes)
    {
        if (fault.Window != FaultWindow.Always)
        {
            var end = fault.Window.End == FaultWindow.Never ? "on" : $"to {FormatTime(fault.Window.End)}";
            return $"from {FormatTime(fault.Window.Start)} {end}";
        }

        var last = Math.Min(fault.LastEpisode, episodes);
        return (last - fault.FirstEpisode + 1) switch
        {
            <= 0 => "after the last episode",
            var length when length == episodes => "throughout",
            1 => $"in episode {last}",
            _ => $"in episodes {fault.FirstEpisode} to {last}",
        };
    }

    private static double ToSeconds(SimTime time) => (time - SimTime.Zero).TotalSeconds;

    private static string FormatTime(SimTime time) => Swept.FormatQuantity(ToSeconds(time), "s");

    private sealed record Episode(int Number, string Faults, double Seconds, bool HasStalled);
}
