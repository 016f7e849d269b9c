using TwoLayerChainSim.Engine.Processes;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Collection;

/// <summary>The period in which one collector waits for a contribution from each of some devices.</summary>
/// <remarks>
/// The window closes when every contribution has arrived or is lost. It closes early when <c>collection.share</c> of
/// them has arrived or <c>collection.deadline</c> passes.
/// </remarks>
internal class WaitingWindow
{
    /// <summary>Orders the deadline after other events of the same instant, so that a tie counts as in time.</summary>
    private const int DeadlinePriority = 1;

    private readonly Simulator _simulator;
    private readonly Action<IReadOnlySet<int>> _abortTransfers;

    /// <summary>The count of awaited devices.</summary>
    private readonly Countdown _countdown;

    /// <summary>The devices that are still awaited; null if the window cannot close early.</summary>
    private readonly SortedSet<int>? _awaited;

    /// <summary>The number of further arrivals after which the window closes early.</summary>
    private int _missingArrivals;

    /// <summary>Opens a window now.</summary>
    /// <param name="devices">The devices whose contributions are awaited.</param>
    /// <param name="abortTransfers">Aborts the transfers of the given late devices after an early close.</param>
    /// <param name="options">The rules for an early close; null for those of the world.</param>
    public WaitingWindow(
        SimulatedWorld world, IReadOnlyList<int> devices, Action<IReadOnlySet<int>> abortTransfers,
        CollectionOptions? options = null)
    {
        _simulator = world.Simulator;
        _abortTransfers = abortTransfers;
        _countdown = new Countdown(_simulator, devices.Count);
        Span = new DeadlineSpan(devices, _simulator.Now);
        options ??= world.Options.Collection;
        if (!options.CanCloseEarly)
        {
            return;
        }

        _awaited = [.. devices];
        _missingArrivals = options.CountRequiredArrivals(devices.Count);
        if (options.Deadline > SimDuration.Zero)
        {
            _simulator.After(options.Deadline, OnDeadline, DeadlinePriority);
        }
    }

    /// <summary>True if the window has closed early. Remaining events of its devices must then be ignored.</summary>
    public bool HasClosedEarly { get; private set; }

    /// <summary>The period from the opening to the latest contribution.</summary>
    public DeadlineSpan Span { get; }

    /// <summary>Waits until the window closes.</summary>
    public Task WaitUntilClosed() => _countdown.End();

    /// <summary>Stops waiting for a device, because its contribution has arrived or is lost.</summary>
    public void Resolve(int device, bool hasArrived)
    {
        Span.End = _simulator.Now;
        _awaited?.Remove(device);
        _countdown.Handle();
        if (!hasArrived)
        {
            return;
        }

        _missingArrivals--;
        if (_missingArrivals == 0 && _awaited is { Count: > 0 })
        {
            CloseEarly(_awaited, isAtDeadline: false);
        }
    }

    /// <summary>Records the consequences of an early close for the late devices.</summary>
    protected virtual void OnClosedEarly(SortedSet<int> late, bool isAtDeadline)
    {
    }

    private void OnDeadline()
    {
        if (_awaited is { Count: > 0 })
        {
            _simulator.Causes?.Ended(new Cause("the deadline for updates passed"));
            CloseEarly(_awaited, isAtDeadline: true);
        }
    }

    private void CloseEarly(SortedSet<int> awaited, bool isAtDeadline)
    {
        HasClosedEarly = true;
        HashSet<int> late = [.. awaited];

        // Abort in a new event: the caller may be a radio channel, whose transfers must not change during the call.
        _simulator.After(SimDuration.Zero, () => _abortTransfers(late));
        OnClosedEarly(awaited, isAtDeadline);
        foreach (var _ in awaited)
        {
            _countdown.Handle();
        }

        awaited.Clear();
    }
}
