namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The progress of one chain between the first and the last block of a measurement.</summary>
internal sealed class ChainPace
{
    private (SimTime QueuedAt, SimTime StoredAt)? _first;
    private SimDuration _queueing;
    private SimDuration _storing;
    private long _transactions;

    /// <summary>The seconds of arrivals that the chain works off per second. Below 1, its queue grows.</summary>
    /// <remarks>It is 1 until two blocks were stored at different times.</remarks>
    public double Pace => IsMeasured ? _queueing.TotalSeconds / _storing.TotalSeconds : 1;

    /// <summary>The stored background transactions per second, including relayed ones.</summary>
    public double Rate => IsMeasured ? _transactions / _storing.TotalSeconds : 0;

    private bool IsMeasured => _storing > SimDuration.Zero;

    /// <param name="queuedAt">The time at which the block's oldest entry joined the queue.</param>
    public void AddBlock(SimTime queuedAt, SimTime storedAt, int transactions)
    {
        if (_first is not { } first)
        {
            _first = (queuedAt, storedAt);
            return;
        }

        _queueing = queuedAt - first.QueuedAt;
        _storing = storedAt - first.StoredAt;
        _transactions += transactions;
    }
}
