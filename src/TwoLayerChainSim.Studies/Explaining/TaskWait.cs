using TwoLayerChainSim.Engine.Causes;

namespace TwoLayerChainSim.Studies.Explaining;

/// <summary>The time that other tasks cost an episode, found by running its task alone.</summary>
/// <param name="Place">The chain or link at which most of that time passed, as the end of a sentence.</param>
internal sealed record TaskWait(SimDuration Time, string Place)
{
    /// <summary>The share of an episode below which a wait cannot be told from the effect of other draws.</summary>
    private const double MinShare = 0.05;

    /// <summary>Compares an episode with the same one without other tasks; null if they cost it little.</summary>
    public static TaskWait? Find(
        EpisodeReport episode, CriticalPath path, EpisodeReport alone, CriticalPath pathAlone, CauseNames names)
    {
        var time = episode.Delay.Total - alone.Delay.Total;
        if (time < episode.Delay.Total.Scale(MinShare))
        {
            return null;
        }

        // The path of a queued model leads through the other task's block, and so would name that block's links.
        if (episode.Counts.ChainWait is { } queued && queued.Time >= time.Scale(0.5))
        {
            return new(time, $"on the global chain ({queued.Chain}), behind a block of task {queued.Task}");
        }

        static double Sum(IEnumerable<PathSegment> steps) => steps.Sum(step => step.Time.TotalSeconds);
        var before = pathAlone.Segments.ToLookup(step => step.Cause.What);
        var grown = path.Segments.GroupBy(step => step.Cause.What).MaxBy(steps => Sum(steps) - Sum(before[steps.Key]))!;
        var longest = grown.MaxBy(step => step.Time)!.Cause;
        return new(time, $"at {names.Describe(longest.Resource)}");
    }
}
