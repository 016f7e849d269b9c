using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Stress.Limits;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Stress.Answer;

/// <summary>The figures of a <see cref="LimitDecision"/>: the harm to each design, and the first break.</summary>
internal sealed class LimitFigures(LimitDecision decision, Legend legend)
{
    private const string Title = "Harm to the model";

    private static readonly FigureAxis Harm =
        new("harm", "Harm", "1") { Includes = [0, 1], TargetName = "accuracy limit" };

    private static readonly FigureAxis Devices = new("devices", "Malicious devices", "1", IsLogarithmic: true);

    private readonly StressSettings _stress = decision.Plan.Settings;

    private LearningScore Score => decision.Plan.Score;

    private readonly Limit[] _models =
    [
        .. decision.Designs.All.Where(design => design.Status != DesignStatus.Unattacked)
            .SelectMany(design => design.Limits)
            .Where(limit => limit.Question.IsOfModel && HasHarms(limit)),
    ];

    public ReportContent Build(ResultFolder folder)
    {
        Figure[] harm = DrawHarm(_models) is { } figure ? [figure] : [];
        Limit[] ofUser =
            [.. decision.Designs.Eligible.Select(one => one.OwnAttack?.Own).OfType<Limit>().Where(HasHarms)];
        Figure[] own = ofUser.Length == 0
            ? []
            : [DrawPanel(OwnAttackAnswer.Id, "Harm of your attack to the model", Devices, ofUser)];
        var first = decision.ShownBreak is { } limit ? BuildBreak(limit, folder) : ReportContent.Empty;
        return ReportContent.Join(
            new([.. own, .. harm], StudyAnswer.None), first.AsSection("What does the first break look like?"));
    }

    private static bool HasHarms(Limit limit) => ListHarms(limit).Any();

    private static bool HasBackdoor(Limit[] limits) =>
        limits.SelectMany(limit => limit.Samples).Any(sample => sample.Attack.Definition.PlantsBackdoor);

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
        var byKind = limits.ToLookup(limit => limit.Question.Kind);
        var subject = HasBackdoor(limits) ? $"{Score.Name}, or a backdoor's success" : Score.Name;
        var devices = DrawPanel(LimitTables.Id, $"(a) Lost {subject}", Devices, [.. byKind[LimitKind.DevicesModel]]);
        var sites = DrawPanel(
            LimitTables.Id, $"(b) Lost {Score.Name}", new("sites", "Compromised sites", "1"),
            [.. byKind[LimitKind.SitesModel]]);
        return devices with
        {
            Title = Title,
            Curves = [.. devices.Curves.Select(curve => curve with { Points = [] })],
            Subplots = [devices, sites],
        };
    }

    private Figure DrawPanel(string id, string title, FigureAxis x, Limit[] limits)
    {
        var curves =
            from limit in limits
            let curve = CurveChart.Curve(limit.Question.Design, 0, CurveLine.Solid, ListHarms(limit))
            select curve with { Style = legend.Style(limit.Question.Design) };
        return AddThresholds(CurveChart.Create(id, title, Describe(limits), x, Harm, curves), limits);
    }

    private Figure DrawBars(Limit[] limits)
    {
        var rows = limits.GroupBy(limit => limit.Question.Design, limit => ListHarms(limit).Max(one => one.Harm));
        var x = legend.CreateAxis("design", [.. rows.Select(row => row.Key)]);
        var bars = CurveChart.Curve("Harm", 0, CurveLine.Solid, rows.Select((row, i) => (i + 1.0, row.Max())))
            .WithLabel(HasBackdoor(limits) ? $"Lost {Score.Name}, or a backdoor's success" : $"Lost {Score.Name}");
        var figure = CurveChart.WithBars(CurveChart.Create(LimitTables.Id, Title, Describe(limits), x, Harm, bars));
        return AddThresholds(figure, limits) with { BarColors = [.. rows.Select(row => legend.Style(row.Key).Color)] };
    }

    /// <summary>Marks the thresholds of the attacks that were tried. Every attack may cost accuracy.</summary>
    private Figure AddThresholds(Figure figure, Limit[] limits)
    {
        figure = figure with { Targets = [_stress.MaxAccuracyLoss], HasSummaryTable = false };
        return !HasBackdoor(limits) ? figure : figure with
        {
            Targets = [.. figure.Targets.Union([_stress.MaxBackdoorSuccess])],
            Y = figure.Y with { OtherTarget = (_stress.MaxBackdoorSuccess, "backdoor limit") },
        };
    }

    private string Describe(Limit[] limits) => $"Harm is the {Score.Name} that an attack costs"
        + (HasBackdoor(limits) ? ", or the success that its backdoor adds if that is larger" : "")
        + ". A point shows the worst attack that ran with that many or fewer, often once.";

    /// <summary>Draws one broken run over its episodes, beside the same run without attackers.</summary>
    private ReportContent BuildBreak(Limit limit, ResultFolder folder)
    {
        var (question, sample) = (limit.Question, limit.Break!);
        var (attacked, unattacked) = (sample.Typical.Key, sample.Typical.Partner);
        var (metric, y) = question.IsOfModel
            ? (Score.Metric, new FigureAxis("share", "Share of the test samples", "1") { Includes = [0, 1] })
            : (Metrics.Aggregated, new FigureAxis("updates", "Updates", "1") { Includes = [0] });
        Curve Draw(string name, int color, RunKey run, Metric drawn) => CurveChart.Curve(
            name, color, run == attacked ? CurveLine.Solid : CurveLine.Dashed,
            from value in folder.Find(run)!.Measurements
            where value.Metric == drawn && value.Episode is not null
            group value.Value ?? 0 by value.Episode!.Value into episode
            select ((double)episode.Key, drawn.IsAdditive ? episode.Sum() : episode.Average()));
        var subject = question.IsOfModel ? Score.Heading : "Used";
        Curve[] curves =
        [
            Draw("unattacked", 0, unattacked, metric).WithLabel($"{subject} without attackers"),
            Draw("attacked", 1, attacked, metric).WithLabel($"{subject} under attack"),
            Draw("backdoor", 2, attacked, Metrics.BackdoorSuccess).WithLabel("Success of the backdoor"),
        ];
        var attackers = LimitAnswer.CountAttackers([sample.Trial.Count], question.IsOfSites);
        if (question.Given.Sites > 0 && question.CountHelpers(sample.Trial.Count) is > 0 and var helpers)
        {
            attackers += $" with {LimitAnswer.CountAttackers([helpers], !question.IsOfSites)}";
        }

        var title = $"{legend.Label(question.Design)} falls to {attackers}: {LimitTables.NameAttack(limit)}";
        var figure = CurveChart.Create(
            "first-break", title, "One replication. An attacked run may end early once its model is ruined.",
            new FigureAxis("episode", "Episode", "1"), y, curves.Where(curve => curve.Points.Count > 0));
        var text = $"{sample.Attack.Definition.Meaning}. To repeat or vary it, run {AttackScenario.GetPath(limit)}.";
        return new([figure with { HasSummaryTable = false }], new StudyAnswer(text));
    }
}
