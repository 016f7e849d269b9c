using TwoLayerChainSim.Model.Schemes.World.Devices;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Collection;

/// <summary>A download at measured rates, which ends at <c>collection.deadline</c> at the latest.</summary>
/// <remarks>A device that lacks the content by then misses the episode that needs it.</remarks>
internal sealed class DownloadWindow : WaitingWindow, IReceiver
{
    private readonly MeasuredDevices _measured;
    private readonly int _episode;
    private readonly Func<bool> _isAborted;

    private DownloadWindow(
        SimulatedWorld world, int episode, IReadOnlyList<int> devices, Action<IReadOnlySet<int>> abortTransfers,
        Func<bool> isAborted)
        : base(world, devices, abortTransfers, GetOptions(world))
    {
        _measured = world.Measured!;
        _episode = episode;
        _isAborted = isAborted;
    }

    /// <summary>Sends the content, and waits until all devices have it or the deadline passes.</summary>
    /// <param name="isAborted">Returns true once an outage has ended the download, so that nobody is late.</param>
    /// <returns>The bits that were not sent.</returns>
    public static async Task<long> Distribute(
        SimulatedWorld world, int episode, int cell, IReadOnlyList<int> devices, long sizeBits, Func<bool> isAborted)
    {
        var unsentBits = 0L;
        var window = new DownloadWindow(
            world, episode, devices, late => unsentBits = isAborted() ? 0 : world.Cellular.AbortDownloads(cell, late),
            isAborted);
        world.Cellular.Distribute(cell, devices, sizeBits, window, token: 0);
        await window.WaitUntilClosed();
        return unsentBits;
    }

    /// <summary>Waits for other transfers, but not beyond the deadline if that ends downloads.</summary>
    public static Task Limit(SimulatedWorld world, Task transfers)
    {
        if (world.Measured is not { CutsOffDownloads: true })
        {
            return transfers;
        }

        // The transfers count as one contribution. What is left of them ends with the download of the next model.
        var window = new WaitingWindow(world, devices: [0], abortTransfers: _ => { }, GetOptions(world));
        world.Simulator.Spawn(async () =>
        {
            await transfers;
            if (!window.HasClosedEarly)
            {
                window.Resolve(device: 0, hasArrived: true);
            }
        });
        return window.WaitUntilClosed();
    }

    public void Received(int receiver, long token)
    {
        if (!HasClosedEarly)
        {
            Resolve(receiver, hasArrived: true);
        }
    }

    /// <inheritdoc/>
    protected override void OnClosedEarly(SortedSet<int> late, bool isAtDeadline)
    {
        foreach (var device in _isAborted() ? [] : late)
        {
            _measured.Exclude(device, _episode);
        }
    }

    private static CollectionOptions GetOptions(SimulatedWorld world) => world.Options.Collection with { Share = 1 };
}
