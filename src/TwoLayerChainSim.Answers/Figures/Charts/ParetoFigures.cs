using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Figures.Charts;

/// <summary>
/// The figures that weigh delay, accuracy, energy and payment against each other when devices are paid.
/// </summary>
/// <remarks>
/// Each design (a scheme with an incentive) is one marker of a scatter plot, stored as a <see cref="Curve"/>.
/// </remarks>
internal static class ParetoFigures
{
    /// <summary>
    /// Returns the indices of the objectives in <see cref="Figure.Quantities"/>; the first is the x axis.
    /// </summary>
    internal static int[] GetObjectives(this Figure figure) =>
        [
            .. Enumerable.Range(0, figure.Quantities.Length)
                .Where(quantity => figure.Quantities[quantity].IsBetterMore is not null),
        ];

    /// <summary>Returns whether a design is on the Pareto front of some quantities.</summary>
    /// <param name="quantities">Indices in <see cref="Figure.Quantities"/>.</param>
    internal static bool IsNotDominated(this Figure figure, Curve design, int[] quantities)
    {
        double GetCost(Curve curve, int quantity) =>
            figure.Quantities[quantity].IsBetterMore == true ? -curve.Points[quantity].Y : curve.Points[quantity].Y;
        var rivals = figure.Curves.Where(curve => !curve.IsExcluded);
        return ParetoFront.Select(rivals, curve => quantities.Select(one => GetCost(curve, one))).Contains(design);
    }

    /// <summary>Returns the name of a design in tables.</summary>
    internal static ResultCell GetName(Curve design) =>
        design.Incentive.Length == 0 ? design.Scheme : $"{design.Scheme}-{design.Incentive}";
}
