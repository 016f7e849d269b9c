using System.Collections.Immutable;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Transfers;

namespace TwoLayerChainSim.Tests.Model.World.Backbone;

/// <summary>A backbone on its own, with a record of what it delivered.</summary>
internal sealed class BackboneProbe : IEventHandler
{
    private readonly BackboneGraph _graph;

    public BackboneProbe(
        BackboneGraph graph, FlowOptions? flows = null, PortSharing port = PortSharing.Pair, long windowBits = 0)
    {
        _graph = graph;
        Simulator = new();
        Network = new(Simulator, graph, new RandomStreams(1, 0), port)
        {
            Flows = flows,
            WindowBits = windowBits,
            LimitsReceiving = true,
        };
    }

    public Simulator Simulator { get; }

    public BackboneNetwork Network { get; }

    /// <summary>Token and instant of each delivery, in order.</summary>
    public List<(long Token, SimTime At)> Delivered { get; } = [];

    public void Handle(long token) => Delivered.Add((token, Simulator.Now));

    /// <summary>Cuts a link between two times in seconds.</summary>
    public BackboneProbe Cut(int link, double start, double stop)
    {
        var remaining = new BackboneRoutes(_graph) { CutLinks = new HashSet<int> { link } };
        var begin = SimTime.Zero + SimDuration.FromSeconds(start);
        var end = SimTime.Zero + SimDuration.FromSeconds(stop);
        Network.FindRoutes = () => Simulator.Now switch
        {
            var now when now < begin => (_graph.IntactRoutes, begin),
            var now when now < end => (remaining, end),
            _ => (_graph.IntactRoutes, SimTime.MaxValue),
        };
        return this;
    }

    /// <summary>Sends messages, and returns the seconds at which each arrives.</summary>
    public double[] Time(params (double At, int From, int To, long Bits)[] messages)
    {
        foreach (var (index, (at, from, to, bits)) in messages.Index())
        {
            Simulator.After(SimDuration.FromSeconds(at), () => Network.Send(from, to, bits, this, index));
        }

        Simulator.Run();
        return [.. Delivered.OrderBy(one => one.Token).Select(one => (one.At - SimTime.Zero).TotalSeconds)];
    }

    public static BackboneLink Link(int from, int to, double megabits, double milliseconds) =>
        new(from, to, 1e6 * megabits, Fixed((long)(1e6 * milliseconds)));

    /// <summary>Builds a network whose routes are chosen for 1 MB.</summary>
    public static BackboneGraph Join(params BackboneLink[] links) =>
        new(Nodes(1 + links.Max(link => Math.Max(link.From, link.To))), [.. links]) { RoutedBits = 8_000_000 };

    public SimTime TimeOf(long token) => Delivered.Single(entry => entry.Token == token).At;

    /// <summary>Nodes n0, n1, ... in a row, with equal links.</summary>
    public static BackboneGraph Line(int nodes, double rateBitsPerSecond, DelayDistribution delay) => new(
        [.. Enumerable.Range(0, nodes).Select(i => new BackboneNode($"n{i}"))],
        [.. Enumerable.Range(0, nodes - 1).Select(i => new BackboneLink(i, i + 1, rateBitsPerSecond, delay))]);

    public static DelayDistribution Fixed(long nanoseconds) => new(new NormalDistribution(nanoseconds, 0), new(1));

    public static ImmutableArray<BackboneNode> Nodes(int count) =>
        [.. Enumerable.Range(0, count).Select(i => new BackboneNode($"n{i}"))];
}
