namespace TwoLayerChainSim.Model;

/// <summary>The rule for built-in entries whose names a program for an earlier release may already use.</summary>
internal static class NewerEntries
{
    /// <summary>Returns a built-in entry, or nothing if the user's program has registered one with its name.</summary>
    public static T[] UnlessOwn<T>(T entry)
        where T : ICatalogueEntry => OwnEntries.After<T>().Any(own => own.Name == entry.Name) ? [] : [entry];
}
