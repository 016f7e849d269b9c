namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>
/// The filter that decides which opinions of MEC nodes count towards reputations. An opinion says whether a device's
/// update passed the quality check.
/// </summary>
/// <remarks>
/// With <see cref="OpinionSource.Certified"/>, an opinion that contradicts the certified local block counts only when
/// it is repeated. An honest MEC node contradicts a committee of malicious devices in every episode, whereas lying
/// nodes are drawn anew and rarely lie twice in a row.
/// </remarks>
internal sealed class OpinionFilter(OpinionSource source)
{
    /// <summary>The last opinion of each device, if it contradicted the block.</summary>
    private readonly Dictionary<int, bool> _disputed = [];

    /// <summary>Returns whether an opinion counts, and remembers it if it contradicts the block.</summary>
    public bool Accept(LocalRecord record, int device, bool hasPassed)
    {
        var contradictsBlock = record.Block is { } block && block.Rejected.Contains(device) == hasPassed;
        if (source == OpinionSource.Mec || !contradictsBlock)
        {
            _disputed.Remove(device);
            return true;
        }

        var isRepeated = _disputed.TryGetValue(device, out var previous) && previous == hasPassed;
        _disputed[device] = hasPassed;
        return isRepeated;
    }
}
