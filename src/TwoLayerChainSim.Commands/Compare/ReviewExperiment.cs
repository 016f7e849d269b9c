using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Compare.Answer;
using TwoLayerChainSim.Commands.Compare.Assumptions;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Compare;

/// <summary>The command <c>compare --assumptions</c>: the alternative settings that change the winner.</summary>
/// <remarks>
/// With <c>--part</c>, each machine measures the baseline and then searches its share of the alternatives and worlds.
/// The command <c>collect</c> repeats the whole search, and finds every run in the merged journals.
/// </remarks>
/// <exception cref="InputException">The scenario does not rank at least two designs.</exception>
internal sealed class ReviewExperiment(ResolvedScenario scenario) : Experiment(ComparisonTerms.DeriveKeys(scenario))
{
    private ImmutableArray<RankingQuestion> _questions = RankingQuestion.Create(ComparisonTerms.DeriveKeys(scenario));

    private ImmutableArray<AssumptionReview> _reviews = [];

    /// <summary>The search among worlds; null if the scenario has no question on delay.</summary>
    private WorldSearch? _worlds;

    public override IReadOnlyList<PlannedRun> Runs => [.. _questions.SelectMany(question => question.BaselineRuns)];

    public override bool IsSearch => true;

    public override ResultTable DryRunTable =>
        ListWork([.. _questions.SelectMany(question => question.PlanScreening())], titlePrefix: string.Empty);

    public override Preparation Prepare(StudyRunner runner)
    {
        // The alternatives to the size of the model depend on what a training program reports.
        _questions = RankingQuestion.Create(runner.Introduce(Scenario));
        return base.Prepare(runner);
    }

    public override (string Yaml, string RunIdPrefix) Identify(ResolvedScenario recorded) =>
        (StudyFacts.FormatConfig(recorded, "# Run with compare --assumptions\n"), recorded.Configuration);

    public override bool Run(StudyRunner runner, Preparation prepared)
    {
        _reviews = [.. _questions.Select(question => Search(question, runner))];
        if (_reviews.FirstOrDefault(review => review.Question.IsDelay) is { Baseline.Ranking: not null } delays)
        {
            _worlds = new WorldSearch(delays.Question);
            _worlds.Run(SelectShare(_worlds.Worlds, runner.Part), new ProbeSet(delays.Question, runner).Measure);
        }

        return true;
    }

    public override StudyAnalysis Analyse(StudyResults results) =>
        new((_, _) => BuildContent())
        {
            BuildTables = content => content.Tables,
        };

    private static IEnumerable<T> SelectShare<T>(IEnumerable<T> items, StudyPart part) =>
        items.Where((_, index) => index % part.Count == part.Number - 1);

    private ReportContent BuildContent()
    {
        var content = new AssumptionAnswer(_reviews, Legend).Build();
        return _worlds is null ? content : new WorldAnswer(_worlds, Legend).AddTo(content);
    }

    private static AssumptionReview Search(RankingQuestion question, StudyRunner runner)
    {
        var alternatives = SelectShare(question.ListAlternatives(), runner.Part);
        MeasureProbes measure = new ProbeSet(question, runner).Measure;
        return CrossoverSearch.AddCrossovers(AssumptionSearch.Run(question, [.. alternatives], measure), measure);
    }
}
