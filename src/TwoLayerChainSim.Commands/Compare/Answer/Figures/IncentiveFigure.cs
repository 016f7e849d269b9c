using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Schemes.Episodes;

namespace TwoLayerChainSim.Commands.Compare.Answer.Figures;

/// <summary>The figure that weighs delay, accuracy, energy and payment when devices are paid.</summary>
internal static class IncentiveFigure
{
    /// <summary>The quantities of the figure's table. The objectives among them are plotted.</summary>
    private static readonly (Metric Metric, string Title)[] Quantities =
    [
        (Metrics.Delay, "Delay of an episode"),
        (Metrics.Accuracy, "Final test accuracy"),
        (Metrics.BalancedAccuracy, "Final balanced accuracy"),
        (Metrics.Energy, "Energy of an episode"),
        (Metrics.Payment, "Payment of an episode"),
        (Metrics.Abstaining, "Abstaining devices"),
        (Metrics.Late, "Late devices"),
        (Metrics.TrainingFrequency, "Training frequency"),
        (DeviceMetrics.PaymentRatio, "Payment per cost of honest work"),
    ];

    /// <summary>Builds the figure.</summary>
    public static Figure Build(IncentiveDecision decision, Legend legend)
    {
        var measured = Quantities.Where(one => decision.IsMeasured(one.Metric))
            .Where(one => one.Metric != DeviceMetrics.PaymentRatio || decision.Objectives.Contains(one.Metric))
            .Where(one => !LearningScore.IsScore(one.Metric) || one.Metric == decision.Score.Metric)
            .ToArray();
        bool? FindDirection(Metric metric) =>
            decision.Objectives.Contains(metric) ? LearningScore.IsScore(metric) : null;
        FigureAxis[] axes =
        [
            .. measured.Select(quantity => FigureAxis.Of(quantity.Metric, quantity.Title) with
            {
                Lowest = 0,
                IsBetterMore = FindDirection(quantity.Metric),
                Includes = LearningScore.IsScore(quantity.Metric) ? [0.5, 1] : [],
            }),
        ];
        return new Figure
        {
            Id = "pareto",
            Title = $"Delay, {decision.Score.Name}, energy and payment",

            Description =
                "Each point is a design under an incentive: mean over the replications with a cross of 95 % confidence "
                    + "intervals. Delay, energy and payment are means of an episode, "
                    + $"{decision.Score.Name} is that of the last one. "
                    + "In each panel the points with a ring are not dominated by another one in its two quantities; "
                    + "the ideal server and options that failed get no ring.",
            WidthMillimetres = Figure.TwoColumns,
            Form = FigureForm.Panels,

            // These three axes describe the figure's table, not the plots: a column per quantity, a row per design.
            X = new("quantity", "Quantity", "1") { Names = [.. axes.Select(axis => axis.TitleWithUnit)] },
            Y = new("mean", "Mean", "1"),
            CurveAxis = new("point", "Design, incentive", "1"),
            Quantities = [.. axes],
            Curves =
            [
                .. decision.Options.All.Select(option => new Curve(
                    option.Design,
                    [
                        .. measured.Select((quantity, i) =>
                            new CurvePoint(X: i + 1, option.Find(quantity.Metric)!.Value, Censored: 0)),
                    ])
                {
                    Incentive = option.Incentive,
                    IsExcluded = !decision.Rivals.Contains(option),
                    Style = GetStyle(option, decision, legend),
                }),
            ],
        };
    }

    /// <summary>
    /// Combines the scheme's colour with the incentive's marker. If only the schemes differ, or only the incentives,
    /// returns the plain style of the scheme or of the incentive.
    /// </summary>
    public static PlotStyle GetStyle(IncentiveOption option, IncentiveDecision decision, Legend legend)
    {
        var schemeStyle = legend.Style(option.Design);
        if (option.Incentive.Length == 0)
        {
            return schemeStyle;
        }

        var incentiveStyle = SchemeStyle.Get(option.Incentive);
        var hasOneScheme = decision.Options.All.All(other => other.Design == option.Design);
        return hasOneScheme ? incentiveStyle : schemeStyle with
        {
            Label = $"{schemeStyle.Label} / {incentiveStyle.Label}",
            Marker = incentiveStyle.Marker,
            IsOpen = incentiveStyle.IsOpen,
        };
    }
}
