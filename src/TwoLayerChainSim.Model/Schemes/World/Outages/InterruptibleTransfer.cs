namespace TwoLayerChainSim.Model.Schemes.World.Outages;

/// <summary>The end of a transfer: its arrival, or an earlier outage.</summary>
/// <param name="token">The token with which an outage calls <paramref name="done"/>.</param>
/// <param name="abort">Stops the transfer, which has the given handler.</param>
internal sealed class InterruptibleTransfer(
    Simulator simulator, IEventHandler done, long token, Action<IEventHandler> abort) : IEventHandler
{
    /// <summary>Null after the end, so that the timer of a distant outage keeps no episode in memory.</summary>
    private (IEventHandler Done, Action<IEventHandler> Abort)? _pending = (done, abort);

    public bool HasEnded => _pending is null;

    public bool WasInterrupted { get; private set; }

    public void InterruptAt(SimTime outage) => simulator.After(outage - simulator.Now, () =>
    {
        if (_pending is { } pending)
        {
            WasInterrupted = true;
            simulator.Causes?.Ended(EpisodeCauses.Interrupted);
            pending.Abort(this);
            Handle(token);
        }
    });

    public void Handle(long token)
    {
        var handler = _pending?.Done;
        _pending = null;
        handler?.Handle(token);
    }
}
