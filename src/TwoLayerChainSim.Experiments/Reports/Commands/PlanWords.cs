using TwoLayerChainSim.Experiments.Studies.Planning;
using TwoLayerChainSim.Model.Schemes;
using static System.FormattableString;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>
/// Formatting of candidates and their numbers for the sentences and tables of the command <c>plan</c>.
/// </summary>
/// <remarks>A candidate is one configuration that the search considers; a target is a requirement on it.</remarks>
internal static class PlanWords
{
    private const string Shards = "gmuc.shards";

    /// <summary>Lists candidates by the values of the keys that vary between them.</summary>
    /// <returns>
    /// "1, 2 or 3 shards" if only the number of shards varies, "key = 1 or 2" for any other single key, and all keys
    /// and values of each candidate in parentheses for several keys.
    /// </returns>
    public static string Names(params IReadOnlyList<PlanCandidate> candidates)
    {
        var variedKeys = candidates[0].Key.Swept;
        string Describe(PlanCandidate candidate) =>
            variedKeys.Count == 1 ? candidate.Values[0] : $"({string.Join(", ", candidate.Key.Swept)})";
        string[] items = [.. candidates.Select(Describe)];
        var list = items.Length == 1 ? items[0] : $"{string.Join(", ", items[..^1])} or {items[^1]}";
        if (IsAboutShards(candidates[0]))
        {
            return $"{list} {(list == "1" ? "shard" : "shards")}";
        }

        return variedKeys.Count == 1 ? $"{variedKeys[0].Key} = {list}" : list;
    }

    /// <summary>Names a candidate with its committee size, such as "2 shards of 6 validators".</summary>
    public static string FullName(PlanCandidate candidate) => IsAboutShards(candidate) && candidate.Safety is { } safety
        ? $"{Names(candidate)} of {string.Join(" or ", safety.Members.Distinct().Order())} validators"
        : Names(candidate);

    /// <summary>Returns the axis title for a varied key.</summary>
    public static string Axis(string key) => key == Shards ? "Number of shards" : key;

    /// <summary>Formats a candidate's measured value for a target, with its unit.</summary>
    public static string Measured(PlanTarget target, PlanCandidate candidate) =>
        $"{Number(target.Measure(candidate.Samples))} {target.Unit}".TrimEnd();

    /// <summary>Describes a candidate's result for a target, such as "90 % of episodes finish within 3.44 s".</summary>
    /// <remarks>For a target on a delay percentile, <c>Least</c> is the share of episodes, such as 0.9.</remarks>
    public static string Achieved(PlanTarget target, PlanCandidate candidate) => target.IsQuantile
        ? Invariant($"{target.Least:0.# %} of episodes finish within {Measured(target, candidate)}")
        : $"the {(target.IsMean ? "mean delay" : target.Name)} is {Measured(target, candidate)}";

    /// <summary>
    /// Describes how many Byzantine validators a shard tolerates, and the risk of capture: the probability that some
    /// shard has more of them than it tolerates.
    /// </summary>
    public static string Safety(ChainSafety safety)
    {
        var tolerance = safety.Byzantine switch
        {
            0 => "A shard tolerates no Byzantine validator.",
            1 => "A shard tolerates 1 Byzantine validator.",
            _ => $"A shard tolerates up to {safety.Byzantine} Byzantine validators.",
        };

        // For example: "2 % with 2 Byzantine MEC nodes, 9 % with 3". If several numbers of nodes have one probability,
        // such as 100 %, only the smallest is listed. The cast to float hides differences from rounding errors.
        var risks = safety.Risks.DistinctBy(risk => (float)risk.Probability).Select((risk, index) =>
        {
            var percent = risk.Probability < 1e-4 ? "below 0.01" : Number(100 * risk.Probability);
            var noun = risk.Nodes == 1 ? " Byzantine MEC node" : " Byzantine MEC nodes";
            return $"{percent} % with {risk.Nodes}{(index == 0 ? noun : "")}";
        });
        return $"{tolerance} Risk of capture: {string.Join(", ", risks)}.";
    }

    /// <summary>Names a kind of shared resource in the plural.</summary>
    public static string Stations(StationKind kind) => kind switch
    {
        StationKind.Cell => "uplinks of cells",
        StationKind.Chain => "chains",

        // For example "processors of MEC nodes". KeyChoice.Word spells the enum member in lower case.
        _ => $"{KeyChoice.Word($"{kind}")}s of MEC nodes",
    };

    /// <summary>
    /// Formats a number below 100 with three significant digits, and any larger one as a whole number.
    /// </summary>
    public static string Number(double value) =>
        value.ToString(value < 100 ? "G3" : "N0", CultureInfo.InvariantCulture);

    public static string Percent(double share) => Invariant($"{share:0 %}");

    /// <summary>Returns whether the number of shards is the only key that varies.</summary>
    public static bool IsAboutShards(PlanCandidate candidate) => candidate.Key.Swept is [{ Key: Shards }];
}
