using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.Schemes.Vanilla;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The design for which an operator plans, and the other chain that could replace it.</summary>
internal sealed class PlanDesign(ResolvedScenario scenario)
{
    private readonly SchemeEntry _entry = SchemeCatalog.Find(scenario.Settings.Scheme);

    public string Scheme => _entry.Name;

    /// <summary>The name within a sentence. Only an acronym, as in FLchain, keeps its capital.</summary>
    public string Name
    {
        get
        {
            if (scenario.Settings.Compare.Variants is [.., { IsOwn: true } own])
            {
                return own.Name;
            }

            var label = DesignNames.FindVariant(DesignNames.Identify(scenario))?.Name ?? _entry.Style.Label;
            label = _entry == VanillaFl.Plain ? "a central server" : label;
            var hasAcronym = label.Split(' ')[0].Skip(1).Any(char.IsUpper);
            return hasAcronym || label.Length == 0 ? label : char.ToLowerInvariant(label[0]) + label[1..];
        }
    }

    /// <summary>Whether <c>gmuc.shards</c> divides the design's chain by area.</summary>
    public bool HasShards => scenario.ConsensusKey is not null && scenario.Settings.HasAreaShards;

    /// <summary>Whether tasks can share a chain. In FLchain, each has its own in every area.</summary>
    public bool SharesChains => HasShards && Reads("gmuc.members");

    /// <summary>Whether the design has an update check, which rejects poisoned updates.</summary>
    public bool ChecksUpdates =>
        _entry.Check(scenario.Settings.World, scenario.Settings.Schemes) != QualityCheck.None;

    public bool Reads(string key) => _entry.Reads(key);

    /// <summary>Returns the change that gives the other chain this one's update check; none without need.</summary>
    public ScenarioOverride[] KeepCheckAgainstAttackers()
    {
        const string Key = "aggregation.check";
        var isNeeded = scenario.Settings.World.Attacks.MaliciousFraction > 0 && ChecksUpdates && !scenario.IsSet(Key)
            && FindOtherChain() is { ChecksUpdates: false };
        return isNeeded ? [new(Key, KeyChoice.Word($"{scenario.Settings.Check}"))] : [];
    }

    /// <summary>Returns the changes to edge averaging; none if it would change the model or need more trust.</summary>
    public ScenarioOverride[] ListChangesToEdgeAveraging()
    {
        var (world, schemes) = (scenario.Settings.World, scenario.Settings.Schemes);
        ScenarioOverride[] changes =
        [
            new("scheme", FlChainScheme.EdgeAveraging.Name),
            new("aggregation.check", KeyChoice.Word($"{_entry.Check(world, schemes)}")),
        ];
        var keepsModel = world.Aggregation
            is { AtEdge: false, Rule: AggregationCatalog.Mean, Mixing: UpdateMixing.None };
        return keepsModel && FindOtherChain() is not null && scenario.With(changes).Scenario is { } changed
            && !NeedsMoreTrust(changed.Settings) ? changes : [];
    }

    /// <summary>Returns FLchain for two-layer, and two-layer for FLchain.</summary>
    /// <returns>
    /// Null for other designs, and if the scenario's settings would make the change a sacrifice: the other chain would
    /// need more trust for its ledger or its model, or one of the two has no common episodes.
    /// </returns>
    public PlanDesign? FindOtherChain()
    {
        var (twoLayer, flChain) = (TwoLayerScheme.Entry.Name, FlChainScheme.Entry.Name);
        var scheme = Scheme == flChain ? twoLayer
            : Scheme == twoLayer || Scheme == TwoLayerScheme.Capped.Name ? flChain
            : null;
        if (scheme is null || scenario.Settings.Schemes.FlChain.Mode != FlChainMode.Synchronous
            || scenario.With(new("scheme", scheme), new(Variant.Key, "{}")).Scenario is not { } changed)
        {
            return null;
        }

        return NeedsMoreTrust(changed.Settings) ? null : new PlanDesign(changed);
    }

    private bool NeedsMoreTrust(ScenarioSettings other) =>
        (other.Trust!.IncludesSingleNode && !scenario.Settings.Trust!.IncludesSingleNode)
        || (other.SurvivesBadSite != true && scenario.Settings.SurvivesBadSite == true);
}
