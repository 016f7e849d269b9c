using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>A download to devices with measured rates, which ends at <c>collection.deadline</c> at the latest.</summary>
/// <remarks>A device that lacks the content by then misses the next episode.</remarks>
internal sealed class DownloadWindow : WaitingWindow, IReceiver
{
    private readonly MeasuredDevices _measured;
    private readonly int _nextEpisode;

    private DownloadWindow(
        SimulatedWorld world, int episode, IReadOnlyList<int> devices, Action<IReadOnlySet<int>> abortTransfers)
        : base(world, devices, abortTransfers, world.Options.Collection with { Share = 1 })
    {
        _measured = world.Measured!;
        _nextEpisode = episode + 1;
    }

    /// <summary>Sends the content, and waits until all devices have it or the deadline passes.</summary>
    /// <returns>The bits that were not sent.</returns>
    public static async Task<long> Distribute(
        SimulatedWorld world, int episode, int cell, IReadOnlyList<int> devices, long sizeBits)
    {
        var unsentBits = 0L;
        HashSet<IReceiver> receivers = [];
        var window = new DownloadWindow(
            world, episode, devices, _ => unsentBits = world.Cellular.AbortDistribution(cell, receivers));
        receivers.Add(window);
        world.Cellular.Distribute(cell, devices, sizeBits, window, token: 0);
        await window.WaitUntilClosed();
        return unsentBits;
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
        foreach (var device in late)
        {
            _measured.Exclude(device, _nextEpisode);
        }
    }
}
