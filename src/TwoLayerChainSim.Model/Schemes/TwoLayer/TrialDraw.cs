namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>
/// The random choice of the Byzantine MEC nodes, the malicious devices and the members of the shard for one trial of
/// the command <c>stress</c>. A trial is a single consensus decision with Byzantine members.
/// </summary>
/// <remarks>
/// Each node gets a random rank, and the lowest ranks are faulty. Raising the number of faulty nodes therefore keeps
/// those that were faulty before, so trials that are compared differ only in the added ones.
/// </remarks>
internal sealed class TrialDraw
{
    private readonly int[] _rankOfMec;
    private readonly int[] _rankOfDevice;

    /// <summary>Draws the ranks and the shard.</summary>
    /// <param name="options">The numbers of MEC nodes, devices per MEC node, and MEC nodes per shard.</param>
    public TrialDraw(WorldOptions options, RandomStreams streams)
    {
        _rankOfMec = DrawPermutation(options.MecNodes, streams.Stream("stress-byzantine-mec-nodes"));
        _rankOfDevice =
            DrawPermutation(options.CountDevicesOfFirst(options.MecNodes), streams.Stream("stress-malicious-devices"));
        Shard = [.. DrawPermutation(options.MecNodes, streams.Stream("stress-shard")).Take(options.ShardSize).Order()];
    }

    /// <summary>The MEC nodes of the trial's shard, in ascending order.</summary>
    public ImmutableArray<int> Shard { get; }

    /// <summary>True when a MEC node is among the <paramref name="count"/> Byzantine ones.</summary>
    public bool IsByzantineMec(int mec, int count) => _rankOfMec[mec] < count;

    /// <summary>True when a device is among the <paramref name="count"/> malicious ones.</summary>
    /// <param name="device">The device's number, counted from 0 over all cells.</param>
    public bool IsMaliciousDevice(int device, int count) => _rankOfDevice[device] < count;

    private static int[] DrawPermutation(int count, RandomStream stream)
    {
        var order = Enumerable.Range(0, count).ToArray();
        stream.Shuffle<int>(order);
        return order;
    }
}
