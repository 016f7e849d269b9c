using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Experiments;

/// <summary>The display of a running <c>stress</c>: each design as its searches end, and then the verdict.</summary>
/// <param name="show">Shows sentences and an optional table; null if nobody watches.</param>
internal sealed class EarlyLimits(
    LimitPlan plan, ResultFolder folder, IReadOnlyList<PlannedRun> runs, Legend legend,
    Action<IEnumerable<string>, ResultTable?>? show)
{
    private readonly HashSet<string> _shownDesigns = [];

    private Vocabulary Vocabulary => field ??=
        Vocabulary.Choose([.. runs.DistinctBy(run => run.Scenario).Select(run => run.Scenario.Settings)]);

    /// <summary>Returns the runs of the next round each time that it is enumerated.</summary>
    /// <remarks>The designs that take a mean come first, because they fall after a few runs.</remarks>
    public IEnumerable<PlannedRun> Watch(LimitSearch[] searches)
    {
        PlannedRun[] round = [.. searches.Where(search => search.TakesMean).SelectMany(search => search.PlanRound())];
        if (round.Length == 0)
        {
            round = [.. searches.SelectMany(search => search.PlanRound())];
        }

        if (show is not null && round.Length > 0)
        {
            ShowEndedDesigns(searches);
        }

        foreach (var run in round)
        {
            yield return run;
        }
    }

    /// <param name="hasFurtherRuns">False if the final answer follows at once.</param>
    public void ShowVerdict(bool hasFurtherRuns)
    {
        if (show is null || !hasFurtherRuns)
        {
            return;
        }

        var decision = Decide();
        var answer = new LimitAnswer(decision, legend).BuildVerdict().Reword(Vocabulary);
        show([answer.Verdict, StagedStudy.Continuation], answer.Table);
    }

    private void ShowEndedDesigns(LimitSearch[] searches)
    {
        var ended = searches.GroupBy(search => search.Design)
            .Where(design => design.All(search => search.HasEnded) && _shownDesigns.Add(design.Key))
            .Select(design => design.Key).ToHashSet();
        if (ended.Count > 0)
        {
            var decision = Decide();
            var answer = new LimitAnswer(decision, legend);
            var designs = decision.Designs.Eligible.Where(design => ended.Contains(design.Id));
            show!(designs.Select(answer.DescribeLimits).Where(text => text.Length > 0).Select(Vocabulary.Reword), null);
        }
    }

    private LimitDecision Decide() => new(plan, folder, new PointStatuses(runs, folder.Results()), hasAsideRows: false);
}
