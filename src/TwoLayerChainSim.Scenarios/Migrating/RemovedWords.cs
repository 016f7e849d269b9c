namespace TwoLayerChainSim.Scenarios.Migrating;

/// <summary>A key or a choice that no longer exists.</summary>
/// <param name="Choice">The removed choice; null if the whole key was removed.</param>
/// <param name="Step">The changelog's upgrade step, as an order to the user.</param>
internal sealed record RemovedWord(string Key, string? Choice, string Step)
{
    /// <summary>The choice that a stored config.yaml gets instead; null for the key's default.</summary>
    public string? Successor { get; init; }

    /// <summary>For a removed key, the value that gave other results than today's; null if there was none.</summary>
    public string? RetiredValue { get; init; }

    public string Problem => $"{(Choice is null ? "this key" : $"'{Choice}'")} was removed; {Step} (see CHANGELOG.md)";
}

/// <summary>The removed keys and choices. They are errors, except in a file that is migrated.</summary>
internal static class RemovedWords
{
    public static ImmutableArray<RemovedWord> All { get; } =
    [
        new("compare.answer", "auto", "delete it, or write paper in a copy of the scenario paper"),
        new("stress.suite", "v1", "write v2") { Successor = "v2" },
        .. from key in (string[])
               ["scheme", "compare.designs", "compare.accuracy-schemes", "compare.delay-schemes", "stress.schemes"]
           select new RemovedWord(key, "two-layer-hardened-v1", "write two-layer-hardened")
           {
               Successor = "two-layer-hardened",
           },
        new("compare.edge", Choice: null, "give its value to the key environment"),
        new("consensus.fidelity", Choice: null, "delete it, because it had no effect"),
        new("learning.table-rules", Choice: null, "delete it, and drop any unwanted column with --ignore")
        {
            RetiredValue = "v1",
        },
        new("network.outages", Choice: null,
            "delete it, and give a fault from-episode and to-episode for an outage of whole episodes")
        {
            RetiredValue = "whole-episodes",
        },
    ];

    /// <summary>Returns the removal of a key, or of one of its choices; null if there was none.</summary>
    public static RemovedWord? Find(string key, string? choice = null) =>
        All.FirstOrDefault(word => word.Key == key && (word.Choice is null || word.Choice == choice));
}
