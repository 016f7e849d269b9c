namespace TwoLayerChainSim.Model.World;

/// <summary>The bits that the links and nodes of a backbone have carried so far.</summary>
internal sealed class BackboneTraffic(BackboneGraph graph)
{
    private readonly int _nodes = graph.Nodes.Length;
    private readonly long[] _sentBits = new long[graph.Nodes.Length];
    private readonly long[] _receivedBits = new long[graph.Nodes.Length];

    /// <summary>The bits of each direction of each link; see <see cref="GetSlot"/>.</summary>
    private long[] LinkBits => field ??= new long[graph.IsFullMesh ? _nodes * _nodes : 2 * graph.Links.Length];

    /// <summary>Counts one hop of a message, which leaves <paramref name="node"/> over a link.</summary>
    /// <param name="from">The node at which the message started.</param>
    /// <param name="to">The node at which it ends.</param>
    public void AddHop(int link, int node, int from, int to, long sizeBits)
    {
        var next = graph.Links[link].OtherEnd(node);
        LinkBits[GetSlot(link, node, next)] += sizeBits;
        _sentBits[from] += node == from ? sizeBits : 0;
        _receivedBits[to] += next == to ? sizeBits : 0;
    }

    /// <summary>Counts a message whose hops are not simulated. One without a route does not count.</summary>
    public void AddRoute(BackboneRoutes routes, int from, int to, long sizeBits)
    {
        if (!routes.AreConnected(from, to))
        {
            return;
        }

        for (var node = from; node != to;)
        {
            var link = routes.NextLink(node, to);
            AddHop(link, node, from, to, sizeBits);
            node = graph.Links[link].OtherEnd(node);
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
        graph.IsFullMesh ? (node * _nodes) + next : (2 * link) + (node < next ? 0 : 1);
}
