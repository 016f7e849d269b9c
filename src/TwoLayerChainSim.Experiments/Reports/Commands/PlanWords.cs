using TwoLayerChainSim.Experiments.Studies.Planning;
using TwoLayerChainSim.Model.Schemes;
using static System.FormattableString;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>How the sentences and tables of a plan name candidates and their numbers.</summary>
internal static class PlanWords
{
    private const string Shards = "gmuc.shards";

    /// <summary>Such as "1, 2 or 3 shards"; other keys are named as they are written.</summary>
    public static string Names(params IReadOnlyList<PlanCandidate> some)
    {
        var swept = some[0].Key.Swept;
        string[] each = [.. some.Select(one => swept.Count == 1 ? one.Values[0] : $"({string.Join(", ", one.Key.Swept)})")];
        var list = each.Length == 1 ? each[0] : $"{string.Join(", ", each[..^1])} or {each[^1]}";
        return IsAboutShards(some[0]) ? $"{list} {(list == "1" ? "shard" : "shards")}"
            : swept.Count == 1 ? $"{swept[0].Key} = {list}"
            : list;
    }

    /// <summary>Such as "2 shards of 6 validators".</summary>
    public static string FullName(PlanCandidate one) => IsAboutShards(one) && one.Safety is { } safety
        ? $"{Names(one)} of {string.Join(" or ", safety.Members.Distinct().Order())} validators"
        : Names(one);

    /// <summary>A key that varies, as the title of an axis.</summary>
    public static string Axis(string key) => key == Shards ? "Number of shards" : key;

    public static string Measured(PlanTarget target, PlanCandidate one) =>
        $"{Number(target.Measure(one.Samples))} {target.Unit}".TrimEnd();

    /// <summary>Such as "90 % of episodes finish within 3.44 s".</summary>
    public static string Achieved(PlanTarget target, PlanCandidate one) => target.IsQuantile
        ? Invariant($"{target.Least:0.# %} of episodes finish within {Measured(target, one)}")
        : $"the {(target.IsMean ? "mean delay" : target.Name)} is {Measured(target, one)}";

    public static string Safety(ChainSafety safety) => safety.Byzantine switch
    {
        0 => "A shard tolerates no Byzantine validator. ",
        1 => "A shard tolerates 1 Byzantine validator. ",
        _ => $"A shard tolerates up to {safety.Byzantine} Byzantine validators. ",
    } + "Risk of capture: " + string.Join(", ", safety.Risks.DistinctBy(risk => (float)risk.Probability).Select((risk, i) =>
        $"{(risk.Probability < 1e-4 ? "below 0.01" : Number(100 * risk.Probability))} % with {risk.Nodes}"
        + (i > 0 ? "" : risk.Nodes == 1 ? " Byzantine MEC node" : " Byzantine MEC nodes"))) + ".";

    public static string Stations(StationKind kind) => kind switch
    {
        StationKind.Cell => "uplinks of cells",
        StationKind.Chain => "chains",
        _ => $"{KeyChoice.Word($"{kind}")}s of MEC nodes",
    };

    /// <summary>Three significant digits, without an exponent for large numbers.</summary>
    public static string Number(double value) => value.ToString(value < 100 ? "G3" : "N0", CultureInfo.InvariantCulture);

    public static string Percent(double share) => Invariant($"{share:0 %}");

    private static bool IsAboutShards(PlanCandidate one) => one.Key.Swept is [{ Key: Shards }];
}
