using System.Runtime.InteropServices;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Privacy;

/// <summary>A scheme that records all transfers of raw updates in <see cref="Episode.Exposure"/>.</summary>
internal interface ITracksExposure;

/// <summary>The record of which devices and MEC nodes receive each device's raw update in one episode.</summary>
/// <remarks>
/// Updates with the same receivers share one set, so memory does not grow with the pairs of sender and receiver. A set
/// therefore never changes once it is in use.
/// </remarks>
internal sealed class Exposure
{
    private static readonly HashSet<int> Nobody = [];

    private readonly Dictionary<int, (HashSet<int>? Devices, HashSet<int>? Nodes)> _receiversByOwner = [];
    private readonly Dictionary<int, HashSet<int>> _singleNodes = [];
    private readonly Dictionary<(HashSet<int>, HashSet<int>), HashSet<int>> _unions = [];

    /// <summary>The devices whose update, raw or masked, has reached anyone.</summary>
    public IEnumerable<int> Owners => _receiversByOwner.Keys;

    /// <summary>Records that a device has delivered an update which nobody can read.</summary>
    public void AddMasked(int owner) => _receiversByOwner.TryAdd(owner, default);

    public void RevealToNode(int owner, int node)
    {
        ref var single = ref CollectionsMarshal.GetValueRefOrAddDefault(_singleNodes, node, out _);
        Reveal(owner, Nobody, single ??= [node]);
    }

    public void RevealToNodes(IEnumerable<LocalUpdate> updates, IEnumerable<int> nodes) =>
        Reveal(updates, Nobody, [.. nodes]);

    public void RevealToDevices(IEnumerable<LocalUpdate> updates, IEnumerable<int> devices) =>
        Reveal(updates, [.. devices], Nobody);

    /// <summary>Records the receivers of updates. A mean reveals an update only if it consists of that one.</summary>
    public void Reveal(IEnumerable<LocalUpdate> updates, HashSet<int> devices, HashSet<int> nodes)
    {
        foreach (var update in updates.Where(update => update.MeanOf is { IsDefault: true } or [_]))
        {
            Reveal(update.MeanOf.IsDefault ? update.Device : update.MeanOf[0], devices, nodes);
        }
    }

    /// <summary>Returns the mean numbers of other parties per delivered update; null without any update.</summary>
    public (double Devices, double Nodes)? Measure()
    {
        var (deviceCount, nodeCount) = (0.0, 0.0);
        foreach (var (owner, (devices, nodes)) in _receiversByOwner)
        {
            deviceCount += devices is null ? 0 : devices.Count - (devices.Contains(owner) ? 1 : 0);
            nodeCount += nodes?.Count ?? 0;
        }

        var updates = _receiversByOwner.Count;
        return updates == 0 ? null : (deviceCount / updates, nodeCount / updates);
    }

    private void Reveal(int owner, HashSet<int> devices, HashSet<int> nodes)
    {
        ref var known = ref CollectionsMarshal.GetValueRefOrAddDefault(_receiversByOwner, owner, out _);
        known = (Unite(known.Devices, devices), Unite(known.Nodes, nodes));
    }

    private HashSet<int>? Unite(HashSet<int>? known, HashSet<int> added)
    {
        if (added.Count == 0 || known is null)
        {
            return added.Count == 0 ? known : added;
        }

        ref var union = ref CollectionsMarshal.GetValueRefOrAddDefault(_unions, (known, added), out _);
        return union ??= known.IsSubsetOf(added) ? added : added.IsSubsetOf(known) ? known : [.. known, .. added];
    }
}
