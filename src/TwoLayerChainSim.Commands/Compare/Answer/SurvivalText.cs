using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Compare.Decisions;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The sentences on the accuracy that the designs of a trade-off keep under one attack.</summary>
/// <param name="price">The robust blockchains and their server; null if the trade-off has none.</param>
internal sealed class SurvivalText(StudyResult attacked, Legend legend, ChainPrice? price)
{
    private enum Fate
    {
        Withstands,
        Falls,

        /// <summary>It fails in a way that its accuracy does not show, as with a backdoor.</summary>
        Fails,

        IsRuined,
    }

    public string Describe(string[] designs, Func<string, bool> withstands)
    {
        var groups = designs.GroupBy(id => withstands(id) ? Fate.Withstands : JudgeLoss(id))
            .OrderBy(group => group.Key).ToList();
        return string.Join(' ', groups.Select(group =>
            $"{Name([.. group], designs.Length, isRest: group == groups[^1])} {DescribeFate(group)}."));
    }

    private double Measure(string design) => attacked.Points[0].FindMean(design, attacked.Metric) ?? 0;

    private DesignStatus GetStatus(string design) => attacked.Points[0].Find(design, Metrics.Delay)!.Status;

    private Fate JudgeLoss(string design)
    {
        if (attacked.Table.Score.IsGuessing(Measure(design), attacked.Points[0].Settings.World.Learning.Profile))
        {
            return Fate.IsRuined;
        }

        return GetStatus(design).HasFailed() ? Fate.Fails : Fate.Falls;
    }

    private string Name(string[] group, int total, bool isRest)
    {
        if (group.Length == total)
        {
            return "All designs";
        }

        if (group.Length > 1 && price?.Chains.Select(chain => chain.Id).ToHashSet().SetEquals(group) == true)
        {
            return "The robust blockchains";
        }

        return isRest && group.Length > 2 ? "All other designs" : Phrases.Join(group.Select(legend.Label));
    }

    private string DescribeFate(IGrouping<Fate, string> group)
    {
        var range = Phrases.FormatRange(group.Select(Measure), "0.00");
        var isSingular = group.Count() == 1;
        var score = attacked.Table.Score.WithArticle;
        var statuses = group.Select(id => GetStatus(id).ToWords()).Distinct();
        return group.Key switch
        {
            Fate.Withstands => $"{(isSingular ? "keeps" : "keep")} {score} of {range}",
            Fate.Falls => $"{(isSingular ? "falls" : "fall")} to {score} of {range}",
            Fate.Fails => $"{(isSingular ? "fails" : "fail")} ({Phrases.Join(statuses, "or")})",
            _ => $"{(isSingular ? "is" : "are")} ruined ({range})",
        };
    }
}
