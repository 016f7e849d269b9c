using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.TwoLayer;

namespace TwoLayerChainSim.Studies.Grids;

/// <summary>The averaging of updates at each site, which two-layer has by default but not in its paper.</summary>
internal static class EdgeAveraging
{
    /// <summary>The end of the ids in the column <c>scheme</c> for two-layer without that averaging.</summary>
    public const string PublishedSuffix = "-as-published";

    /// <summary>The same for FLchain with that averaging.</summary>
    public const string AveragedSuffix = "-with-averaging";

    private const string AtEdgeKey = "aggregation.at-edge";

    /// <summary>The most replications of a control with several points, which only shows the order of means.</summary>
    private const int GridReplications = 2;

    /// <summary>The change with which two-layer sends every update, as in its paper.</summary>
    public static ScenarioOverride Off { get; } = new(TwoLayerOptions.CrossChainKey, "published");

    /// <summary>Times two-layer as published and FLchain with averaging; nothing unless two-layer has rivals.</summary>
    public static IEnumerable<Study> CreateControls(Study compared)
    {
        var scenario = compared.Base;
        if (scenario.Settings is not { Compare: { HasDesigns: true, TradeOff.IsEmpty: true }, HasOwnCode: false })
        {
            return [];
        }

        var points = (compared with { Replications = 1 }).PlanRuns().Where(run => !run.Scenario.Settings.IsBaseline);
        var hasOurDefault = points.ToLookup(run => IsOurDefault(run.Scenario));
        if (hasOurDefault.Count < 2)
        {
            return [];
        }

        var hasSeveralPoints = points.DistinctBy(run => string.Join(',', run.Key.Swept)).Count() > 1;
        var timed = compared with
        {
            Base = scenario.Trains ? scenario.Changed(TrainingNeed.Defer(scenario)) : scenario,
            Replications = hasSeveralPoints ? Math.Min(GridReplications, compared.Replications) : compared.Replications,
        };
        var flChains = hasOurDefault[false].Where(run =>
            run.Scenario.Settings is { World.Aggregation.AtEdge: false } settings
            && settings.Scheme == FlChainScheme.Entry.Name && run.Scenario.Uses(AtEdgeKey));
        return
        [
            .. Repeat(timed, hasOurDefault[true], PublishedSuffix, Off),
            .. Repeat(timed, flChains, AveragedSuffix, new(AtEdgeKey, "true")),
        ];
    }

    public static bool IsControl(PlannedRun run) => run.ControlSuffix is PublishedSuffix or AveragedSuffix;

    /// <summary>Returns whether two-layer sends means where the paper sends updates, and nobody chose that.</summary>
    public static bool IsOurDefault(ResolvedScenario design)
    {
        const string Key = TwoLayerOptions.CrossChainKey;
        var (world, options) = (design.Settings.World, design.Settings.Schemes.TwoLayer);
        var scheme = SchemeCatalog.Find(design.Settings.Scheme);
        return scheme.Keys is { IsDefault: false } && scheme.Reads(Key) && !design.IsChosen(Key)
            && options.SendsMeans(world) && !(options with { CrossChain = CrossChain.Published }).SendsMeans(world);
    }

    /// <summary>Repeats some points with a change; nothing if that makes any of them invalid.</summary>
    private static Study[] Repeat(Study study, IEnumerable<PlannedRun> points, string suffix, ScenarioOverride change)
    {
        var repeated = points.Select(run => (run.Design, string.Join(',', run.Key.Swept))).ToHashSet();
        if (repeated.Count == 0 || study.Base.With(change).Scenario is null
            || points.Any(run => run.Scenario.With(change).Scenario is null))
        {
            return [];
        }

        var designs = points.Select(run => run.Design).Distinct().ToArray();
        var control = study with
        {
            Base = study.Base.Changed(change),
            Axes = [.. study.Axes.Select(axis => axis.Key == DesignNames.Key ? axis.Only(designs) : axis)],
            ControlSuffix = suffix,
            IsNeeded = run => repeated.Contains((run.Design, string.Join(',', run.Key.Swept))),
        };
        return [control];
    }
}
