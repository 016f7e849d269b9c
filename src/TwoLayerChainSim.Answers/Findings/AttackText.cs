using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using static TwoLayerChainSim.Answers.Formatting.Phrases;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>The sentence among an answer's details that names the attacks and checks that acted in the runs.</summary>
/// <remarks>A scheme in which an attack or a check never acted is named as an exception.</remarks>
internal static class AttackText
{
    /// <summary>Returns the sentence; empty without counts, or if nothing trains and no attack is set.</summary>
    public static string Describe(ImmutableArray<ObservedPoint> points)
    {
        var otherAttacks = DescribeOtherAttacks(points);
        var hasTrainingOrAttack =
            points.Any(point => point.Run.Trains || point.HasTimedAttack || point.HasMalfunction);
        if ((otherAttacks is null && !hasTrainingOrAttack) || points.Any(point => point.Counts.IsEmpty))
        {
            return string.Empty;
        }

        string?[] clauses = [DescribeDevices(points), otherAttacks, DescribeNodes(points), DescribeChecks(points)];
        return $"Attacks and checks: {string.Join("; ", clauses.OfType<string>())}.";
    }

    /// <summary>Names what malicious devices do, such as "flipped labels".</summary>
    public static string Name(AttackOptions attacks)
    {
        var labels = attacks.RidesFree ? null : attacks.LabelAttack switch
        {
            "none" => null,
            "flip" => "flipped labels",
            "backdoor" => "a backdoor",
            var name => $"{name} labels",
        };
        var updates = attacks.UpdateStrength == 0 ? null : attacks.UpdateAttack switch
        {
            "none" => null,
            _ when attacks.AsksProgram => "your attack",
            "sign-reversal" => $"updates times −{attacks.UpdateStrength:0.###}",
            "free-rider-noise" => "faint noise",
            "free-rider-delta" => "resending the global change",
            var name => $"update attack {name}",
        };
        var other = attacks.SkipTraining ? "no time spent on training" : "no built-in attack";
        return Join(new[] { labels, updates }.OfType<string>().DefaultIfEmpty(other));
    }

    private static string DescribeDevices(ImmutableArray<ObservedPoint> points)
    {
        if (!points[0].Run.Trains)
        {
            return MeasureAttack(points, run => run.Attackers, getName: _ => "check results are drawn") is { } attack
                ? $"{attack.Percent} % of devices count as attackers ({attack.Names}){attack.Exceptions}"
                : "no device attacks";
        }

        var labels = points.All(point => point.Attacks.RidesFree)
            ? null
            : MeasureAttack(points, run => run.LabelTamperers, point => point.Attacks.LabelAttack);
        var updates = MeasureAttack(points, run => run.UpdateFalsifiers, DescribeUpdateAttack);
        (DeviceAttack? Attack, string Action)[] kinds =
            [(labels, "tamper with their labels"), (updates, "falsify their updates")];

        // Attacks with the same percentage and exceptions are joined into one clause, as in "30 % of devices tamper
        // with their labels (...) and falsify their updates (...)".
        var clauses =
            from kind in kinds
            where kind.Attack is not null
            group $"{kind.Action} ({kind.Attack!.Names})" by (kind.Attack!.Percent, kind.Attack.Exceptions) into actions
            select $"{actions.Key.Percent} % of devices {string.Join(" and ", actions)}{actions.Key.Exceptions}";
        return string.Join("; ", clauses.DefaultIfEmpty("no device tampers with its labels"));
    }

    /// <summary>
    /// Names the attack on updates. If the attack is computed from other devices' updates, the text also says whose
    /// updates the attackers know.
    /// </summary>
    private static string DescribeUpdateAttack(ObservedPoint point)
    {
        var name = point.Attacks.UpdateAttack;
        return point.KnownScope is { } scope ? $"{name}, knowing {scope}" : name;
    }

    /// <summary>Returns the extent of one kind of attack by devices; null if it acted in no run.</summary>
    private static DeviceAttack? MeasureAttack(
        ImmutableArray<ObservedPoint> points, Func<RunActivity, int> countDevices, Func<ObservedPoint, string> getName)
    {
        bool HasActed(ObservedPoint point) => point.Counts.Any(run => countDevices(run) > 0);
        var (affected, exceptions) = SplitBySchemes(points, HasActed);
        if (affected.Length == 0)
        {
            return null;
        }

        var percentages = affected.SelectMany(point => point.MaliciousPercentages);
        return new DeviceAttack(
            FormatRange(percentages), JoinNames(affected.Where(HasActed).Select(getName)), exceptions);
    }

    /// <summary>
    /// Describes the attacks that the runs do not count, from the scenario: sybil identities, whitewashing, skipped
    /// training, overstated samples, placement and malicious MEC nodes. Returns null if no point has any.
    /// </summary>
    private static string? DescribeOtherAttacks(ImmutableArray<ObservedPoint> points)
    {
        var attacks = points.Where(point => !point.Scheme.IgnoresAttacks).Select(point => point.Attacks).ToArray();
        var byDevices = attacks.Where(attack => attack.MaliciousFraction > 0).ToArray();
        var clauses = new List<string>();
        if (byDevices.Any(attack => attack.SybilIdentities > 1))
        {
            var identities = FormatRange(byDevices.Select(attack => (double)attack.SybilIdentities));
            clauses.Add($"each malicious device has {identities} identities");
        }

        if (byDevices.Any(attack => attack.Whitewashing))
        {
            clauses.Add("excluded attackers can return with new identities");
        }

        if (byDevices.Any(attack => attack.SkipTraining || attack.RidesFree))
        {
            clauses.Add("attackers spend no time on training");
        }

        if (byDevices.Any(attack => attack.OverstatedSamples > 1))
        {
            var factor = FormatRange(byDevices.Select(attack => (double)attack.OverstatedSamples));
            clauses.Add($"attackers claim {factor} times their samples");
        }

        var placed = attacks.Where(attack => attack.Placement != AttackerPlacement.Random)
            .Where(attack => attack.MaliciousFraction > 0 || attack.MaliciousMecNodes > 0);
        if (JoinNames(placed.Select(attack => KeyChoice.Word(attack.Placement.ToString()))) is [_, ..] placements)
        {
            clauses.Add($"attackers choose their places ({placements})");
        }

        var byNodes = attacks.Where(attack => attack.MaliciousMecNodes > 0).ToArray();
        if (byNodes.Length > 0)
        {
            var count = FormatRange(attacks.Select(attack => (double)attack.MaliciousMecNodes));
            var names = JoinNames(byNodes.Select(attack => KeyChoice.Word(attack.MecAttack.ToString())));
            clauses.Add($"{count} {(count == "1" ? "site is" : "sites are")} compromised throughout ({names})");
        }

        return clauses.Count == 0 ? null : string.Join("; ", clauses);
    }

    private static string DescribeNodes(ImmutableArray<ObservedPoint> points)
    {
        var (affected, exceptions) = SplitBySchemes(points, point => point.MalfunctioningNodes > 0);
        if (affected.Length == 0)
        {
            return "no site malfunctions";
        }

        var count = FormatRange(affected.Select(point => (double)point.MalfunctioningNodes));
        var total = FormatRange(affected.Select(point => (double)point.Settings.World.MecNodes));
        var verb = count == "1" ? "malfunctions" : "malfunction";
        var names = JoinNames(
            affected.Where(point => point.MalfunctioningNodes > 0).Select(point => point.Attacks.Malfunction));
        return $"{count} of {total} sites {verb} in each episode ({names}){exceptions}";
    }

    private static string DescribeChecks(ImmutableArray<ObservedPoint> points)
    {
        // Leave out the ideal baselines, which run without attacks and so need no check, unless there are no other
        // schemes.
        if (points.Any(point => !point.Scheme.IgnoresAttacks))
        {
            points = points.RemoveAll(point => point.Scheme.IgnoresAttacks);
        }

        static IEnumerable<string> ListChecks(ObservedPoint point) => point.Counts.SelectMany(run => run.Checks);
        var (checking, exceptions) = SplitBySchemes(points, point => ListChecks(point).Any());
        string[] names = [.. checking.SelectMany(point => ListChecks(point).DefaultIfEmpty("none")).Distinct()];
        if (names.Length == 0)
        {
            return "no update is checked";
        }

        return names.Length == 1 && exceptions.Length == 0
            ? $"all updates are checked alike ({names[0]})"
            : $"updates are checked ({JoinNames(names)}){exceptions}";
    }

    /// <summary>Separates the schemes that have a point for which <paramref name="hasActed"/> is true.</summary>
    /// <returns>
    /// All points of those schemes, and a phrase such as ", except in FLchain" that names the other schemes (empty if
    /// there are none).
    /// </returns>
    private static (ObservedPoint[] Affected, string Exceptions) SplitBySchemes(
        ImmutableArray<ObservedPoint> points, Func<ObservedPoint, bool> hasActed)
    {
        var affected = points.Where(hasActed).Select(point => point.Label).ToHashSet();
        string[] others = [.. points.Select(point => point.Label).Except(affected)];
        var exceptions = others.Length == 0 ? string.Empty : $", except in {string.Join(" and ", others)}";
        return ([.. points.Where(point => affected.Contains(point.Label))], exceptions);
    }

    private static string JoinNames(IEnumerable<string> names) => string.Join(" or ", names.Distinct());

    /// <summary>The extent of an attack by devices, in words.</summary>
    /// <param name="Percent">The percentage of malicious devices, or its range over the runs.</param>
    /// <param name="Names">The names of the attacks.</param>
    /// <param name="Exceptions">A phrase that names the schemes in which it never acted; empty for none.</param>
    private sealed record DeviceAttack(string Percent, string Names, string Exceptions);
}
