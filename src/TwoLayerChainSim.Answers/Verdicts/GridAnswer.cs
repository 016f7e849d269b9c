using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Verdicts;

/// <summary>The sentences of compare and sweep on a grid: winners first, then changes, metric by metric.</summary>
internal static class GridAnswer
{
    /// <summary>Describes one metric; nothing if no point measured it.</summary>
    /// <param name="isFirst">False if another metric precedes it. A list then gets only confirmed findings.</param>
    public static IEnumerable<string> Describe(GridDecision decision, bool isFirst, string opening = "")
    {
        string[] changes = [.. ChangeText.DescribeConditions(decision, onlyConfirmed: !isFirst)];
        var isFurtherList = !isFirst && decision.Points.Length > 1;
        var contests = decision.Points.Where(point => point.Outcome < RankOutcome.Unopposed);
        var saysNothing = isFurtherList && contests.All(point => point.Outcome == RankOutcome.Unconfirmed);
        if (saysNothing)
        {
            return changes;
        }

        if (!contests.Any() && changes.Length > 0)
        {
            return isFirst ? changes.Prepend(ChangeText.SummariseLargest(decision)) : changes;
        }

        var verdict = new GridVerdict(decision) { Opening = opening };
        return changes.Prepend(verdict.Describe()).Where(text => text.Length > 0);
    }

    /// <summary>Gives storage, traffic and energy per device or per day, and names designs without a ledger.</summary>
    public static IEnumerable<string> DescribeRates(ResultGrid grid, Metric[] metrics)
    {
        var decision = metrics.Where(AmountText.IsAmount).Select(metric => new GridDecision(grid, metric))
            .FirstOrDefault(amount => amount.Points.Length > 0);
        var point = decision?.Quoted.Point;
        var rates = point is null
            ? []
            : AmountRate.Describe(metrics, point, id => decision!.Name(point, id), grid.Locate(point));
        string[] plain =
        [
            .. grid.Points.SelectMany(some => some.Designs)
                .Where(run => !grid.Blockchains.Contains(run.Design) && !run.Scenario.Settings.IsBaseline)
                .Select(grid.NameDesign).Distinct(),
        ];
        var lacksLedger = plain.Length > 0 && metrics.Any(AskedMetrics.NeedsLedger);
        return lacksLedger ? rates.Append(AmountText.DescribeMissingLedger(plain)) : rates;
    }

    /// <summary>Says what the amounts cover, and gives the range of their totals.</summary>
    public static IEnumerable<StudyFinding> ListAmounts(ResultGrid grid, Metric[] metrics)
    {
        var amounts = (
            from metric in metrics.Where(AmountText.IsAmount)
            from point in new GridDecision(grid, metric).Points
            from rival in point.Ranking.Contenders
            group rival.Mean by metric).ToArray();
        var clauses =
            from means in amounts
            let totals = new[] { means.Min(), means.Max() }.Select(mean => AmountText.FormatTotal(mean, means.Key))
            select $"{PlainNames.NameMetric(means.Key)} is {string.Join(" to ", totals.Distinct())}";
        if (amounts.Length == 0)
        {
            return [];
        }

        var scope = string.Join(' ', AmountText.DescribeScope(amounts.Select(means => means.Key)));
        var text = $"Per {AmountText.Period}, {Phrases.Join(clauses)}. {scope}".TrimEnd();
        return [new("amounts", Importance.Setup, text) { Brief = scope }];
    }

    /// <summary>Makes the first text the verdict, and the others its explanation.</summary>
    public static StudyAnswer Compose(ResultTable? table, IEnumerable<string> texts)
    {
        string[] all = [.. texts.Where(text => text.Length > 0).Distinct()];
        return new StudyAnswer(all.FirstOrDefault(string.Empty), table) { Explanation = [.. all.Skip(1)] };
    }
}
