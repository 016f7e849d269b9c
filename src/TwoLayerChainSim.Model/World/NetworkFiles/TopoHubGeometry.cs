namespace TwoLayerChainSim.Model.World;

/// <summary>
/// The translation of two attributes of the network collection TopoHub into attributes that the backbone import knows.
/// A node's <c>pos</c> holds its longitude and latitude, and an edge's <c>dist</c> is its length in km.
/// </summary>
/// <remarks>
/// Generated networks use the same attributes for points in a plane. Such points are no places on the Earth, so the
/// delays of their links come from <c>dist</c>.
/// </remarks>
internal static class TopoHubGeometry
{
    // An attribute can have several names in files. Any of them is read, and the first is written.
    private static readonly ImmutableArray<string> LatitudeNames = NetworkAttribute.Latitude.Names;
    private static readonly ImmutableArray<string> LongitudeNames = NetworkAttribute.Longitude.Names;

    /// <summary>Adds positions to the attributes of the nodes, or else latencies to those of the edges.</summary>
    /// <param name="nodes">The nodes' entries, in the order of <paramref name="nodeAttributes"/>.</param>
    public static void Translate(
        IReadOnlyList<GraphEntry> nodes, Dictionary<string, string>[] nodeAttributes,
        Dictionary<string, string>[] edgeAttributes)
    {
        if (!nodeAttributes.Any(attributes => LatitudeNames.Any(attributes.ContainsKey)))
        {
            CopyPositions(nodes, nodeAttributes);
        }

        GeoLocation[] locations = [.. nodeAttributes.Select(ReadLocation).OfType<GeoLocation>()];
        var hasGeographicPositions = locations.Length > 0 && locations.All(location => location.IsValid);
        var hasLengths = edgeAttributes.Length > 0 && edgeAttributes.All(edge => ReadNumber(edge, ["dist"]) >= 0);
        if (!hasGeographicPositions && hasLengths)
        {
            ReplacePositionsByLatencies(nodeAttributes, edgeAttributes);
        }
    }

    /// <summary>Copies each <c>pos</c> to a longitude and a latitude, unless the values cannot be degrees.</summary>
    private static void CopyPositions(IReadOnlyList<GraphEntry> nodes, Dictionary<string, string>[] nodeAttributes)
    {
        var locations = nodes.Select(ReadPos).ToArray();
        GeoLocation[] known = [.. locations.OfType<GeoLocation>()];

        // The layouts and geometric generators of networkx keep both coordinates between -1 and 1.
        var isDrawing = known.All(at => Math.Abs(at.LatitudeDegrees) <= 1 && Math.Abs(at.LongitudeDegrees) <= 1);
        if (isDrawing || !known.All(location => location.IsValid))
        {
            return;
        }

        foreach (var (attributes, location) in nodeAttributes.Zip(locations))
        {
            if (location is { } at)
            {
                attributes[LatitudeNames[0]] = Format(at.LatitudeDegrees);
                attributes[LongitudeNames[0]] = Format(at.LongitudeDegrees);
            }
        }
    }

    /// <summary>
    /// Removes the nodes' positions, and gives each edge the propagation delay of its length, in seconds. An edge that
    /// already has a latency keeps it.
    /// </summary>
    private static void ReplacePositionsByLatencies(
        Dictionary<string, string>[] nodeAttributes, Dictionary<string, string>[] edgeAttributes)
    {
        foreach (var node in nodeAttributes)
        {
            foreach (var name in LatitudeNames.Concat(LongitudeNames))
            {
                node.Remove(name);
            }
        }

        var metresPerSecond = new BackboneImportOptions().PropagationMetresPerSecond;
        foreach (var edge in edgeAttributes)
        {
            var metres = 1000 * ReadNumber(edge, ["dist"]).GetValueOrDefault();
            edge.TryAdd(NetworkAttribute.Latency.Names[0], Format(metres / metresPerSecond));
        }
    }

    /// <summary>
    /// Reads a node's <c>pos</c>. JSON has it as one array, while GML repeats the key for each number.
    /// </summary>
    private static GeoLocation? ReadPos(GraphEntry node)
    {
        const string Attribute = "pos";
        var coordinates =
            node.Find(Attribute) is { Children.Count: > 0 } array ? array.Children : node.FindAll(Attribute);
        return coordinates.Select(entry => Parse(entry.Value)).ToArray() is [{ } longitude, { } latitude]
            ? new GeoLocation(latitude, longitude)
            : null;
    }

    private static GeoLocation? ReadLocation(Dictionary<string, string> node) =>
        ReadNumber(node, LatitudeNames) is { } latitude && ReadNumber(node, LongitudeNames) is { } longitude
            ? new GeoLocation(latitude, longitude)
            : null;

    /// <summary>Returns the first number that an element has under one of the names; null if it has none.</summary>
    private static double? ReadNumber(Dictionary<string, string> element, ImmutableArray<string> names) =>
        names.Select(name => Parse(element.GetValueOrDefault(name))).FirstOrDefault(number => number is not null);

    private static double? Parse(string? text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static string Format(double number) => number.ToString(CultureInfo.InvariantCulture);
}
