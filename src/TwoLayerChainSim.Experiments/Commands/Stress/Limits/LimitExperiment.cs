using TwoLayerChainSim.Experiments.Commands.Stress.Answer;
using TwoLayerChainSim.Experiments.Commands.Stress.Trials;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Experiments.Commands.Stress.Limits;

/// <summary>The command <c>stress</c> for a plain scenario: the limits of each design, beside the trials.</summary>
internal sealed class LimitExperiment : Experiment
{
    private static readonly string[] TrialKeys =
    [
        "stress.trials", TrialPoint.MisbehavioursKey, StressPlan.ByzantineMecNodes, StressPlan.MaliciousDevices,
        StressPlan.Targets, StressPlan.Taken,
    ];

    private readonly ResolvedScenario _withOwnDefences;
    private LimitPlan _plan;
    private IReadOnlyList<PlannedRun> _trials;

    /// <summary>True while the verdict is known, but runs that only the files use are missing.</summary>
    private bool _lacksFurtherRuns;

    public LimitExperiment(ResolvedScenario scenario)
        : base(StressDefence.Apply(scenario))
    {
        _withOwnDefences = scenario;
        (_plan, _trials) = Plan(introduce: design => design);
    }

    public override string Topic => "A stress test";

    public override bool IsSearch => true;

    public override bool ReportsFailures => true;

    public override IReadOnlyList<PlannedRun> Runs =>
        [.. _trials, .. _plan.Baselines, .. _plan.Questions.Select(one => one.Plan(one.FirstTrial))];

    public override ResultTable DryRunTable => ListWork(Runs, titlePrefix: "Roughly ", CountTypicalRuns, GetWorkFactor);

    /// <remarks>The column <c>scheme</c> also has the committees of the trials and the searches for limits.</remarks>
    public override IReadOnlyDictionary<string, string> DryRunWords => Runs.Select(run => run.Key.Scheme).Distinct()
        .Select(id => (id, SchemeStyle.Display(NameWork(id)))).Append((Swept.Scheme, "Runs of")).ToDictionary();

    public override Preparation Prepare(StudyRunner runner)
    {
        if (!_plan.IsModelSmall && Scenario.Trains)
        {
            // Only a started program tells whether it has a model, a rule or an attack.
            (_plan, _trials) = Plan(runner.Introduce);
        }

        return base.Prepare(runner);
    }

    /// <summary>The search derives further scenarios, whose attackers can move defaults.</summary>
    public override (string Yaml, string RunIdPrefix) Identify(ResolvedScenario recorded, Preparation prepared) =>
        (StudyFacts.FormatConfig(recorded, comments: string.Empty, runs: null), recorded.Configuration);

    public override bool Run(StudyRunner runner, Preparation prepared)
    {
        var part = runner.Part;
        var own = _plan.Questions.GroupBy(question => _plan.GetLeadingDesign(question.Design))
            .Where((_, index) => index % part.Count == part.Number - 1).SelectMany(design => design).ToArray();
        var searches = own.SelectMany(question => question.Parts)
            .ToLookup(one => one.IsAside, one => new LimitSearch(one, runner.Folder.Find));
        var baselines = (
            from question in own.DistinctBy(one => one.Design)
            from run in _plan.ListBaselines(question.Design)
            let replications = run.ReportsScores || run.IsAside ? question.Replications : Scenario.Settings.Replications
            from replication in Enumerable.Range(0, replications)
            select run.WithReplication(replication)).ToLookup(run => run.IsAside);

        // A design that takes a mean falls after a few runs, and so can be shown early.
        IEnumerable<PlannedRun>[] deciding =
        [
            baselines[false],
            searches[false].Where(search => search.Question.TakesMean).SelectMany(search => search.PlanRound()),
            searches[false].SelectMany(search => search.PlanRound()),
        ];
        IEnumerable<PlannedRun>[] further =
        [
            baselines[true],
            searches[true].SelectMany(search => search.PlanRound()),
            searches.SelectMany(group => group).SelectMany(search => search.PlanChart()),
            part.Count == 1 ? _trials : part.SelectRuns(_trials),
        ];
        ImmutableArray<PlannedRun> PlanRound(IEnumerable<PlannedRun>[] stages) =>
            stages.Select(stage => stage.Where(run => !runner.Folder.Holds(run.Key)).ToImmutableArray())
                .FirstOrDefault(missing => !missing.IsEmpty, []);

        var early = Show is null || part.Count > 1
            ? null
            : new EarlyLimits(_plan, runner.Folder, prepared.Runs, Legend, Show);
        var expected = Runs.Sum(run => CountTypicalRuns(run) * GetWorkFactor(run) * run.Work) / part.Count;
        try
        {
            runner.RunSearch(Scenario, isStored: null, planRound: done =>
            {
                var runs = PlanRound(deciding);
                if (runs.IsEmpty)
                {
                    runs = PlanRound(further);
                    _lacksFurtherRuns = !runs.IsEmpty;
                }

                if (_lacksFurtherRuns)
                {
                    early?.ShowVerdictOnce();
                }
                else if (!runs.IsEmpty)
                {
                    early?.ShowEndedDesigns(searches[false]);
                }

                return new(runs, Math.Max(0, expected - done - runs.Sum(run => run.Work)));
            });
            return true;
        }
        catch (OperationCanceledException) when (_lacksFurtherRuns && runner.Cancellation.IsCancellationRequested)
        {
            return false;
        }
    }

    public override StudyAnalysis Analyse(StudyResults results)
    {
        var decision = new LimitDecision(_plan, results.Folder, results.Statuses, hasAsideRows: !_lacksFurtherRuns);
        foreach (var limit in decision.Breaks.Concat(decision.OwnBreaks))
        {
            AttackScenario.Write(results.Folder, limit);
        }

        var shown = _plan.Baselines.Where(run => !run.IsAside).Select(run => run.Key);
        var baselines = results.Runs.IntersectBy(shown, run => run.Key).ToArray();
        return new StudyAnalysis((_, summary) =>
        {
            var limits = new LimitAnswer(decision, Legend).Build(
                trained: results.Observe(baselines.Where(run => run.ReportsScores), Legend),
                timed: results.Observe(baselines.Where(run => !run.ReportsScores), Legend));
            var content = ReportContent.Join(limits, new LimitFigures(decision, Legend).Build(results.Folder));
            if (_trials.Count == 0 || _lacksFurtherRuns)
            {
                return content;
            }

            var searched = _plan.Baselines.Select(run => run.Key.Scheme).ToHashSet();
            var trials = StressAnswer.BuildReport(
                [.. summary.Where(row => !searched.Contains(row.Scheme))], _trials, Legend, Scenario.Settings);
            var note = ReportContent.FromDetails(
                "stress", "The further figures try one attack and single committees, under compare.defence.");
            return ReportContent.Join(content, note, trials);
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

    private (LimitPlan, IReadOnlyList<PlannedRun>) Plan(Func<ResolvedScenario, ResolvedScenario> introduce)
    {
        var plan = new LimitPlan(_withOwnDefences, introduce);

        // The answer does not use the trials. Scripts expect their rows, but none is older than a program's attack.
        var hasProgramAttack =
            plan.Questions.Any(one => one.System.Settings.World.Learning.ProgramFacts is { Attacks: true });
        if (hasProgramAttack && !TrialKeys.Any(Scenario.IsChosen))
        {
            return (plan, []);
        }

        var trials = new StressPlan(Scenario).Runs.Where(run => run.Key.Replication < plan.AsideReplications);
        return (plan, [.. plan.IsModelSmall ? SmallModel.Apply(trials, introduce) : trials]);
    }

    private string NameWork(string id) => id switch
    {
        TrialCommittees.Shard => "Votes in one shard",
        TrialCommittees.Gmuc => "Votes among all sites",
        TrialCommittees.Episode => "Votes of a whole episode",
        _ when DesignNames.RemoveLimitPrefix(id) != id => $"{Legend.Label(id)}: search for limits",
        _ => Legend.Label(id),
    };
}
