using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Collection;

/// <summary>
/// The period in which one collector, such as a MEC node or a central server, accepts the updates of some devices. It
/// opens when they start to train.
/// </summary>
/// <remarks>
/// At an early close the late devices, which are still training or sending, stop at once. The energy that they have
/// spent is wasted.
/// </remarks>
internal sealed class CollectionWindow : WaitingWindow
{
    private readonly Episode _episode;
    private readonly Simulator _simulator;
    private readonly SimTime _openedAt;

    /// <summary>Opens a window now.</summary>
    /// <param name="devices">The devices whose updates are awaited.</param>
    /// <param name="abortTransfers">Aborts the transfers of the given late devices after an early close.</param>
    public CollectionWindow(Episode episode, IReadOnlyList<int> devices, Action<IReadOnlySet<int>> abortTransfers)
        : base(episode.World, devices, abortTransfers)
    {
        _episode = episode;
        _simulator = episode.World.Simulator;
        _openedAt = _simulator.Now;
        episode.NoteDeadline(Span);

        // After a fork of a mined chain the devices train again, and those that were late get a new chance.
        episode.Participation.MissedCollection.ExceptWith(devices);
    }

    /// <summary>
    /// The time at which each device began to train, filled by the scheme; null if all begin when the window opens.
    /// </summary>
    public Dictionary<int, SimTime>? TrainingStarts { get; init; }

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
        return _episode.World.Options.Collection.CanCloseEarly ? WaitUntilClosed() : allProcesses;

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

    /// <inheritdoc/>
    protected override void OnClosedEarly(SortedSet<int> late, bool isAtDeadline)
    {
        var now = _simulator.Now;
        if (isAtDeadline)
        {
            // Record the end of the stage that the deadline cuts short, so that the wait is counted in that stage.
            var isAnyoneTraining = late.Any(device => _episode.Participation.TrainingTime(device) > now - _openedAt);
            _episode.Clock.Finish(isAnyoneTraining ? Stage.Train : Stage.Upload);
        }

        foreach (var device in late)
        {
            var hasBegun = TrainingStarts?.ContainsKey(device) ?? true;
            if (hasBegun)
            {
                _episode.StopTraining(device, elapsed: now - (TrainingStarts?[device] ?? _openedAt));
            }

            _episode.Participation.MissedCollection.Add(device);
        }
    }
}
