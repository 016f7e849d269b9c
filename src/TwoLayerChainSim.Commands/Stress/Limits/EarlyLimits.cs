using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Stress.Answer;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Stress.Limits;

/// <summary>The display of a running <c>stress</c>: each design as its searches end, and then the verdict.</summary>
/// <param name="show">Shows sentences and an optional table.</param>
internal sealed class EarlyLimits(
    LimitPlan plan, ResultFolder folder, IReadOnlyList<PlannedRun> runs, Legend legend,
    Action<IEnumerable<string>, ResultTable?> show)
{
    private readonly HashSet<string> _shownDesigns = [];
    private bool _hasShownVerdict;

    private Vocabulary Vocabulary => field ??=
        Vocabulary.Choose([.. runs.DistinctBy(run => run.Scenario).Select(run => run.Scenario.Settings)]);

    public void ShowVerdictOnce()
    {
        if (!_hasShownVerdict)
        {
            _hasShownVerdict = true;
            var answer = new LimitAnswer(Decide(), legend).BuildVerdict().Reword(Vocabulary);
            show([answer.Headline, StagedStudy.Continuation], answer.ShownTable);
        }
    }

    public void ShowEndedDesigns(IEnumerable<LimitSearch> searches)
    {
        var ended = searches.GroupBy(search => search.Question.Design)
            .Where(design => design.All(search => search.HasEnded) && _shownDesigns.Add(design.Key))
            .Select(design => design.Key).ToHashSet();
        if (ended.Count > 0)
        {
            var decision = Decide();
            var answer = new LimitAnswer(decision, legend);
            var designs = decision.Designs.Eligible.Where(design => ended.Contains(design.Id));
            show(designs.Select(answer.DescribeLimits).Where(text => text.Length > 0).Select(Vocabulary.Reword), null);
        }
    }

    private LimitDecision Decide() => new(plan, folder, new PointStatuses(runs, folder.Results()));
}
