namespace TwoLayerChainSim.Model.World;

/// <summary>
/// Transfers like those of TCP. The messages from one node to another form a flow, which uses all links of its route
/// at once. A message arrives one route's delay after its last bit has left. A single packet joins no flow.
/// </summary>
internal sealed class FlowTransfers(
    Simulator simulator, BackboneGraph graph, BackboneNetwork network, LinkDraws draws, FlowOptions options)
    : ITransferModel, IEventHandler
{
    /// <summary>The factor on durations that stands for an instant resource, because rates must be finite.</summary>
    private const double MinSlowness = 1e-9;

    private readonly FlowLimit?[] _links = new FlowLimit?[2 * graph.Links.Length];
    private readonly FlowLimit?[] _sendingPorts = new FlowLimit?[graph.Nodes.Length];
    private readonly FlowLimit?[] _receivingPorts = new FlowLimit?[graph.Nodes.Length];
    private readonly Dictionary<(int From, int To), FlowLimit> _windows = [];
    private readonly Dictionary<(int From, int To), Flow> _flows = [];
    private readonly SlotPool<BackboneMessage> _travelling = new();

    /// <summary>For each node, the size of its messages that have not left completely.</summary>
    private readonly long[] _queuedBits = new long[graph.Nodes.Length];

    /// <summary>A buffer for the limits of the message that is being sent.</summary>
    private readonly List<FlowLimit> _limits = [];
    private int _createdFlows;

    private FlowScheduler Scheduler => field ??= new(simulator, FinishSending);

    public void Send(in BackboneMessage message)
    {
        network.Traffic.AddRoute(message.Routes, message.From, message.To, message.SizeBits);
        if (message.IsOnePacket)
        {
            SendPacket(message);
            return;
        }

        var roundTrip = ComputeRoundTrip(message);
        CollectLimits(message, roundTrip);

        // After a change of route, the earlier messages finish on theirs.
        var ends = (message.From, message.To);
        if (!_flows.TryGetValue(ends, out var flow) || !_limits.SequenceEqual(flow.Limits))
        {
            flow = _flows[ends] = CreateFlow();
        }

        var slowStart = ComputeSlowStart(flow, message, roundTrip);
        if (slowStart > SimDuration.Zero && flow.State == FlowState.Ending)
        {
            // The share that it keeps until a round time must not spare it the slow start.
            flow = _flows[ends] = CreateFlow();
        }

        _queuedBits[message.From] += message.SizeBits;
        Scheduler.Send(flow, message, slowStart);
    }

    public SimDuration EstimateSending(BackboneRoutes routes, int from, int to, long sizeBits)
    {
        var slowestRate = routes.FindSlowestRate(from, to);
        if (sizeBits <= BackboneMessage.PacketBits || from == to)
        {
            return SimDuration.FromSeconds(sizeBits / slowestRate);
        }

        var rate = Math.Min(options.UsableShare * slowestRate, routes.ComputeWindowRate(from, to, network.WindowBits));
        var slowStart = options.ComputeSlowStart(sizeBits, routes.ComputeRoundTrip(from, to), rate);
        return SimDuration.FromSeconds(slowStart + (sizeBits / rate));
    }

    public SimDuration GetBacklog(int node) =>
        _sendingPorts[node] is { } port ? SimDuration.FromSeconds(_queuedBits[node] / port.Capacity) : SimDuration.Zero;

    public IEnumerable<SimDuration> ListSendingTimes() => _links.Concat(_sendingPorts)
        .Select(limit => SimDuration.FromSeconds(limit?.UpdateBusySeconds(simulator.Now) ?? 0));

    /// <summary>Delivers the message in a slot.</summary>
    public void Handle(long token)
    {
        var message = _travelling[(int)token];
        _travelling.Remove((int)token);
        network.Deliver(message);
    }

    private Flow CreateFlow() => new(_createdFlows++, [.. _limits])
    {
        Explanation = simulator.Causes is { Remembers: true } causes ? new FlowExplanation(causes) : null,
    };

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

    private SimDuration ComputeSlowStart(Flow flow, in BackboneMessage message, double roundTrip)
    {
        var pauseSeconds = (simulator.Now - flow.LastSentAt)?.TotalSeconds ?? double.PositiveInfinity;
        if (flow.First is not null || pauseSeconds <= FlowOptions.RestartSeconds + roundTrip)
        {
            return SimDuration.Zero;
        }

        var seconds = options.ComputeSlowStart(message.SizeBits, roundTrip, flow.Limits.Min(limit => limit.Capacity));
        var slowness = GetSlowness(BackboneCauses.DescribeSlowStart(message.From, message.To));
        return SimDuration.FromSeconds(slowness * seconds);
    }

    private void CollectLimits(in BackboneMessage message, double roundTrip)
    {
        _limits.Clear();
        foreach (var hop in message.Hops)
        {
            CollectLimits(hop, message.Routes.Bundles);
        }

        if (network.WindowBits > 0 && roundTrip > 0)
        {
            var (from, to) = (message.From, message.To);
            if (!_windows.TryGetValue((from, to), out var window))
            {
                window = _windows[(from, to)] = new FlowLimit(BackboneCauses.DescribeWindow(from, to));
            }

            AddLimit(window, network.WindowBits / roundTrip);
        }
    }

    private void CollectLimits(Hop hop, LinkBundles bundles)
    {
        var rate = bundles.GetRate(hop);
        if (network.SharesPorts)
        {
            var sender = _sendingPorts[hop.From] ??= new(BackboneCauses.DescribeSendingPort(hop.From));
            AddLimit(sender, options.UsableShare * network.PortRates[hop.From]);
            if (network.LimitsReceiving)
            {
                var receiver = _receivingPorts[hop.To] ??= new(BackboneCauses.DescribeReceivingPort(hop.To));
                AddLimit(receiver, options.UsableShare * network.PortRates[hop.To]);
            }
        }

        if (!network.SharesPorts || rate < network.PortRates[hop.From])
        {
            var link = _links[bundles.IdentifyDirection(hop)] ??= new(BackboneCauses.DescribeSending(hop));
            AddLimit(link, options.UsableShare * rate);
        }
    }

    private void AddLimit(FlowLimit limit, double rate)
    {
        Scheduler.SetCapacity(limit, rate / Math.Max(GetSlowness(limit.Cause), MinSlowness));
        _limits.Add(limit);
    }

    private double GetSlowness(Cause cause) => simulator.Causes?.Slowness(cause) ?? 1;
}
