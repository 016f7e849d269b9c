using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Collection;

/// <summary>The devices of a task that <c>collection.sample</c> draws for one episode.</summary>
/// <remarks>
/// Every cell contributes an equal share of its devices. A device counts for its home cell, the one that the topology
/// assigns to it, even after it has moved. The draw depends only on the cell and the episode, so all compared schemes
/// get the same sample.
/// </remarks>
internal sealed class DeviceSample
{
    /// <summary>The drawn devices; null if the sample is the whole task.</summary>
    private HashSet<int>? _drawn;

    /// <summary>Draws the sample for the episode with the given number.</summary>
    public DeviceSample(SimulatedWorld world, FederatedTask task, int episode)
    {
        var share = world.Options.Collection.Sample;
        if (share >= 1)
        {
            return;
        }

        _drawn = [];
        foreach (var cell in world.DevicesOf(task).GroupBy(device => world.Topology.Devices[device].Cell))
        {
            int[] devices = [.. cell];
            world.Streams.Stream("device-sample", cell.Key, episode).Shuffle<int>(devices);
            _drawn.UnionWith(devices.Take(Rounding.Up(share * devices.Length)));
        }
    }

    /// <summary>Replaces the sample by the devices that a rule has chosen from it.</summary>
    public void LimitTo(HashSet<int> chosen) => _drawn = chosen;

    /// <summary>Returns those of the given devices that are in the sample, in the same order.</summary>
    public IReadOnlyList<int> Filter(IReadOnlyList<int> devices) =>
        _drawn is null ? devices : [.. devices.Where(_drawn.Contains)];
}
