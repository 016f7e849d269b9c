using System.Numerics;

namespace TwoLayerChainSim.Model.World.Transfers;

/// <summary>The events of all flows: their starts, the departures of their messages, and their ends.</summary>
/// <remarks>
/// An update of the rates for each start and end would cost the square of the number of flows. So among many flows,
/// each takes and returns its share at a round time, together with others. That costs it at most
/// <see cref="MaxRounding"/> of its message's time, and no link ever carries more than its capacity.
/// </remarks>
internal sealed class FlowScheduler : IEventHandler
{
    private const double MaxRounding = 0.02;

    /// <summary>The numbers of flows between which the rounding grows from nothing to its maximum.</summary>
    private const double FewFlows = 64, ManyFlows = 256;

    private readonly Simulator _simulator;
    private readonly Action<BackboneMessage> _onSent;
    private readonly FairShares _shares;

    /// <summary>The flows by their next event. An entry is outdated unless its time is the flow's.</summary>
    private readonly PriorityQueue<Flow, (long Nanoseconds, int Number)> _agenda = new();
    private readonly List<(Flow Flow, (long Nanoseconds, int Number) Due)> _validEntries = [];

    /// <summary>The times of the pending simulator events, the earliest on top.</summary>
    private readonly Stack<SimTime> _wakeUps = new();
    private int _busyFlows;

    /// <param name="onSent">Called when the last bit of a message has left. It must not send at once.</param>
    public FlowScheduler(Simulator simulator, Action<BackboneMessage> onSent)
    {
        _simulator = simulator;
        _onSent = onSent;
        _shares = new FairShares(ScheduleDeparture);
    }

    private SimTime Now => _simulator.Now;

    /// <param name="slowStart">The wait of the message once it is the first of its flow.</param>
    public void Send(Flow flow, in BackboneMessage message, SimDuration slowStart)
    {
        var isBusy = flow.First is not null;
        flow.Enqueue(new QueuedMessage(message, slowStart), Now);
        if (isBusy)
        {
            return;
        }

        flow.Explanation?.Begin();
        if (flow.State == FlowState.Ending)
        {
            ScheduleNextMessage(flow, shareEndsAt: flow.DueAt);
        }
        else if (slowStart > SimDuration.Zero)
        {
            _busyFlows++;
            Schedule(flow, FlowState.SlowStart, flow.ReadyAt);
        }
        else
        {
            _busyFlows++;
            ScheduleStart(flow);
        }

        WakeAt(flow.DueAt);
    }

    /// <summary>Lets a queued message leave without its remaining bits.</summary>
    public void Truncate(Flow flow, QueuedMessage queued)
    {
        flow.Truncate(queued, Now);
        ScheduleDeparture(flow);
        if (flow.State == FlowState.Sending)
        {
            WakeAt(flow.DueAt);
        }
    }

    /// <summary>Gives a limit its capacity, which a cut of a parallel link or a what-if may change.</summary>
    public void SetCapacity(FlowLimit limit, double capacity)
    {
        if (capacity != limit.Capacity && limit.FlowCount > 0)
        {
            limit.UpdateBusySeconds(Now);
            _shares.Invalidate();
            WakeAt(Now);
        }

        limit.Capacity = capacity;
    }

    /// <summary>Puts a flow on the limits of its current route.</summary>
    public void SetLimits(Flow flow, ReadOnlySpan<FlowLimit> limits)
    {
        if (limits.SequenceEqual(flow.Limits))
        {
            return;
        }

        if (flow.State is FlowState.Sending or FlowState.Ending)
        {
            _shares.Move(flow, [.. limits], Now);
            WakeAt(Now);
        }
        else
        {
            flow.Limits = [.. limits];
        }
    }

    public void Handle(long token)
    {
        _wakeUps.Pop();
        while (FindNext() is { } flow && flow.DueAt == Now)
        {
            _agenda.Dequeue();
            flow.DueAt = Flow.Never;
            Advance(flow);
        }

        _shares.Update(Now);
        DropOutdatedEntries();
        if (FindNext() is { } next)
        {
            // Each flow has its own chain of causes, so the wake-ups need not keep one.
            _simulator.Causes?.Begin();
            WakeAt(next.DueAt);
        }
    }

    private void Advance(Flow flow)
    {
        switch (flow.State)
        {
            case FlowState.SlowStart:
                ExplainSlowStart(flow);
                ScheduleStart(flow);
                break;
            case FlowState.Starting:
                _shares.Add(flow);
                break;
            case FlowState.Sending:
                FinishMessage(flow);
                break;
            case FlowState.Ending:
                EndOrResume(flow);
                break;
        }
    }

    private void FinishMessage(Flow flow)
    {
        var message = flow.Dequeue(Now).Message;
        flow.Explanation?.EndMessage(flow);
        _onSent(message);
        ScheduleNextMessage(flow, shareEndsAt: FindRoundTime(message.SizeBits / flow.Rate));
    }

    /// <param name="shareEndsAt">The time at which the flow returns its share unless it can send by then.</param>
    private void ScheduleNextMessage(Flow flow, SimTime shareEndsAt)
    {
        if (flow.First is null)
        {
            Schedule(flow, FlowState.Ending, shareEndsAt);
        }
        else if (flow.ReadyAt > Now)
        {
            Schedule(flow, FlowState.Ending, SimTime.Min(shareEndsAt, flow.ReadyAt));
        }
        else
        {
            Schedule(flow, FlowState.Sending, flow.FinishesAt);
        }
    }

    private void EndOrResume(Flow flow)
    {
        if (flow.First is null)
        {
            _shares.Remove(flow);
            _busyFlows--;
        }
        else if (flow.ReadyAt > Now)
        {
            _shares.Remove(flow);
            Schedule(flow, FlowState.SlowStart, flow.ReadyAt);
        }
        else
        {
            ExplainSlowStart(flow);
            Schedule(flow, FlowState.Sending, flow.FinishesAt);
        }
    }

    private static void ExplainSlowStart(Flow flow)
    {
        var first = flow.First!.Message;
        flow.Explanation?.EndWait(BackboneCauses.DescribeSlowStart(first.From, first.To));
    }

    private void ScheduleStart(Flow flow)
    {
        var seconds = flow.First!.Message.SizeBits / FairShares.BoundRate(flow, furtherFlows: 1);
        Schedule(flow, FlowState.Starting, FindRoundTime(seconds));
    }

    private void ScheduleDeparture(Flow flow)
    {
        if (flow.State == FlowState.Sending)
        {
            Schedule(flow, FlowState.Sending, flow.FinishesAt);
        }
    }

    private void Schedule(Flow flow, FlowState state, SimTime dueAt)
    {
        flow.State = state;
        if (dueAt != flow.DueAt)
        {
            flow.DueAt = dueAt;
            _agenda.Enqueue(flow, (dueAt.Nanoseconds, flow.Number));
        }
    }

    /// <summary>Rounds the current time up to a power of two, so that unequal flows meet at common times too.</summary>
    /// <param name="messageSeconds">The time that the flow needs for its message.</param>
    private SimTime FindRoundTime(double messageSeconds)
    {
        var rounding = MaxRounding * Math.Clamp((_shares.Count - FewFlows) / (ManyFlows - FewFlows), 0, 1);
        var step = 1L << BitOperations.Log2((ulong)SimDuration.FromSeconds(rounding * messageSeconds).Nanoseconds);
        return new SimTime((Now.Nanoseconds + step - 1) / step * step);
    }

    private Flow? FindNext()
    {
        while (_agenda.TryPeek(out var flow, out var due))
        {
            if (due.Nanoseconds == flow.DueAt.Nanoseconds)
            {
                return flow;
            }

            _agenda.Dequeue();
        }

        return null;
    }

    private void DropOutdatedEntries()
    {
        if (_agenda.Count < 1.5 * _busyFlows)
        {
            return;
        }

        foreach (var (flow, due) in _agenda.UnorderedItems)
        {
            if (due.Nanoseconds == flow.DueAt.Nanoseconds)
            {
                _validEntries.Add((flow, due));
            }
        }

        _agenda.Clear();
        _agenda.EnqueueRange(_validEntries);
        _validEntries.Clear();
    }

    private void WakeAt(SimTime time)
    {
        if (!_wakeUps.TryPeek(out var earliest) || time < earliest)
        {
            _wakeUps.Push(time);
            _simulator.After(time - Now, this, token: 0);
        }
    }
}
