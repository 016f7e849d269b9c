using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Commands.Sweep;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using static TwoLayerChainSim.Commands.Compare.Studies.ComparisonTerms;

namespace TwoLayerChainSim.Commands;

/// <summary>A comparison with <c>compare.axes</c>: a sweep whose designs meet on the terms of compare.</summary>
internal static class GridComparison
{
    private const string Key = CompareSettings.AxesKey;

    /// <summary>The keys that ask for the parts of a comparison of one deployment.</summary>
    private static readonly string[] ReplacedKeys =
    [
        CompareSettings.StudiesKey, CompareSettings.TradeOffKey, CityStudy.SitesKey,
        CompareSettings.SizesKey, CompareSettings.SharesKey, CompareSettings.DelayNodesKey,
        "compare.delay-replications", "compare.delay-episodes", "compare.warm-up", "compare.paper-episodes",
        "compare.stated-delays", "compare.malicious-validators",
    ];

    /// <summary>Adds the load of 0 to <c>--transactions</c>, which shows what a load costs an episode.</summary>
    public static Question AddZeroLoad(Question question)
    {
        var loads = question.Loads.Prepend(0).Distinct().Select(NumberText.FormatShortest);
        return question.Has(Flag.Transactions) ? question.With(Flag.Transactions, string.Join(',', loads)) : question;
    }

    /// <exception cref="InputException">An axis or a point is invalid.</exception>
    public static SweepStudy Create(ResolvedScenario scenario)
    {
        var settings = scenario.Settings;
        var axes = Axis.FromSweep(scenario, Key);
        if (axes.Any(axis => axis.Keys.Contains(DesignNames.Key)))
        {
            throw new InputException($"{axes[0].Source}: the designs cannot be an axis; name them with --designs");
        }

        if (settings.Compare.Incentives.Length > 1)
        {
            axes = axes.Add(Axis.FromList("incentive", scenario, "compare.incentives"));
        }

        var adapted = ApplyPartition(scenario);
        var grid = new Study(adapted, axes.Add(ChooseDesigns(scenario)), settings.Replications);
        return new SweepStudy(scenario, grid, RepeatInPublicNetwork(grid));
    }

    /// <summary>Warns of the keys that ask for more than the axes.</summary>
    public static ScenarioDiagnostic[] ListWarnings(ResolvedScenario scenario)
    {
        bool IsAsked(string key) =>
            scenario.IsSet(key) && !scenario.HasDefault(key) && scenario[key].Origin.Source != QuickLimits.Option;

        // The probe still runs, but only --metric shows what it finds.
        string[] probe = scenario.Settings.Sweep.Metrics.IsEmpty ? ["privacy.probe"] : [];
        var isWhatIfTried = scenario.Settings.Compare.WhatIf.All(change => change.Name == PublicNetwork.Name);
        string[] whatIf = isWhatIfTried ? [] : [PublicNetwork.WhatIfKey];
        string[] keys = [.. whatIf.Concat(ReplacedKeys).Concat(probe).Where(IsAsked)];
        if (keys.Length == 0)
        {
            return [];
        }

        // Even a single load is a list, because the load of 0 is added.
        var hasLoad = Axis.FromSweep(scenario, Key).Any(axis => axis.Sets(Flag.Transactions));
        var problem = $"only the listed deployments are compared, so the answer leaves out {string.Join(", ", keys)}; "
            + "for those, give one value" + (hasLoad ? $" and leave out {Flag.Transactions.Option}" : "");
        return [new(Severity.Warning, scenario[Key].Origin, Key: "", problem)];
    }

    /// <summary>Repeats the first and the last deployment, whose delays the verdict quotes; null for none.</summary>
    private static Study? RepeatInPublicNetwork(Study grid)
    {
        if (PublicNetwork.Repeat(grid) is not { } repeated)
        {
            return null;
        }

        var points = (grid with { Replications = 1 }).PlanRuns();
        var swept = new SweptGrid(points, grid.Axes.Select(axis => axis.Key), Legend.OfSchemes);
        return (repeated with { IsNeeded = swept.IsAtEnd }).SkipNeedlessTraining([Metrics.Delay]);
    }

    private static Axis ChooseDesigns(ResolvedScenario scenario)
    {
        var key = scenario.Trains ? "compare.accuracy-schemes" : "compare.delay-schemes";
        var isPlain = scenario.Settings.Compare.HasDesigns && !scenario.IsSet(key);
        return Axis.FromDesigns(scenario, isPlain ? CompareSettings.DesignsKey : key);
    }
}
