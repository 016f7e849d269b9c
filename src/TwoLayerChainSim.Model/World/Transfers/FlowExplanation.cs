namespace TwoLayerChainSim.Model.World.Transfers;

/// <summary>The causes of a flow's time. Each message counts towards the limit that held it back longest.</summary>
internal sealed class FlowExplanation(CauseRecorder causes)
{
    private readonly Dictionary<FlowLimit, double> _secondsByBottleneck = [];
    private FlowLimit? _bottleneck;
    private SimTime _limitedSince;

    /// <summary>The flow's rate as a share of the rate that it would have without other flows.</summary>
    private double _shareOfRoute;

    /// <summary>The time that the bits sent so far would have needed without other flows.</summary>
    private double _secondsAlone;

    /// <summary>The step at which the sending of the first message began; null without a message.</summary>
    private CausalStep? _start;

    /// <summary>Makes the running event the cause of the next message.</summary>
    public void Begin()
    {
        _start = causes.Current;
        _limitedSince = causes.Now;
        _secondsByBottleneck.Clear();
        _secondsAlone = 0;
    }

    /// <summary>Labels the time since <see cref="Begin"/> as a wait before sending.</summary>
    public void EndWait(Cause cause)
    {
        causes.Ended(_start!, cause);
        Begin();
    }

    /// <param name="bottleneck">Null if the flow has no rate any more.</param>
    public void SetRate(Flow flow, double rate, FlowLimit? bottleneck)
    {
        CountElapsedTime();
        _bottleneck = bottleneck;
        _shareOfRoute = rate / flow.Limits.Min(limit => limit.Capacity);
    }

    /// <summary>Records the sending of a message that has just left, and makes it the current step.</summary>
    public void EndMessage(Flow flow)
    {
        CountElapsedTime();
        var limit = _secondsByBottleneck.MaxBy(entry => entry.Value).Key;
        var shared = causes.Now - _start!.At - SimDuration.FromSeconds(_secondsAlone);
        causes.Ended(_start, limit.Cause, SimDuration.Max(shared, SimDuration.Zero));
        Begin();
        if (flow.First is null)
        {
            // An idle flow must not keep its chain of causes in memory.
            _start = null;
        }
    }

    private void CountElapsedTime()
    {
        if (_bottleneck is not null)
        {
            var seconds = (causes.Now - _limitedSince).TotalSeconds;
            _secondsByBottleneck[_bottleneck] = _secondsByBottleneck.GetValueOrDefault(_bottleneck) + seconds;
            _secondsAlone += _shareOfRoute * seconds;
        }

        _limitedSince = causes.Now;
    }
}
