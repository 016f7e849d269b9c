using System.Runtime.InteropServices;
using TwoLayerChainSim.Model.World.Backbone;

namespace TwoLayerChainSim.Model.World.Transfers;

/// <summary>The links, ports and TCP windows that limit the flows on a route.</summary>
internal sealed class RouteLimits(
    Simulator simulator, BackboneGraph graph, BackboneNetwork network, FlowScheduler scheduler)
{
    /// <summary>The factor on durations that stands for an instant resource, because rates must be finite.</summary>
    private const double MinSlowness = 1e-9;

    private readonly FlowLimit?[] _links = new FlowLimit?[2 * graph.Links.Length];
    private readonly FlowLimit?[] _sendingPorts = new FlowLimit?[graph.Nodes.Length];
    private readonly FlowLimit?[] _receivingPorts = new FlowLimit?[graph.Nodes.Length];
    private readonly Dictionary<(int From, int To), FlowLimit> _windows = [];
    private readonly List<FlowLimit> _collected = [];

    /// <summary>Each direction of each link, then each sending port; null for those that no flow has used.</summary>
    public IEnumerable<FlowLimit?> Senders => _links.Concat(_sendingPorts);

    public FlowLimit? FindSendingPort(int node) => _sendingPorts[node];

    /// <summary>Returns the limits on a message's route, and gives each its current capacity.</summary>
    /// <returns>A buffer that the next call overwrites.</returns>
    public ReadOnlySpan<FlowLimit> Collect(in BackboneMessage message, double roundTripSeconds)
    {
        _collected.Clear();
        foreach (var hop in message.Hops)
        {
            Collect(hop, message.Routes.Bundles);
        }

        if (network.WindowBits > 0 && roundTripSeconds > 0)
        {
            var (from, to) = (message.From, message.To);
            if (!_windows.TryGetValue((from, to), out var window))
            {
                window = _windows[(from, to)] = new FlowLimit(BackboneCauses.DescribeWindow(from, to));
            }

            Add(window, network.WindowBits / roundTripSeconds);
        }

        return CollectionsMarshal.AsSpan(_collected);
    }

    private void Collect(Hop hop, LinkBundles bundles)
    {
        var rate = bundles.GetRate(hop);
        if (network.SharesPorts)
        {
            var sender = _sendingPorts[hop.From] ??= new(BackboneCauses.DescribeSendingPort(hop.From));
            Add(sender, network.UsableShare * network.PortRates[hop.From]);
            if (network.LimitsReceiving)
            {
                var receiver = _receivingPorts[hop.To] ??= new(BackboneCauses.DescribeReceivingPort(hop.To));
                Add(receiver, network.UsableShare * network.PortRates[hop.To]);
            }
        }

        if (!network.SharesPorts || rate < network.PortRates[hop.From])
        {
            var link = _links[bundles.IdentifyDirection(hop)] ??= new(BackboneCauses.DescribeSending(hop));
            Add(link, network.UsableShare * rate);
        }
    }

    private void Add(FlowLimit limit, double rate)
    {
        var slowness = simulator.Causes?.Slowness(limit.Cause) ?? 1;
        scheduler.SetCapacity(limit, rate / Math.Max(slowness, MinSlowness));
        _collected.Add(limit);
    }
}
