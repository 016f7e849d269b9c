namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>The filter that decides which opinions of MEC nodes count towards reputations.</summary>
/// <remarks>
/// With <see cref="OpinionSource.Mec"/>, every opinion counts. With <see cref="OpinionSource.Certified"/>, an opinion
/// that contradicts the certified local block counts only when it is repeated.
/// Repetition tells honest MEC nodes from lying ones. An honest node contradicts a committee of malicious devices in
/// every episode. Malfunctioning nodes are chosen at random for each episode, so the same one rarely lies twice in a
/// row. The filter does not stop a node that is malicious for the whole run.
/// </remarks>
internal sealed class OpinionFilter(OpinionSource source)
{
    /// <summary>For each device, the MEC node's last opinion about it, if that contradicted the block.</summary>
    private readonly Dictionary<int, bool> _disputed = [];

    /// <summary>Returns whether an opinion counts, and remembers it if it contradicts the block.</summary>
    /// <param name="record">The cell's result of the episode, with its block if one was decided.</param>
    /// <param name="hasPassed">The MEC node's opinion: true if the device's update passed.</param>
    public bool Accept(LocalRecord record, int device, bool hasPassed)
    {
        var contradictsBlock = record.Block is { } block && HasPassedIn(block, device) != hasPassed;
        if (source == OpinionSource.Mec || !contradictsBlock)
        {
            _disputed.Remove(device);
            return true;
        }

        var isRepeated = _disputed.TryGetValue(device, out var previous) && previous == hasPassed;
        _disputed[device] = hasPassed;
        return isRepeated;
    }

    /// <summary>Discards the remembered opinion about a device that has a new identity.</summary>
    public void Forget(int device) => _disputed.Remove(device);

    private static bool HasPassedIn(LocalBlock block, int device) => !block.Rejected.Contains(device);
}
