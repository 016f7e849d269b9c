namespace TwoLayerChainSim.Model.Schemes;

/// <summary>A message between sites that ends at its arrival, or at an earlier outage.</summary>
internal sealed class InterruptibleMessage(SimulatedWorld world, int from, int to) : IEventHandler
{
    /// <summary>Null after the end, so that the timer of a distant outage keeps no episode in memory.</summary>
    private (TrafficMeter Traffic, IEventHandler Done)? _pending;

    public void Send(Episode episode, long sizeBits, SimTime outage, IEventHandler done, long token)
    {
        _pending = (episode.Traffic, done);
        episode.SendBetweenMecNodes(from, to, sizeBits, this, token);
        world.Simulator.After(outage - world.Simulator.Now, () => Interrupt(token));
    }

    public void Handle(long token)
    {
        var done = _pending?.Done;
        _pending = null;
        done?.Handle(token);
    }

    private void Interrupt(long token)
    {
        if (_pending is var (traffic, _))
        {
            // An episode that has been reported keeps its traffic.
            traffic.BackboneBits -= world.Backbone.Abort(
                world.BackboneNode(from), world.BackboneNode(to), this, correctsTraffic: traffic.Successor is null);
            world.Simulator.Causes?.Ended(EpisodeCauses.NobodyConnected);
            Handle(token);
        }
    }
}
