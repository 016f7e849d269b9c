using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The verdict beside a trade-off on the two claims of Feng et al. 2022, Fig. 5.</summary>
/// <remarks>It reads the studies that have the paper's conditions, whether they are built in or listed.</remarks>
internal sealed class PaperAnswer
{
    private static readonly string TwoLayer = TwoLayerScheme.Entry.Name;

    private readonly ComparisonResult _results;
    private readonly StudyResult? _accuracy;

    /// <summary>The studies of delay by devices. They may give their designs different numbers of runs.</summary>
    private readonly StudyResult[] _curves;

    /// <summary>The studies of delay at one point, which show the limits of the claim.</summary>
    private readonly StudyResult[] _limits;

    public PaperAnswer(ComparisonResult results)
    {
        var studies = results.Studies.Where(one => !results.Settings.TradeOff.IsEmpty && one.Points.Length > 0
            && one.Points[0].Settings.Environment == ComparisonTerms.PaperEnvironment).ToArray();
        var timed = studies.Where(one => one.Study.Kind is StudyKind.StatedDelay or StudyKind.Listed
            && one.Study.Metric == Metrics.Delay && !one.Runs[0].Scenario.HasDefault("delays")).ToArray();
        _results = results;
        _accuracy = studies.LastOrDefault(one => one.Study.Kind == StudyKind.PaperAccuracy
            || (one.Study.Kind == StudyKind.Accuracy && results.Settings.Defence == CompareDefence.Own));
        _curves = [.. timed.Where(one => one.Study.Grid.Axes is [_, { Key: ComparisonFigures.DevicesPerMec }, ..])];
        _limits = [.. timed.Where(one => _curves.Length > 0 && one.Study.Grid.Axes.Length == 1)];
    }

    private PointResult? Largest => _curves.Select(one => one.Points[^1]).GroupBy(point => point.Size)
        .FirstOrDefault()?.Aggregate((point, other) => point.Complete(other));

    /// <summary>The main designs in the deployment of the claim on delay; null without that claim.</summary>
    public PlannedRun[]? TimedDesigns => _curves.FirstOrDefault()?.Points[^1].Designs;

    public bool Covers(StudyResult study) =>
        Describe() is not "" && (study == _accuracy || _curves.Contains(study) || _limits.Contains(study));

    /// <summary>Returns the sentence; empty if no study compared two-layer with another blockchain.</summary>
    public string Describe()
    {
        var isAttacked = _accuracy?.Points[0].Settings.World.Attacks.MaliciousFraction > 0;
        var attackers = isAttacked && Largest?.Settings.World.Attacks.MaliciousFraction == 0 ? " and no attackers" : "";
        var size = $"{Largest?.Settings.World.DevicesPerMec} devices per site{attackers}";
        Claim?[] judged =
        [
            Judge(_accuracy?.Points[0], _accuracy?.Metric ?? Metrics.Accuracy, "most accurate blockchain"),
            Judge(Largest, Metrics.Delay, $"fastest with {size}"),
        ];
        Claim[] claims = [.. judged.OfType<Claim>()];
        if (claims.Length == 0)
        {
            return string.Empty;
        }

        var opening = claims.All(claim => claim.Holds)
            ? $"Our runs agree with Feng et al.{DescribeChoices()}:"
            : "In the setting of Feng et al.,";
        return $"{opening} two-layer is {string.Join(" and ", claims.Select(claim => claim.Text))}.";
    }

    /// <summary>Returns the reason why the claim on accuracy compares unequal designs.</summary>
    public IEnumerable<StudyFinding> ListCaveats() => StudyFinding.From(
        "unequal-checks", Importance.Caveat,
        _accuracy?.Points[0].Designs.Where(run => run.Scenario.Settings.UsesValidationSets).ToArray() is [var only]
            ? $"In the paper's setting, only {_results.Legend.Label(only.Key.Scheme)} has an update check."
            : string.Empty);

    /// <summary>Returns the caveat that more episodes could change the claim on accuracy, if they could.</summary>
    public IEnumerable<StudyFinding> ListUnsettled()
    {
        if (_accuracy is null)
        {
            return [];
        }

        var point = _accuracy.Points[0];
        var curves = _accuracy.Curves.Read(point.Only(_results.SelectRivals(point)).Designs);
        var isShortened = _accuracy.Study.Kind == StudyKind.PaperAccuracy;
        return UnsettledText.List(
            UnsettledTraining.Find(curves), run => _results.Legend.Label(run.Scheme), "in the paper's setting, ",
            isShortened ? episodes => $"try --episodes {episodes} --set compare.paper-episodes={episodes}" : null);
    }

    public ReportContent BuildSection()
    {
        var accuracy = _accuracy is null
            ? []
            : ComparisonFigures.FindLabels(_accuracy.Study, _accuracy.Table.Score)!.Draw(_accuracy.Summary);
        var rows = _curves.SelectMany(one => one.Summary).Where(row => row.Metric == Metrics.Delay)
            .DistinctBy(row => (row.Scheme, row.Task, row.Episode, row.GetSweptValue(ComparisonFigures.DevicesPerMec)));
        var delay = (_curves.Select(one => ComparisonFigures.FindLabels(one.Study)).FirstOrDefault()
            ?? ComparisonFigures.Delay).Draw([.. rows]);
        Figure[] figures = (accuracy, delay) is ([var left], [var right])
            ? [OverviewFigure.BuildPaper(_results.Legend.Apply(left), _results.Legend.Apply(right), _results.Score)]
            : [];
        var limits =
            from study in _limits
            let claim = Judge(study.Points[0], Metrics.Delay, "fastest")
            where claim is not null
            select $"With {study.Study.Name}, it is {claim.Text}.";
        string DescribeRuns(IEnumerable<PlannedRun> runs, string subject) =>
            SetupText.DescribeBriefly(_results.Observe(runs, _results.Legend), subject);
        return new ReportContent(figures, new StudyAnswer(Describe()))
            .With(StudyFinding.From("paper", Importance.Caveat, limits))
            .With(StudyFinding.From(
                StudyAnswer.SetupId, Importance.Setup, DescribeRuns(_accuracy?.Runs ?? [], "Accuracy"),
                DescribeRuns(_curves.SelectMany(one => one.Runs), "Delay")))
            .AsSection("Does the paper hold?");
    }

    /// <summary>Names our choices, where the paper is silent, on which the lead in accuracy rests.</summary>
    private string DescribeChoices()
    {
        var run = _accuracy?.Points[0].Designs.FirstOrDefault(design => design.Key.Scheme == TwoLayer);
        if (run is null)
        {
            return string.Empty;
        }

        var (scenario, choices) = (run.Scenario, new List<string>());
        if (scenario.Settings.HasReferenceDefence)
        {
            choices.Add("update check");
        }

        var hasMalfunction = scenario.Settings.World.Attacks.MalfunctioningMecNodes > 0;
        if (hasMalfunction && !scenario.IsChosen("attacks.malfunction-strength"))
        {
            choices.Add("malfunction strength");
        }

        return choices.Count == 0 ? string.Empty : $", given our {Phrases.Join(choices)}";
    }

    private Claim? Judge(PointResult? point, Metric metric, string superlative)
    {
        if (point is null || _results.SelectRivals(point) is not { Length: > 1 } rivals || !rivals.Contains(TwoLayer))
        {
            return null;
        }

        var rival = point.Rank(metric, rivals).FindBestOther(TwoLayer);
        var ranking = point.Rank(metric, [TwoLayer, rival.Id]);
        var degree = ranking.Winner == TwoLayer ? "" : ranking.Leader == TwoLayer ? "not clearly " : "not ";
        string Format(DesignResult one) =>
            metric.IsShare ? $"{one.Mean:0.00}" : ComparisonTable.FormatResult(one, "s")!;
        var text = $"{degree}the {superlative} ({Format(ranking.Find(TwoLayer))} against {Format(rival)})";
        return new Claim(text, Holds: ranking.Winner == TwoLayer);
    }

    private sealed record Claim(string Text, bool Holds);
}
