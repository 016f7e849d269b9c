using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Experiments.Studies.Assumptions;
using TwoLayerChainSim.Experiments.Studies.Programs;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments;

/// <summary>
/// Builds the conclusion of a study, which is its direct answer to the user's question. Returns null if the results
/// allow none.
/// </summary>
/// <param name="table">The rows of metrics.csv.</param>
/// <param name="figures">The figures of the report.</param>
/// <param name="blockchains">The ids of the schemes or variants whose runs kept a ledger.</param>
internal delegate Conclusion? ConclusionBuilder(
    MetricTable table, IReadOnlyList<Figure> figures, IReadOnlySet<string> blockchains);

/// <summary>
/// A study whose runs are all known in advance, together with the way its results are reported. Each command creates
/// one with its own factory method; <see cref="ExperimentRunner"/> runs it.
/// </summary>
/// <remarks>A point is one scheme with one combination of swept values. An axis is a key and its values.</remarks>
internal sealed record Experiment
{
    private Experiment(ResolvedScenario scenario, IReadOnlyList<PlannedRun> runs)
    {
        Scenario = scenario;
        Runs = runs;
    }

    public ResolvedScenario Scenario { get; private init; }

    internal IReadOnlyList<PlannedRun> Runs { get; private init; }

    /// <summary>The keys that the axes vary. Their values are called swept values.</summary>
    internal IReadOnlyList<string> SweptKeys =>
        [.. Runs.SelectMany(run => run.Key.Swept).Select(swept => swept.Key).Distinct()];

    /// <summary>
    /// The rankings that <c>compare --assumptions</c> tests against alternative settings; empty for any other study.
    /// </summary>
    internal ImmutableArray<RankingQuestion> Questions { get; private init; } = [];

    /// <summary>The runs that a dry run lists.</summary>
    /// <remarks>
    /// For <c>compare --assumptions</c>, these are the screening runs. They simulate the unchanged scenario (the
    /// baseline) and one replication of each alternative setting. If an alternative seems to change the ranking,
    /// further runs are planned later to confirm that.
    /// </remarks>
    private IReadOnlyList<PlannedRun> KnownRuns =>
        Questions.IsEmpty ? Runs : [.. Questions.SelectMany(question => question.PlanScreening())];

    /// <summary>
    /// The table of a dry run, with one row for each point. A run's <c>Work</c> is its estimated time on one core, in
    /// seconds.
    /// </summary>
    internal ResultTable Plan => ResultTable.Of(
        "runs",
        (Suite is null ? string.Empty : "At most ") + FormattableString.Invariant(
            $"{KnownRuns.Count} runs, about {KnownRuns.Sum(run => run.Work):0} s on one core"),
        [
            new("scheme", runs => runs.First().Key.Scheme),
            .. SweptKeys.Select(
                key => new Column<IEnumerable<PlannedRun>>(key, runs => runs.First().Key.GetSweptValue(key))),
            new("runs", runs => runs.Count()),
            new("core_seconds", runs => runs.Sum(run => run.Work)),
        ],
        KnownRuns.GroupBy(run => (run.Key.Scheme, string.Join(", ", run.Key.Swept))));

    /// <summary>The function that builds the figures and the answer.</summary>
    internal ContentBuilder BuildContent { get; private init; } = ComparisonReport.BuildPlain;

    /// <summary>The function that builds the conclusion; null if <see cref="BuildContent"/> supplies it.</summary>
    internal ConclusionBuilder? Conclude { get; private init; }

    /// <summary>A collector of the means that <see cref="BuildTables"/> needs; null if it needs none.</summary>
    internal RunMeans? Means { get; private init; }

    /// <summary>The function that builds the terminal's tables. By default it adds the figures' tables.</summary>
    internal Func<ReportContent, LedgerVerdicts, OutcomeTables> BuildTables { get; private init; } =
        (content, _) => content.Tables.With(OutcomeTables.FromFigures(content.Figures));

    /// <summary>Comment lines for config.yaml that record command-line input on which the results depend.</summary>
    internal string ConfigComments { get; private init; } = string.Empty;

    /// <summary>
    /// True if it is an error when the safety or liveness of a ledger is not as expected; false for a study that
    /// explores where ledgers fail.
    /// </summary>
    internal bool ExpectsVerdicts { get; private init; } = true;

    /// <summary>True if the report has a player, which shows an episode as an animation.</summary>
    internal bool HasPlayer { get; private init; }

    /// <summary>
    /// The function that draws the delay figures, in which <see cref="DelayAnalysis"/> looks for the largest gap
    /// between two schemes; null to skip that analysis.
    /// </summary>
    internal Func<IReadOnlyList<SummaryRow>, IReadOnlyList<Figure>>? DrawDelays { get; private init; }

    /// <summary>The display names of the compared schemes or variants.</summary>
    internal Legend Legend { get; private init; } = Legend.OfSchemes;

    /// <summary>
    /// The standard set of attacks of <c>stress</c>; null for any other study. Its search for the share of attackers
    /// that breaks a scheme executes only some of <see cref="Runs"/>.
    /// </summary>
    internal SuitePlan? Suite { get; private init; }

    /// <summary>Creates the study of <c>compare</c>: accuracy and delay of several schemes or incentives.</summary>
    public static Experiment CreateComparison(ResolvedScenario scenario)
    {
        var compare = scenario.Settings.Compare;

        // The key compare.edge can name a second environment, with measured values, beside feng2022. HasEdge is true if
        // it does. MoveToEdge returns the scenario in that environment.
        var secondEnvironment = compare.HasEdge ? Comparison.MoveToEdge(scenario)["environment"].Value.Text : null;
        var runs = Comparison.PlanRuns(scenario);
        var report = new ComparisonReport(compare, secondEnvironment, runs);
        return new Experiment(scenario, runs)
        {
            Conclude = (table, figures, blockchains) =>
                new ComparisonConclusion(table, runs, blockchains, CreateLegend(scenario)).Build(figures),
            BuildContent = report.Build,
            DrawDelays = report.DrawDelays,
            HasPlayer = true,
            Legend = CreateLegend(scenario),
        };
    }

    /// <summary>Creates the study of <c>compare --assumptions</c>. Its runs are only those of the baseline.</summary>
    /// <exception cref="InputException">The scenario does not rank at least two designs.</exception>
    public static Experiment CreateReview(ResolvedScenario scenario)
    {
        var questions = RankingQuestion.Create(scenario);
        var baselines = questions.SelectMany(question => question.BaselineRuns);
        return new Experiment(scenario, [.. baselines]) { Questions = questions, Legend = CreateLegend(scenario) };
    }

    /// <summary>Creates the study of <c>run</c>: the replications of one scheme, episode by episode.</summary>
    public static Experiment CreateSingleScheme(ResolvedScenario scenario)
    {
        // Collect the means for the terminal's tables. The "Shown" lists are the columns of the table of episodes.
        // SetUp and LoadMetrics fill the tables "setup" and "load".
        var schemeMetrics = SchemeCatalog.Find(scenario.Settings.Scheme).Metrics?.Shown ?? [];
        var means = new RunMeans(
            [.. Metrics.Shown, .. Metrics.ShownOfIncentives, .. schemeMetrics, .. Metrics.SetUp, .. LoadMetrics.All]);
        return new Experiment(scenario, Study.FromScenario(scenario).PlanRuns())
        {
            Conclude = (table, _, _) => RunConclusion.Build(table, Legend.OfSchemes.Label(scenario.Settings.Scheme)),
            Means = means,
            HasPlayer = true,
            BuildTables = (_, ledgers) => BuildSchemeTables(scenario.Settings, means, ledgers),
        };
    }

    /// <summary>
    /// Creates the study of <c>stress</c>: the attack suite, or consensus failures and accuracy as more nodes
    /// misbehave.
    /// </summary>
    public static Experiment CreateStress(ResolvedScenario scenario)
    {
        // Apply the setting compare.defence, by which all compared schemes can get the same quality check.
        var defended = StressDefence.Apply(scenario);
        var legend = CreateLegend(scenario);
        if (scenario.Settings.Stress.Suite != SuiteVersion.None)
        {
            var suite = new SuitePlan(defended);
            return new Experiment(defended, SuitePlan.ListRuns(suite.Series)) { Suite = suite, Legend = legend };
        }

        return new Experiment(defended, new StressPlan(defended).Runs)
        {
            BuildContent = (_, summary) => StressReport.Build(summary, legend, scenario.Settings.World.Attacks),
            Legend = legend,
            ExpectsVerdicts = false,
        };
    }

    /// <summary>Creates the study of <c>sweep</c>: the scenario at every combination of the axes' values.</summary>
    /// <param name="axes">The axes, the horizontal one first. If empty, the scenario's axes are used.</param>
    /// <param name="metric">The name of the metric to draw; null for the scenario's metrics.</param>
    /// <exception cref="InputException">An axis or a metric is invalid.</exception>
    public static Experiment CreateSweep(ResolvedScenario scenario, ImmutableArray<Axis> axes, string? metric)
    {
        var study = new SweepStudy(scenario, axes, metric);
        var legend = CreateLegend(scenario);
        string[] keys = [.. study.Axes.Select(axis => axis.Key)];
        return new Experiment(study.Scenario, study.Runs)
        {
            ConfigComments = study.ConfigComments,
            BuildContent = (table, _) =>
                new SweepReport(table, keys, study.Runs.Select(run => run.Key), legend).Build(study.DrawnMetrics),
            Legend = legend,
            ExpectsVerdicts = false,
        };
    }

    /// <summary>Creates the study of <c>map</c>: the best scheme at each combination of two keys' values.</summary>
    /// <exception cref="InputException">An axis is missing or invalid.</exception>
    public static Experiment CreateMap(ResolvedScenario scenario)
    {
        scenario = DependentDefaults.RestoreInOldConfig(scenario);
        var study = new MapStudy(scenario);
        return new Experiment(scenario, study.Runs)
        {
            BuildContent = (table, _) => new MapReport(table, study, scenario.Settings.Map.By).Content,
            Legend = CreateLegend(scenario),
            ExpectsVerdicts = false,
        };
    }

    /// <summary>
    /// Returns a copy whose scenarios include the facts that the user's training programs report about their models.
    /// </summary>
    /// <exception cref="InputException">A program does not answer.</exception>
    internal Experiment WithProgramInfo(LearningPrograms programs) => this with
    {
        Scenario = programs.Introduce(Scenario),
        Runs = programs.Introduce(Runs),
    };

    /// <summary>
    /// Returns a copy with another base scenario. The hash of that scenario's settings (<c>Configuration</c>) becomes
    /// the prefix of the run ids.
    /// </summary>
    internal Experiment WithScenario(ResolvedScenario scenario) => this with
    {
        Scenario = scenario,
        Runs = [.. Runs.Select(run => run with { Key = run.Key with { Configuration = scenario.Configuration } })],
    };

    private static Legend CreateLegend(ResolvedScenario scenario) => new(scenario.Settings.Compare.Variants);

    private static OutcomeTables BuildSchemeTables(ScenarioSettings settings, RunMeans means, LedgerVerdicts ledgers)
    {
        var tables =
            OutcomeTables.BuildEpisodeTables(settings.Scheme, means, hasIncentive: settings.Incentive != "none");

        // Each table has two versions: "exact" for JSON and CSV, and "digest", a summary for the terminal (not a hash).
        if (settings.Replications == 1)
        {
            // The exact version lists all ledgers. The terminal lists only those with problems.
            tables = tables.Append(exact: ledgers.Table, digest: ledgers.Failed);
        }

        var setUp = OutcomeTables.BuildRunTable("setup", "Once, before the first episode", Metrics.SetUp, means);
        var load =
            OutcomeTables.BuildRunTable("load", "MEC nodes that tasks share, after a warm-up", LoadMetrics.All, means);
        return tables
            .Append(exact: setUp, digest: setUp)
            .Append(exact: load, digest: OutcomeTables.WithBottleneck(load, means));
    }
}
