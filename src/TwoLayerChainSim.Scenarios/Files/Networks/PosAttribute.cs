using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Files.GraphMl;

namespace TwoLayerChainSim.Scenarios.Files.Networks;

/// <summary>
/// The translation of a node's <c>pos</c>, in which the network collection TopoHub gives its longitude and latitude,
/// into attributes that the backbone import knows.
/// </summary>
internal static class PosAttribute
{
    private const string Attribute = "pos";

    /// <summary>Copies each <c>pos</c> to a longitude and a latitude, unless the values cannot be degrees.</summary>
    /// <param name="nodes">The nodes' entries, in the order of <paramref name="nodeAttributes"/>.</param>
    public static void Translate(IReadOnlyList<GraphEntry> nodes, Dictionary<string, string>[] nodeAttributes)
    {
        var hasLatitudes = nodeAttributes.Any(node => NetworkAttribute.Latitude.Names.Any(node.ContainsKey));
        var locations = nodes.Select(Read).ToArray();
        GeoLocation[] known = [.. locations.OfType<GeoLocation>()];

        // The layouts and geometric generators of networkx keep both coordinates between -1 and 1.
        var isDrawing = known.All(at => Math.Abs(at.LatitudeDegrees) <= 1 && Math.Abs(at.LongitudeDegrees) <= 1);
        if (hasLatitudes || isDrawing || !known.All(location => location.IsValid))
        {
            return;
        }

        foreach (var (attributes, location) in nodeAttributes.Zip(locations))
        {
            if (location is { } at)
            {
                attributes[NetworkAttribute.Latitude.Names[0]] = Format(at.LatitudeDegrees);
                attributes[NetworkAttribute.Longitude.Names[0]] = Format(at.LongitudeDegrees);
                attributes.Remove(Attribute);
                attributes.Remove(Attribute + GraphEntryConverter.ListSign);
            }
        }
    }

    /// <summary>Reads a node's <c>pos</c>. JSON has it as one array; GML repeats the key for each number.</summary>
    private static GeoLocation? Read(GraphEntry node)
    {
        var coordinates =
            node.Find(Attribute) is { Children.Count: > 0 } array ? array.Children : node.FindAll(Attribute);
        var numbers = coordinates.Select(entry => CellNumbers.ReadWithPoint(entry.Value)).ToArray();
        return numbers is [{ } longitude, { } latitude] ? new GeoLocation(latitude, longitude) : null;
    }

    private static string Format(double number) => number.ToString(CultureInfo.InvariantCulture);
}
