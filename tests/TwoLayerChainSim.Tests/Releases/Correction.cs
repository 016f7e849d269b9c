using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.Releases;

/// <summary>An intended difference from a release.</summary>
/// <param name="ChangelogWords">A quotation of the changelog's line that tells users about it.</param>
/// <param name="Pattern">A regular expression for the start of the differences, as a failed replay prints them.</param>
internal sealed record Correction(string ChangelogWords, string Pattern)
{
    public static IReadOnlyList<Correction> All { get; } =
    [
        new("The risk of `plan` ignored `--outages`", @"0\.5\.0 plan-outage: Means of delay_gmuc: two-layer="),
        new("It is now drawn in its own cell", @"0\.5\.0 plan-deadline: Means of binding_station: two-layer="),
        new("gives most unsafe numbers of shards one run",
            @"0\.5\.0 plan-shards: Means of (busy_cell|updates_aggregated): two-layer="),
        new("wins no ranking and no field of a map",
            @"0\.5\.0 compare-assumptions: Words of \S+ problem: flchain aggregates no updates "),
        new("now come from the suite's small model",
            @"0\.5\.0 stress-model-size: Means of (accuracy|loss|recall_\d): flchain="),
        new("had the delay and traffic of a tiny model",
            @"0\.6\.0 stress-model-size: Means of (bytes|decided|delay|energy|setup|time_to)\w*: (limit-)?flchain="),
        new("are those of other runs",
            @"0\.6\.0 stress-model-size: Means of \w+: limit-flchain="),
        new("It now runs them until they settle", @"\S+ plan-outage: Means of chain_wait: two-layer="),
        new("its stages leave out the warm-up", @"\S+ plan-file: Means of delay_cross_chain: two-layer="),
        new("have the words of 0.5.0 again", @"0\.6\.0 \S+ Words of figures/\S+ \w+: (Central|Ideal) server "),
        new("the names of 0.6.0 come last",
            @"0\.6\.0 \S+ Columns of figures/\S+ (every_design|\w+_failed_site)_\w+ has moved"),
    ];

    public bool Explains(string difference) => Regex.IsMatch(difference, $"^(?:{Pattern})");
}
