using TwoLayerChainSim.Model.World.Backbone;

namespace TwoLayerChainSim.Model.World.Transfers;

/// <summary>The way in which messages cross the links of a <see cref="BackboneNetwork"/>.</summary>
internal interface ITransferModel
{
    /// <summary>Carries a message between two different, connected nodes until it arrives or is lost.</summary>
    void Send(in BackboneMessage message);

    /// <summary>Drops what has not left of the message with a given handler. The handler is still called.</summary>
    /// <param name="correctsTraffic">True to take those bits out of the links' traffic.</param>
    /// <returns>The bits that were taken out.</returns>
    long Abort(int from, int to, IEventHandler done, bool correctsTraffic);

    /// <summary>Takes what is still on its way out of a copy of the traffic.</summary>
    void SubtractUndelivered(BackboneTraffic traffic);

    /// <summary>Reacts to links that are cut or restored now because an episode begins.</summary>
    void FollowCuts();

    /// <summary>Returns the time of a message on an idle route, without propagation.</summary>
    SimDuration EstimateSending(BackboneRoutes routes, int from, int to, long sizeBits);

    /// <summary>Returns the time that a node's shared port needs to send its current queue.</summary>
    SimDuration GetBacklog(int node);

    /// <summary>Returns the time for which each link direction or port has sent, always in the same order.</summary>
    IEnumerable<SimDuration> ListSendingTimes();
}

/// <summary>A message between two backbone nodes.</summary>
/// <param name="Routes">The routes at the time of sending. Only a flow replaces them after a cut.</param>
internal readonly record struct BackboneMessage(
    int From, int To, long SizeBits, IEventHandler Done, long Token, BackboneRoutes Routes, SimTime SentAt)
{
    /// <summary>The payload of an Ethernet frame. A vote fits into it.</summary>
    public const long PacketBits = 12_000;

    /// <summary>False for a message after the end of the run, which the loads leave out.</summary>
    public bool IsCounted { get; init; } = true;

    /// <summary>The flow that it joins among those between its two nodes.</summary>
    public int Connection { get; init; }

    public bool IsOnePacket => SizeBits <= PacketBits;

    public RouteWalk Hops => Routes.Walk(From, To);
}
