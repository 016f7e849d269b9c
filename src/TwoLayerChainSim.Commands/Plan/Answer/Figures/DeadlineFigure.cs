using TwoLayerChainSim.Answers.Figures.Charts;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Model;

namespace TwoLayerChainSim.Commands.Plan.Answer.Figures;

/// <summary>One way to run an operator's system, such as "as planned" or "4-bit updates", with its runs.</summary>
/// <param name="Label">Its words in the figure, which has little room.</param>
internal sealed record DeadlineOption(string Label, ImmutableArray<PlanSample> Samples)
{
    /// <summary>Its words in the full table.</summary>
    public string PlainLabel { get; init; } = Label;

    /// <summary>Its words in the short answer, which also say what kind of change it is and how certain.</summary>
    public string BriefLabel { get; init; } = Label;

    /// <summary>Splits the delay at the deadline's quantile, such as the 95th percentile, into stages.</summary>
    /// <remarks>
    /// A run keeps only the mean of each stage over its episodes. The stages are therefore those of the run that
    /// contains the episode at the quantile, scaled to the delay of that episode.
    /// </remarks>
    public ImmutableArray<(DelayStage Stage, double Seconds)> ListStagesAtQuantile(PlanTarget deadline)
    {
        var delay = deadline.Measure(Samples);
        var stages = Samples.First(run => run.Delays.Contains(delay)).Stages;
        var scale = delay / stages.Sum(stage => stage.Seconds);
        return [.. stages.Select(stage => (stage.Stage, scale * stage.Seconds))];
    }
}

/// <summary>The main figure of an operator's plan: a stacked bar for each option, and the deadline as a line.</summary>
internal static class DeadlineFigure
{
    public const string Id = "deadline";

    /// <summary>A stage is shown only if it takes at least this share of the delay of one or more options.</summary>
    private const double MinimumShare = 0.005;

    /// <param name="options">At least one option.</param>
    public static Figure Build(ImmutableArray<DeadlineOption> options, PlanTarget deadline)
    {
        var bars = options.Select(option => option.ListStagesAtQuantile(deadline)).ToArray();
        double[] totals = [.. options.Select(option => deadline.Measure(option.Samples))];

        var curves = new List<Curve>();
        foreach (var (index, stage) in StageFigures.AllStages.Index())
        {
            // SplitUpload expects the upload to include the copying, as its metric does.
            DelayStage[] parts = stage == DelayStage.Upload ? [stage, DelayStage.ToVoters] : [stage];
            double[] seconds =
                [.. bars.Select(bar => bar.Where(one => parts.Contains(one.Stage)).Sum(one => one.Seconds))];
            if (seconds.Zip(totals, (part, total) => part / total).Max() >= MinimumShare)
            {
                var color = StageFigures.Colors[index % StageFigures.Colors.Length];
                curves.Add(new Curve(stage.Metric.Name, [.. seconds.Select(CreatePoint)])
                {
                    Style = new PlotStyle(stage.Label, color, Dash: "", Marker.Square, IsOpen: false),
                });
            }
        }

        return StageFigures.SplitUpload(new Figure
        {
            Id = Id,
            Title = "Episodes and the deadline",
            Description = "The time within which 95 % of the episodes finish, split into stages. "
                + "Each stage is counted from the end of the previous one. The dashed line is the deadline.",
            WidthMillimetres = Figure.TwoColumns,
            Form = FigureForm.Stacks,

            X = new FigureAxis("option", "Option", Unit: "1") { Names = [.. options.Select(option => option.Label)] },
            Y = new FigureAxis("time", "Time", Unit: "s") { Lowest = 0 },
            Curves = curves,
            Targets = [deadline.LimitSeconds], // Each of these values is drawn as a line across the chart.
            HasSummaryTable = false,
        });
    }

    /// <summary>Creates a point without a confidence interval. The bars stand at x = 1, 2 and so on.</summary>
    private static CurvePoint CreatePoint(double seconds, int barIndex) => new(
        X: barIndex + 1,
        new Estimate(Count: 1, Mean: seconds, StandardDeviation: null, Low: null, High: null),
        Censored: 0);
}
