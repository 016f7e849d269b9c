namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>The end of a run in which some shards had stopped, and what the others achieved.</summary>
/// <param name="Stopped">The numbers of the stopped shards, which end their ledgers' names.</param>
/// <param name="Shards">The number of all shards.</param>
/// <param name="Seconds">The mean episode, since the last stop, of the tasks that still have a shard.</param>
/// <param name="Score">The mean final <see cref="LearningScore"/> of those tasks; null without training.</param>
/// <param name="IncludesWait">True if such a task waits until a stopped shard gives up its block.</param>
internal sealed record PartialStop(
    IReadOnlyList<string> Stopped, int Shards, double Seconds, double? Score, bool IncludesWait)
{
    /// <summary>Examines a run that has ended; returns null if no shard stopped, or if none went on.</summary>
    public static PartialStop? Find(SchemeRun run, IReadOnlyList<EpisodeReport> reports, LearningScore score)
    {
        var chains = ListChains(run);
        TaskChain[] stalled = [.. chains.Where(chain => chain.Audit.HasStopped)];
        if (stalled.Length == 0 || chains.Any(chain => chain.Audit.Violation is not null))
        {
            return null;
        }

        string[] stopped = [.. stalled.Select(chain => chain.Shard).Distinct()];
        var liveTasks = chains.Where(chain => !stopped.Contains(chain.Shard)).Select(chain => chain.Task).ToHashSet();

        // Under a load, a shard may stop in the unreported episodes.
        var timed = run.Load is { TotalLoad: not null, TimedEpisodes: [_, ..] all } ? all : reports;
        var byTask = timed.ToLookup(report => report.Task);
        var firstEpisode = stalled.Max(chain => FindFirstStall(chain.Audit, byTask[chain.Task]));
        EpisodeReport[] later =
            [.. timed.Where(report => liveTasks.Contains(report.Task) && report.Episode >= firstEpisode)];
        if (!later.Any(report => Metrics.Aggregated.Of(report) > 0))
        {
            return null;
        }

        var finalScore = reports.GroupBy(report => report.Task)
            .IntersectBy(later.Select(report => report.Task), task => task.Key)
            .Average(task => score.Metric.Of(task.Last()));
        var sharding = run.World.Options.Gmuc;
        var hasExchange = sharding.Strategy == ShardStrategy.Cooperation
            && later.Any(report => report.Episode % sharding.ExchangeInterval == 0);
        return new PartialStop(
            stopped,
            Shards: chains.DistinctBy(chain => chain.Shard).Count(),
            Seconds: later.Average(report => report.Delay.Total.TotalSeconds),
            Score: finalScore is double.NaN ? null : finalScore,
            IncludesWait: hasExchange || stalled.Any(chain => liveTasks.Contains(chain.Task)));
    }

    /// <summary>Lists the chains of sites, without those of tasks that a successor has replaced.</summary>
    private static TaskChain[] ListChains(SchemeRun run) =>
    [
        .. from turns in run.Tasks.GroupBy(entry => entry.Task.Index)
           let latest = turns.Last()
           from chain in latest.Scheme.Chains
           where chain.MecNodes is not null
           select new TaskChain(latest.Task.Number, chain.Chain.Name.Split('-')[^1], chain.Audit),
    ];

    /// <summary>Returns the first episode that began after a chain's last block, or else the last episode.</summary>
    private static int FindFirstStall(LedgerAudit audit, IEnumerable<EpisodeReport> reports)
    {
        var first = reports.FirstOrDefault(report => report.EndedAt >= audit.LastProgress + report.Delay.Total);
        return (first ?? reports.LastOrDefault())?.Episode ?? 0;
    }

    /// <summary>The chain that a task uses in one shard. In FLchain, each task has its own.</summary>
    private sealed record TaskChain(int Task, string Shard, LedgerAudit Audit);
}
