using QuikGraph.Algorithms;

namespace TwoLayerChainSim.Model.World.Backbone;

/// <summary>An order of a network's places in which consecutive places are joined by good links.</summary>
/// <remarks>
/// It walks the spanning tree of the fastest and shortest links from one end to the other, and visits each spur on
/// the way. Names break ties, so the order in a file does not matter.
/// </remarks>
internal static class LinkRegions
{
    public static int[] Order(BackboneGraph graph)
    {
        var tree = BuildSpanningTree(graph);
        var order = new List<int>();
        var isOrdered = new bool[graph.Nodes.Length];
        foreach (var node in graph.Places.OrderBy(node => graph.Names[node], StringComparer.Ordinal))
        {
            if (!isOrdered[node])
            {
                var farEnd = Walk(tree, node, sizes: null).MaxBy(step => step.Depth).Node;
                var part = Walk(tree, farEnd, CountDescendants(tree, farEnd)).Select(step => step.Node).ToList();
                part.ForEach(member => isOrdered[member] = true);
                order.AddRange(part);
            }
        }

        return [.. order.Where(node => !graph.Nodes[node].IsSharedLine)];
    }

    /// <summary>Returns the neighbours of each node in the tree, ordered by name.</summary>
    private static ILookup<int, int> BuildSpanningTree(BackboneGraph graph)
    {
        var bundles = graph.IntactRoutes.Bundles;
        double GetLowerRate(int index, BackboneLink link) => Math.Min(
            bundles.GetRate(new Hop(index, link.From, link.To)), bundles.GetRate(new Hop(index, link.To, link.From)));
        var rankByLink = graph.Links.Index()
            .OrderByDescending(link => GetLowerRate(link.Index, link.Item))
            .ThenBy(link => link.Item.Delay.MeanSeconds)
            .ThenBy(link => graph.Names.GetEnds(link.Item).First, StringComparer.Ordinal)
            .ThenBy(link => graph.Names.GetEnds(link.Item).Second, StringComparer.Ordinal)
            .Index()
            .ToDictionary(ranked => ranked.Item.Index, ranked => ranked.Index);
        return graph.Edges.MinimumSpanningTreeKruskal(edge => rankByLink[edge.Tag])
            .SelectMany(edge => new[] { (From: edge.Source, To: edge.Target), (From: edge.Target, To: edge.Source) })
            .OrderBy(pair => graph.Names[pair.To], StringComparer.Ordinal)
            .ToLookup(pair => pair.From, pair => pair.To);
    }

    private static Dictionary<int, int> CountDescendants(ILookup<int, int> tree, int root)
    {
        var sizes = new Dictionary<int, int>();
        foreach (var (node, parent, _) in Walk(tree, root, sizes: null).Reverse())
        {
            sizes[node] = 1 + tree[node].Where(child => child != parent).Sum(child => sizes[child]);
        }

        return sizes;
    }

    /// <summary>Walks a tree depth first.</summary>
    /// <param name="sizes">The size of each subtree, to visit the smallest first; null for the order of names.</param>
    private static IEnumerable<(int Node, int Parent, int Depth)> Walk(
        ILookup<int, int> tree, int root, Dictionary<int, int>? sizes)
    {
        var pending = new Stack<(int Node, int Parent, int Depth)>([(root, -1, 0)]);
        while (pending.TryPop(out var step))
        {
            yield return step;
            var children = tree[step.Node].Where(child => child != step.Parent).OrderBy(child => sizes?[child] ?? 0);
            foreach (var child in children.Reverse())
            {
                pending.Push((child, step.Node, step.Depth + 1));
            }
        }
    }
}
