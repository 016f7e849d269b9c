using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>
/// A change of the simulation model after which a stored scenario no longer gives its former results. Each result
/// folder stores its scenario as config.yaml.
/// </summary>
/// <param name="Revision">The first model revision that has the correction.</param>
/// <param name="Subject">A few words that name the corrected part; the changelog has the details.</param>
/// <param name="When">The affected scenarios, as in <see cref="SettingAttribute.When"/>; empty for all.</param>
internal sealed record ModelCorrection(int Revision, string Subject, string When = "");

/// <summary>
/// The revisions of the simulation model, one per release and counted from 0, and the corrections between them. The
/// config.yaml of a result names its revision in a comment.
/// </summary>
internal static partial class ModelRevision
{
    /// <summary>The revision of this build. The first change of results or keys after a release raises it.</summary>
    public const int Current = 2;

    /// <summary>
    /// The corrections that cannot be switched off. Other corrections add a key that can restore the old behaviour.
    /// They are not listed, because an older config.yaml gets that key's <see cref="SettingAttribute.Before"/> value.
    /// </summary>
    /// <remarks>In the conditions, "or" binds more tightly: "A or B and C" means "(A or B) and C".</remarks>
    public static ImmutableArray<ModelCorrection> Corrections { get; } =
    [
        new(1, "the computing time of update checks", "aggregation.check!=none or two-layer.quality-check!=none"),
        new(1, "the bounds of confidence intervals"),
        new(1, "the privacy noise over many releases", "privacy.noise!=none"),
        new(1, "multicasts under ergodic fading", "radio.fading=ergodic"),
        new(1, "very slow runs in plan", "plan.targets!=none"),
        new(2, "zeros, headings and missing names in latency tables", "backbone.round-trips!=none"),
        new(2, "ports, link choice, processing and energy in measured environments", "environment!=feng2022"),

        // The defaults are not affected: 20 channels of 1 MHz fit exactly into the uplink band of 20 MHz.
        new(2, "D2D channels that exceed the uplink band",
            "radio.uplink-bandwidth!=20 or d2d.channel-bandwidth!=1 or d2d.channels!=20 and d2d.enabled=true"),
        new(2, "the reference update after a malfunction", "two-layer.reference-trainer=mec-node"),
        new(2, "the validation work that incentives pay for",
            "two-layer.reference-trainer=mec-node and incentive!=none"),
    ];

    /// <summary>The comment with which config.yaml names the revision of this build.</summary>
    public static string Comment { get; } = FormattableString.Invariant($"# Model revision {Current}.");

    /// <summary>Returns the revision that wrote a config.yaml; null for a scenario that a person wrote.</summary>
    public static int? Find(string yaml)
    {
        // FirstLine is the comment that marks a scenario file as written by the simulator.
        if (!yaml.Contains(ResolvedScenario.FirstLine, StringComparison.Ordinal))
        {
            return null;
        }

        if (RevisionComment().Match(yaml) is { Success: true } comment)
        {
            return int.Parse(comment.Groups[1].Value, CultureInfo.InvariantCulture);
        }

        // Revisions 0 and 1 wrote no revision comment. Of these two, only revision 1 has the key "environment".
        return EnvironmentKey().IsMatch(yaml) ? 1 : 0;
    }

    /// <summary>
    /// Returns one line about the later corrections that affect a stored scenario; null if none does.
    /// </summary>
    /// <param name="yaml">The text of the stored config.yaml.</param>
    public static string? DescribeCorrections(int revision, ResolvedScenario scenario, string yaml)
    {
        string[] subjects =
        [
            .. Corrections
                .Where(correction => correction.Revision > revision && IsAffected(correction))
                .Select(correction => correction.Subject),
        ];
        return subjects.Length == 0
            ? null
            : "an earlier version wrote this file, and the results may differ from its results; "
                + $"corrected since (see CHANGELOG.md): {string.Join("; ", subjects)}";

        bool IsAffected(ModelCorrection correction) => new KeyCondition(correction.When).Clauses
            .All(clause => clause.HoldsIn(scenario) || clause.Terms.Any(term => MayBeVaried(term.Key)));

        // config.yaml nests keys in sections, so a dotted name occurs only where a variant or an axis changes the key.
        // The key may then have any value.
        bool MayBeVaried(string key) => yaml.Contains(key, StringComparison.Ordinal);
    }

    [GeneratedRegex(@"^# Model revision ([0-9]{1,6})\.", RegexOptions.Multiline)]
    private static partial Regex RevisionComment();

    [GeneratedRegex("^environment:", RegexOptions.Multiline)]
    private static partial Regex EnvironmentKey();
}
