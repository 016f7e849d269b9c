using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Episodes.Privacy;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Validation;

/// <summary>The designs and settings that secure aggregation excludes, mostly as they need single updates.</summary>
internal static class SecureSumConflicts
{
    private const string Group = "privacy.group";

    /// <summary>Returns the first conflict of a simulated point; null if there is none.</summary>
    public static SettingConflict? Find(ScenarioSettings settings) =>
        settings.World.Privacy.Group == 0 ? null : List(settings).FirstOrDefault(conflict => conflict is not null);

    /// <summary>Warns if the sites collect the groups, but a typical one has too few devices for any.</summary>
    public static (string Key, string Text)? FindWarning(ScenarioSettings settings)
    {
        var isAtEdge = settings.AveragesAtSites;
        return settings.World.Privacy.Group > 0 && CountDevicesPerCollector(settings) < MaskingGroups.MinSize
            ? (Group, $"a {(isAtEdge ? "site" : "server")} with fewer than {MaskingGroups.MinSize} devices forms no "
                + $"group and gets no update; use more devices{(isAtEdge ? ", or a central server" : "")}")
            : null;
    }

    /// <summary>Returns the usual size of a group, which cannot exceed the devices of its collector.</summary>
    public static int EstimateGroupSize(ScenarioSettings settings) =>
        Math.Min(settings.World.Privacy.Group, Rounding.Up(CountDevicesPerCollector(settings)));

    private static double CountDevicesPerCollector(ScenarioSettings settings) =>
        UpdateCounts.CountDevicesPerCell(settings.World) * (settings.AveragesAtSites ? 1 : settings.World.CellsPerTask);

    private static IEnumerable<SettingConflict?> List(ScenarioSettings settings)
    {
        var world = settings.World;
        var scheme = SchemeCatalog.Find(settings.Scheme);
        var reason = scheme.Name == TwoLayerScheme.Entry.Name
            ? "two-layer's voters must judge single updates, which secure aggregation hides"
            : $"{scheme.Name} passes on single updates, which secure aggregation hides";
        if (!scheme.CanMask(world, settings.Schemes))
        {
            yield return new(
                [Group], reason, "0, or a central server or edge averaging: --designs vanilla-plain,flchain-edge");
        }

        var smallest = MaskingGroups.MinSize;
        if (world.Privacy.Group < smallest)
        {
            yield return new([Group], "a sum of so few updates hides none", $"0 for none, or at least {smallest}");
        }

        var rule = AggregationCatalog.Find(world.Aggregation.Rule);
        static SettingConflict? Refuse(bool isUsed, string key, string problem, string allowed) =>
            isUsed ? new([key, Group], $"with secure aggregation, {problem}", $"{allowed}, or {Group} 0") : null;
        yield return Refuse(
            world.Aggregation.Check == QualityCheck.Watermark, "aggregation.check",
            "nobody sees the watermark of a single update", "another check");
        yield return Refuse(
            rule.Create(world.Aggregation) is FoolsGold, "aggregation.rule",
            "nobody can compare the updates of devices", "another rule");
        yield return Refuse(
            !scheme.IgnoresAttacks && world.Attacks.MaliciousFraction > 0
                && MisbehaviourCatalog.FindAttack(world.Attacks.UpdateAttack).NeedsOthers,
            "attacks.update-attack", "an overheard update is masked and cannot be copied", "another attack");
        yield return Refuse(world.Compression.Keep < 1, "compression.keep", "masks cover every parameter", "1");
        yield return Refuse(world.Collection.Sample < 1, "collection.sample", "the groups must stay fixed", "1");
        yield return Refuse(
            IncentiveCatalog.HasContract(settings.Incentive),
            "incentive", "nobody can rate a single update", "an incentive without reputations");
        yield return Refuse(
            settings.PaysForFreshWork, "pay-for", "nobody can compare the updates of devices", "used-updates");
        yield return Refuse(
            settings.HasOwnJudgement, "device-rules", "own rules cannot rate, select or reward single devices",
            "no rules for reputation, selection or reward");
    }
}
