namespace TwoLayerChainSim.Scenarios.Migrating;

/// <summary>A key, choice, metric or field that has been renamed.</summary>
/// <param name="Old">The old name; one that ends with a dot is a section, whose keys all moved.</param>
/// <param name="Name">The new name.</param>
/// <param name="Adds">
/// A field of a fault that the old name implied and that must now be written, such as <c>pause: true</c>; empty for
/// none.
/// </param>
internal sealed record RenamedWord(string Old, string Name, string Adds = "");

/// <summary>
/// The renamed keys, choices, metrics and campaign record fields. Files, scripts and results with an old name keep
/// working, with a warning that gives the new name. To rename a word, append a line to <see cref="All"/>:
/// <code>
/// new("two-layer.roni-tolerance", "aggregation.roni-tolerance")    a key, with its section
/// new("gmuc.", "global-chain.")                                    all keys of a section
/// new("equivocate", "equivocating-leader")                         a choice, a metric or a field of a record
/// </code>
/// A line applies only in a context that rejects the old word and accepts the new one. For example, renaming a choice
/// of one key does not affect another key that still has a choice with the old name.
/// A word that is renamed again gets a second line; the first one stays.
/// </summary>
internal static class RenamedWords
{
    internal static ImmutableArray<RenamedWord> All { get; } =
    [
        new("two-layer.roni-tolerance", "aggregation.roni-tolerance"),
        new("two-layer.cosine-threshold", "aggregation.cosine-threshold"),
        new("wrong", "wrong-aggregate"),
        new("equivocate", "equivocating-leader"),
        new("recover", "crash"),
        new("pause", "crash", Adds: "pause: true"),
    ];

    /// <summary>Returns the renaming of an outdated word; null if the word is current or never existed.</summary>
    /// <param name="isKnown">The test for whether a word is valid in the caller's context.</param>
    public static RenamedWord? Find(string word, Func<string, bool> isKnown) =>
        isKnown(word) ? null : Find(word, isKnown, from: 0);

    /// <summary>Returns the current name of a word, or the word itself if it was not renamed.</summary>
    public static string GetCurrentName(string word, Func<string, bool> isKnown) => Find(word, isKnown)?.Name ?? word;

    /// <summary>
    /// Returns the former names of the given words, so that a command-line option with a fixed list of words can accept
    /// them too.
    /// </summary>
    public static IEnumerable<string> OldNames(IReadOnlyCollection<string> known) =>
        All.Select(word => word.Old).Where(old => Find(old, known.Contains) is not null);

    /// <summary>Returns whether the name is that of a section whose keys have moved.</summary>
    public static bool WasSection(string name) =>
        All.Any(word => word.Old.StartsWith(name + ".", StringComparison.Ordinal));

    /// <summary>
    /// Follows a chain of renamings, starting at index <paramref name="from"/> of <see cref="All"/>. Each step searches
    /// only later entries, so the chain always ends.
    /// </summary>
    private static RenamedWord? Find(string word, Func<string, bool> isKnown, int from)
    {
        for (var i = from; i < All.Length; i++)
        {
            var (old, name, adds) = All[i];
            var isInMovedSection = old.EndsWith('.') && word.StartsWith(old, StringComparison.Ordinal);
            if (old != word && !isInMovedSection)
            {
                continue;
            }

            var keyInMovedSection = isInMovedSection ? word[old.Length..] : "";
            var newWord = name + keyInMovedSection;
            var found = isKnown(newWord) ? new RenamedWord(word, newWord, adds) : Find(newWord, isKnown, i + 1);
            if (found is not null)
            {
                // Report the whole chain as one renaming. The field that a later step adds takes precedence.
                return found with { Old = word, Adds = found.Adds.Length > 0 ? found.Adds : adds };
            }
        }

        return null;
    }
}
