using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Stress.Answer;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Stress.Limits;

/// <summary>The command <c>stress</c> for a plain scenario: the limits of each design.</summary>
internal sealed class LimitExperiment : Experiment
{
    private LimitPlan _plan;

    public LimitExperiment(ResolvedScenario scenario)
        : this(new LimitPlan(scenario, introduce: design => design))
    {
    }

    private LimitExperiment(LimitPlan plan)
        : base(plan.Scenario) => _plan = plan;

    public override string Topic => "A stress test";

    public override bool IsSearch => true;

    public override bool ReportsFailures => true;

    public override IReadOnlyList<PlannedRun> Runs =>
        [.. _plan.Baselines, .. _plan.Questions.Select(one => one.Plan(one.FirstTrial))];

    public override ResultTable DryRunTable => ListWork(Runs, titlePrefix: "Roughly ", CountTypicalRuns, GetWorkFactor);

    public override IReadOnlyDictionary<string, string> DryRunWords => Runs.Select(run => run.Key.Scheme).Distinct()
        .Select(id => (id, $"{Legend.Label(id)}: search for limits"))
        .Append((Swept.Scheme, "Runs of")).ToDictionary();

    public override Preparation Prepare(StudyRunner runner)
    {
        if (!_plan.IsModelSmall && Scenario.Trains)
        {
            // Only a started program tells whether it has a model, a rule or an attack.
            _plan = new LimitPlan(Scenario, runner.Introduce);
        }

        return base.Prepare(runner);
    }

    public override bool Run(StudyRunner runner, Preparation prepared)
    {
        var part = runner.Part;
        var own = _plan.Questions.GroupBy(question => _plan.GetLeadingDesign(question.Design))
            .Where((_, index) => index % part.Count == part.Number - 1).SelectMany(design => design).ToArray();
        LimitSearch[] searches =
            [.. own.SelectMany(question => question.Parts).Select(one => new LimitSearch(one, runner.Folder.Find))];
        PlannedRun[] baselines =
        [
            .. from question in own.DistinctBy(one => one.Design)
               from run in _plan.ListBaselines(question.Design)
               let replications = run.ReportsScores ? question.Replications : Scenario.Settings.Replications
               from replication in Enumerable.Range(0, replications)
               select run.WithReplication(replication),
        ];

        // A design that takes a mean falls after a few runs, and so can be shown early.
        IEnumerable<PlannedRun>[] deciding =
        [
            baselines,
            searches.Where(search => search.Question.TakesMean).SelectMany(search => search.PlanRound()),
            searches.SelectMany(search => search.PlanRound()),
        ];
        ImmutableArray<PlannedRun> PlanRound(params IEnumerable<PlannedRun>[] stages) =>
            stages.Select(stage => stage.Where(run => !runner.Folder.Holds(run.Key)).ToImmutableArray())
                .FirstOrDefault(missing => !missing.IsEmpty, []);

        var early = Show is null || part.Count > 1
            ? null
            : new EarlyLimits(_plan, runner.Folder, prepared.Runs, Legend, Show);
        var expected = Runs.Sum(run => CountTypicalRuns(run) * GetWorkFactor(run) * run.Work) / part.Count;
        var lacksOnlyChart = false;
        try
        {
            runner.RunSearch(Scenario, isStored: null, planRound: done =>
            {
                var runs = PlanRound(deciding);
                if (runs.IsEmpty)
                {
                    runs = PlanRound(searches.SelectMany(search => search.PlanChart()));
                    lacksOnlyChart = !runs.IsEmpty;
                }

                if (lacksOnlyChart)
                {
                    early?.ShowVerdictOnce();
                }
                else if (!runs.IsEmpty)
                {
                    early?.ShowEndedDesigns(searches);
                }

                return new(runs, Math.Max(0, expected - done - runs.Sum(run => run.Work)));
            });
            return true;
        }
        catch (OperationCanceledException) when (lacksOnlyChart && runner.Cancellation.IsCancellationRequested)
        {
            return false;
        }
    }

    public override StudyAnalysis Analyse(StudyResults results)
    {
        var decision = new LimitDecision(_plan, results.Folder, results.Statuses);
        foreach (var limit in decision.Breaks.Concat(decision.OwnBreaks))
        {
            AttackScenario.Write(results.Folder, limit);
        }

        var baselines = results.Runs.IntersectBy(_plan.Baselines.Select(run => run.Key), run => run.Key).ToArray();
        return new StudyAnalysis((_, _) =>
        {
            var limits = new LimitAnswer(decision, Legend).Build(
                trained: results.Observe(baselines.Where(run => run.ReportsScores), Legend),
                timed: results.Observe(baselines.Where(run => !run.ReportsScores), Legend));
            return ReportContent.Join(limits, new LimitFigures(decision, Legend).Build(results.Folder));
        })
        {
            CoversBackdoors = true,
            IsDescribed = baselines.Contains,
        };
    }

    /// <summary>Returns the question for whose search a run stands; null if it stands only for itself.</summary>
    private LimitQuestion? FindQuestion(PlannedRun run) =>
        _plan.Questions.FirstOrDefault(question => question.GetKey(question.FirstTrial) == run.Key);

    private int CountTypicalRuns(PlannedRun run) =>
        FindQuestion(run) is { } question ? LimitSearch.CountTypicalRuns(question) : 1;

    private double GetWorkFactor(PlannedRun run) => FindQuestion(run) is null ? 1 : LimitSearch.TypicalWorkFactor;
}
