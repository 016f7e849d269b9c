using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Experiments.Studies.Programs;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments;

/// <summary>What a verb asks for: runs, and what is shown of them.</summary>
internal sealed record Experiment
{
    private Experiment(ResolvedScenario scenario, IReadOnlyList<PlannedRun> runs) => (Scenario, Runs) = (scenario, runs);

    public ResolvedScenario Scenario { get; private init; }

    internal IReadOnlyList<PlannedRun> Runs { get; private init; }

    internal IReadOnlyList<string> SweptKeys => [.. Runs.SelectMany(run => run.Key.Swept).Select(swept => swept.Key).Distinct()];

    /// <summary>What would run: a row for each point, with the estimated time on one core.</summary>
    internal ResultTable Plan => ResultTable.Of(
        "runs",
        FormattableString.Invariant($"{Runs.Count} runs, about {Runs.Sum(run => run.Work):0} s on one core"),
        [
            new("scheme", runs => runs.First().Key.Scheme),
            .. SweptKeys.Select(key => new Column<IEnumerable<PlannedRun>>(key, runs => runs.First().Key.ValueOf(key))),
            new("runs", runs => runs.Count()),
            new("core_seconds", runs => runs.Sum(run => run.Work)),
        ],
        Runs.GroupBy(run => (run.Key.Scheme, string.Join(", ", run.Key.Swept))));

    internal Func<MetricTable, IReadOnlyList<SummaryRow>, ReportContent> ContentOf { get; private init; } = ReportContent.OfComparison;

    /// <summary>Means that the tables need beside the report; null for none.</summary>
    internal RunMeans? Means { get; private init; }

    internal Func<ReportContent, LedgerVerdicts, OutcomeTables> TablesOf { get; private init; } =
        (published, _) => published.Tables.With(OutcomeTables.Of(published.Figures));

    /// <summary>Comments of the configuration: what the results follow from beside it.</summary>
    internal string Remark { get; private init; } = string.Empty;

    /// <summary>Whether the scenario says which verdicts are as expected; false where verdicts are what is asked for.</summary>
    internal bool ExpectsVerdicts { get; private init; } = true;

    /// <summary>Whether the report plays an episode.</summary>
    internal bool Plays { get; private init; }

    /// <summary>The figures of which the answer says why the slowest scheme is slow; null for none.</summary>
    internal Func<IReadOnlyList<SummaryRow>, IReadOnlyList<Figure>>? ExplainedDelays { get; private init; }

    /// <summary>The names of what is compared.</summary>
    internal Legend Legend { get; private init; } = Legend.OfSchemes;

    /// <summary>Accuracy against episode and delay against devices per MEC node, or several incentives against each other.</summary>
    public static Experiment OfComparison(ResolvedScenario scenario)
    {
        var compare = scenario.Settings.Compare;
        var report = new ComparisonReport(compare, compare.HasEdge ? Comparison.AtEdge(scenario)["environment"].Value.Text : null);
        return new(scenario, Comparison.Runs(scenario))
        {
            ContentOf = report.Of,
            ExplainedDelays = report.Delays,
            Plays = true,
            Legend = LegendOf(scenario),
        };
    }

    /// <summary>The replications of the scenario's scheme, episode by episode.</summary>
    public static Experiment OfScheme(ResolvedScenario scenario)
    {
        var own = SchemeCatalog.Find(scenario.Settings.Scheme).Metrics?.Shown ?? [];
        var means = new RunMeans([.. Metrics.Shown, .. Metrics.ShownOfIncentives, .. own, .. Metrics.SetUp, .. LoadMetrics.All]);
        return new(scenario, Study.OfScheme(scenario).Runs())
        {
            Means = means,
            Plays = true,
            TablesOf = (_, ledgers) =>
            {
                // Of many ledgers only what is wrong is of interest.
                var episodes = OutcomeTables.OfEpisodes(scenario.Settings.Scheme, means, scenario.Settings.Incentive != "none");
                var setUp = OutcomeTables.OfRuns("setup", "Once, before the first episode", Metrics.SetUp, means);
                var load = OutcomeTables.OfRuns("load", "MEC nodes that tasks share, after a warm-up", LoadMetrics.All, means);
                return (scenario.Settings.Replications == 1 ? episodes.And(ledgers.Table, ledgers.Failed) : episodes)
                    .And(setUp, setUp).And(load, OutcomeTables.WithBottleneck(load, means));
            },
        };
    }

    /// <summary>Failure of consensus and accuracy against the number of those who misbehave.</summary>
    public static Experiment OfStress(ResolvedScenario scenario) => new(scenario, new StressPlan(scenario).Runs)
    {
        ContentOf = (_, summary) => ReportContent.OfStress(summary, LegendOf(scenario)),
        Legend = LegendOf(scenario),
        ExpectsVerdicts = false,
    };

    /// <summary>The scenario's scheme at every combination of the values of some keys; verdicts are data here.</summary>
    /// <param name="axes">The keys with their values, that of the horizontal axis first; without any those of the scenario.</param>
    /// <param name="metric">Name of what is drawn; null for what the scenario says.</param>
    /// <exception cref="InputException">An axis cannot be used.</exception>
    public static Experiment OfSweep(ResolvedScenario scenario, ImmutableArray<Axis> axes, string? metric)
    {
        var asked = scenario.Settings.Sweep;
        axes = axes.IsEmpty ? Axis.OfSweep(scenario) : [.. axes.Select(axis => axis.RequireVariable())];
        if (Axis.OfVariants(scenario) is { } variants)
        {
            axes = axes.FirstOrDefault(axis => axis.Keys.Contains(Swept.Scheme)) is { } schemes
                ? throw new InputException($"{schemes.Source}: scheme: the variants are the curves; remove this axis, "
                    + $"or the variants by --set \"{Variant.Key}={{}}\"")
                : axes.Add(variants);
        }

        if (axes.IsEmpty)
        {
            throw new InputException($"sweep.axes: nothing varies; write --axis key=a,b,c");
        }

        var known = MetricCatalog.OfEpisodes.Select(metric => metric.Name).ToArray();
        if (asked.Metrics.FirstOrDefault(name => !known.Contains(MetricCatalog.NameOf(name))) is { } unknown)
        {
            throw new InputException($"{scenario["sweep.metrics"].Origin}: sweep.metrics: found '{unknown}'; allowed: "
                + string.Join(", ", known));
        }

        ImmutableArray<Metric> drawn = (metric is null ? asked.Metrics : [metric]) is { IsEmpty: false } names
            ? [.. names.Select(MetricCatalog.Find)]
            : [Metrics.Delay, Metrics.Accuracy];
        var values = axes.Select(axis => axis.Values.Select(value => Path.IsPathRooted(value) ? Path.GetFileName(value) : value));
        var comments = axes.Zip(values, (axis, ofAxis) => $"# Swept {axis.Key}: {string.Join(", ", ofAxis).ReplaceLineEndings(" ")}\n");
        var runs = new Study(scenario, axes, scenario.Settings.Replications).Runs();
        return new(scenario, runs)
        {
            Remark = string.Concat(comments) + (metric is null ? string.Empty : $"# Drawn: {metric}\n"),
            ContentOf = (table, _) =>
                new SweepReport(table, [.. axes.Select(axis => axis.Key)], runs.Select(run => run.Key), LegendOf(scenario)).Of(drawn),
            Legend = LegendOf(scenario),
            ExpectsVerdicts = false,
        };
    }

    /// <summary>Which of several is best where, over the values of two keys; verdicts are data here.</summary>
    /// <exception cref="InputException">An axis is missing or cannot be used.</exception>
    public static Experiment OfMap(ResolvedScenario scenario)
    {
        var study = new MapStudy(scenario);
        return new(scenario, study.Runs)
        {
            ContentOf = (table, _) => new MapReport(table, study, scenario.Settings.Map.By).Content,
            Legend = LegendOf(scenario),
            ExpectsVerdicts = false,
        };
    }

    /// <summary>The same runs after the programs that train in them were asked about their models.</summary>
    /// <exception cref="InputException">One of them does not answer.</exception>
    internal Experiment Knowing(LearningPrograms programs) => this with
    {
        Scenario = programs.Introduce(Scenario),
        Runs = programs.Introduce(Runs),
    };

    /// <summary>The same runs under the ids of a configuration.</summary>
    internal Experiment In(ResolvedScenario scenario) => this with
    {
        Scenario = scenario,
        Runs = [.. Runs.Select(run => run with { Key = run.Key with { Configuration = scenario.Configuration } })],
    };

    private static Legend LegendOf(ResolvedScenario scenario) => new(scenario.Settings.Compare.Variants);
}
