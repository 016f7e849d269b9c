using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Studies.Warnings;

/// <summary>The warnings about flags that cannot act, once for all keys that a flag sets.</summary>
/// <param name="scenario">The scenario as the user gave it.</param>
/// <param name="points">The scenarios in which designs are simulated.</param>
internal sealed class IgnoredFlags(ResolvedScenario scenario, IReadOnlyList<ResolvedScenario> points)
{
    private const string DeviceProtocolKey = "blockfl.consensus";

    public IEnumerable<ScenarioDiagnostic> List() =>
        from flag in Flag.All.Where(flag => flag.HasOwnWarning).OrderBy(flag => flag.Name, StringComparer.Ordinal)
        where points.Count > 0 && points.Append(scenario).Any(point => flag.Keys.Any(key => Sets(flag, point, key)))
        let problem = FindProblem(flag)
        where problem is not null
        select new ScenarioDiagnostic(Severity.Warning, new(flag.Option), Key: "", problem);

    private static bool Sets(Flag flag, ResolvedScenario point, string key) =>
        point[key].Origin.Source == flag.Option
        || (flag.Shorthand is { } named && point.IsSet(named) && point[key].Origin == point[named].Origin);

    private static bool Reads(ResolvedScenario point, string key) =>
        SchemeCatalog.Find(point.Settings.Scheme).Reads(key);

    private static string NameDesigns(IEnumerable<ResolvedScenario> points) =>
        string.Join(", ", points.Select(DesignNames.Identify).Distinct());

    private string? FindProblem(Flag flag)
    {
        var replaced = flag.Keys.Where(key => points.Any(point => Reads(point, key)))
            .FirstOrDefault(key => !points.Any(point => Reads(point, key) && Sets(flag, point, key)));
        if (replaced is not null)
        {
            return $"has no effect on {replaced}, which an axis or a variant sets";
        }

        if (flag == Flag.Attack)
        {
            return FindProblemOfAttack();
        }

        if (flag == Flag.Consensus)
        {
            return FindProblemOfConsensus();
        }

        return points.Any(point => point.Trains)
            ? null
            : "has no effect, because nothing is trained here; use run, compare or sweep with learning.mode=real";
    }

    private string? FindProblemOfAttack()
    {
        var attacked = points.Where(point => point.Settings.World.Attacks.MaliciousFraction > 0).ToArray();
        if (attacked.Length == 0)
        {
            return $"has no effect without malicious devices; add {Flag.Attackers.Option} 20%";
        }

        // A value that only switches a part of another attack off needs no reader.
        var unread =
            from point in attacked
            from key in NamedAttacks.Keys
            where Sets(Flag.Attack, point, key) && !point.HasDefault(key) && point[key].Value.Text != "none"
            where !Reads(point, key) && !SchemeCatalog.Find(point.Settings.Scheme).IgnoresAttacks
            group point by key;
        if (unread.FirstOrDefault() is { } part)
        {
            return $"its part {part.Key} has no effect on {NameDesigns(part)}";
        }

        return attacked.Any(point => point.Trains)
            ? null
            : "has no effect on the model, because nothing is trained here; it can only change times and votes";
    }

    private string? FindProblemOfConsensus()
    {
        var amongDevices = points.Where(point => Reads(point, DeviceProtocolKey) && !point.IsSet(DeviceProtocolKey));
        if (amongDevices.Any())
        {
            return $"has no effect on {NameDesigns(amongDevices)}, where the devices vote; set {DeviceProtocolKey}";
        }

        return points.Any(point => Flag.Consensus.Keys.Any(key => Reads(point, key)))
            ? null
            : $"has no effect on {NameDesigns(points)}, where the sites do not vote; try two-layer or flchain";
    }
}
