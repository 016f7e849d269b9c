using TwoLayerChainSim.Scenarios.Files.GraphMl;

namespace TwoLayerChainSim.Scenarios.Files.Networks;

/// <summary>
/// An entry of a network file in GML (Graph Modelling Language) or JSON. Both formats are trees of keys, each with
/// either a value or child entries.
/// </summary>
/// <param name="Key">The entry's key; empty for an item of a JSON array.</param>
/// <param name="Line">The line of the file on which the entry begins.</param>
internal sealed record GraphEntry(string Key, int Line)
{
    /// <summary>The maximum depth to which entries may be nested.</summary>
    public const int MaximumDepth = 64;

    /// <summary>The value as text; null for an entry with children, and for a missing value such as NaN.</summary>
    public string? Value { get; init; }

    public List<GraphEntry> Children { get; } = [];

    /// <summary>Rejects a file with more entries than a GraphML file may have elements.</summary>
    /// <param name="count">The number of entries up to the line.</param>
    /// <exception cref="GraphMlException">There are too many.</exception>
    public static void CheckCount(int count, int line, GraphMlErrors errors)
    {
        if (count > GraphMlXml.MaximumElements)
        {
            throw errors.ToException(
                line, $"more than {GraphMlXml.MaximumElements} elements; keep only the part that you need");
        }
    }

    /// <summary>Returns the children with a key, ignoring case.</summary>
    public IEnumerable<GraphEntry> FindAll(string key) =>
        Children.Where(child => child.Key.Equals(key, StringComparison.OrdinalIgnoreCase));

    /// <summary>Returns the first child with a key, ignoring case; null if there is none.</summary>
    public GraphEntry? Find(string key) => FindAll(key).FirstOrDefault();
}
