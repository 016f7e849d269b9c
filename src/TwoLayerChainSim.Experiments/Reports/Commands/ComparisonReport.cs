using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>What the verb compare shows and says, from the tables alone.</summary>
/// <param name="settings">What was asked for.</param>
/// <param name="edge">The environment that stands beside the paper's conditions; null where both figures have the same.</param>
internal sealed class ComparisonReport(CompareSettings settings, string? edge)
{
    private readonly Legend _legend = new(settings.Variants);

    /// <summary>Figures and answer. Where incentives are compared there are no curves: each would be one of many.</summary>
    public ReportContent Of(MetricTable all, IReadOnlyList<SummaryRow> summary)
    {
        var table = settings.WhatIf.IsEmpty ? all : new(all.SweptKeys, all.Rows.Where(row => IsMain(row.Run.ValueOf(Study.PurposeColumn))));
        summary = [.. summary.Where(row => IsMain(row.ValueOf(Study.PurposeColumn)))];
        var pieces = new Salvage();
        var hasIncentives = summary.Any(row => row.ValueOf(ParetoFigures.Incentive).Length > 0);
        var pareto = pieces.Make("the comparison of incentives", () => ParetoFigures.From(summary, _legend), []);
        var curves = pieces.Make<IReadOnlyList<Figure>>(
            "the curves of the schemes",
            () => hasIncentives ? [] : [.. ComparisonFigures.Accuracy(summary).Select(_legend.Apply), .. Delays(summary)], []);
        var stages = pieces.Make<IReadOnlyList<Figure>>(
            "the stages of the delay",
            () => [.. StageFigures.Beside([.. curves.Where(figure => figure.Rows!.XKey is not null)], summary)], []);
        var headline = pieces.Make("the ranking of the schemes", () => Headline.Of(table, curves), []);
        var details = pieces.Make("the comparison of the schemes in pairs", () => ReportAnswer.Of(table, curves, _legend), []);
        var changes = pieces.Make("the answer about incentives", () => ParetoAnswer.Of(table, pareto, _legend), []);
        var scores = pieces.Make("the time to an accuracy", () => curves.Count == 0 ? [] : SchemeScores.Of(table, _legend), []);
        var trials = pieces.Make(
            "what the ranking depends on", () => new WhatIfAnswer(all, settings.WhatIf, _legend).Of(curves), new([], []));
        var drawn = curves.OrderBy(figure => edge is not null && figure.Rows!.XKey is null); // The two worlds go on top, side by side.
        string[] ranking = [.. headline.Count > 0 ? headline : details, .. SchemeScores.Sentences(scores)];
        var tables = SchemeScores.Tables(scores);
        return new(
            [.. drawn, .. SchemeScores.Figures(scores, _legend), .. stages, .. pareto],
            [.. curves is [{ Curves.Count: 1 }] ? [string.Join(' ', ranking)] : ranking, .. trials.Answer, .. changes])
        {
            Tables = new([.. tables.Exact, .. trials.Tables.Exact], [.. tables.Digest, .. trials.Tables.Digest]),
            Remark = pieces.Make("the cost of malfunctions", () => MalfunctionCost.Of(table, _legend), string.Empty),
            Details = headline.Count > 0 ? details : [],
            LeftOut = pieces.LeftOut,
        };
    }

    /// <summary>The figures of delay against devices.</summary>
    public IReadOnlyList<Figure> Delays(IReadOnlyList<SummaryRow> summary) =>
        [.. ComparisonFigures.Delay(summary, edge).Select(_legend.Apply)];

    private static bool IsMain(string purpose) => !purpose.StartsWith(Comparison.If, StringComparison.Ordinal);
}
