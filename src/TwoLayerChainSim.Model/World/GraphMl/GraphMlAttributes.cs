namespace TwoLayerChainSim.Model.World;

/// <summary>An attribute of a network file that is understood.</summary>
/// <param name="Domain">What has it: "node" or "edge".</param>
/// <param name="Names">Its names, in any case; those of the Topology Zoo first. Of several that are given the first counts.</param>
/// <param name="Meaning">For readers, with its unit.</param>
public sealed record NetworkAttribute(string Domain, ImmutableArray<string> Names, string Meaning)
{
    internal static readonly NetworkAttribute Label = new(
        "node", ["label", "name"], "What people call the node; `backbone.site-names` takes it as well as the id");

    internal static readonly NetworkAttribute Latitude = new("node", ["Latitude", "lat"], "Degrees north, -90 to 90");

    internal static readonly NetworkAttribute Longitude = new(
        "node", ["Longitude", "lon", "lng", "long"], "Degrees east, -180 to 180");

    internal static readonly NetworkAttribute Hyperedge = new(
        "node", ["hyperedge"], "1 for a node that stands for a line shared by several places: it only forwards");

    internal static readonly NetworkAttribute SpeedRaw = new("edge", ["LinkSpeedRaw"], "Speed of the link in bit/s");

    internal static readonly NetworkAttribute Speed = new(
        "edge", ["LinkSpeed"], "The same in the unit of LinkSpeedUnits; read where there is no LinkSpeedRaw");

    internal static readonly NetworkAttribute SpeedUnit = new(
        "edge", ["LinkSpeedUnits"], "K, M, G or T, also written as kbit/s, Mbps and so on");

    internal static readonly NetworkAttribute Latency = new(
        "edge", ["tlc_latency_s"], "Propagation delay in s; without it, it follows from the positions of both ends");

    internal static readonly NetworkAttribute Loss = new("edge", ["tlc_loss"], "Probability that a message is lost, 0 to 1");

    /// <summary>All of them; others are passed over.</summary>
    public static ImmutableArray<NetworkAttribute> All { get; } =
        [Label, Latitude, Longitude, Hyperedge, SpeedRaw, Speed, SpeedUnit, Latency, Loss];

    /// <summary>The keys that declare it: networkx has one for each type of its values, Cytoscape declares all for nodes.</summary>
    internal GraphMlKey[] KeysIn(GraphMlDocument document) =>
    [
        .. from name in Names
           from key in document.Keys
           where key.Name.Equals(name, StringComparison.OrdinalIgnoreCase)
           orderby Names.IndexOf(name), key.Domain == Domain ? 0 : key.Domain == "all" ? 1 : 2
           select key.Domain == Domain || key.Domain == "all" ? key : key with { Default = null },
    ];
}

/// <summary>What the attributes of a network file say, read with their units and ranges.</summary>
internal sealed class GraphMlAttributes(GraphMlDocument document, GraphMlErrors errors)
{
    private readonly Dictionary<NetworkAttribute, GraphMlKey[]> _keys = NetworkAttribute.All.ToDictionary(
        attribute => attribute, attribute => attribute.KeysIn(document));

    public string? LabelOf(GraphMlNode node) => Value(NetworkAttribute.Label, node.Data);

    /// <summary>True for a node that stands for a line which several places share.</summary>
    public bool IsSharedLine(GraphMlNode node) =>
        Value(NetworkAttribute.Hyperedge, node.Data)?.Trim() is { Length: > 0 } text
        && !(text is "0" || text.Equals("false", StringComparison.OrdinalIgnoreCase));

    /// <summary>Where a node is; null when the file does not say.</summary>
    public GeoLocation? LocationOf(GraphMlNode node)
    {
        var latitude = Number(NetworkAttribute.Latitude, node.Data, node.Line, -90, 90);
        var longitude = Number(NetworkAttribute.Longitude, node.Data, node.Line, -180, 180);
        return latitude is { } north && longitude is { } east ? new(north, east) : null;
    }

    /// <summary>Rate of an edge in bit/s: LinkSpeedRaw, else LinkSpeed with its unit; null when the file does not say.</summary>
    public double? RateOf(GraphMlEdge edge)
    {
        if (Number(NetworkAttribute.SpeedRaw, edge.Data, edge.Line, 1e-3, 1e18) is { } raw)
        {
            return raw;
        }

        if (Number(NetworkAttribute.Speed, edge.Data, edge.Line, 1e-3, 1e18) is not { } number)
        {
            return null;
        }

        var unit = Value(NetworkAttribute.SpeedUnit, edge.Data)?.Trim() ?? "";
        if (UnitOf(unit) is not { } factor)
        {
            var found = unit.Length == 0 ? "has no LinkSpeedUnits" : $"is in '{unit}', which is not a known unit";
            errors.Add(edge.Line, $"LinkSpeed {number} {found}; known are K, M, G and T (bit/s), or give LinkSpeedRaw in bit/s");
            return null;
        }

        return number * factor;
    }

    /// <summary>Propagation delay of an edge in seconds; null when the file does not say.</summary>
    public double? LatencyOf(GraphMlEdge edge) => Number(NetworkAttribute.Latency, edge.Data, edge.Line, 0, 1e6);

    /// <summary>Probability of loss of an edge; null when the file does not say.</summary>
    public double? LossOf(GraphMlEdge edge) => Number(NetworkAttribute.Loss, edge.Data, edge.Line, 0, 1);

    /// <summary>Value of a unit in bit/s; null for one that is not known. A large B would be a byte.</summary>
    private static double? UnitOf(string text)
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

    private string? Value(NetworkAttribute attribute, IReadOnlyDictionary<string, string> data)
    {
        var values = _keys[attribute].Select(key => GraphMlDocument.Value(key, data)).Where(value => value is not null).ToArray();
        return Array.Find(values, value => !string.IsNullOrWhiteSpace(value)) ?? values.FirstOrDefault();
    }

    private double? Number(
        NetworkAttribute attribute, IReadOnlyDictionary<string, string> data, int line, double low, double high)
    {
        var text = Value(attribute, data);
        if (string.IsNullOrWhiteSpace(text))
        {
            return null;
        }

        if (!double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            || !(number >= low && number <= high))
        {
            errors.Add(line, $"{attribute.Names[0]} is '{text}', which is not a number from {low} to {high}");
            return null;
        }

        return number;
    }
}
