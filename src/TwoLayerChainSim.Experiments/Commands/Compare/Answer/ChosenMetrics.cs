using TwoLayerChainSim.Experiments.Commands.Compare.Decisions;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Compare.Answer;

/// <summary>The sentences and columns of a comparison for the metrics of <c>--metric</c>.</summary>
internal sealed class ChosenMetrics(ComparisonResult results, PointResult point)
{
    public Metric[] Chosen { get; } = AskedMetrics.ListOpening(results.Plan.Scenario, results.Studies[0].Table);

    public IEnumerable<(string, Func<string, string?>)> ListColumns()
    {
        foreach (var metric in Chosen)
        {
            yield return (Phrases.Capitalise(PlainNames.NameMetric(metric)),
                id => (point.Baselines.Contains(id) && !LearningScore.IsScore(metric)) || LacksLedger(id, metric)
                    ? null
                    : ReadableUnit.Format(point.FindMean(id, metric), metric.Unit));
        }
    }

    public IEnumerable<string> Describe()
    {
        string[] unranked = [.. ListWorking().Where(id => Chosen.Any(metric => LacksLedger(id, metric)))];
        string[] missing = unranked.Length == 0
            ? []
            : [AmountText.DescribeMissingLedger([.. unranked.Select(results.Legend.Label)])];
        return [.. Chosen.Select(Describe), .. missing, .. AmountText.DescribeScope(Chosen)];
    }

    private IEnumerable<string> ListWorking() =>
        point.Rank(Metrics.Delay).Contenders.Select(design => design.Id).Except(point.Baselines);

    private bool LacksLedger(string id, Metric metric) =>
        AskedMetrics.NeedsLedger(metric) && point.FindMean(id, Metrics.LedgerBytes) is null or 0;

    private string Describe(Metric metric)
    {
        var name = PlainNames.NameMetric(metric) + (PlainNames.IsPerEpisode(metric) ? " per episode" : "");
        var ranking = point.Rank(metric, [.. ListWorking().Where(id => !LacksLedger(id, metric))]);
        string Format(DesignResult design) => ReadableUnit.Format(design.Mean, metric.Unit)
            + (AmountText.IsAmount(metric) && design == ranking.Designs[0]
                ? $" ({AmountText.FormatTotal(design.Mean, metric)} per {AmountText.Period})"
                : "");
        var values = ranking.Designs.Take(2).Select(design => $"{Format(design)} with {Label(design)}");
        var extreme = MetricRanking.GetScale(metric).IsLessBetter ? "lowest" : "highest";
        var statement = $"{Phrases.Capitalise(name)}: {Phrases.Join(values)}";
        var verdict = ranking.Designs switch
        {
            [] when !results.Studies[0].Table.GetRows(metric).Any() => MetricNeeds.DescribeMissing(metric),
            [] => $"No working design measured the {name}.",
            [_] => $"{statement}.",
            [var best, var next, ..] when ranking.Winner is not null =>
                $"{Label(best)} has the {extreme} {name}: {Format(best)}, against {Format(next)} for {Label(next)}.",
            _ when ranking.AreSame(ranking.Tiers[0]) => $"{statement}, which is about the same.",
            _ => $"{statement}; {Phrases.DescribeDoubt(ranking.Replications, $"the {extreme}")}.",
        };

        // Several metrics leave no room in the short answer.
        return Chosen.Length == 1 && metric == Metrics.TotalEnergy && ranking.Designs is [{ Mean: > 0 } lowest, ..]
            ? $"{verdict} {DescribeShareOfSites(lowest)}"
            : verdict;
    }

    /// <summary>An added update check can take most of the energy, and hide the differences between designs.</summary>
    private string DescribeShareOfSites(DesignResult total)
    {
        var share = 1 - (point.FindMean(total.Id, Metrics.Energy)!.Value / total.Mean);
        return $"With {Label(total)}, the sites spend {EstimateText.Percent(share)} of it, on checking updates and any "
            + "consensus.";
    }

    private string Label(DesignResult design) => results.Legend.Label(design.Id);
}
