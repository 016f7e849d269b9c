using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Scenarios.Files.Latencies;

/// <summary>Round-trip times between places, such as the regions of a cloud.</summary>
internal sealed class LatencyMatrix
{
    private static readonly SimDuration Millisecond = SimDuration.FromMilliseconds(1);
    private readonly LatencyTable _table;

    private LatencyMatrix(LatencyTable table) => _table = table;

    /// <summary>
    /// Round trips between 21 AWS regions, measured by the service cloudping. They are copied from the repository
    /// libp2p/jvm-libp2p (tools/simulator, AwsLatencies.kt, commit 267a4d46).
    /// </summary>
    public static LatencyMatrix Aws { get; } = ReadAws();

    /// <summary>The names of the places, in the order of the file.</summary>
    public ImmutableArray<string> Places => _table.Places;

    /// <inheritdoc cref="LatencyTable.Report"/>
    internal ReadReport Report => _table.Report;

    /// <summary>Reads a plain or gzipped file in a format of <see cref="Parse(string)"/>.</summary>
    /// <exception cref="FormatException">The file is invalid; the message begins with the line number.</exception>
    public static LatencyMatrix ReadFile(string path) => Parse(InputFile.ReadText(path));

    /// <summary>
    /// Reads a table whose fields are separated by commas, semicolons, tabs or spaces. It is either a square matrix
    /// with a row and a column for each place, or a list with one pair per row (from, to, round trip).
    /// </summary>
    /// <remarks>
    /// Values are round trips in ms unless a heading names another unit or one-way delays. An empty or zero field takes
    /// the value of the opposite direction. An empty field for the delay from a place to itself means 0.
    /// </remarks>
    /// <exception cref="FormatException">The text is invalid; the message begins with the line number.</exception>
    public static LatencyMatrix Parse(string text) => Parse(text, usedPlaces: []);

    /// <summary>
    /// Reads a table in which round trips may be missing, except between two of the places that are used.
    /// </summary>
    /// <param name="usedPlaces">The places that need round trips to each other; empty for all.</param>
    internal static LatencyMatrix Parse(string text, ImmutableArray<string> usedPlaces)
    {
        var table = LatencyTable.Read(text);
        var used = usedPlaces.Select(place => UnicodeForms.SpellAsIn(table.Places, place));
        table.RequireRoundTrips(usedPlaces.IsEmpty ? table.Places : used);
        return new LatencyMatrix(table);
    }

    /// <summary>
    /// Builds a network with a direct link between every two nodes. The nodes are assigned to the places round robin.
    /// </summary>
    /// <param name="places">
    /// Places of the matrix, at least one. Each gets a node, even if <paramref name="nodes"/> is smaller.
    /// </param>
    /// <param name="nodes">
    /// Number of nodes. The first node at a place has the place's name, the second <c>place#2</c>, and so on.
    /// </param>
    /// <param name="rateBitsPerSecond">Rate of each link.</param>
    public BackboneGraph Between(ImmutableArray<string> places, int nodes, double rateBitsPerSecond)
    {
        var count = Math.Max(nodes, places.Length);
        int[] placeOfNode =
            [.. Enumerable.Range(0, count).Select(node => Places.IndexOf(places[node % places.Length]))];

        var links =
            from a in Enumerable.Range(0, count)
            from b in Enumerable.Range(a + 1, count - a - 1)
            let delayMs = new NormalDistribution(mu: GetOneWayMs(placeOfNode[a], placeOfNode[b]), sigma: 0)
            select new BackboneLink(a, b, rateBitsPerSecond, new DelayDistribution(delayMs, Unit: Millisecond));
        return new BackboneGraph([.. Enumerable.Range(0, count).Select(CreateNode)], [.. links])
        {
            // Always take the direct link, even where a detour would be faster, so that the measured delays apply.
            Routing = RouteMetric.Hops,
        };

        BackboneNode CreateNode(int node)
        {
            var place = Places[placeOfNode[node]];
            var numberAtPlace = placeOfNode.AsSpan(0, node + 1).Count(placeOfNode[node]);
            var name = numberAtPlace == 1 ? place : FormattableString.Invariant($"{place}#{numberAtPlace}");
            return new BackboneNode(name) { FirstAtPlace = numberAtPlace == 1 ? null : place };
        }
    }

    /// <summary>Returns the place of each node. A place's nodes are consecutive, as a shard's are.</summary>
    /// <param name="regions">The places in their order; empty for all, each followed by the nearest one left.</param>
    /// <returns>The places of the nodes, followed by those that get none.</returns>
    public ImmutableArray<string> ListByRegion(ImmutableArray<string> regions, int nodes)
    {
        var places = regions.IsEmpty ? [.. ChainNearest(nodes), .. Places.Skip(nodes)] : regions;
        var ranks = Enumerable.Range(0, Math.Max(nodes, places.Length)).Select(node => node % places.Length);
        return [.. ranks.Order().Select(rank => places[rank])];
    }

    /// <summary>Orders the first places so that each is followed by the nearest one that is left.</summary>
    private IEnumerable<string> ChainNearest(int count)
    {
        List<int> left = [.. Enumerable.Range(0, Math.Min(count, Places.Length))];
        int? last = null;
        while (left.Count > 0)
        {
            var next = last is { } from ? left.MinBy(place => GetOneWayMs(from, place)) : left[0];
            left.Remove(next);
            last = next;
            yield return Places[next];
        }
    }

    /// <summary>
    /// Returns half of the mean round trip of both directions. A direction that was not measured takes the value of the
    /// other, and the result is 0 if neither was.
    /// </summary>
    private double GetOneWayMs(int a, int b)
    {
        var there = _table.GetRoundTripMs(a, b);
        var back = _table.GetRoundTripMs(b, a);
        var meanRoundTripMs = ((there ?? back ?? 0) + (back ?? there ?? 0)) / 2;
        return meanRoundTripMs / 2;
    }

    private static LatencyMatrix ReadAws()
    {
        using var reader =
            new StreamReader(typeof(LatencyMatrix).Assembly.GetManifestResourceStream("aws-round-trips.csv")!);
        return Parse(reader.ReadToEnd());
    }
}
