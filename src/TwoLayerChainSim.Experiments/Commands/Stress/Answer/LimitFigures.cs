using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The figures of a <see cref="LimitDecision"/>: the harm to each design, and the first break.</summary>
internal sealed class LimitFigures(LimitDecision decision, Legend legend)
{
    private const string Title = "Harm to the model";

    private static readonly FigureAxis Harm = new("harm", "Harm", "1") { Includes = [0, 1], TargetName = "limit" };

    private readonly StressSettings _stress = decision.Plan.Settings;

    private LearningScore Score => decision.Plan.Score;

    private string Description => $"Harm is the {Score.Name} that an attack costs, or the success of its backdoor if "
        + "that is larger. A point shows the worst attack that ran with that many or fewer, often once.";

    private readonly Limit[] _models =
    [
        .. decision.Rows.Where(design => design.Status != DesignStatus.Unattacked).SelectMany(design => design.Limits)
            .Where(limit => limit.Question.IsOfModel && ListHarms(limit).Any()),
    ];

    public ReportContent Build(ResultFolder folder)
    {
        var shown = DrawHarm([.. _models.Where(limit => !limit.Question.IsAside)]);
        Figure[] harm = DrawHarm(_models) is { } all ? [shown?.WithTableOf(all) ?? all] : [];
        var first = decision.FirstBreak is { } limit ? BuildBreak(limit, folder) : ReportContent.Empty;
        return ReportContent.Join(new(harm, StudyAnswer.None), first.AsSection("What does the first break look like?"));
    }

    /// <summary>Lists the mean harm of the worst attack with up to each number of attackers.</summary>
    private static IEnumerable<(double Count, double Harm)> ListHarms(Limit limit)
    {
        var known = limit.Samples.Where(sample => !sample.IsUnknown);
        return known.Select(sample => sample.Trial.Count).Distinct()
            .Select(count => ((double)count, known.Where(one => one.Trial.Count <= count).Max(one => one.Harm)));
    }

    private Figure? DrawHarm(Limit[] limits) => limits switch
    {
        [] => null,
        _ when !decision.Plan.IsSearch => DrawBars(limits),
        _ when limits.DistinctBy(limit => limit.Question.Kind).Count() == 2 => DrawCurves(limits),
        _ => null,
    };

    private Figure DrawCurves(Limit[] limits)
    {
        Figure Draw(LimitKind kind, string title, FigureAxis x, FigureAxis y, double threshold) => CurveChart.Create(
            LimitTables.Id, title, Description, x, y,
            from limit in limits
            where limit.Question.Kind == kind
            let curve = CurveChart.Curve(limit.Question.Design, 0, CurveLine.Solid, ListHarms(limit))
            select curve with { Style = legend.Style(limit.Question.Design) }) with
        {
            Targets = [threshold],
            HasSummaryTable = false,
        };
        var devices = Draw(
            LimitKind.DevicesModel, $"(a) Lost {Score.Name}, or a backdoor's success",
            new("devices", "Malicious devices", "1", IsLogarithmic: true), Harm with { TargetName = "backdoor limit" },
            _stress.MaxBackdoorSuccess);
        var sites = Draw(
            LimitKind.SitesModel, $"(b) Lost {Score.Name}", new("sites", "Compromised sites", "1"), Harm,
            _stress.MaxAccuracyLoss);
        return devices with
        {
            Title = Title,
            Curves = [.. devices.Curves.Select(curve => curve with { Points = [] })],
            Subplots = [devices, sites],
        };
    }

    private Figure DrawBars(Limit[] limits)
    {
        var rows = limits.GroupBy(limit => limit.Question.Design, limit => ListHarms(limit).Max(one => one.Harm));
        var x = legend.CreateAxis("design", [.. rows.Select(row => row.Key)]);
        var bars = CurveChart.Curve("Harm", 0, CurveLine.Solid, rows.Select((row, i) => (i + 1.0, row.Max())))
            .WithLabel(
                $"Lost {Score.Name} (limit {_stress.MaxAccuracyLoss}) or backdoor ({_stress.MaxBackdoorSuccess})");
        return CurveChart.WithBars(CurveChart.Create(LimitTables.Id, Title, Description, x, Harm, bars)) with
        {
            BarColors = [.. rows.Select(row => legend.Style(row.Key).Color)],
            Targets = [_stress.MaxAccuracyLoss, _stress.MaxBackdoorSuccess],
            HasSummaryTable = false,
        };
    }

    /// <summary>Draws one broken run over its episodes, beside the same run without attackers.</summary>
    private ReportContent BuildBreak(Limit limit, ResultFolder folder)
    {
        var (question, sample) = (limit.Question, limit.Break!);
        var attacked = sample.Typical.Key;
        var unattacked = question.GetKey(sample.Trial.Baseline).WithReplication(attacked.Replication);
        var (metric, y) = question.IsOfModel
            ? (Score.Metric, new FigureAxis("share", "Share of the test samples", "1") { Includes = [0, 1] })
            : (Metrics.Aggregated, new FigureAxis("updates", "Updates", "1") { Includes = [0] });
        Curve Draw(string name, int color, RunKey run, Metric drawn) => CurveChart.Curve(
            name, color, run == attacked ? CurveLine.Solid : CurveLine.Dashed,
            from value in folder.Find(run)!.Measurements
            where value.Metric == drawn && value.Episode is not null
            group value.Value ?? 0 by value.Episode!.Value into episode
            select ((double)episode.Key, episode.Average()));
        var subject = question.IsOfModel ? Score.Heading : "Used";
        Curve[] curves =
        [
            Draw("unattacked", 0, unattacked, metric).WithLabel($"{subject} without attackers"),
            Draw("attacked", 1, attacked, metric).WithLabel($"{subject} under attack"),
            Draw("backdoor", 2, attacked, Metrics.BackdoorSuccess).WithLabel("Success of the backdoor"),
        ];
        var attackers = LimitAnswer.CountAttackers([sample.Trial.Count], question.IsOfSites);
        var title = $"{legend.Label(question.Design)} falls to {attackers}: {LimitTables.NameAttack(limit)}";
        var figure = CurveChart.Create(
            "first-break", title, "One replication. An attacked run may end early once its model is ruined.",
            new FigureAxis("episode", "Episode", "1"), y, curves.Where(curve => curve.Points.Count > 0));
        var text = $"{sample.Attack.Definition.Meaning}. To repeat or vary it, run {AttackScenario.GetPath(limit)}.";
        return new([figure with { HasSummaryTable = false }], new StudyAnswer(text));
    }
}
