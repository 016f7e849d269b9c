using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;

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
        new("have the words of 0.5.0 again",
            @"0\.6\.0 .+ (Words of figures/\S+ \w+:|Intervals of figures/\S+ \w+ of) (Central|Ideal) server "),
        new("the names of 0.6.0 come last",
            @"0\.6\.0 .+ Columns of figures/\S+ (every_design|\w+_failed_site)_\w+ has moved"),
        new("has plain accuracy again, after the balanced one",
            @"0\.6\.0 .+ unequal\.csv .+ Columns of figures/\S+ \w*accuracy\w* has moved"),
        new("All concurrent tasks now share the downlink equally", @"0\.6\.0 .+ --tasks 2.*: Means of \w+: \S+="),
        new("the Dirichlet partition counted classes that the data lack",
            @"0\.6\.0 (?=.+ --data (unequal|dark))(?=.+ --(non-iid|attackers)).+: Means of \w+: \S+="),
        new("so its rows with `limit-` are those of other runs",
            @"0\.6\.0 stress .+: (Means of \w+: limit-|Words of limits\.csv (attack|harm):)"),
        new("are means of several runs again", @"0\.7\.0 compare (overview|feng2022) .+: Means of \w+: \S+-tuned="),
        new("Each now has 10", @"\S+ compare feng2022 .+: Means of \w+: study-one-bad-site(\.baseline)?/"),
        new("Feng et al. send every update",
            @"\S+ (compare (overview|feng2022) |(?=.+ --as-published)).+: Means of (?!accuracy|loss|recall)\w+: "
                + @"(?!(\S+/)?(flchain|blockfl|vanilla|central|\S*-tuned|\S*-robust))\S+="),
        new("A central server kept aggregating while its site was down",
            @"\S+ .+mec-down.+: Means of \w+: vanilla-plain="),
        new("timed BlockFL in Fig. 5b with three replications",
            @"\S+ compare overview .+: Means of \w+: study-fig\S+the-others/"),
        new("took four, and now takes 40 too", @"\S+ compare feng2022 .+: Means of \w+: (delay-|stated)"),
        new("Proposers took turns, whoever had led or mined",
            @"0\.9\.0 .+: Words of (blocks\.csv (digest|merkle_root|previous)|entries\.csv payload_digest): "),
        new("counted the honest updates in that mean as rejected",
            @"\S+ .+: Means of updates_rejected: (\S+/)?(central-robust|flchain-(edge|robust|tuned))=\S+ became 0$"),
        new("the contract ranked its types by device number",
            @"\S+ compare-incentives: Means of (devices_renegotiated|income_honest|payment|payment_ratio): "
                + "(blockfl-pow|flchain|vanilla-ideal)="),
        new("Mined blocks took time", @"\S+ .+: Means of bytes_(backbone|total): (\S+/)?blockfl-pow[\w-]*="),
        new("when newly hired",
            @"\S+ compare-incentives: Means of (bytes_downlink|delay_download): (flchain|two-layer|vanilla-ideal)"),
        new("after being offline", @"\S+ (map-file|compare feng2022 .+): Means of delay_download: blockfl-bft=0 "),
        new("What slow sites send after their episode",
            @"\S+ compare (overview|feng2022) .+: Means of bytes_(backbone|total): blockfl-bft="),
        new("Chains of sites send it no blocks or votes",
            @"\S+ .+mec-down.+: Means of (bytes_(backbone|total)|messages_gmuc|decided_leader|energy_(mec|total)): "
                + "(limit-)?(flchain|two-layer)="),
        new("train where that changes a time",
            @"\S+ compare-(file|flags): Means of (honest_used|malicious_kept_out|updates_(aggregated|rejected)\w*): "),
        new("and excluded no honest device", @"\S+ compare bad-sites .+: Means of updates_rejected: two-layer"),
        new("could have fewer episodes than the table",
            @"\S+ compare privacy .+: Means of (?!accuracy|loss|recall)\w+: \S+="),
        new("they must now hold either way",
            @"\S+ plan-file: Means of (delay_(download|lmuc|upload)|throughput_updates|updates_aggregated): "),
        new("miners idled for up to 1 s",
            @"\S+ .+: Means of (delay|energy|time_to|episodes_per|throughput)\w*: (\S+/)?blockfl-pow[\w-]*="),
        new("Forks and traffic change with that rate",
            @"\S+ .+: Means of (forks|bytes_uplink): (\S+/)?blockfl-pow[\w-]*="),
        new("has the columns of restarts only if restarts take time",
            @"\S+ compare feng2022 .+: Columns of figures/fig5b-edge-stages\.csv: \w+_time_s\w* has moved"),
        new("own local chain counted as a break",
            @"\S+ stress .*--compromised 1 .+: (Means of \w+: limit-two-layer="
                + @"|Words of (\S+ (attack|stress\.misbehaviours): sybil-voters(-placed)?|limits\.csv harm: forged) "
                + "is missing)"),
        new("the poisoners gave themselves away",
            @"\S+ (compare-incentives|compare .+--incentive .+): Means of \w+: [\w-]+-unchecked="),
        new("included the episodes that ran on", @"\S+ .+ --tasks 2.*: Means of storage: \S+="),
    ];

    /// <param name="today">The call of today's program that gave the differences.</param>
    public static void AssertAllExplained(IEnumerable<string> differences, CliResult today)
    {
        string[] breaks = [.. differences.Where(difference => !All.Any(one => one.Explains(difference)))];
        Assert.True(
            breaks is [], $"Restore these, or add a {nameof(Correction)}:\n{string.Join('\n', breaks)}\n{today.Error}");
    }

    private bool Explains(string difference) => Regex.IsMatch(difference, $"^(?:{Pattern})");
}
