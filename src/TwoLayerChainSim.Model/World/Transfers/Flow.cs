namespace TwoLayerChainSim.Model.World.Transfers;

internal enum FlowState
{
    Idle,

    /// <summary>It waits for the time that TCP's slow start costs.</summary>
    SlowStart,

    /// <summary>It waits for the next update of the rates.</summary>
    Starting,

    Sending,

    /// <summary>It has no message that may leave now, but still has its share.</summary>
    Ending,
}

/// <summary>The messages from one node to another. They leave in order.</summary>
/// <param name="number">The order among flows with events at the same time.</param>
internal sealed class Flow(int number, FlowLimit[] limits)
{
    /// <summary>The bits of the first message that were left at <see cref="_updatedAt"/>.</summary>
    private double _bitsLeft;
    private SimTime _updatedAt;
    private QueuedMessage? _last;

    /// <summary>The value of <see cref="DueAt"/> while no event is pending.</summary>
    public static SimTime Never => new(long.MaxValue);

    public int Number => number;

    /// <summary>The limits on its current route.</summary>
    public FlowLimit[] Limits { get; set; } = limits;

    public FlowState State { get; set; }

    /// <summary>The time at which its state ends, or its first message has left.</summary>
    public SimTime DueAt { get; set; } = Never;

    /// <summary>The time at which its latest message left.</summary>
    public SimTime LastSentAt { get; private set; }

    /// <summary>The window since its latest long pause; null if it does not start slowly.</summary>
    public CongestionWindow? Window { get; set; }

    /// <summary>The time from which the window lets the first message leave.</summary>
    public SimTime ReadyAt { get; private set; }

    /// <summary>Its fair rate in bit/s; 0 while it has none.</summary>
    public double Rate { get; private set; }

    /// <summary>True while <see cref="FairShares"/> computes its rate.</summary>
    public bool AwaitsRate { get; set; }

    /// <summary>The message that it is sending; null if it has none.</summary>
    public QueuedMessage? First { get; private set; }

    /// <summary>Null unless causes are recorded.</summary>
    public FlowExplanation? Explanation { get; init; }

    /// <summary>The time at which the first message has left if the rate stays.</summary>
    public SimTime FinishesAt => _updatedAt + SimDuration.FromSeconds(Math.Max(0, _bitsLeft) / Rate);

    public void Enqueue(QueuedMessage message, SimTime now)
    {
        if (_last is null)
        {
            Begin(message, now);
        }
        else
        {
            _last.Next = message;
        }

        _last = message;
    }

    public QueuedMessage Dequeue(SimTime now)
    {
        var sent = First!;
        Begin(sent.Next, now);
        _last = First is null ? null : _last;
        LastSentAt = now;
        return sent;
    }

    public IEnumerable<(QueuedMessage Queued, long BitsLeft)> ListUnsent(SimTime now)
    {
        for (var queued = First; queued is not null; queued = queued.Next)
        {
            yield return (queued, queued == First ? (long)Math.Max(0, CountBitsLeft(now)) : queued.Message.SizeBits);
        }
    }

    public void Truncate(QueuedMessage queued, SimTime now)
    {
        queued.Message = queued.Message with { SizeBits = 0 };
        if (queued == First)
        {
            (_bitsLeft, _updatedAt) = (0, SimTime.Max(now, ReadyAt));
        }
    }

    public void SetRate(double rate, SimTime now)
    {
        _bitsLeft = CountBitsLeft(now);
        _updatedAt = SimTime.Max(now, ReadyAt);
        Rate = rate;
    }

    private double CountBitsLeft(SimTime now) => _bitsLeft - (Rate * Math.Max(0, (now - _updatedAt).TotalSeconds));

    private void Begin(QueuedMessage? message, SimTime now)
    {
        First = message;
        _bitsLeft = message?.Message.SizeBits ?? 0;
        ReadyAt = now + (message?.SlowStart ?? SimDuration.Zero);
        _updatedAt = ReadyAt;
    }
}

/// <summary>A message in the queue of a flow. A linked list is the smallest queue for a million flows.</summary>
internal sealed class QueuedMessage(BackboneMessage message, SimDuration slowStart)
{
    public BackboneMessage Message { get; set; } = message;

    /// <summary>Its wait for the window, which begins when the earlier messages have left.</summary>
    public SimDuration SlowStart => slowStart;

    public QueuedMessage? Next { get; set; }
}
