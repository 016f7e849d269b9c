using System.Runtime.InteropServices;

namespace TwoLayerChainSim.Model.World;

/// <summary>
/// A band of radio spectrum that senders use at the same time. Each sender sends its own transfers first in first out; the
/// senders that have something to send divide the bandwidth (see <see cref="Contention"/>). The rate of a sender is Shannon's
/// over its current share of the bandwidth, with the noise of that share, at its current gain.
/// </summary>
/// <remarks>
/// Rates are re-evaluated when the set of active senders changes and, with block fading, at the boundaries of coherence
/// blocks, in both cases in one event for all senders concerned; an idle channel has no events. Between re-evaluations
/// rates are constant, so completion times are exact but for the rounding of each to the nearest nanosecond. A transfer
/// that is hundreds of blocks from its end goes many blocks at once, with a sum of rates of the same distribution. The transmit
/// power of a sender does not depend on its share. Propagation (microseconds within a cell) is neglected.
/// </remarks>
/// <param name="listener">Told when the channel becomes busy or idle.</param>
/// <param name="sent">Told the sender of each transfer that ends and how long it was on the air.</param>
public sealed class RadioChannel(
    Simulator simulator,
    ChannelOptions options,
    IOccupancyListener? listener = null,
    Action<int, SimDuration>? sent = null) : IEventHandler
{
    private readonly TransferQueues _waiting = new();

    /// <summary>What is in the air, in the order in which the senders became active.</summary>
    private readonly List<Transmission> _active = [];

    /// <summary>Queues that have something to send since this instant.</summary>
    private readonly List<int> _woken = [];
    private double _lent;
    private bool _sharesChanged;
    private bool _announcing;
    private long _generation;
    private SimTime _scheduledAt = SimTime.MaxValue;

    /// <summary>Before this instant nothing in the air ends or changes by itself.</summary>
    private SimTime _nextChange = SimTime.MaxValue;

    /// <summary>Number of senders that are sending now.</summary>
    public int ActiveSenders => _active.Count;

    /// <summary>Queues a transfer; <paramref name="done"/> is called at the instant at which all receivers have it.</summary>
    /// <param name="sender">Number of the sender on this channel, from 0.</param>
    /// <param name="sizeBits">Size in bit, at least 0.</param>
    /// <param name="token">Passed to <paramref name="done"/>.</param>
    public void Start(int sender, RadioPath path, long sizeBits, IEventHandler done, long token) =>
        Enqueue(new(sender, path, sizeBits, done, token));

    /// <summary>Awaits a transfer in a process.</summary>
    /// <param name="sender">Number of the sender on this channel, from 0.</param>
    /// <param name="sizeBits">Size in bit, at least 0.</param>
    public TransferAwaitable Transfer(int sender, RadioPath path, long sizeBits) => new(this, sender, path, sizeBits);

    /// <summary>Lends a part of the channel to another use of its spectrum; a twentieth always remains.</summary>
    /// <param name="fraction">The part that is lent from now on; negative when it is given back.</param>
    public void Lend(double fraction)
    {
        // Rounded, so that nothing of the sums of fractions remains when all is given back.
        _lent = Math.Round(_lent + fraction, 12);
        if (_active.Count + _woken.Count > 0)
        {
            _sharesChanged = true;
            Wake();
        }
    }

    /// <inheritdoc/>
    void IEventHandler.Handle(long token)
    {
        if (token != _generation)
        {
            // Another, earlier event took the place of this one.
            return;
        }

        _scheduledAt = SimTime.MaxValue;
        var wasBusy = _active.Count > 0;
        if (_nextChange <= simulator.Now)
        {
            _announcing = true;
            AnnounceEnded();
            _announcing = false;
            FollowEnded();
        }

        StartWoken();
        if (wasBusy != (_active.Count > 0))
        {
            listener?.OccupancyChanged(!wasBusy);
        }

        Evaluate();
    }

    internal void Enqueue(in Transfer transfer)
    {
        Require.That(transfer.SizeBits >= 0, $"transfer of {transfer.SizeBits} bit");
        var queue = options.Contention == Contention.Fifo ? 0 : transfer.Sender;
        if (_waiting.Enqueue(queue, transfer with { Wanted = simulator.Causes?.Current }))
        {
            _woken.Add(queue);
            Wake();
        }
    }

    private void Wake()
    {
        if (!_announcing)
        {
            ScheduleAt(simulator.Now);
        }
    }

    private void ScheduleAt(SimTime at)
    {
        if (at < _scheduledAt)
        {
            _scheduledAt = at;
            simulator.After(at - simulator.Now, this, ++_generation);
        }
    }

    /// <summary>Calls whoever waits for the transfers that end now; they may start others.</summary>
    private void AnnounceEnded()
    {
        var (now, causes, current) = (simulator.Now, simulator.Causes, simulator.Causes?.Current);
        foreach (ref var transmission in CollectionsMarshal.AsSpan(_active))
        {
            if (!transmission.HasEnded(now))
            {
                continue;
            }

            var transfer = transmission.Transfer;
            sent?.Invoke(transfer.Sender, now - transmission.StartedAt);
            transmission.Follows = causes?.Ended(transmission.Follows!, transfer.Path.Name, transmission.DueToOthers(now));
            if (transfer.Done is IEventHandler handler)
            {
                handler.Handle(transfer.Token);
            }
            else
            {
                simulator.After(SimDuration.Zero, (Action)transfer.Done);
            }
        }

        causes?.Return(current!);
    }

    /// <summary>After each ended transfer comes the next one of its sender; a sender without one leaves.</summary>
    private void FollowEnded()
    {
        var now = simulator.Now;
        var active = CollectionsMarshal.AsSpan(_active);
        var kept = 0;
        for (var i = 0; i < active.Length; i++)
        {
            ref var transmission = ref active[i];
            if (transmission.HasEnded(now))
            {
                var queue = transmission.Queue;
                if (_waiting.TryClose(queue))
                {
                    _sharesChanged = true;
                    continue;
                }

                transmission = Begin(queue, transmission.Follows);
            }
            else if (transmission.InOutage && transmission.EventAt <= now)
            {
                transmission.Draw(now);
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

    /// <param name="before">The end of the transfer before it, which a transfer follows that had to wait.</param>
    private Transmission Begin(int queue, CausalStep? before = null)
    {
        var transfer = _waiting.Dequeue(queue);
        return new(queue, transfer, options, simulator.Now, simulator.Causes?.Slowness(transfer.Path.Name) ?? 1)
        {
            Follows = before is not null && transfer.Wanted!.At < simulator.Now ? before : transfer.Wanted,
        };
    }

    /// <summary>
    /// Sets the rates from now on: of all senders when shares changed, else of those that are new or have a new gain.
    /// </summary>
    private void Evaluate()
    {
        var (now, shareHz, next) = (simulator.Now, ShareHz(), SimTime.MaxValue);
        foreach (ref var transmission in CollectionsMarshal.AsSpan(_active))
        {
            if (!transmission.InOutage && (_sharesChanged || transmission.EventAt <= now))
            {
                transmission.Reschedule(shareHz, now);
            }

            next = SimTime.Min(next, transmission.EventAt);
        }

        (_sharesChanged, _nextChange) = (false, next);
        if (_active.Count > 0)
        {
            Require.That(next < SimTime.MaxValue, "no link of a busy channel can carry its transfer in three years");
            ScheduleAt(next);
        }
    }

    private double ShareHz()
    {
        var available = Math.Max(1 - _lent, 0.05) * options.BandwidthHz;
        return options.Contention == Contention.Dedicated ? available : available / Math.Max(1, _active.Count);
    }
}
