using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments;

/// <summary>The command <c>stress</c> for a plain scenario: the limits of each design, beside the trials.</summary>
internal sealed class LimitExperiment : Experiment
{
    private readonly ResolvedScenario _published;
    private LimitPlan _plan;
    private IReadOnlyList<PlannedRun> _trials;

    public LimitExperiment(ResolvedScenario scenario)
        : base(StressDefence.Apply(scenario))
    {
        _published = scenario;
        (_plan, _trials) = Plan(introduce: design => design);
    }

    public override string Topic => "A stress test";

    public override bool IsSearch => true;

    public override bool ReportsFailures => true;

    public override IReadOnlyList<PlannedRun> Runs =>
    [
        .. _trials, .. _plan.Baselines,
        .. _plan.Questions.SelectMany(question => question.Series).SelectMany(one => one.Steps, (_, step) => step.Run),
    ];

    /// <remarks>The search skips about as many runs as it repeats.</remarks>
    public override ResultTable DryRunTable => ListWork(Runs, titlePrefix: "Roughly ");

    public override Preparation Prepare(StudyRunner runner)
    {
        if (!_plan.IsModelSmall && Scenario.Trains)
        {
            // Only a started program tells whether it has more than rules.
            (_plan, _trials) = Plan(runner.Introduce);
        }

        return base.Prepare(runner);
    }

    public override bool Run(StudyRunner runner, Preparation prepared)
    {
        var (search, part) = (new LimitSearch(Scenario.Settings.Stress, runner.Folder.Find), runner.Part);
        LimitQuestion[] own = [.. _plan.Questions.GroupBy(question => question.Design)
            .Where((_, index) => index % part.Count == part.Number - 1).SelectMany(design => design)];
        var timed =
            from run in _plan.Baselines
            where !run.Trains && own.Any(question => LimitPlan.Prefix + question.Design == run.Key.Scheme)
            from replication in Enumerable.Range(0, Scenario.Settings.Replications)
            select run.WithReplication(replication);
        PlannedRun[] fixedRuns = [.. part.Count == 1 ? _trials : part.SelectRuns(_trials), .. timed];
        var expected = Runs.Sum(run => run.Work) / part.Count;
        runner.RunSearch(Scenario, isStored: null, planRound: done => new(
            [.. fixedRuns, .. own.SelectMany(question => search.Evaluate(question).Next)],
            Math.Max(0, expected - done)));
        return true;
    }

    public override StudyAnalysis Analyse(StudyResults results)
    {
        var stress = Scenario.Settings.Stress;
        var baselines = results.Runs.IntersectBy(_plan.Baselines.Select(run => run.Key), run => run.Key).ToArray();
        ImmutableArray<ObservedPoint> Observe(bool trains) =>
            results.Observe(baselines.Where(run => run.Trains == trains), Legend);
        double? Measure(string design, Metric metric) => baselines
            .Where(run => run.Key.Scheme == LimitPlan.Prefix + design && run.Trains == (metric == Metrics.Accuracy))
            .SelectMany(run => results.Results.Where(result => result.Run.Point == run.Key.Point))
            .Average(result => Measurement.GetFinal(result.Measurements, metric));

        return new StudyAnalysis((_, summary) =>
        {
            var limits = new LimitAnswer(_plan, new(stress, results.Folder.Find), stress, Legend, Measure).Build();
            var searched = baselines.Select(run => run.Key.Scheme).ToHashSet();
            var trials = StressAnswer.BuildReport(
                [.. summary.Where(row => !searched.Contains(row.Scheme))], Legend, Scenario.Settings);
            var (trained, timed) = (Observe(trains: true), Observe(trains: false));
            var training = trained is [var first, ..]
                ? $"Attacked: {(_plan.IsModelSmall ? "the suite's small" : "your")} model, for "
                    + $"{Phrases.Count([first.Settings.Episodes], "episode")} on {SetupText.DescribeData(first)}."
                : string.Empty;
            var hardened = _plan.Questions.Any(one => one.Design.EndsWith("-hardened", StringComparison.Ordinal))
                && Scenario.Settings.Compare.Variants.IsEmpty ? BuiltInVariants.HardenedText : string.Empty;
            var setup = StudyFinding.From(
                StudyAnswer.SetupId, Importance.Setup, hardened, training, SetupText.Describe(timed, "Delays"));
            var note = ReportContent.FromDetails(
                "stress", "The further figures try one attack and single committees, under compare.defence.");
            return ReportContent.Join(limits.About(trained.IsEmpty ? timed : trained).With(setup), note, trials);
        })
        {
            CoversBackdoors = true,
            IsDescribed = baselines.Contains,
        };
    }

    private (LimitPlan, IReadOnlyList<PlannedRun>) Plan(Func<ResolvedScenario, ResolvedScenario> introduce)
    {
        var plan = new LimitPlan(_published, introduce);
        var trials = new StressPlan(Scenario).Runs;
        return (plan, plan.IsModelSmall ? [.. SmallModel.Apply(trials, introduce)] : trials);
    }
}
