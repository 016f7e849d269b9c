namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>The time for which episodes queue at one chain behind the blocks of other tasks.</summary>
internal sealed class ChainWaitMeter(string chain)
{
    /// <summary>The task of the largest model in the latest block with any; null before the first.</summary>
    private int? _latestTask;

    /// <summary>Tells the episodes of a block that starts now how long they waited.</summary>
    public void Record(ImmutableArray<ModelPart> parts, SimTime now)
    {
        foreach (var part in parts)
        {
            var (episode, time) = (part.Episode, now - part.QueuedAt);
            if (_latestTask is { } other && other != episode.Task.Index
                && time > (episode.Counts.ChainWait?.Time ?? SimDuration.Zero))
            {
                episode.Counts = episode.Counts with { ChainWait = new(time, chain, other) };
            }
        }

        _latestTask = parts.MaxBy(part => part.Content.SizeBits)?.Episode.Task.Index ?? _latestTask;
    }
}
