namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>The mean time of an episode over the tasks, and whether any of them lost a block in it.</summary>
internal sealed record EpisodeOutcome(int Number, double Seconds, bool HasStalled)
{
    /// <summary>Lists the episodes that a load has added to a run; null without a load, or a fault or stall.</summary>
    public static EpisodeOutcome[]? ListAdded(SchemeRun run)
    {
        if (run.Load?.TotalLoad is null)
        {
            return null;
        }

        EpisodeOutcome[] added =
        [
            .. from report in run.Load.TimedEpisodes
               where report.Episode > run.Episodes
               group report by report.Episode into tasks
               select new EpisodeOutcome(
                   tasks.Key, tasks.Average(task => task.Delay.Total.TotalSeconds),
                   HasStalled: tasks.Any(task => task.Counts.Lost > 0)),
        ];
        return !run.World.Options.Faults.Faults.IsEmpty || added.Any(episode => episode.HasStalled) ? added : null;
    }
}
