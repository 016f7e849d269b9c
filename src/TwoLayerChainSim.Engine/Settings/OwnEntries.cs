namespace TwoLayerChainSim.Engine;

/// <summary>
/// An entry of a catalogue, such as a scheme, protocol or metric, that scenarios and tables refer to by name.
/// </summary>
public interface ICatalogueEntry
{
    /// <summary>The name in scenarios, tables and figures; unique within its catalogue.</summary>
    string Name { get; }
}

/// <summary>
/// The registry through which a program that uses this library adds its own catalogue entries. Entries must be added
/// before any catalogue is first read.
/// </summary>
internal static class OwnEntries
{
    private static readonly Lock Gate = new();
    private static ImmutableArray<ICatalogueEntry> _added = [];
    private static bool _isClosed;

    /// <summary>All entries added so far.</summary>
    public static ImmutableArray<ICatalogueEntry> Added => _added;

    /// <summary>Adds entries to the catalogues of their types.</summary>
    /// <exception cref="InvariantException">A catalogue has been read already.</exception>
    public static void Add(params IEnumerable<ICatalogueEntry> entries)
    {
        lock (Gate)
        {
            ICatalogueEntry[] added = [.. entries];
            Require.That(!_isClosed || added.Length == 0, "entries must be added before the first catalogue is read");
            _added = [.. _added, .. added];
        }
    }

    /// <summary>
    /// Returns the built-in entries of a catalogue followed by the added ones. No entry can be added after this call.
    /// </summary>
    /// <param name="ofLibrary">The built-in entries.</param>
    public static ImmutableArray<T> After<T>(params IEnumerable<T> ofLibrary)
        where T : ICatalogueEntry
    {
        lock (Gate)
        {
            _isClosed = true;
            return [.. ofLibrary, .. _added.OfType<T>()];
        }
    }
}
