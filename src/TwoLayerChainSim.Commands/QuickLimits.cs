using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Commands.Stress;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands;

/// <summary>The runs and sizes that the option <c>--quick</c> allows.</summary>
internal static class QuickLimits
{
    public const string Option = "--quick";

    /// <summary>The largest city that <c>--quick</c> keeps.</summary>
    private const int MaxSites = 50;

    private static readonly (string Key, int Maximum)[] Maxima =
    [
        (ScenarioSettings.ReplicationsKey, 2), ("compare.delay-replications", 5),
        (StressSettings.TrialsKey, 50), ("stress.replications", 1),
    ];

    /// <summary>Lowers the values above their limits, unless the command line has set them.</summary>
    public static void Apply(Question question, ScenarioLayers layers, CommandTerms terms)
    {
        var draft = layers.Draft;
        var sites = draft.Settings.Compare.CitySites;
        var kept = sites.RemoveAll(count => count > MaxSites);
        var city = new ScenarioOverride(CityStudy.SitesKey, $"[{string.Join(", ", kept)}]", Option);
        var searchesLimits = terms == CommandTerms.Stress && StressExperiment.SearchesLimits(draft);
        var limits = Maxima.Where(limit => draft[limit.Key].Value.Number > limit.Maximum)
            .Where(limit => !searchesLimits || limit.Key != StressSettings.TrialsKey)
            .Select(limit => new ScenarioOverride(limit.Key, $"{limit.Maximum}", Option))
            .Concat(kept.IsEmpty || kept.Length == sites.Length ? [] : [city])
            .Concat(searchesLimits ? [new("stress.confirm", "false", Option)] : []);

        // Where the timed runs are auto, they follow the replications.
        var derivesTimed = !draft.IsSet(ComparisonTerms.DelayReplicationsKey)
            && (draft.Settings.Compare.HasDesigns || draft.Trains);
        layers.Set(limits.Where(limit => !question.Sets(limit.Key))
            .Where(limit => !derivesTimed || limit.Key != ComparisonTerms.DelayReplicationsKey));
    }
}
