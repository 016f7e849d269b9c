namespace TwoLayerChainSim.Model.World;

/// <summary>The causes of a flow's time. Each message counts towards the limit that held it back longest.</summary>
internal sealed class FlowExplanation(CauseRecorder causes)
{
    private readonly Dictionary<FlowLimit, double> _secondsByBottleneck = [];
    private FlowLimit? _bottleneck;
    private SimTime _limitedSince;

    /// <summary>The step at which the sending of the first message began; null without a message.</summary>
    private CausalStep? _start;

    /// <summary>Makes the running event the cause of the next message.</summary>
    public void Begin()
    {
        _start = causes.Current;
        _limitedSince = causes.Now;
        _secondsByBottleneck.Clear();
    }

    /// <summary>Labels the time since <see cref="Begin"/> as a wait before sending.</summary>
    public void EndWait(Cause cause)
    {
        causes.Ended(_start!, cause);
        Begin();
    }

    /// <param name="bottleneck">Null if the flow has no rate any more.</param>
    public void SetBottleneck(FlowLimit? bottleneck)
    {
        if (_bottleneck is not null)
        {
            var seconds = (causes.Now - _limitedSince).TotalSeconds;
            _secondsByBottleneck[_bottleneck] = _secondsByBottleneck.GetValueOrDefault(_bottleneck) + seconds;
        }

        _bottleneck = bottleneck;
        _limitedSince = causes.Now;
    }

    /// <summary>Records the sending of a message that has just left, and makes it the current step.</summary>
    public void EndMessage(long sizeBits, Flow flow)
    {
        SetBottleneck(_bottleneck);
        var limit = _secondsByBottleneck.MaxBy(entry => entry.Value).Key;
        var alone = SimDuration.FromSeconds(sizeBits / flow.Limits.Min(one => one.Capacity));
        causes.Ended(_start!, limit.Cause, shared: SimDuration.Max(causes.Now - _start!.At - alone, SimDuration.Zero));
        Begin();
        if (flow.First is null)
        {
            // An idle flow must not keep its chain of causes in memory.
            _start = null;
        }
    }
}
