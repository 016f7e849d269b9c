using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The period in which one collector, such as a MEC node or a central server, accepts the updates of some devices. It
/// opens when they start to train.
/// </summary>
/// <remarks>
/// The window closes when every update has arrived or is lost. It closes early when <c>collection.share</c> of them has
/// arrived or <c>collection.deadline</c> passes. The late devices, which are still training or sending, then stop at
/// once, and the energy that they have spent is wasted.
/// </remarks>
internal sealed class CollectionWindow
{
    /// <summary>Orders the deadline after other events of the same instant, so that a tie counts as in time.</summary>
    private const int DeadlinePriority = 1;

    private readonly Episode _episode;
    private readonly Simulator _simulator;
    private readonly SimTime _openedAt;
    private readonly Action<IReadOnlySet<int>> _abortTransfers;

    /// <summary>The count of awaited devices.</summary>
    private readonly Countdown _countdown;

    /// <summary>The devices that are still awaited; null if the window cannot close early.</summary>
    private readonly SortedSet<int>? _awaited;

    /// <summary>The number of further arrivals after which the window closes early.</summary>
    private int _missingArrivals;

    /// <summary>Opens a window now.</summary>
    /// <param name="devices">The devices whose updates are awaited.</param>
    /// <param name="abortTransfers">Aborts the transfers of the given late devices after an early close.</param>
    public CollectionWindow(Episode episode, IReadOnlyList<int> devices, Action<IReadOnlySet<int>> abortTransfers)
    {
        _episode = episode;
        _simulator = episode.World.Simulator;
        _openedAt = _simulator.Now;
        _abortTransfers = abortTransfers;
        _countdown = new Countdown(_simulator, devices.Count);
        var options = episode.World.Options.Collection;
        if (!options.CanCloseEarly)
        {
            return;
        }

        _awaited = [.. devices];
        _missingArrivals = options.CountRequiredArrivals(devices.Count);

        // After a fork of a mined chain the devices train again, and those that were late get a new chance.
        episode.Participation.MissedCollection.ExceptWith(devices);
        if (options.Deadline > SimDuration.Zero)
        {
            _simulator.After(options.Deadline, OnDeadline, DeadlinePriority);
        }
    }

    /// <summary>True if the window has closed early. Remaining events of its devices must then be ignored.</summary>
    public bool HasClosedEarly { get; private set; }

    /// <summary>Waits until the window closes.</summary>
    public Task WaitUntilClosed() => _countdown.End();

    /// <summary>Stops waiting for a device, because its update has arrived or is lost.</summary>
    public void Resolve(int device, bool hasArrived)
    {
        _awaited?.Remove(device);
        _countdown.Handle();
        if (!hasArrived)
        {
            return;
        }

        _missingArrivals--;
        if (_missingArrivals == 0 && _awaited is { Count: > 0 })
        {
            CloseEarly(_awaited);
        }
    }

    /// <summary>Lets each device train and then deliver its update, and waits until the window closes.</summary>
    /// <param name="updates">The updates of the devices for which the window was opened.</param>
    /// <param name="deliver">Sends an update, and completes when it has arrived.</param>
    /// <param name="onArrived">Called with each update that arrives in time.</param>
    /// <param name="onTrained">Called with each device whose training ends in time. Optional.</param>
    public Task TrainAndDeliver(
        IEnumerable<LocalUpdate> updates,
        Func<LocalUpdate, Task> deliver,
        Action<LocalUpdate> onArrived,
        Action<int>? onTrained = null)
    {
        var allProcesses = _episode.World.ForEach(updates, RunDevice);
        var canCloseEarly = _awaited is not null;
        return canCloseEarly ? WaitUntilClosed() : allProcesses;

        async Task RunDevice(LocalUpdate update)
        {
            var device = update.Device;
            var (duration, cause) = _episode.BeginTraining(device);
            await _simulator.Delay(duration, cause);
            if (HasClosedEarly)
            {
                return;
            }

            _episode.EndTraining(device, _simulator.Now);
            onTrained?.Invoke(device);

            if (!_episode.Handovers.Sends(device))
            {
                Resolve(device, hasArrived: false);
                return;
            }

            await deliver(update);
            if (!HasClosedEarly)
            {
                onArrived(update);

                _episode.Clock.Finish(Stage.Upload);
                Resolve(device, hasArrived: true);
            }
        }
    }

    private void OnDeadline()
    {
        if (_awaited is not { Count: > 0 })
        {
            return;
        }

        _simulator.Causes?.Ended(new Cause("the deadline for updates passed"));

        // Record the end of the stage that the deadline cuts short, so that the wait is counted in that stage.
        var elapsed = _simulator.Now - _openedAt;
        var isAnyoneTraining = _awaited.Any(device => _episode.Participation.TrainingTime(device) > elapsed);
        _episode.Clock.Finish(isAnyoneTraining ? Stage.Train : Stage.Upload);
        CloseEarly(_awaited);
    }

    private void CloseEarly(SortedSet<int> awaited)
    {
        HasClosedEarly = true;
        HashSet<int> late = [.. awaited];

        // Abort in a new event: the caller may be a radio channel, whose transfers must not change during the call.
        _simulator.After(SimDuration.Zero, () => _abortTransfers(late));
        foreach (var device in awaited)
        {
            _episode.StopTraining(device, elapsed: _simulator.Now - _openedAt);
            _episode.Participation.MissedCollection.Add(device);
            _countdown.Handle();
        }

        awaited.Clear();
    }
}
