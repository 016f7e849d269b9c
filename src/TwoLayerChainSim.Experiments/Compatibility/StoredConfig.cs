using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>The facts about a result's config.yaml that its keys do not hold.</summary>
/// <param name="File">The name of the file, for messages.</param>
/// <param name="Revision">The <see cref="ModelRevision"/> that wrote the file.</param>
/// <param name="Comments">The lines above the scenario, in which commands record their options.</param>
internal sealed partial record StoredConfig(string File, int Revision, ImmutableArray<string> Comments)
{
    /// <summary>The comment that marks a scenario as written by the simulator.</summary>
    public const string Signature = "# Effective scenario: every key with its value.";

    /// <summary>The comment that marks a scenario in which stress has saved an attack.</summary>
    public const string AttackSignature = "# For the runs without attackers, add --attackers 0 --compromised 0.";

    /// <summary>More keys than a person writes, and fewer than any config.yaml has.</summary>
    private const int MaxHandwrittenKeys = 200;

    /// <summary>The two lines that precede the keys in a config.yaml of this build.</summary>
    public static string Head { get; } =
        FormattableString.Invariant($"{Signature}\n# Model revision {ModelRevision.Current}.\n");

    /// <summary>Recognises a config.yaml; returns null for a scenario that a person wrote.</summary>
    /// <param name="keys">The number of keys in the file, which tells a config.yaml that has lost its comments.</param>
    public static StoredConfig? Find(string yaml, string file = "config.yaml", int keys = 0)
    {
        var signature = yaml.IndexOf(Signature, StringComparison.Ordinal);
        if (signature < 0)
        {
            var assumedRevision = EnvironmentKey().IsMatch(yaml) ? ModelRevision.Current : 0;
            return keys > MaxHandwrittenKeys ? new StoredConfig(file, assumedRevision, Comments: []) : null;
        }

        // Revisions 0 and 1 wrote no revision comment. Of these two, only revision 1 has the key "environment".
        var revision = RevisionComment().Match(yaml) is { Success: true } comment
            ? int.Parse(comment.Groups[1].Value, CultureInfo.InvariantCulture)
            : EnvironmentKey().IsMatch(yaml) ? 1 : 0;
        return new StoredConfig(file, revision, [.. yaml[..signature].Split('\n', StringSplitOptions.TrimEntries)]);
    }

    /// <summary>Returns the rest of each comment that begins with a prefix.</summary>
    public IEnumerable<string> FindComments(string prefix) =>
        Comments.Where(line => line.StartsWith(prefix, StringComparison.Ordinal)).Select(line => line[prefix.Length..]);

    [GeneratedRegex(@"^# Model revision ([0-9]{1,6})\.", RegexOptions.Multiline)]
    private static partial Regex RevisionComment();

    [GeneratedRegex("^environment:|\"environment\":", RegexOptions.Multiline)]
    private static partial Regex EnvironmentKey();
}
