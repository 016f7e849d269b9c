using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Sweep;

/// <summary>The axes, metrics and runs of the command <c>sweep</c>.</summary>
internal sealed class SweepStudy
{
    public const string AxesKey = "sweep.axes";

    /// <param name="given">The axes of <c>--axis</c>, the horizontal one first; empty for the scenario's.</param>
    /// <param name="metrics">The names given with <c>--metric</c>; empty for the scenario's.</param>
    /// <exception cref="InputException">An axis or a metric is invalid.</exception>
    public SweepStudy(ResolvedScenario scenario, ImmutableArray<Axis> given, string[] metrics)
    {
        var axes = given.IsEmpty ? Axis.FromSweep(scenario) : [.. given.Select(axis => axis.RequireVariable())];
        Axes = AddVariants(scenario, axes);
        Scenario = AskedMetrics.Store(StoreAxes(scenario, given), metrics);
        DrawnMetrics = AskedMetrics.Resolve(Scenario);

        // Scripts may read the accuracies of any other scenario, whatever metric it draws.
        var study = new Study(Scenario, Axes, scenario.Settings.Replications);
        Runs = (scenario.Settings.Compare.HasDesigns ? SkipNeedlessTraining(study) : study).PlanRuns();
    }

    /// <summary>Creates the sweep of a comparison, whose scenario already has the axes.</summary>
    /// <param name="inPublic">The study of <see cref="PublicNetwork"/>; null for none.</param>
    public SweepStudy(ResolvedScenario scenario, Study grid, Study? inPublic)
    {
        (Scenario, Axes, IsComparison) = (scenario, grid.Axes, true);
        DrawnMetrics = AskedMetrics.Resolve(scenario);
        var repeats = DrawnMetrics.Contains(Metrics.Delay) ? inPublic?.PlanRuns() : null;
        Runs = [.. SkipNeedlessTraining(grid).PlanRuns(), .. repeats ?? []];
    }

    public bool IsComparison { get; }

    /// <summary>The scenario with the options as keys, so that the result's config.yaml repeats the sweep.</summary>
    public ResolvedScenario Scenario { get; }

    /// <summary>The axes, followed by an axis of the scenario's variants if it has any.</summary>
    public ImmutableArray<Axis> Axes { get; }

    public ImmutableArray<Metric> DrawnMetrics { get; }

    public ImmutableArray<PlannedRun> Runs { get; }

    public static string FormatAxis(Axis axis) =>
        $"{axis.Key}={string.Join(',', ListPortableValues(axis))}{axis.Suffix}";

    private Study SkipNeedlessTraining(Study study) =>
        Scenario.IsSet(CompareSettings.TargetsKey) ? study : study.SkipNeedlessTraining(DrawnMetrics);

    private static ImmutableArray<Axis> AddVariants(ResolvedScenario scenario, ImmutableArray<Axis> axes)
    {
        if (Axis.FromVariants(scenario) is not { } variants)
        {
            return axes.IsEmpty
                ? throw new InputException($"{AxesKey}: nothing varies; write --axis key=a,b,c, or --sites 4,8")
                : axes;
        }

        // A figure has one curve per scheme or one per variant, so a sweep cannot vary both.
        if (axes.FirstOrDefault(axis => axis.Keys.Contains("scheme")) is { } schemes)
        {
            throw new InputException($"{schemes.Source}: scheme: the variants are the curves; remove this axis, "
                + $"or the variants by --set \"{Variant.Key}={{}}\"");
        }

        return axes.Add(variants);
    }

    private static ResolvedScenario StoreAxes(ResolvedScenario scenario, ImmutableArray<Axis> axes)
    {
        var texts = axes.Select(FormatAxis);
        return axes.IsEmpty ? scenario : scenario.Changed(ScenarioOverride.OfList(AxesKey, texts, "--axis"));
    }

    /// <summary>Lists the values with file names in place of absolute paths, which differ between machines.</summary>
    private static IEnumerable<string> ListPortableValues(Axis axis) => axis.Values
        .Select(value => axis.SplitValue(value).Select(part => Path.IsPathRooted(part) ? Path.GetFileName(part) : part))
        .Select(parts => string.Join('+', parts).ReplaceLineEndings(" "));
}
