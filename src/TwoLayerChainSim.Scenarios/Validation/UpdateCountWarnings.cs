using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Validation;

/// <summary>Warnings about an aggregation rule or an attack that gets too few updates to act.</summary>
/// <remarks>
/// They are not part of the validation of a scenario, because the numbers depend on the scheme, variant and size of
/// each point that a command runs.
/// </remarks>
internal static class UpdateCountWarnings
{
    private const string RuleKey = "aggregation.rule";
    private const string MixingKey = "aggregation.mixing";
    private const string AttackKey = "attacks.update-attack";
    private const string AssumeMore = "use more updates, or raise aggregation.assumed-malicious";

    /// <summary>Returns one warning for each rule and attack, about the first point at which it cannot act.</summary>
    /// <param name="points">The scenarios of the runs that train.</param>
    public static IEnumerable<ScenarioDiagnostic> Collect(IEnumerable<ResolvedScenario> points) =>
        from point in points
        from finding in FindProblems(point.Settings)
        where finding.Problem is not null
        let value = point[finding.Key]
        group new ScenarioDiagnostic(Severity.Warning, value.Origin, finding.Key, finding.Problem)
            by (finding.Key, value.Value.Text) into warnings
        select warnings.First();

    private static IEnumerable<(string Key, string? Problem)> FindProblems(ScenarioSettings settings)
    {
        var scheme = SchemeCatalog.Find(settings.Scheme);
        var world = scheme.IgnoresAttacks ? settings.World with { Attacks = AttackOptions.None } : settings.World;
        var updates = scheme.CountUpdates(world, settings.Schemes);
        if (updates.Aggregated > 0 && !world.HasOwnGlobalRule)
        {
            var received = $"{updates.Aggregated} {(updates.Aggregated == 1 ? "update" : "updates")} in {scheme.Name}";
            yield return (RuleKey, FindRuleProblem(world.Aggregation, updates.Aggregated, received));
            yield return (MixingKey, FindMixingProblem(world.Aggregation, updates.Aggregated, received));
        }

        yield return ("privacy.group", FindGroupProblem(world, SecureSumConflicts.EstimateGroupSize(settings)));
        yield return (AttackKey, FindAlieProblem(world, updates.Trained));
    }

    /// <param name="received">The number of updates and the scheme, in words.</param>
    private static string? FindRuleProblem(AggregationOptions options, int updates, string received)
    {
        var rule = AggregationCatalog.Find(options.Rule);
        var assumed = options.Assumed(updates);
        if (rule.CountsNeighbours && updates < (2 * assumed) + 3)
        {
            return $"{rule.Name} gives no guarantee for {received}, of which {assumed} may be malicious; "
                + "it needs 2f + 3";
        }

        var instance = rule.Create(options);
        var minimum = GetMinimumUpdates(instance);
        if (updates < minimum)
        {
            return $"{rule.Name} gets {received}, too few to tell an outlier from the others; it needs {minimum}";
        }

        var usesAssumedShare = instance is Krum or TrimmedMean && instance != TrimmedMean.Median;
        return usesAssumedShare && AssumesNobody(options, updates)
            ? $"{rule.Name} gets {received}, too few to count one as malicious, so it tolerates none; {AssumeMore}"
            : null;
    }

    private static string? FindMixingProblem(AggregationOptions options, int updates, string received) =>
        options.Mixing != UpdateMixing.None && AssumesNobody(options, updates)
            ? $"mixing gets {received}, too few to leave one out, so each becomes the plain mean; {AssumeMore}"
            : null;

    private static string? FindGroupProblem(WorldOptions world, int size)
    {
        const double NeededCleanShare = 0.55;
        var share = UpdateCounts.ComputeMaliciousShare(world);
        var clean = Math.Pow(1 - share, size);
        var rules = world.Aggregation;
        var needsMajority = rules.Rule != UpdateProcessing.AveragingRule
            || rules.CellRuleName != UpdateProcessing.AveragingRule;
        return needsMajority && clean < NeededCleanShare
            ? $"with {100 * share:0} % attackers, only {100 * clean:0} % of the groups of {size} have "
                + "none, but a robust rule needs a clear majority"
                + (rules.Check == QualityCheck.None ? "; add aggregation.check=reference" : " of clean groups")
            : null;
    }

    /// <summary>Returns the number of updates below which a rule treats all of them alike.</summary>
    private static int GetMinimumUpdates(IAggregationRule rule) => rule switch
    {
        TrimmedMean or CentredClipping or FoolsGold or GeometricMedian => 3,
        NormClipping => 2,
        _ => 1,
    };

    /// <summary>Returns true if the share that is assumed to be malicious is positive, but rounds to none.</summary>
    private static bool AssumesNobody(AggregationOptions options, int updates) =>
        options.AssumedMalicious > 0 && options.Assumed(updates) == 0;

    private static string? FindAlieProblem(WorldOptions world, int trained)
    {
        var attacks = world.Attacks;
        var derivesZ =
            attacks.UpdateAttack == InformedAttacks.Alie.Name && attacks is { AlieZ: 0, UpdateStrength: > 0 };
        var maliciousShare = UpdateCounts.ComputeMaliciousShare(world);
        if (!derivesZ || maliciousShare == 0 || trained == 0)
        {
            return null;
        }

        // Among a part of the devices the number of attackers varies. The attack acts only where there is one.
        var groups = attacks.Knowledge == AttackerScope.Cell ? world.CellsPerTask : 1;
        var known = Math.Max(1, Rounding.Nearest((double)trained / groups));
        var attackers = Math.Max(1, Rounding.Nearest(maliciousShare * known));
        return InformedAttacks.ComputeAlieZ(honest: known - attackers, attackers) > 0
            ? null
            : $"alie's z is 0 when the attackers have {attackers} of the {known} updates that they know, so they send "
                + "the honest mean and do no harm; set attacks.alie-z, for example to 1.5";
    }
}
