using TwoLayerChainSim.Experiments.Studies.Planning;
using TwoLayerChainSim.Model.Schemes;
using static System.FormattableString;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>
/// Formatting of candidates and their numbers for the sentences and tables of the command <c>plan</c>.
/// </summary>
internal static class PlanWords
{
    private const string Shards = "gmuc.shards";

    /// <summary>Lists candidates, such as "1, 2 or 3 shards". Other varied keys appear as "key = value".</summary>
    public static string Names(params IReadOnlyList<PlanCandidate> some)
    {
        var swept = some[0].Key.Swept;
        string[] each =
            [.. some.Select(one => swept.Count == 1 ? one.Values[0] : $"({string.Join(", ", one.Key.Swept)})")];
        var list = each.Length == 1 ? each[0] : $"{string.Join(", ", each[..^1])} or {each[^1]}";
        if (IsAboutShards(some[0]))
        {
            return $"{list} {(list == "1" ? "shard" : "shards")}";
        }

        return swept.Count == 1 ? $"{swept[0].Key} = {list}" : list;
    }

    /// <summary>Names a candidate with its committee size, such as "2 shards of 6 validators".</summary>
    public static string FullName(PlanCandidate one) => IsAboutShards(one) && one.Safety is { } safety
        ? $"{Names(one)} of {string.Join(" or ", safety.Members.Distinct().Order())} validators"
        : Names(one);

    /// <summary>Returns the axis title for a varied key.</summary>
    public static string Axis(string key) => key == Shards ? "Number of shards" : key;

    /// <summary>Formats a candidate's measured value for a target, with its unit.</summary>
    public static string Measured(PlanTarget target, PlanCandidate one) =>
        $"{Number(target.Measure(one.Samples))} {target.Unit}".TrimEnd();

    /// <summary>Describes a candidate's result for a target, such as "90 % of episodes finish within 3.44 s".</summary>
    public static string Achieved(PlanTarget target, PlanCandidate one) => target.IsQuantile
        ? Invariant($"{target.Least:0.# %} of episodes finish within {Measured(target, one)}")
        : $"the {(target.IsMean ? "mean delay" : target.Name)} is {Measured(target, one)}";

    /// <summary>Describes how many Byzantine validators a shard tolerates, and the risk that one has more.</summary>
    public static string Safety(ChainSafety safety)
    {
        var tolerance = safety.Byzantine switch
        {
            0 => "A shard tolerates no Byzantine validator.",
            1 => "A shard tolerates 1 Byzantine validator.",
            _ => $"A shard tolerates up to {safety.Byzantine} Byzantine validators.",
        };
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
        _ => $"{KeyChoice.Word($"{kind}")}s of MEC nodes",
    };

    /// <summary>Formats a number with three significant digits, or as a whole number from 100 on.</summary>
    public static string Number(double value) =>
        value.ToString(value < 100 ? "G3" : "N0", CultureInfo.InvariantCulture);

    public static string Percent(double share) => Invariant($"{share:0 %}");

    private static bool IsAboutShards(PlanCandidate one) => one.Key.Swept is [{ Key: Shards }];
}
