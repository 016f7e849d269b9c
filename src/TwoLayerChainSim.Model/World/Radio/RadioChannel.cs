using System.Runtime.InteropServices;
using TwoLayerChainSim.Model.World.Radio;
using TwoLayerChainSim.Model.World.Wireless;

namespace TwoLayerChainSim.Model.World;

/// <summary>
/// A radio band shared by several senders. Each sender transmits its transfers first in, first out, and the active
/// senders divide the bandwidth (see <see cref="Contention"/>). A sender's rate follows from its current
/// share of the bandwidth and its current fading gain, or its measured rate.
/// </summary>
/// <remarks>
/// Rates are recomputed whenever the set of active senders changes and, with block fading, when a coherence block ends.
/// They are constant in between, so completion times are exact to the nanosecond. A transfer needs no event for each
/// block: <see cref="FadingLookAhead"/> computes blocks in advance, and <see cref="FadingSum"/> approximates the bits
/// of hundreds of blocks at once. An idle channel has no events. Transmit power does not depend on the share, and
/// propagation within a cell is neglected.
/// </remarks>
/// <param name="listener">Notified when the channel becomes busy or idle.</param>
/// <param name="sent">Called with the sender and the airtime of each completed transfer.</param>
public sealed class RadioChannel(
    Simulator simulator,
    ChannelOptions options,
    IOccupancyListener? listener = null,
    Action<int, SimDuration>? sent = null) : IEventHandler
{
    /// <summary>
    /// The fraction of the bandwidth that the channel always keeps, however much it lends to other uses such as D2D.
    /// </summary>
    internal const double MinimumAvailableFraction = 0.05;

    private static readonly SimDuration MovementInterval = SimDuration.FromSeconds(1);

    private readonly TransferQueues _waiting = new();

    /// <summary>The current transmissions, in the order in which their senders became active.</summary>
    private readonly List<Transmission> _active = [];

    /// <summary>The numbers of the queues that were idle and received a transfer at the current instant.</summary>
    private readonly List<int> _woken = [];
    private FadingLookAhead? _lookAhead;
    private double _lentFraction;
    private bool _sharesChanged;
    private bool _isNotifying;
    private SimTime _nextMovementCheck;

    /// <summary>The token of the latest scheduled event; events with older tokens are stale.</summary>
    private long _latestToken;
    private SimTime _scheduledAt = SimTime.MaxValue;

    /// <summary>The earliest time at which a current transmission ends or changes its rate.</summary>
    private SimTime _nextChange = SimTime.MaxValue;

    /// <summary>An optional callback for each completed transfer. It gets the path and the airtime.</summary>
    internal Action<RadioPath, SimDuration>? Received { get; init; }

    /// <summary>
    /// For moving devices, the callback that updates a transmission when it begins and then once per second.
    /// </summary>
    internal TransmissionUpdate? FollowMovement { get; init; }

    /// <summary>Number of senders that are sending now.</summary>
    public int ActiveSenders => _active.Count;

    /// <summary>
    /// Queues a transfer; <paramref name="done"/> is called at the instant at which all receivers have it.
    /// </summary>
    /// <param name="sender">Number of the sender on this channel, from 0.</param>
    /// <param name="sizeBits">Size in bit, at least 0.</param>
    /// <param name="token">Passed to <paramref name="done"/>.</param>
    public void Start(int sender, RadioPath path, long sizeBits, IEventHandler done, long token) =>
        Enqueue(new(sender, path, sizeBits, done, token));

    /// <summary>Returns an awaitable that queues a transfer and completes when it ends.</summary>
    /// <param name="sender">Number of the sender on this channel, from 0.</param>
    /// <param name="sizeBits">Size in bit, at least 0.</param>
    public TransferAwaitable Transfer(int sender, RadioPath path, long sizeBits) => new(this, sender, path, sizeBits);

    /// <summary>Lends a fraction of the bandwidth to another use, such as D2D. At least 5 % always remains.</summary>
    /// <param name="fraction">The additional fraction lent from now on; negative to return it.</param>
    public void Lend(double fraction)
    {
        // Rounding makes the total exactly 0 again once everything is returned.
        _lentFraction = Math.Round(_lentFraction + fraction, 12);
        if (_active.Count + _woken.Count > 0)
        {
            _sharesChanged = true;
            RequestUpdate();
        }
    }

    /// <inheritdoc/>
    void IEventHandler.Handle(long token)
    {
        if (token != _latestToken)
        {
            // Another update was scheduled after this one, for an earlier time, and has replaced it.
            return;
        }

        _scheduledAt = SimTime.MaxValue;
        _lookAhead?.ReturnTo(simulator.Now, ref _nextChange);
        var wasBusy = _active.Count > 0;
        if (_nextChange <= simulator.Now)
        {
            _isNotifying = true;
            NotifyEnded();
            _isNotifying = false;
            AdvanceQueues();
        }

        StartWoken();
        if (wasBusy != (_active.Count > 0))
        {
            listener?.OccupancyChanged(!wasBusy);
        }

        UpdateRates();
    }

    internal void Enqueue(in Transfer transfer)
    {
        Require.That(transfer.SizeBits >= 0, $"transfer of {transfer.SizeBits} bit");

        // With FIFO contention all senders share queue 0; otherwise each has its own.
        var queue = options.Contention == Contention.Fifo ? 0 : transfer.Sender;
        var wasIdle = _waiting.Enqueue(
            queue, transfer with { RequestedBy = simulator.Causes?.Current, PathAt = simulator.Now });
        if (wasIdle)
        {
            _woken.Add(queue);
            RequestUpdate();
        }
    }

    /// <summary>
    /// Aborts the current and waiting transfers that match. Their airtime so far counts, but their callbacks never run.
    /// It must not be called from a callback of this channel.
    /// </summary>
    /// <returns>The bits that were not sent.</returns>
    internal long Abort(Predicate<Transfer> matches)
    {
        Require.That(!_isNotifying, "a callback of a radio channel aborted its transfers");
        if (_lookAhead?.ReturnTo(simulator.Now, ref _nextChange) == true)
        {
            ScheduleAt(_nextChange);
        }

        var unsentBits = _waiting.Abort(matches);
        foreach (ref var transmission in CollectionsMarshal.AsSpan(_active))
        {
            if (matches(transmission.Transfer))
            {
                unsentBits += transmission.Abort(simulator.Now);
                _nextChange = simulator.Now;
                RequestUpdate();
            }
        }

        return unsentBits;
    }

    /// <summary>Schedules an update now, unless the running update will handle the change.</summary>
    private void RequestUpdate()
    {
        if (!_isNotifying)
        {
            ScheduleAt(simulator.Now);
        }
    }

    private void ScheduleAt(SimTime at)
    {
        if (at < _scheduledAt)
        {
            _scheduledAt = at;
            simulator.After(at - simulator.Now, this, ++_latestToken);
        }
    }

    /// <summary>Runs the callbacks of the transfers that end now. They may start new transfers.</summary>
    private void NotifyEnded()
    {
        var now = simulator.Now;
        var causes = simulator.Causes;
        var causeBeforeCallbacks = causes?.Current;
        foreach (ref var transmission in CollectionsMarshal.AsSpan(_active))
        {
            if (transmission.Measured is not null && transmission.EventAt <= now)
            {
                NotifyArrivedLinks(ref transmission);
                continue;
            }

            if (!transmission.HasEnded(now))
            {
                continue;
            }

            var transfer = transmission.Transfer;
            sent?.Invoke(transfer.Sender, now - transmission.StartedAt);
            Received?.Invoke(transfer.Path, now - transmission.StartedAt);

            // Record the end of the transfer as the cause of whatever its callback does.
            transmission.CausedBy =
                causes?.Ended(transmission.CausedBy!, transfer.Path.Name, transmission.GetContentionDelay(now));
            CallBack(transfer);
        }

        causes?.Return(causeBeforeCallbacks!);
    }

    /// <summary>Runs the callbacks of a transfer at measured rates, whose links end at different times.</summary>
    private void NotifyArrivedLinks(ref Transmission transmission)
    {
        var (transfer, progress, now) = (transmission.Transfer, transmission.Measured!, simulator.Now);
        var airtime = now - transmission.StartedAt;
        CausalStep? end = null;
        while (progress.TakeArrived(now) is { } link)
        {
            Received?.Invoke(transfer.Path.Links.Length == 1 ? transfer.Path : new RadioPath(link), airtime);
            end = simulator.Causes?.Ended(transmission.CausedBy!, link.Name, progress.GetContentionDelay(now));
            (transfer.Done as DownlinkArrival)?.HandleOne(link.Device, transfer.Token);
        }

        if (progress.IsComplete)
        {
            sent?.Invoke(transfer.Sender, airtime);
            transmission.CausedBy = end;
            if (transfer.Done is not DownlinkArrival)
            {
                CallBack(transfer);
            }
        }
    }

    private void CallBack(in Transfer transfer)
    {
        if (transfer.Done is IEventHandler handler)
        {
            handler.Handle(transfer.Token);
        }
        else
        {
            var resumeAwait = (Action)transfer.Done;
            simulator.After(SimDuration.Zero, resumeAwait);
        }
    }

    /// <summary>
    /// Replaces each ended transmission by the next of its queue, or removes it if the queue is empty. Retries
    /// transmissions whose outage has ended.
    /// </summary>
    private void AdvanceQueues()
    {
        var now = simulator.Now;
        var active = CollectionsMarshal.AsSpan(_active);

        // Compact the list in place: the transmissions that remain move to its front.
        var kept = 0;
        for (var i = 0; i < active.Length; i++)
        {
            ref var transmission = ref active[i];
            if (transmission.HasEnded(now))
            {
                var queue = transmission.Queue;

                var wasEmpty = _waiting.TryClose(queue);
                if (wasEmpty)
                {
                    _sharesChanged = true;
                    continue;
                }

                transmission = Begin(queue, transmission.CausedBy);
            }
            else if (transmission.InOutage && transmission.EventAt <= now)
            {
                transmission.TryStart(now);
            }

            if (kept != i)
            {
                active[kept] = transmission;
            }

            kept++;
        }

        CollectionsMarshal.SetCount(_active, kept);
    }

    private void StartWoken()
    {
        foreach (var queue in _woken)
        {
            _active.Add(Begin(queue));
            _sharesChanged = true;
        }

        _woken.Clear();
    }

    /// <summary>Starts the next transfer of a queue.</summary>
    /// <param name="previousEnd">The end of the preceding transfer; it is the cause if this one had to wait.</param>
    private Transmission Begin(int queue, CausalStep? previousEnd = null)
    {
        var transfer = _waiting.Dequeue(queue);
        var hadToWait = previousEnd is not null && transfer.RequestedBy!.At < simulator.Now;
        return new Transmission(queue, transfer, options, simulator.Now, simulator.Causes)
        {
            CausedBy = hadToWait ? previousEnd : transfer.RequestedBy,
        };
    }

    /// <summary>
    /// Updates the rates and schedules the next event. Unless the shares changed, only new transmissions and those with
    /// a new gain are updated.
    /// </summary>
    private void UpdateRates()
    {
        var now = simulator.Now;
        var shareHz = ShareHz();
        var next = SimTime.MaxValue;
        var checksMovement = FollowMovement is not null && _nextMovementCheck <= now;
        _nextMovementCheck = checksMovement ? now + MovementInterval : _nextMovementCheck;
        foreach (ref var transmission in CollectionsMarshal.AsSpan(_active))
        {
            if (FollowMovement is not null && (checksMovement || transmission.StartedAt == now)
                && transmission.Transfer.SizeBits > 0)
            {
                FollowMovement(ref transmission);
            }

            if (!transmission.InOutage && !transmission.HasEnded(now)
                && (_sharesChanged || transmission.EventAt <= now))
            {
                transmission.Reschedule(shareHz, now);
            }

            next = SimTime.Min(next, transmission.EventAt);
        }

        _sharesChanged = false;
        _nextChange = next;
        if (_active.Count > 0)
        {
            if (next == SimTime.MaxValue && _active[0].Measured?.NextTrace is { } trace)
            {
                throw new SimulationException(
                    $"the run would wait for centuries for trace {UserText.Quote(trace.Id)} (line {trace.Line}); "
                    + "correct its rates and times, or delete its rows");
            }

            // A transmission that would take more than about three years has no event time.
            Require.That(next < SimTime.MaxValue, "no link of a busy channel can carry its transfer in three years");

            // A run that explains delays keeps an event for each block, because it records every event as a step.
            var looksAhead = options.Fading == FadingMode.Block && simulator.Causes is null;
            next = looksAhead ? (_lookAhead ??= new FadingLookAhead(_active)).Advance(ref _nextChange) : next;
            ScheduleAt(FollowMovement is null ? next : SimTime.Min(next, _nextMovementCheck));
        }
    }

    private double ShareHz()
    {
        var available = Math.Max(1 - _lentFraction, MinimumAvailableFraction) * options.BandwidthHz;
        return options.Contention == Contention.Dedicated ? available : available / Math.Max(1, _active.Count);
    }
}
