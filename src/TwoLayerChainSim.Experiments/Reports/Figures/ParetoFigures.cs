using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>Delay, accuracy, energy and payment against each other, where devices are paid.</summary>
internal static class ParetoFigures
{
    /// <summary>The swept key of runs under several incentives.</summary>
    public const string Incentive = "incentive";

    private static readonly (Metric Metric, string Title, bool? IsBetterMore)[] Wanted =
    [
        (Metrics.Delay, "Delay of an episode", false),
        (Metrics.Accuracy, "Final test accuracy", true),
        (Metrics.Energy, "Energy of an episode", false),
        (Metrics.Payment, "Payment of an episode", false),
        (Metrics.Abstaining, "Abstaining devices", null),
        (Metrics.Late, "Late devices", null),
        (Metrics.TrainingFrequency, "Training frequency", null),
    ];

    /// <summary>A figure for each task; none when nobody was paid and no incentives are compared.</summary>
    public static IReadOnlyList<Figure> From(IReadOnlyList<SummaryRow> summary, Legend? legend = null)
    {
        var rows = summary.Where(row => row.Swept.All(value => value.Key is Incentive or Study.PurposeColumn)).ToArray();
        var paid = rows.Any(row => row.Metric == Metrics.Payment && (row.ValueOf(Incentive).Length > 0 || row.Estimate.Mean > 0));
        SummaryRow[][] tasks = paid
            ? [.. rows.Where(row => row.Task.Length > 0).GroupBy(row => row.Task).Select(task => task.ToArray())]
            : [];
        return [.. tasks.Select(task => Of(task, tasks.Length, legend ?? Legend.OfSchemes)).OfType<Figure>()];
    }

    /// <summary>Positions in <see cref="Figure.Quantities"/> of those that are drawn, that of the x axis first.</summary>
    internal static int[] Drawn(this Figure figure) =>
        [.. Enumerable.Range(0, figure.Quantities.Length).Where(quantity => figure.Quantities[quantity].IsBetterMore is not null)];

    /// <summary>
    /// True unless it is the reference, or another point is better in one of some quantities and as good in the others, by the means.
    /// </summary>
    /// <param name="quantities">Positions in <see cref="Figure.Quantities"/>.</param>
    internal static bool IsNotDominated(this Figure figure, Curve point, int[] quantities)
    {
        double Loss(Curve of, int quantity) =>
            figure.Quantities[quantity].IsBetterMore == true ? -of.Points[quantity].Y : of.Points[quantity].Y;
        return !IsReference(point) && !figure.Curves.Any(other =>
            !IsReference(other)
            && quantities.All(quantity => Loss(other, quantity) <= Loss(point, quantity))
            && quantities.Any(quantity => Loss(other, quantity) < Loss(point, quantity)));
    }

    /// <summary>True for the upper reference, in whose world nobody misbehaves: it is no choice, so it dominates nobody.</summary>
    internal static bool IsReference(Curve point) =>
        SchemeCatalog.Entries.Any(entry => entry.Name == point.Scheme && entry.IgnoresAttacks);

    /// <summary>Name of a point in tables.</summary>
    internal static ResultCell NameOf(Curve point) =>
        point.Incentive.Length == 0 ? point.Scheme : $"{point.Scheme}-{point.Incentive}";

    private static Figure? Of(SummaryRow[] rows, int tasks, Legend legend)
    {
        var cells = rows.GroupBy(row => (row.Scheme, Incentive: row.ValueOf(Incentive)))
            .Where(cell => Value(cell, Metrics.Payment) is not null)
            .OrderBy(cell => legend.Rank(cell.Key.Scheme)).ThenBy(cell => cell.Key.Scheme, StringComparer.Ordinal)
            .ThenBy(cell => SchemeStyle.Rank(cell.Key.Incentive)).ThenBy(cell => cell.Key.Incentive, StringComparer.Ordinal)
            .ToArray();
        var wanted = Wanted.Where(quantity => Array.TrueForAll(cells, cell => Value(cell, quantity.Metric) is not null)).ToArray();
        if (wanted.Count(quantity => quantity.IsBetterMore is not null) < 2)
        {
            return null;
        }

        var hasOneScheme = cells.DistinctBy(cell => cell.Key.Scheme).Count() == 1;
        FigureAxis[] axes =
        [
            .. wanted.Select(quantity => FigureAxis.Of(quantity.Metric, quantity.Title) with
            {
                Lowest = 0,
                IsBetterMore = quantity.IsBetterMore,
            }),
        ];
        return new()
        {
            Id = tasks == 1 ? "pareto" : $"pareto-task-{rows[0].Task}",
            Title = "Delay, accuracy, energy and payment" + (tasks == 1 ? string.Empty : $", task {rows[0].Task}"),
            Description = "Each point is a scheme under an incentive: mean over the replications with a cross of 95 % confidence "
                + "intervals. Delay, energy and payment are means of an episode, accuracy is that of the last one. In each panel "
                + "the points with a ring are not dominated by another one in its two quantities; the upper reference is left out.",
            WidthMillimetres = Figure.TwoColumns,
            Form = FigureForm.Panels,
            X = new("quantity", "Quantity", "1") { Names = [.. axes.Select(axis => axis.TitleWithUnit)] },
            Y = new("mean", "Mean", "1"),
            CurveAxis = new("point", "Scheme, incentive", "1"),
            Quantities = [.. axes],
            Curves =
            [
                .. cells.Select(cell => new Curve(
                    cell.Key.Scheme,
                    [.. wanted.Select((quantity, i) => new CurvePoint(i + 1, Value(cell, quantity.Metric)!.Value, 0))])
                {
                    Incentive = cell.Key.Incentive,
                    Style = StyleOf(legend.Style(cell.Key.Scheme), cell.Key.Incentive, hasOneScheme),
                }),
            ],
        };
    }

    /// <summary>Colour of the scheme and marker of the incentive, unless only one of them varies.</summary>
    private static PlotStyle StyleOf(PlotStyle ofScheme, string incentive, bool hasOneScheme)
    {
        var ofIncentive = SchemeStyle.Of(incentive);
        return incentive.Length == 0 ? ofScheme
            : hasOneScheme ? ofIncentive
            : ofScheme with
            {
                Label = $"{ofScheme.Label} / {ofIncentive.Label}",
                Marker = ofIncentive.Marker,
                IsOpen = ofIncentive.IsOpen,
            };
    }

    /// <summary>The number of the whole run, or that of its last episode; null when there is none.</summary>
    private static Estimate? Value(IEnumerable<SummaryRow> cell, Metric metric) =>
        cell.Where(row => row.Metric == metric && row.Estimate.Mean is not null)
            .OrderByDescending(row => row.Episode ?? int.MaxValue)
            .Select(row => (Estimate?)row.Estimate)
            .FirstOrDefault();
}
