namespace TwoLayerChainSim.Scenarios.Files.GraphMl;

/// <summary>
/// A link as read from a network file: rate in bit/s, latency in seconds and loss probability, each null if not given.
/// </summary>
/// <param name="From">The end with the lower number.</param>
/// <param name="Direction">
/// 1 if directed from the lower to the higher node number, -1 for the reverse, 0 if undirected.
/// </param>
/// <param name="Line">The line of the file that declares the edge, for error messages.</param>
internal sealed record FileLink(int From, int To, int Direction, int Line)
{
    public double? Rate { get; init; }

    /// <summary>The rate from the higher to the lower node number, if it differs.</summary>
    public double? BackwardRate { get; init; }

    public double? Latency { get; init; }

    public double? Loss { get; init; }
}

/// <summary>
/// The conversion of directed edges into two-way links. An edge and its reverse become one link, and an edge without a
/// reverse becomes a two-way link by itself.
/// </summary>
/// <remarks>
/// The graph tools networkx, Neo4j and Cytoscape write two edges for a two-way link. The editor yEd writes only one
/// edge, and may mark that edge as directed although the link is two-way.
/// </remarks>
internal static class DirectedEdges
{
    /// <summary>Returns the links in file order, with each pair of opposite edges merged into one.</summary>
    public static IEnumerable<FileLink> MergeOpposites(IReadOnlyList<FileLink> edges)
    {
        // Edges are compared by reference, because two parallel edges can be equal as records.
        var partners = new Dictionary<FileLink, FileLink>(ReferenceEqualityComparer.Instance);
        var reverseEdges = new HashSet<FileLink>(ReferenceEqualityComparer.Instance);
        foreach (var sameEnds in edges.Where(edge => edge.Direction != 0).GroupBy(edge => (edge.From, edge.To)))
        {
            // Sort both directions by rate and latency, so that among parallel edges those with the same rate are
            // paired.
            var byDirection =
                sameEnds.OrderBy(edge => edge.Rate).ThenBy(edge => edge.Latency).ToLookup(edge => edge.Direction);
            foreach (var (there, back) in byDirection[1].Zip(byDirection[-1]))
            {
                partners.Add(there, back);
                reverseEdges.Add(back);
            }
        }

        return edges.Where(edge => !reverseEdges.Contains(edge)).Select(
            edge => partners.TryGetValue(edge, out var back) ? Join(edge, back) : edge);
    }

    /// <summary>Merges an edge with its reverse. Each keeps its rate; latency and loss are averaged.</summary>
    private static FileLink Join(FileLink there, FileLink back) => there with
    {
        Rate = there.Rate ?? back.Rate,
        BackwardRate = there.Rate is null || there.Rate == back.Rate ? null : back.Rate,
        Latency = Mean(there.Latency, back.Latency),
        Loss = Mean(there.Loss, back.Loss),
    };

    /// <summary>Returns the mean of the non-null values; null if both are null.</summary>
    private static double? Mean(double? one, double? other) =>
        one is null || other is null ? one ?? other : (one + other) / 2;
}
