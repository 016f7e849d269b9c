using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Compare.Answer.Figures;
using TwoLayerChainSim.Commands.Compare.Answer.Tables;
using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Model.Schemes.Episodes.Privacy;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Tables;
using static TwoLayerChainSim.Answers.Formatting.EstimateText;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The answer to what a receiver learns from updates, and what each protection buys and costs.</summary>
internal sealed class LeakageAnswer(PointResult point, LearningScore score, Legend legend)
{
    private const string MaskingCondition =
        " With masks (privacy.group), a receiver sees only the sum of a group's updates. They need a central server "
        + "or edge averaging.";

    private static readonly Metric Epsilon = MetricCatalog.Find("epsilon");

    private static readonly CurveLabels Labels = ComparisonFigures.Accuracy with
    {
        Id = "leakage",
        Metric = PrivacyMetrics.LabelLeak,
        Y = FigureAxis.Of(PrivacyMetrics.LabelLeak, "Share of devices guessed") with
        {
            Includes = [0, 1],
            TargetName = "blind guess",
        },
        Title = "Commonest class guessed, by episode",
        Description = "Share of the devices whose most common class a receiver guesses from all updates so far. "
            + ComparisonFigures.Bands,
    };

    private readonly LeakageDecision _decision = new(point, score);

    /// <summary>Lets the probe's result lead an answer, which is unchanged if nothing was probed.</summary>
    public static ReportContent Lead(
        ReportContent usual, PointResult? point, IReadOnlyList<SummaryRow> summary, LearningScore score, Legend legend)
    {
        var isProbed = point?.Measure(PrivacyMetrics.LabelLeak) is [_, ..];
        return isProbed ? new LeakageAnswer(point!, score, legend).Build(usual, summary) : usual;
    }

    private ReportContent Build(ReportContent usual, IReadOnlyList<SummaryRow> summary)
    {
        Figure[] figures = [.. Labels.Draw(summary).Select(figure =>
            legend.Apply(figure) with { Targets = [Math.Round(_decision.Blind.Mean, 2)] })];
        string[] ranking = [usual.Answer.Verdict, .. usual.Answer.Explanation];
        var answer = usual.Answer with
        {
            Verdict = $"{DescribeLeak()} {DescribeHiding()}".TrimEnd(),
            Explanation = _decision.Protections is [] ? ranking : DescribeGuarantee(),
            Table = BuildTable(),
            BriefTable = null,
            NamesFailures = false,
            FigureId = figures.FirstOrDefault()?.Id,
            Findings =
            [
                .. usual.Answer.Findings.Union([ComparisonTable.ReceiversMeaning]),
                .. StudyFinding.From("ranking", Importance.Detail, ranking),
            ],
        };
        return usual with { Figures = [.. figures, .. usual.Figures], Answer = answer };
    }

    private string DescribeLeak()
    {
        var opening = _decision.IsProtected(_decision.Open)
            ? $"With {legend.Label(_decision.Open.Id)}"
            : "Without protection";
        var shares = $"{opening}, a receiver guesses the most common class of {Percent(_decision.Open.Mean)} of the "
            + $"devices; a blind guess gets {Percent(_decision.Blind.Mean)}.";
        return _decision switch
        {
            { HasIidData: true } => $"With IID data, this probe has nothing to find. {shares}",
            { Blind.Mean: 1 } => "All devices have the same most common class, so this probe has nothing to find.",
            { Leaks: false, ResamplesClasses: true } =>
                $"{shares} Devices resample this table's unequal classes, which misleads the probe.",
            { Leaks: false } when _decision.Open.Mean > _decision.Blind.Mean =>
                $"{shares} The replications are too few to confirm this lead.",
            _ => shares,
        };
    }

    private string DescribeHiding() => _decision switch
    {
        { Leaks: false } or { Protections: [] } => string.Empty,
        { Hiding: { } best } =>
            $"The cheapest remedy is {legend.Label(best.Id)}."
                + (_decision.GetPrivacy(best.Id).Group > 0 ? MaskingCondition : ""),
        _ => "No protection that keeps learning is confirmed to halve this lead.",
    };

    private string[] DescribeGuarantee()
    {
        if (_decision.Guaranteeing is not { } design)
        {
            return [];
        }

        var unit = _decision.GetPrivacy(design.Id).Noise == PrivacyNoise.DpSgd ? "sample" : "device";
        var beatsBlind = !_decision.HasIidData && design.Mean > _decision.Blind.Mean;
        var rest = beatsBlind ? $" That does not hide the class, which is guessed for {Percent(design.Mean)}." : "";
        return
        [
            $"{legend.Label(design.Id)} bounds what one {unit} gives away (epsilon {FormatEpsilon(design.Id)}), "
                + $"{DescribeCost(design.Id)}.{rest}",
        ];
    }

    private string DescribeCost(string id) =>
        (Format(id, score.Metric), Format(_decision.Open.Id, score.Metric)) is ([_, ..] own, [_, ..] open)
            ? $"at {score.WithArticle} of {own} against {open}"
            : $"at an unknown {score.Name}";

    private ResultTable BuildTable() => ResultTable.Of<string>(
        "answer",
        $"{NameCommonScheme()}After episode {point.Settings.Episodes} with {point.DescribeSize()} and "
            + $"{Percent(point.Settings.World.Attacks.MaliciousFraction)} attackers",
        [
            new("Design", id => legend.Label(id)),
            new(score.Heading, id => Format(id, score.Metric)),
            new(ComparisonTable.EpisodeTime, id => FormatDelay(point.Find(id, Metrics.Delay)!)),
            new("Epsilon", id => FormatEpsilon(id)),
            new(ComparisonTable.Receivers, id => ComparisonTable.FormatExposure(point, id) ?? ""),
            new("Devices guessed",
                id => point.FindMean(id, PrivacyMetrics.LabelLeak) is { } share ? Percent(share) : ""),
        ],
        point.Designs.Select(run => run.Key.Scheme));

    private string NameCommonScheme() =>
        legend.HasVariants && point.Designs.All(run => run.Scenario.Settings.Scheme == point.Settings.Scheme)
            ? $"{Legend.OfSchemes.Label(point.Settings.Scheme)}. "
            : string.Empty;

    /// <summary>The verdict names failures. Naming them here would push the last column off a terminal.</summary>
    private static string FormatDelay(DesignResult delay) =>
        delay.Status == DesignStatus.Stopped ? delay.Status.ToWords() : ReadableUnit.Format(delay.Mean, "s")!;

    private string FormatEpsilon(string id) => point.Find(id, Epsilon)?.Values.Values.Max() is { } largest
        ? $"{largest:0.###}{(_decision.GetPrivacy(id).IsNominal ? " (nominal)" : "")}"
        : "none";

    private string Format(string id, Metric metric) => $"{point.FindMean(id, metric):0.00}";
}
