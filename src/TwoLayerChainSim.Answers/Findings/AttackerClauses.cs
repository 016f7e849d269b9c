using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes.Vanilla;
using TwoLayerChainSim.Scenarios.Files.Training;
using static TwoLayerChainSim.Answers.Formatting.Phrases;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>The clauses of a <see cref="SetupText"/> on who attacks.</summary>
internal static class AttackerClauses
{
    /// <summary>Returns a clause each for malicious devices, malfunctioning MEC nodes and malicious ones.</summary>
    public static IEnumerable<string> List(ImmutableArray<ObservedPoint> points, string noun = "malicious devices")
    {
        // A reference scheme that is never attacked would extend every range to zero.
        points = points.RemoveAll(point => point.Scheme.IgnoresAttacks);
        if (points.Any(point => point.HasAttackingDevices))
        {
            yield return DescribeDevices(points, noun);
        }

        if (points.Any(point => point.MalfunctioningNodes > 0))
        {
            yield return Count(points.Select(point => point.MalfunctioningNodes), "malfunctioning site");
        }

        // Nodes that corrupt are already counted among the malfunctioning ones.
        var attacks = points.Select(point => point.Attacks).ToArray();
        if (attacks.Any(attack => attack is { MaliciousMecNodes: > 0, MecAttack: not MecAttack.Corrupt }))
        {
            var kinds = attacks.Where(attack => attack.MaliciousMecNodes > 0).Select(attack => attack.MecAttack);
            yield return $"{Count(attacks.Select(attack => attack.MaliciousMecNodes), "compromised site")} "
                + $"({string.Join(" or ", kinds.Distinct().Select(DescribeAttack))}{DescribeServer(points)})";
        }
    }

    /// <summary>Says whether the site of a central server is compromised; empty if that is not known.</summary>
    private static string DescribeServer(ImmutableArray<ObservedPoint> points)
    {
        bool?[] outcomes =
        [
            .. points.Where(point => point.Scheme == VanillaFl.Plain && point.Attacks.MaliciousMecNodes > 0)
                .Select(point => point.Settings.World.IsServerCompromised).Distinct(),
        ];
        if (outcomes.Length != 1 || outcomes[0] is not { } isCompromised)
        {
            return string.Empty;
        }

        return isCompromised ? "; the server is there" : "; the server is elsewhere";
    }

    private static string DescribeDevices(ImmutableArray<ObservedPoint> points, string noun)
    {
        var clause = $"{FormatRange(points.SelectMany(point => point.MaliciousPercentages))} % {noun}";
        string[] scopes = [.. points.Select(point => point.KnownScope).OfType<string>().Distinct()];
        var names = points.Where(point => point.HasUpdateAttack).Select(point => AttackText.Name(point.Attacks));
        if (scopes.Length > 0)
        {
            var isOwn = points.All(point => !point.HasUpdateAttack || point.Attacks.AsksProgram);
            clause += $"{(isOwn ? " (your attack)" : "")} that know {string.Join(" or ", scopes)}";
        }
        else if (FindCommon(names) is { } name && !points.Any(point => point.HasLabelAttack && !point.HasUpdateAttack))
        {
            clause += $" ({name})";
        }

        var relabellings = points
            .Where(point => point.HasLabelAttack && point.Attacks.LabelAttack == TargetedLabels.Entry.Name)
            .Select(point => TargetedClasses.Describe(point.Settings.World)).Distinct().ToArray();
        if (relabellings.Length > 0)
        {
            clause += $" relabelling {Join(relabellings, "or")}";
        }

        var starts = points.Select(point => point.Attacks.FirstEpisode);
        if (starts.Max() > 1)
        {
            clause += $" from episode {string.Join(" or ", starts.Distinct())}";
        }

        return clause;
    }

    private static string DescribeAttack(MecAttack attack) => attack switch
    {
        MecAttack.Collude => "colluding",
        MecAttack.Lie => "lying",
        MecAttack.Omit => "lying and omitting",
        MecAttack.PoisonReference => "poisoning the reference",
        _ => "malfunctioning",
    };
}
