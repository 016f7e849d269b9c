using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Compare.Studies;

/// <summary>The changes that the command <c>compare</c> makes to a scenario before it plans its studies.</summary>
internal static class ComparisonTerms
{
    public const string SizesKey = CompareSettings.SizesKey;
    public const string DelayEpisodesKey = "compare.delay-episodes";
    public const string DelayReplicationsKey = "compare.delay-replications";
    public const string DevicesKey = "network.devices-per-mec";
    public const string EnvironmentKey = "environment";
    public const string PaperEnvironment = "feng2022";

    private const string DerivedOrigin = "derived";

    /// <summary>The episodes of the curves of delay that cannot train, if the command chose the length.</summary>
    private const int BriefEpisodes = 8;

    /// <summary>The multiples of its own size at which a plain comparison is timed.</summary>
    private static readonly double[] SizeFactors = [0.25, 0.5, 1, 2];

    private static IEnumerable<string> Baselines =>
        SchemeCatalog.Entries.Where(entry => entry.IsBaseline).Select(entry => entry.Name);

    /// <summary>Derives the unset keys of the section <c>compare</c> from the scenario's own deployment.</summary>
    public static ResolvedScenario DeriveKeys(ResolvedScenario scenario)
    {
        var mayTrain = TrainingNeed.MayTrain(scenario);
        var settings = scenario.Settings;
        var derived = new Dictionary<string, string>();
        if (settings.Compare.HasDesigns)
        {
            var designs = scenario[CompareSettings.DesignsKey].Value.Yaml;
            derived["compare.accuracy-schemes"] = derived["compare.delay-schemes"] = designs;
            if (AddsBaselines(settings))
            {
                var trained = settings.Compare.Designs.Union(Baselines);
                derived["compare.accuracy-schemes"] = $"[{string.Join(", ", trained)}]";
            }

            derived[DelayReplicationsKey] = $"{settings.Replications}";
            derived[DelayEpisodesKey] = $"{CountTimedEpisodes(scenario, mayTrain)}";
            derived[SizesKey] = FormatSizes(ListSizesAround(scenario));
        }
        else if (scenario.IsSet(DevicesKey))
        {
            derived[SizesKey] = FormatSizes(settings.Compare.DelayDevices.Append(settings.World.DevicesPerMec));
        }

        if (!settings.Compare.HasDesigns && mayTrain && LeavesCurvesOpen(scenario))
        {
            // These curves have many sizes, so longer runs replace most of their replications.
            var episodes = CountTimedEpisodes(scenario, mayTrain);
            var replications = Math.Max(2, Rounding.Up((double)new CompareSettings().DelayReplications / episodes));
            derived[DelayEpisodesKey] = $"{episodes}";
            derived[DelayReplicationsKey] = $"{Math.Min(replications, settings.Replications)}";
        }

        return scenario.Changed(
            from entry in derived
            where !scenario.IsSet(entry.Key)
            select new ScenarioOverride(entry.Key, entry.Value, DerivedOrigin) { Overlay = Overlay.Chosen });
    }

    /// <summary>Returns whether the study of accuracy has a baseline. The keys need not be derived yet.</summary>
    public static bool HasBaselines(ResolvedScenario scenario)
    {
        var compare = scenario.Settings.Compare;
        if (!compare.Variants.IsEmpty)
        {
            return compare.Variants.SelectMany(variant => variant.Changes)
                .Any(change => change.Key.Path == DesignNames.Key && Baselines.Contains(change.Value.Text));
        }

        return compare.HasDesigns && !scenario.IsSet("compare.accuracy-schemes")
            ? AddsBaselines(scenario.Settings) || compare.Designs.Intersect(Baselines).Any()
            : compare.AccuracySchemes.Intersect(Baselines).Any();
    }

    /// <summary>Applies <c>compare.partition</c> to a scenario that trains on IID data.</summary>
    public static ResolvedScenario ApplyPartition(ResolvedScenario scenario)
    {
        const string Key = "compare.partition";
        var settings = scenario.Settings;
        var isReplaced = settings.Compare.Partition != PartitionKind.Iid
            && settings.World.Learning.Partition == PartitionKind.Iid;
        return isReplaced && scenario.Trains
            ? scenario.Changed(new ScenarioOverride("learning.partition", scenario[Key].Value.Yaml, Key))
            : scenario;
    }

    /// <summary>Applies the conditions of Fig. 5b: no attackers or added checks, and FLchain's own transfer.</summary>
    public static ResolvedScenario ApplyPaperConditions(ResolvedScenario scenario) => scenario.Changed(
        new(EnvironmentKey, PaperEnvironment), new("attacks.malicious-fraction", "0"),
        new("flchain.transfer", "separate"), Flag.AsPublished.Set("own"));

    /// <summary>Returns whether a file that trains says nothing about the length of its curves of delay.</summary>
    private static bool LeavesCurvesOpen(ResolvedScenario scenario) => scenario.Trains
        && scenario.Settings.Compare is { StatedDelays: false, WarmUp: 0, CitySites.IsEmpty: true }
        && !scenario.IsSet(DelayEpisodesKey);

    private static bool AddsBaselines(ScenarioSettings settings) =>
        settings is { World.Learning.Table: not null, HasOwnCode: false, Compare.Incentives.Length: < 2 };

    /// <remarks>Drawn verdicts do not change while training settles, but a fault may begin late.</remarks>
    private static int CountTimedEpisodes(ResolvedScenario scenario, bool mayTrain)
    {
        var isBrief = !scenario.IsSet(Flag.Episodes.Key) && scenario.Settings.Faults.IsEmpty
            && HasBaselines(scenario) && !mayTrain;
        return Math.Min(scenario.Settings.Episodes, isBrief ? BriefEpisodes : CompareSettings.MaxDelayEpisodes);
    }

    /// <summary>Lists the devices per MEC node that fit into a cell. A list of devices has only its own size.</summary>
    private static IEnumerable<int> ListSizesAround(ResolvedScenario scenario) =>
        from factor in scenario.Settings.World.DeviceFile is null ? SizeFactors : [1]
        let size = Math.Max(1, Rounding.Nearest(factor * scenario.Settings.World.DevicesPerMec))
        where scenario.With(TrainingNeed.Off, new(DevicesKey, $"{size}")).Scenario is not null
        select size;

    private static string FormatSizes(IEnumerable<int> sizes) => $"[{string.Join(", ", sizes.Distinct().Order())}]";
}
