namespace TwoLayerChainSim.Model.World;

/// <summary>A GraphML attribute that the backbone import supports.</summary>
/// <param name="Domain">The kind of element that has the attribute: "node" or "edge".</param>
/// <param name="Names">
/// Accepted names, case-insensitive, in order of precedence. If the Internet Topology Zoo has the attribute, its name
/// comes first.
/// </param>
/// <param name="Meaning">Description for the documentation, with the unit.</param>
public sealed record NetworkAttribute(string Domain, ImmutableArray<string> Names, string Meaning)
{
    internal static readonly NetworkAttribute Label = new(
        "node", ["label", "name"], "What people call the node; `backbone.site-names` takes it as well as the id");

    internal static readonly NetworkAttribute Latitude = new("node", ["Latitude", "lat"], "Degrees north, -90 to 90");

    internal static readonly NetworkAttribute Longitude = new(
        "node", ["Longitude", "lon", "lng", "long"], "Degrees east, -180 to 180");

    // The Internet Topology Zoo draws a line that connects more than two sites as an extra node, a junction.
    internal static readonly NetworkAttribute Hyperedge = new(
        "node", ["hyperedge"], "1 for a node that stands for a line shared by several places: it only forwards");

    internal static readonly NetworkAttribute SpeedRaw = new("edge", ["LinkSpeedRaw"], "Speed of the link in bit/s");

    internal static readonly NetworkAttribute Speed = new(
        "edge", ["LinkSpeed"], "The same in the unit of LinkSpeedUnits; read where there is no LinkSpeedRaw");

    internal static readonly NetworkAttribute SpeedUnit = new(
        "edge", ["LinkSpeedUnits"], "K, M, G or T, also written as kbit/s, Mbps and so on");

    // The prefix tlc marks attributes that this simulator, TwoLayerChainSim, defines.
    internal static readonly NetworkAttribute Latency = new(
        "edge", ["tlc_latency_s"], "Propagation delay in s; without it, it follows from the positions of both ends");

    internal static readonly NetworkAttribute Loss =
        new("edge", ["tlc_loss"], "Probability that a message is lost, 0 to 1");

    /// <summary>All supported attributes; the import ignores others.</summary>
    public static ImmutableArray<NetworkAttribute> All { get; } =
        [Label, Latitude, Longitude, Hyperedge, SpeedRaw, Speed, SpeedUnit, Latency, Loss];

    /// <summary>Returns the GraphML keys that declare this attribute, best match first.</summary>
    /// <remarks>
    /// A file may have several keys for one attribute, because networkx declares one per value type. Cytoscape declares
    /// edge attributes with the domain "node". A key with the wrong domain is therefore accepted last, and its default
    /// value is ignored.
    /// </remarks>
    internal GraphMlKey[] FindKeys(GraphMlDocument document) =>
    [
        .. from name in Names
           from key in document.Keys
           where key.Name.Equals(name, StringComparison.OrdinalIgnoreCase)
           let isOwnDomain = key.Domain == Domain
           let appliesToDomain = isOwnDomain || key.Domain == "all"
           orderby Names.IndexOf(name), isOwnDomain descending, appliesToDomain descending
           select appliesToDomain ? key : key with { Default = null },
    ];
}

/// <summary>
/// The reader of node and edge attributes. It converts units and adds an error for each invalid value.
/// </summary>
internal sealed class GraphMlAttributes(GraphMlDocument document, GraphMlErrors errors)
{
    private const double MinimumSpeed = 1e-3;
    private const double MaximumSpeed = 1e18;

    private readonly Dictionary<NetworkAttribute, GraphMlKey[]> _keys = NetworkAttribute.All.ToDictionary(
        attribute => attribute, attribute => attribute.FindKeys(document));

    public string? ReadLabel(GraphMlNode node) => Value(NetworkAttribute.Label, node.Data);

    /// <summary>
    /// Returns true for the junction of a shared line. Any value of the attribute except blank, 0 and false marks such
    /// a node.
    /// </summary>
    public bool IsSharedLine(GraphMlNode node) =>
        Value(NetworkAttribute.Hyperedge, node.Data)?.Trim() is { Length: > 0 } text
        && !(text is "0" || text.Equals("false", StringComparison.OrdinalIgnoreCase));

    /// <summary>Returns the position of a node; null if not given.</summary>
    public GeoLocation? ReadLocation(GraphMlNode node)
    {
        var latitude = ReadNumber(NetworkAttribute.Latitude, node.Data, node.Line, minimum: -90, maximum: 90);
        var longitude = ReadNumber(NetworkAttribute.Longitude, node.Data, node.Line, minimum: -180, maximum: 180);
        return latitude is { } north && longitude is { } east ? new GeoLocation(north, east) : null;
    }

    /// <summary>
    /// Returns an edge's rate in bit/s from LinkSpeedRaw, or else LinkSpeed with its unit; null if not given.
    /// </summary>
    public double? ReadRate(GraphMlEdge edge)
    {
        if (ReadNumber(NetworkAttribute.SpeedRaw, edge.Data, edge.Line, MinimumSpeed, MaximumSpeed) is { } raw)
        {
            return raw;
        }

        if (ReadNumber(NetworkAttribute.Speed, edge.Data, edge.Line, MinimumSpeed, MaximumSpeed) is not { } number)
        {
            return null;
        }

        var unit = Value(NetworkAttribute.SpeedUnit, edge.Data)?.Trim() ?? "";
        if (ParseUnit(unit) is not { } factor)
        {
            var found = unit.Length == 0 ? "has no LinkSpeedUnits" : $"is in '{unit}', which is not a known unit";
            errors.Add(
                edge.Line,
                $"LinkSpeed {number} {found}; known are K, M, G and T (bit/s), or give LinkSpeedRaw in bit/s");
            return null;
        }

        return number * factor;
    }

    /// <summary>Returns an edge's propagation delay in seconds; null if not given.</summary>
    public double? ReadLatency(GraphMlEdge edge) =>
        ReadNumber(NetworkAttribute.Latency, edge.Data, edge.Line, minimum: 0, maximum: 1e6);

    /// <summary>Returns an edge's loss probability; null if not given.</summary>
    public double? ReadLoss(GraphMlEdge edge) =>
        ReadNumber(NetworkAttribute.Loss, edge.Data, edge.Line, minimum: 0, maximum: 1);

    /// <summary>
    /// Returns the bit/s of a unit such as "G" or "Mbps"; null for an unknown unit. Byte units such as "MB/s" count as
    /// unknown.
    /// </summary>
    private static double? ParseUnit(string text)
    {
        string[] endings = ["bit/s", "bits/s", "b/s", "bps", ""];
        var ending = endings.First(ending => text.EndsWith(ending, StringComparison.Ordinal));
        return text[..^ending.Length].Trim() switch
        {
            "" when ending.Length > 0 => 1,
            "K" or "k" => 1e3,
            "M" or "m" => 1e6,
            "G" or "g" => 1e9,
            "T" or "t" => 1e12,
            _ => null,
        };
    }

    /// <summary>
    /// Returns an element's value of an attribute. Of several matching keys, the first with a non-blank value counts.
    /// Otherwise the result is the first blank value, or null if the element has no value at all.
    /// </summary>
    private string? Value(NetworkAttribute attribute, IReadOnlyDictionary<string, string> data)
    {
        var values = _keys[attribute].Select(key => GraphMlDocument.Value(key, data)).Where(value => value is not null)
            .ToArray();
        return Array.Find(values, value => !string.IsNullOrWhiteSpace(value)) ?? values.FirstOrDefault();
    }

    private double? ReadNumber(
        NetworkAttribute attribute, IReadOnlyDictionary<string, string> data, int line, double minimum, double maximum)
    {
        var text = Value(attribute, data);
        if (string.IsNullOrWhiteSpace(text))
        {
            return null;
        }

        if (!double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            || !(number >= minimum && number <= maximum))
        {
            var shortenedText = InputFile.Quote(text);
            errors.Add(
                line, $"{attribute.Names[0]} is '{shortenedText}', which is not a number from {minimum} to {maximum}");
            return null;
        }

        return number;
    }
}
