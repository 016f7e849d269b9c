using TwoLayerChainSim.Model.World.Backbone;

namespace TwoLayerChainSim.Model.World.Transfers;

/// <summary>
/// Transfers like those of TCP. The messages from one node to another form a flow, which uses all links of its route
/// at once. A message arrives one route's delay after its last bit has left. A single packet joins no flow.
/// </summary>
internal sealed class FlowTransfers(
    Simulator simulator, BackboneGraph graph, BackboneNetwork network, LinkDraws draws, FlowOptions options)
    : ITransferModel, IEventHandler
{
    private readonly Dictionary<(int From, int To, int Connection), Flow> _flows = [];
    private readonly SlotPool<BackboneMessage> _travelling = new();

    /// <summary>For each node, the size of its messages that have not left completely.</summary>
    private readonly long[] _queuedBits = new long[graph.Nodes.Length];

    /// <summary>The latest change of the routes for which an event was scheduled.</summary>
    private SimTime _awaitedChange = SimTime.MaxValue;

    private FlowScheduler Scheduler => field ??= new(simulator, FinishSending);

    private RouteLimits Limits => field ??= new(simulator, graph, network, Scheduler);

    public void Send(in BackboneMessage message)
    {
        Count(message, message.SizeBits);
        if (message.IsOnePacket)
        {
            SendPacket(message);
            return;
        }

        var roundTrip = ComputeRoundTrip(message);
        var limits = Limits.Collect(message, roundTrip);
        var ends = (message.From, message.To, message.Connection);
        if (_flows.TryGetValue(ends, out var flow))
        {
            Scheduler.SetLimits(flow, limits);
        }
        else
        {
            flow = _flows[ends] = CreateFlow([.. limits]);
        }

        _queuedBits[message.From] += message.SizeBits;
        Scheduler.Send(flow, message, AddToWindow(flow, message, roundTrip));
        AwaitRouteChange();
    }

    public long Abort(int from, int to, IEventHandler done, bool correctsTraffic)
    {
        var unsent = _flows.GetValueOrDefault((from, to, Connection: 0))?.ListUnsent(simulator.Now) ?? [];
        if (unsent.FirstOrDefault(one => one.Queued.Message.Done == done) is not ({ } queued, var bitsLeft))
        {
            return 0;
        }

        _queuedBits[from] -= queued.Message.SizeBits;
        Scheduler.Truncate(_flows[(from, to, Connection: 0)], queued);
        var correction = correctsTraffic ? bitsLeft : 0;
        Count(queued.Message, -correction);
        return correction;
    }

    public void SubtractUndelivered(BackboneTraffic traffic)
    {
        foreach (var (queued, bitsLeft) in _flows.Values.SelectMany(flow => flow.ListUnsent(simulator.Now)))
        {
            traffic.AddRoute(queued.Message.Routes, queued.Message.From, queued.Message.To, -bitsLeft);
        }
    }

    public void FollowCuts() => simulator.After(SimDuration.Zero, RerouteFlows);

    public SimDuration EstimateSending(BackboneRoutes routes, int from, int to, long sizeBits)
    {
        var slowestRate = routes.FindSlowestRate(from, to);
        if (sizeBits <= BackboneMessage.PacketBits || from == to)
        {
            return SimDuration.FromSeconds(sizeBits / slowestRate);
        }

        var rate = Math.Min(options.UsableShare * slowestRate, routes.ComputeWindowRate(from, to, network.WindowBits));
        var roundTrip = routes.ComputeRoundTrip(from, to);
        var slowStart = options.StartsSlowly ? new CongestionWindow().AddMessage(sizeBits, roundTrip, rate) : 0;
        return SimDuration.FromSeconds(slowStart + (sizeBits / rate));
    }

    public SimDuration GetBacklog(int node) =>
        SimDuration.FromSeconds(Limits.FindSendingPort(node) is { } port ? _queuedBits[node] / port.Capacity : 0);

    public IEnumerable<SimDuration> ListSendingTimes() =>
        Limits.Senders.Select(limit => SimDuration.FromSeconds(limit?.UpdateBusySeconds(simulator.Now) ?? 0));

    /// <summary>Delivers the message in a slot.</summary>
    public void Handle(long token)
    {
        var message = _travelling[(int)token];
        _travelling.Remove((int)token);
        network.Deliver(message);
    }

    private void Count(in BackboneMessage message, long bits) =>
        network.Traffic.AddRoute(message.Routes, message.From, message.To, message.IsCounted ? bits : 0);

    private Flow CreateFlow(FlowLimit[] limits) => new(_flows.Count, limits)
    {
        Explanation = simulator.Causes is { Remembers: true } causes ? new FlowExplanation(causes) : null,
    };

    private void AwaitRouteChange()
    {
        var change = network.NextRouteChange;
        if (change != _awaitedChange && change != SimTime.MaxValue)
        {
            _awaitedChange = change;
            simulator.After(change - simulator.Now, RerouteFlows);
        }
    }

    /// <remarks>
    /// A flow without a route keeps its old one, like a flow to a site that is down. If it ended instead, the briefest
    /// cut would spare the others their wait for a slow site.
    /// </remarks>
    private void RerouteFlows()
    {
        var routes = network.Routes;
        foreach (var ((from, to, _), flow) in _flows.Where(entry => entry.Value.First is not null))
        {
            if (routes.AreConnected(from, to))
            {
                Reroute(flow, routes);
            }

            AwaitRouteChange();
        }
    }

    /// <summary>Moves the bits of a flow that have not left yet to other routes.</summary>
    private void Reroute(Flow flow, BackboneRoutes routes)
    {
        foreach (var (queued, bitsLeft) in flow.ListUnsent(simulator.Now))
        {
            var message = queued.Message;
            queued.Message = message with { Routes = routes };
            Count(message, -bitsLeft);
            Count(queued.Message, bitsLeft);
        }

        var first = flow.First!.Message;
        Scheduler.SetLimits(flow, Limits.Collect(first, ComputeRoundTrip(first)));
    }

    private void FinishSending(BackboneMessage message)
    {
        _queuedBits[message.From] -= message.SizeBits;
        Propagate(message, simulator.Now);
    }

    private void SendPacket(in BackboneMessage message)
    {
        var (slowest, longestSeconds) = (default(Hop), -1.0);
        foreach (var hop in message.Hops)
        {
            var slowness = GetSlowness(BackboneCauses.DescribeSending(hop));
            var seconds = slowness * message.SizeBits / message.Routes.Bundles.GetRate(hop);
            if (seconds > longestSeconds)
            {
                (slowest, longestSeconds) = (hop, seconds);
            }
        }

        Propagate(message, simulator.Now + SimDuration.FromSeconds(longestSeconds), slowest);
    }

    /// <summary>Schedules the arrival of a message, or its retransmission.</summary>
    /// <param name="sentAt">The time at which its last bit leaves.</param>
    /// <param name="sender">The hop that sends a packet until that time; null for the message of a flow.</param>
    private void Propagate(in BackboneMessage message, SimTime sentAt, Hop? sender = null)
    {
        foreach (var hop in message.Hops)
        {
            if (draws.DrawLoss(hop))
            {
                network.Retransmit(message);
                return;
            }
        }

        var causes = simulator.Causes;
        var step = causes?.Current;
        if (sender is { } slowest)
        {
            step = causes?.Expect(step!, sentAt, BackboneCauses.DescribeSending(slowest));
        }

        var arrival = sentAt;
        foreach (var hop in message.Hops)
        {
            var delay = draws.DrawDelay(hop);
            arrival += causes?.Changed(BackboneCauses.DescribeTravel(hop), delay) ?? delay;
            step = causes?.Expect(step!, arrival, BackboneCauses.DescribeTravel(hop));
        }

        simulator.After(arrival - simulator.Now, this, _travelling.Add(message));
    }

    /// <summary>Returns the mean round trip of a message's route in seconds, after any what-if.</summary>
    private double ComputeRoundTrip(in BackboneMessage message)
    {
        var seconds = 0.0;
        foreach (var hop in message.Hops)
        {
            seconds += graph.Links[hop.Link].MeanDelaySeconds * GetSlowness(BackboneCauses.DescribeTravel(hop));
        }

        return 2 * seconds;
    }

    /// <summary>Adds a message to the window of its flow, and returns the wait that slow start costs it.</summary>
    private SimDuration AddToWindow(Flow flow, in BackboneMessage message, double roundTrip)
    {
        if (!options.StartsSlowly)
        {
            return SimDuration.Zero;
        }

        var pauseSeconds = flow.First is null ? (simulator.Now - flow.LastSentAt).TotalSeconds : 0;
        if (flow.Window is null || pauseSeconds > FlowOptions.RestartSeconds + roundTrip)
        {
            flow.Window = new CongestionWindow();
        }
        else
        {
            flow.Window.AddPause(pauseSeconds);
        }

        var seconds = flow.Window.AddMessage(message.SizeBits, roundTrip, flow.Limits.Min(limit => limit.Capacity));
        var slowness = GetSlowness(BackboneCauses.DescribeSlowStart(message.From, message.To));
        return SimDuration.FromSeconds(slowness * seconds);
    }

    private double GetSlowness(Cause cause) => simulator.Causes?.Slowness(cause) ?? 1;
}
