using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Answers.Findings.Failures;

/// <summary>The names of faults in words.</summary>
internal static class FaultWords
{
    public const string None = "none";

    /// <summary>The kinds whose names are no plain words.</summary>
    private static readonly Dictionary<string, string> Kinds = new()
    {
        ["mec-down"] = "outage",
        ["link-down"] = "cut link",
        ["slow-device"] = "slow devices",
        ["silent"] = "silent voters",
        ["withhold-votes"] = "withheld votes",
        ["collude"] = "collusion",
        ["selective"] = "selective sending",
        ["late"] = "late messages",
        ["mutate"] = "corrupted messages",
        ["loss"] = "message loss",
    };

    public static string NameKind(string kind) => Kinds.GetValueOrDefault(kind) ?? kind.Replace('-', ' ');

    /// <summary>Names some faults with their written fields, as in "slow devices (20 %, 5 times slower)".</summary>
    public static string Describe(IEnumerable<ScenarioFault> faults) =>
        Phrases.Join(faults.Select(Describe).DefaultIfEmpty(None));

    private static string Describe(ScenarioFault fault)
    {
        var fields = string.Join(", ", fault.Values
            .Where(field => field.Name is not ("kind" or "name"))
            .Select(field => DescribeField(field.Name, field.Yaml, fault.Spec)));
        return NameKind(fault.Spec.Kind.Name) + (fields.Length > 0 ? $" ({fields})" : string.Empty);
    }

    private static string DescribeField(string name, string value, FaultSpec fault) => name switch
    {
        "fraction" => $"{100 * fault.Select.Fraction:0.##} %",
        "factor" => $"{value} times slower",
        "on" => $"on {value.Replace("mec-nodes", "sites", StringComparison.Ordinal).Replace('-', ' ')}",
        _ => $"{name.Replace('-', ' ')} {value.Trim('[', ']')}",
    };
}
