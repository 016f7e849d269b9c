using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Studies.Warnings;

/// <summary>The warning about a flag that cannot act, once for all keys that it sets.</summary>
/// <param name="origin">The option, or the place of the flag in a variant.</param>
/// <param name="points">The scenarios in which the flag should act.</param>
internal sealed class IgnoredFlags(Flag flag, ValueOrigin origin, ResolvedScenario[] points)
{
    private const string DeviceProtocolKey = "blockfl.consensus";

    /// <remarks>A flag inside a variant concerns no other design.</remarks>
    /// <param name="scenario">The scenario as the user gave it.</param>
    /// <param name="points">The scenarios in which designs are simulated.</param>
    public static IEnumerable<ScenarioDiagnostic> List(ResolvedScenario scenario, ResolvedScenario[] points) =>
        from flag in Flag.All.Where(flag => flag.HasOwnWarning).OrderBy(flag => flag.Name, StringComparer.Ordinal)
        from origin in points.Prepend(scenario).SelectMany(point => ListOrigins(flag, point)).Distinct()
        let isOfVariant = origin.Source != flag.Option
        let concerned = points.Where(point => !isOfVariant || ListOrigins(flag, point).Contains(origin)).ToArray()
        where concerned.Length > 0
        let problem = new IgnoredFlags(flag, origin, concerned).FindProblem()
        where problem is not null
        select new ScenarioDiagnostic(Severity.Warning, origin, Key: "", problem);

    private static IEnumerable<ValueOrigin> ListOrigins(Flag flag, ResolvedScenario point) =>
        flag.Keys.Select(key => FindOrigin(flag, point, key)).OfType<ValueOrigin>();

    /// <summary>Returns the place of the flag that set a key; null if the flag did not.</summary>
    private static ValueOrigin? FindOrigin(Flag flag, ResolvedScenario point, string key)
    {
        var place = point[key].Origin;
        if (flag.IsSourceOf(place))
        {
            return place;
        }

        var isOfShorthand = flag.Shorthand is { } named && point.IsSet(named) && place == point[named].Origin;
        return isOfShorthand ? new(flag.Option) : null;
    }

    private static bool Reads(ResolvedScenario point, string key) =>
        SchemeCatalog.Find(point.Settings.Scheme).Reads(key);

    private static string NameDesigns(IEnumerable<ResolvedScenario> points) =>
        string.Join(", ", points.Select(DesignNames.Identify).Distinct());

    private bool Sets(ResolvedScenario point, string key) => FindOrigin(flag, point, key) == origin;

    private string? FindProblem()
    {
        var replaced = flag.Keys.Where(key => points.Any(point => Reads(point, key)))
            .FirstOrDefault(key => !points.Any(point => Reads(point, key) && Sets(point, key)));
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
            where Sets(point, key) && !point.HasDefault(key) && point[key].Value.Text != "none"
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
