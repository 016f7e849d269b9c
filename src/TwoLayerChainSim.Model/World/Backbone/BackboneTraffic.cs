namespace TwoLayerChainSim.Model.World.Backbone;

/// <summary>The bits that the links and nodes of a backbone have carried so far.</summary>
internal sealed class BackboneTraffic(BackboneGraph graph)
{
    private readonly int _nodes = graph.Nodes.Length;
    private readonly long[] _sentBits = new long[graph.Nodes.Length];
    private readonly long[] _receivedBits = new long[graph.Nodes.Length];

    /// <summary>The bits of each direction of each link; see <see cref="GetSlot"/>.</summary>
    private long[] LinkBits => field ??= new long[graph.IsFullMesh ? _nodes * _nodes : 2 * graph.Links.Length];

    /// <summary>Returns the counts so far, which later messages leave unchanged.</summary>
    public BackboneTraffic Copy()
    {
        var copy = new BackboneTraffic(graph);
        _sentBits.CopyTo(copy._sentBits, 0);
        _receivedBits.CopyTo(copy._receivedBits, 0);
        LinkBits.CopyTo(copy.LinkBits, 0);
        return copy;
    }

    /// <summary>Counts one hop of a message. The links of a bundle get parts in proportion to their rates.</summary>
    /// <param name="from">The node at which the message started.</param>
    /// <param name="to">The node at which it ends.</param>
    public void AddHop(BackboneRoutes routes, Hop hop, int from, int to, long sizeBits)
    {
        var restBits = sizeBits;
        foreach (var other in routes.Bundles.ListOthers(hop.Link))
        {
            var partBits = (long)(sizeBits * graph.Links[other].GetRate(hop.From) / routes.Bundles.GetRate(hop));
            LinkBits[GetSlot(other, hop.From, hop.To)] += partBits;
            restBits -= partBits;
        }

        LinkBits[GetSlot(hop.Link, hop.From, hop.To)] += restBits;
        _sentBits[from] += hop.From == from ? sizeBits : 0;
        _receivedBits[to] += hop.To == to ? sizeBits : 0;
    }

    /// <summary>Counts all hops of a message. One without a route does not count; a negative size undoes it.</summary>
    public void AddRoute(BackboneRoutes routes, int from, int to, long sizeBits)
    {
        foreach (var hop in routes.Walk(from, to))
        {
            AddHop(routes, hop, from, to, sizeBits);
        }
    }

    /// <summary>Counts a message between two nodes of a full mesh, without looking up its link.</summary>
    public void AddInMesh(int from, int to, long sizeBits)
    {
        LinkBits[(from * _nodes) + to] += sizeBits;
        _sentBits[from] += sizeBits;
        _receivedBits[to] += sizeBits;
    }

    /// <summary>Returns the bits that left a node over one of its links.</summary>
    public long GetLinkBits(int link, int node) => LinkBits[GetSlot(link, node, graph.Links[link].OtherEnd(node))];

    /// <summary>Returns the bits of the messages that started at a node. Those that it forwards do not count.</summary>
    public long GetSentBits(int node) => _sentBits[node];

    /// <summary>Returns the bits of the messages that ended at a node.</summary>
    public long GetReceivedBits(int node) => _receivedBits[node];

    /// <summary>A full mesh has one row per sender, so that a broadcast writes to adjacent slots.</summary>
    private int GetSlot(int link, int node, int next) =>
        graph.IsFullMesh ? (node * _nodes) + next : new Hop(link, node, next).Direction;
}
