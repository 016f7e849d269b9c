namespace TwoLayerChainSim.Scenarios.Migrating;

/// <summary>The facts about a result's config.yaml that its keys do not hold.</summary>
/// <param name="Comments">The lines above the scenario, in which commands record their options.</param>
internal sealed record StoredConfig(ImmutableArray<string> Comments)
{
    /// <summary>The comment that marks a scenario as written by the simulator.</summary>
    public const string Signature = "# Effective scenario: every key with its value.";

    /// <summary>The start of the comment with the version of the simulator.</summary>
    public const string VersionPrefix = "# Written by TwoLayerChainSim ";

    /// <summary>The start of the comment with the value that runs use in place of the stated one.</summary>
    public const string UsedValuePrefix = "  # = ";

    /// <summary>More keys than a person writes, and fewer than any config.yaml has.</summary>
    private const int MaxHandwrittenKeys = 200;

    /// <summary>The two lines that precede the keys in a config.yaml.</summary>
    public static string Head { get; } = $"{Signature}\n{VersionPrefix}{ToolVersion.Text}\n";

    /// <summary>Recognises a config.yaml; returns null for a scenario that a person wrote.</summary>
    /// <param name="keys">The number of keys in the file, which tells a config.yaml that has lost its comments.</param>
    public static StoredConfig? Find(string yaml, int keys = 0)
    {
        var signature = yaml.IndexOf(Signature, StringComparison.Ordinal);
        if (signature < 0)
        {
            return keys > MaxHandwrittenKeys ? new StoredConfig(Comments: []) : null;
        }

        return new StoredConfig([.. yaml[..signature].Split('\n', StringSplitOptions.TrimEntries)]);
    }

    /// <summary>Returns the rest of each comment that begins with a prefix.</summary>
    public IEnumerable<string> FindComments(string prefix) =>
        Comments.Where(line => line.StartsWith(prefix, StringComparison.Ordinal)).Select(line => line[prefix.Length..]);
}
