using TwoLayerChainSim.Model.World.Backbone;

namespace TwoLayerChainSim.Model.World.Transfers;

/// <summary>
/// Transfers of whole messages. On each link, a message queues, is transmitted at the link's rate, and arrives after
/// its own random propagation delay. Propagation delays overlap, so a later message may overtake an earlier one.
/// </summary>
internal sealed class StoreAndForward(
    Simulator simulator, BackboneGraph graph, BackboneNetwork network, LinkDraws draws) : ITransferModel, IEventHandler
{
    private readonly FifoServer?[] _transmitters = new FifoServer?[2 * graph.Links.Length];
    private readonly FifoServer?[] _ports = new FifoServer?[graph.Nodes.Length];
    private readonly SlotPool<Transit> _transits = new();

    /// <summary>For each node, the time until which its shared port is busy receiving.</summary>
    private readonly SimTime[] _receivingUntil = new SimTime[graph.Nodes.Length];

    /// <summary>For each connection, the time until which its window is taken by earlier messages.</summary>
    private readonly Dictionary<(int From, int To), SimTime> _windowFreeAt = [];

    public void Send(in BackboneMessage message) => Forward(_transits.Add(new Transit
    {
        Message = message,
        Hops = message.Hops,
        EarliestArrival = network.WindowBits > 0 ? ReserveWindow(message) : default,
    }));

    /// <remarks>A whole message keeps its place in the queues.</remarks>
    public long Abort(int from, int to, IEventHandler done, bool correctsTraffic) => 0;

    public void SubtractUndelivered(BackboneTraffic traffic)
    {
        // A free slot holds a message that does not count.
        foreach (var transit in _transits.Slots.Where(transit => transit.Message.IsCounted))
        {
            var message = transit.Message;
            foreach (var hop in message.Hops)
            {
                traffic.AddHop(message.Routes, hop, message.From, message.To, -message.SizeBits);
                if (hop.To == transit.Node)
                {
                    break;
                }
            }
        }
    }

    public void FollowCuts()
    {
        // A message keeps the route on which it was sent.
    }

    public SimDuration EstimateSending(BackboneRoutes routes, int from, int to, long sizeBits)
    {
        var sending = SimDuration.Zero;
        foreach (var hop in routes.Walk(from, to))
        {
            sending += SimDuration.FromSeconds(sizeBits / routes.Bundles.GetRate(hop));
        }

        var windowRate = routes.ComputeWindowRate(from, to, network.WindowBits);
        return SimDuration.Max(sending, SimDuration.FromSeconds(sizeBits / windowRate));
    }

    public SimDuration GetBacklog(int node) =>
        _ports[node] is { } sender ? sender.BusyTime - sender.TimeServed : SimDuration.Zero;

    public IEnumerable<SimDuration> ListSendingTimes() =>
        _transmitters.Select(transmitter => transmitter?.TimeServed ?? SimDuration.Zero);

    public void Handle(long token)
    {
        // Two events come here. When a message's first bit reaches a node, the token is ~slot, which is negative.
        // When the node has received all of it, the token is the slot itself.
        if (token < 0)
        {
            BeginReceiving((int)~token);
            return;
        }

        var slot = (int)token;
        ref var transit = ref _transits[slot];
        var message = transit.Message;
        simulator.Causes?.Ended(transit.Step!.Cause);
        if (transit.Node != message.To)
        {
            Forward(slot);
            return;
        }

        if (transit.EarliestArrival > simulator.Now)
        {
            transit.Step = Explain(BackboneCauses.DescribeWindow(message.From, message.To));
            simulator.After(transit.EarliestArrival - simulator.Now, this, token);
            return;
        }

        _transits.Remove(slot);
        network.Deliver(message);
    }

    /// <summary>Returns the time at which the window lets a message's last bit go. One packet need not wait.</summary>
    private SimTime ReserveWindow(in BackboneMessage message)
    {
        if (message.IsOnePacket)
        {
            return simulator.Now;
        }

        var (from, to) = (message.From, message.To);
        var rate = message.Routes.ComputeWindowRate(from, to, network.WindowBits);
        var time = SimDuration.FromSeconds(message.SizeBits / rate);
        time = simulator.Causes?.Changed(BackboneCauses.DescribeWindow(from, to), time) ?? time;
        var start = SimTime.Max(simulator.Now, _windowFreeAt.GetValueOrDefault((from, to)));
        return _windowFreeAt[(from, to)] = start + time;
    }

    /// <summary>Sends the message in a slot over the next link of its route.</summary>
    private void Forward(int slot)
    {
        ref var transit = ref _transits[slot];
        ref readonly var message = ref transit.Message;
        transit.Hops.MoveNext();
        var hop = transit.Hops.Current;
        var transmitter = _transmitters[message.Routes.Bundles.IdentifyDirection(hop)] ??= CreateTransmitter(hop);
        transit.Step = Explain(BackboneCauses.DescribeTravel(hop));

        var sendingTime = SimDuration.FromSeconds(message.SizeBits / message.Routes.Bundles.GetRate(hop));
        var skipsQueue = network.SharesPorts && message.IsOnePacket;
        var queuesAtReceiver = network.LimitsReceiving && network.SharesPorts && !skipsQueue;
        var lastBitSentAt = skipsQueue ? simulator.Now + sendingTime : transmitter.Enter(sendingTime);
        network.Traffic.AddHop(message.Routes, hop, message.From, message.To, message.IsCounted ? message.SizeBits : 0);
        var delay = draws.DrawDelay(hop);
        if (draws.DrawLoss(hop))
        {
            network.Retransmit(message);
            _transits.Remove(slot);
            return;
        }

        // A run that explains delays may scale those of this link to measure their effect.
        delay = simulator.Causes?.Changed(transit.Step!.Cause, delay) ?? delay;
        transit.EarliestArrival += delay;
        var untilLastBit = lastBitSentAt - simulator.Now + delay;
        if (queuesAtReceiver)
        {
            // Schedule the arrival of the first bit, from which the message occupies the receiver's port.
            // The minimum keeps that arrival from lying in the past.
            var receivingTime = simulator.Causes?.Changed(BackboneCauses.DescribeReceivingPort(hop.To), sendingTime);
            transit.ReceivingTime = SimDuration.Min(receivingTime ?? sendingTime, untilLastBit);
            simulator.After(untilLastBit - transit.ReceivingTime, this, token: ~slot);
        }
        else
        {
            simulator.After(untilLastBit, this, slot);
        }
    }

    /// <summary>Queues a message whose first bit arrives now at the receiver's port.</summary>
    private void BeginReceiving(int slot)
    {
        ref var transit = ref _transits[slot];
        var arrivedAt = simulator.Now + transit.ReceivingTime;
        var receivedAt = SimTime.Max(_receivingUntil[transit.Node], simulator.Now) + transit.ReceivingTime;
        _receivingUntil[transit.Node] = receivedAt;
        if (simulator.Causes is { Remembers: true } causes)
        {
            // The hop follows the sending, which has caused this event. A wait for the port follows the hop.
            var (hop, since) = (transit.Step!.Cause, causes.Current.Before!);
            causes.Return(since);
            if (receivedAt > arrivedAt)
            {
                causes.Expect(since, arrivedAt, hop);
                transit.Step = Explain(BackboneCauses.DescribeReceivingPort(transit.Node));
            }
        }

        simulator.After(receivedAt - simulator.Now, this, slot);
    }

    private PendingStep? Explain(Cause cause) => simulator.Causes is null ? null : new(cause);

    private FifoServer CreateTransmitter(Hop hop) => network.SharesPorts
        ? _ports[hop.From] ??= new FifoServer(simulator, name: BackboneCauses.DescribeSendingPort(hop.From))
        : new FifoServer(simulator, name: BackboneCauses.DescribeSending(hop));

    private sealed record PendingStep(Cause Cause);

    /// <summary>A message on its way.</summary>
    private struct Transit
    {
        public BackboneMessage Message;

        public RouteWalk Hops;

        /// <summary>The node at which the message is, or arrives next.</summary>
        public readonly int Node => Hops.Current.To;

        /// <summary>The activity that the message's next event ends; null unless causes are recorded.</summary>
        public PendingStep? Step { get; set; }

        /// <summary>The time for which the message occupies the port of the next node.</summary>
        public SimDuration ReceivingTime { get; set; }

        /// <summary>The earliest time at which the TCP window lets the message reach <see cref="Node"/>.</summary>
        public SimTime EarliestArrival { get; set; }
    }
}
