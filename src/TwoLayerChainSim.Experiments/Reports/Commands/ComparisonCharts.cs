using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The selection and order of the figures in a <see cref="ComparisonReport"/>.</summary>
/// <param name="settings">The <c>compare</c> section of the scenario.</param>
/// <param name="edge">The name of a second environment in which delays are compared; null if there is none.</param>
internal sealed class ComparisonCharts(CompareSettings settings, string? edge)
{
    private readonly Legend _legend = new(settings.Variants);

    /// <summary>
    /// Draws the figures. A figure that fails is recorded in <paramref name="optional"/> and omitted.
    /// </summary>
    public Drawn Draw(IReadOnlyList<SummaryRow> summary, OptionalSections optional)
    {
        var pareto = optional.TryBuild("the comparison of incentives", () => ParetoFigures.From(summary, _legend), []);
        var curves = optional.TryBuild("the curves of the schemes", () => DrawCurves(summary), []);
        var stages = optional.TryBuild<Figure[]>(
            "the stages of the delay", () => [.. StageFigures.Build([.. curves.Where(IsDelayFigure)], summary)], []);
        return new Drawn(curves, stages, pareto);
    }

    /// <summary>Returns all figures in page order. The delay figures of two environments go first.</summary>
    /// <param name="scores">The figures of the time to reach an accuracy.</param>
    public IReadOnlyList<Figure> Arrange(Drawn drawn, IEnumerable<Figure> scores)
    {
        var curves = drawn.Curves.OrderBy(figure => edge is not null && !IsDelayFigure(figure));
        return [.. curves, .. scores, .. drawn.Stages, .. drawn.Pareto];
    }

    /// <summary>Draws the figures of episode delay against devices per MEC node.</summary>
    public IReadOnlyList<Figure> DrawDelays(IReadOnlyList<SummaryRow> summary) =>
        [.. ComparisonFigures.BuildDelays(summary, edge).Select(_legend.Apply)];

    /// <summary>Draws accuracy and delay; nothing for incentives, which would need too many curves.</summary>
    private IReadOnlyList<Figure> DrawCurves(IReadOnlyList<SummaryRow> summary)
    {
        var hasIncentives = summary.Any(row => row.GetSweptValue(ParetoFigures.Incentive).Length > 0);
        return hasIncentives
            ? []
            : [.. ComparisonFigures.BuildAccuracy(summary).Select(_legend.Apply), .. DrawDelays(summary)];
    }

    /// <summary>Tells a delay figure, whose x axis is a swept key, from an accuracy figure over episodes.</summary>
    private static bool IsDelayFigure(Figure figure) => figure.Rows!.XKey is not null;

    /// <summary>The figures of a comparison, by kind.</summary>
    /// <param name="Curves">Accuracy by episode and delay by devices, by which the schemes are ranked.</param>
    /// <param name="Stages">The stages of the delay.</param>
    /// <param name="Pareto">The trade-offs between incentives.</param>
    internal sealed record Drawn(
        IReadOnlyList<Figure> Curves, IReadOnlyList<Figure> Stages, IReadOnlyList<Figure> Pareto);
}
