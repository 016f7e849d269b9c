using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Scenarios.Files.GraphMl;

/// <summary>A GraphML attribute that the backbone import supports.</summary>
/// <param name="Domain">The kind of element that has the attribute: "node" or "edge".</param>
/// <param name="Names">
/// Accepted names, case-insensitive, in order of precedence. If the Internet Topology Zoo has the attribute, its name
/// comes first.
/// </param>
/// <param name="Meaning">Description for the documentation, with the unit.</param>
internal sealed record NetworkAttribute(string Domain, ImmutableArray<string> Names, string Meaning)
{
    internal static readonly NetworkAttribute Label = new(
        "node", ["label", "name"], "What people call the node; scenarios take it as well as the id");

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
        "edge", ["tlc_latency_s"],
        "Propagation delay in s; without a delay, it follows from the positions of both ends");

    internal static readonly NetworkAttribute Loss =
        new("edge", ["tlc_loss"], "Probability that a message is lost, 0 to 1");

    /// <summary>The attributes with fixed names.</summary>
    public static ImmutableArray<NetworkAttribute> All { get; } =
        [Label, Latitude, Longitude, Hyperedge, SpeedRaw, Speed, SpeedUnit, Latency, Loss];

    internal bool IsNamedBy(string name) => Names.Contains(name, StringComparer.OrdinalIgnoreCase);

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
internal sealed class GraphMlAttributes
{
    private const double MinimumSpeed = 1e-3;
    private const double MaximumSpeed = 1e18;
    private const double MaximumSeconds = 1e6;
    private const double MaximumMetres = 1e12;

    /// <summary>The most keys that are tried for one quantity. networkx declares one for each value type.</summary>
    private const int MaximumKeys = 8;

    private readonly ReadReport _report;
    private readonly GraphMlErrors _errors;
    private readonly Dictionary<NetworkAttribute, GraphMlKey[]> _keys;
    private readonly AttributeUse _nodes;
    private readonly GraphMlKey[] _delayKeys;
    private readonly GraphMlKey[] _rateKeys;
    private readonly GraphMlKey[] _lengthKeys;

    public GraphMlAttributes(GraphMlDocument document, GraphMlErrors errors)
    {
        _report = new ReadReport(document.FileName)
        {
            Warnings = document.Warnings,
            Notes = document.TableReport?.Notes ?? [],
            Used = document.TableReport?.Used ?? [],
            Renamed = document.TableReport?.Renamed ?? [],
        };
        _errors = errors;
        _keys = NetworkAttribute.All.ToDictionary(attribute => attribute, attribute => attribute.FindKeys(document));
        _nodes = new AttributeUse(document, "node");
        Links = new AttributeUse(document, "edge");
        _delayKeys = FindKeysWithUnit(NamedQuantity.Delay);
        _rateKeys = FindKeysWithUnit(NamedQuantity.Rate);
        var lengthKeys = FindKeysWithUnit(NamedQuantity.Length);
        HasLengthUnit = lengthKeys.Length > 0;
        lengthKeys = HasLengthUnit ? lengthKeys : [.. Links.FindKeys(NamedQuantity.Length).Take(MaximumKeys)];
        LengthName = lengthKeys.FirstOrDefault()?.Name;
        _lengthKeys = Array.FindAll(lengthKeys, key => key.Name == LengthName);

        GraphMlKey[] FindKeysWithUnit(NamedQuantity quantity) =>
            [.. Links.FindKeys(quantity).Where(key => Links.HasUnit(key, quantity)).Take(MaximumKeys)];
    }

    public AttributeUse Links { get; }

    /// <summary>The attribute that gives the lengths of links; null if there is none.</summary>
    public string? LengthName { get; }

    public bool HasLengthUnit { get; }

    /// <summary>Reports the attributes that have been read so far, and the others.</summary>
    /// <remarks>A table has named the columns of its nodes itself.</remarks>
    public ReadReport CreateReport() => _report with
    {
        Used = [.. _report.Used.IsEmpty ? _nodes.ListUsed() : _report.Used, .. Links.ListUsed()],
        Ignored = [.. Links.ListIgnored(), .. _nodes.ListIgnored()],
    };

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

    /// <summary>Returns the coordinates of a node, even if they cannot be degrees; null if not given.</summary>
    public GeoLocation? ReadPoint(GraphMlNode node)
    {
        var north = CellNumbers.ReadWithPoint(Value(NetworkAttribute.Latitude, node.Data));
        var east = CellNumbers.ReadWithPoint(Value(NetworkAttribute.Longitude, node.Data));
        return north is null || east is null ? null : new GeoLocation(north.Value, east.Value);
    }

    /// <summary>Returns an edge's rate in bit/s; null if not given. Attributes with fixed names come first.</summary>
    public double? ReadRate(GraphMlEdge edge)
    {
        if (ReadNumber(NetworkAttribute.SpeedRaw, edge.Data, edge.Line, MinimumSpeed, MaximumSpeed) is { } raw)
        {
            return raw;
        }

        if (ReadNumber(NetworkAttribute.Speed, edge.Data, edge.Line, MinimumSpeed, MaximumSpeed) is not { } number)
        {
            return ReadQuantity(NamedQuantity.Rate, _rateKeys, edge, MinimumSpeed, MaximumSpeed);
        }

        var unit = Value(NetworkAttribute.SpeedUnit, edge.Data)?.Trim() ?? "";
        if (Units.ParseRate(unit, needsEnding: false) is not { } factor)
        {
            var found = unit.Length == 0 ? "has no LinkSpeedUnits" : $"is in '{unit}', which is not a known unit";
            _errors.Add(
                edge.Line,
                $"LinkSpeed {number} {found}; known are K, M, G and T (bit/s), or give LinkSpeedRaw in bit/s");
            return null;
        }

        return number * factor;
    }

    /// <summary>Returns an edge's propagation delay in seconds; null if not given.</summary>
    public double? ReadLatency(GraphMlEdge edge) =>
        ReadNumber(NetworkAttribute.Latency, edge.Data, edge.Line, minimum: 0, MaximumSeconds)
            ?? ReadQuantity(NamedQuantity.Delay, _delayKeys, edge, minimum: 0, MaximumSeconds);

    /// <summary>Returns an edge's length, in metres if <see cref="HasLengthUnit"/>; null if not given.</summary>
    public double? ReadLength(GraphMlEdge edge) => FindValue(_lengthKeys, edge) switch
    {
        null => null,
        var (name, text) when HasLengthUnit =>
            Convert(NamedQuantity.Length, name, text, edge.Line, minimum: 0, MaximumMetres),
        var (_, text) => CellNumbers.ReadWithPoint(text),
    };

    /// <summary>Returns an edge's loss probability; null if not given.</summary>
    public double? ReadLoss(GraphMlEdge edge) =>
        ReadNumber(NetworkAttribute.Loss, edge.Data, edge.Line, minimum: 0, maximum: 1);

    /// <summary>Returns the name and the value of the first attribute that an edge has; null if it has none.</summary>
    private static (string Name, string Text)? FindValue(GraphMlKey[] keys, GraphMlEdge edge)
    {
        foreach (var key in keys)
        {
            if (GraphMlDocument.Value(key, edge.Data)?.Trim() is { } text && !Gaps.IsMissing(text))
            {
                return (key.Name, text);
            }
        }

        return null;
    }

    private double? ReadQuantity(
        NamedQuantity quantity, GraphMlKey[] keys, GraphMlEdge edge, double minimum, double maximum)
    {
        if (FindValue(keys, edge) is not var (name, text))
        {
            return null;
        }

        Links.MarkUsed(name, quantity);
        return Convert(quantity, name, text, edge.Line, minimum, maximum);
    }

    private double? Convert(NamedQuantity quantity, string name, string text, int line, double minimum, double maximum)
    {
        if (quantity.FindFactor(name, text) is not { } factor)
        {
            _errors.Add(
                line, $"{UserText.Quote(name)} is '{UserText.Quote(text)}', which is no number with a known unit");
            return null;
        }

        return factor * Parse(name, CellNumbers.SplitUnit(text).Number, line, minimum / factor, maximum / factor);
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
        return string.IsNullOrWhiteSpace(text) ? null : Parse(attribute.Names[0], text, line, minimum, maximum);
    }

    private double? Parse(string name, string text, int line, double minimum, double maximum)
    {
        var number = CellNumbers.ReadWithPoint(text);
        if (number >= minimum && number <= maximum)
        {
            return number;
        }

        var found = $"{UserText.Quote(name)} is '{UserText.Quote(text)}'";
        var advice = text.Contains(',') ? "; write it with a decimal point and without thousands separators" : "";
        _errors.Add(line, $"{found}, which is not a number from {minimum:G12} to {maximum:G12}{advice}");
        return null;
    }
}
