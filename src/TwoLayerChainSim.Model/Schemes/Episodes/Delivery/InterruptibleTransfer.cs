namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The end of a transfer: its arrival, or an earlier outage.</summary>
internal sealed class InterruptibleTransfer : IEventHandler
{
    /// <summary>Null after the end, so that the timer of a distant outage keeps no episode in memory.</summary>
    private (IEventHandler Done, Action<IEventHandler> Abort)? _pending;

    /// <param name="abort">Stops the transfer, which has the given handler.</param>
    public InterruptibleTransfer(
        Simulator simulator, SimTime outage, IEventHandler done, long token, Action<IEventHandler> abort)
    {
        _pending = (done, abort);
        simulator.After(outage - simulator.Now, () =>
        {
            if (_pending is { } pending)
            {
                simulator.Causes?.Ended(EpisodeCauses.Interrupted);
                pending.Abort(this);
                Handle(token);
            }
        });
    }

    public void Handle(long token)
    {
        var done = _pending?.Done;
        _pending = null;
        done?.Handle(token);
    }
}
