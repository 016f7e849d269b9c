using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The verdict of the <see cref="PaperStudies"/> on the two claims of Feng et al. 2022, Fig. 5.</summary>
internal sealed class PaperAnswer
{
    private const string Question = "Does the paper hold?";

    private static readonly string TwoLayer = TwoLayerScheme.Entry.Name;

    private readonly ComparisonResult _results;
    private readonly StudyResult? _accuracy;
    private readonly StudyResult[] _curves;
    private readonly StudyResult[] _limits;

    public PaperAnswer(ComparisonResult results)
    {
        StudyResult[] FindResults(params NamedStudy?[] studies) =>
            [.. results.Studies.Where(result => studies.Contains(result.Study) && result.Points.Length > 0)];
        var paper = new PaperStudies(results.Plan);
        _results = results;
        _accuracy = FindResults(paper.Accuracy).FirstOrDefault();
        _curves = FindResults(paper.Curves);
        _limits = FindResults(paper.Limits);
    }

    private PointResult? Largest => _curves.Select(one => one.Points[^1]).GroupBy(point => point.Size)
        .FirstOrDefault()?.Aggregate((point, other) => point.Complete(other));

    /// <summary>The main designs in the deployment of the claim on delay; null without that claim.</summary>
    public PlannedRun[]? TimedDesigns => _curves.FirstOrDefault()?.Points[^1].Designs;

    public bool Covers(StudyResult study) =>
        Describe() is not "" && (study == _accuracy || _curves.Contains(study) || _limits.Contains(study));

    /// <summary>Lists the one block of the short answer; none without a verdict.</summary>
    public IEnumerable<StudyAnswer> ListBlocks()
    {
        var verdict = Describe();
        if (verdict.Length > 0)
        {
            yield return new StudyAnswer(verdict)
            {
                Question = $"{Question} (Feng et al. 2022, in their setting)",
                FigureId = OverviewFigure.PaperId,
                Explanation = [.. DescribeEndOfLead()],
                Findings = [.. Caveat.From(CaveatKind.UnequalChecks, DescribeChoices())],
            };
        }
    }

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
            select $"With {study.Study.Name}, two-layer is {claim.Text}.";
        string DescribeRuns(IEnumerable<PlannedRun> runs, string subject) =>
            SetupText.DescribeBriefly(_results.Observe(runs, _results.Legend), subject);

        // The page opens with the verdict and the figure.
        var text = string.Join(' ', limits.DefaultIfEmpty(Describe()));
        return new ReportContent(figures, new StudyAnswer(text))
            .With(StudyFinding.From(
                StudyAnswer.SetupId, Importance.Setup, DescribeRuns(_accuracy?.Runs ?? [], "Accuracy"),
                DescribeRuns(_curves.SelectMany(one => one.Runs), "Delay")))
            .AsSection(limits.Any() ? "Where does the paper's claim on delay end?" : Question);
    }

    /// <summary>Returns the verdict; empty if no study compared two-layer with another blockchain.</summary>
    private string Describe()
    {
        var share = _accuracy?.Points[0].Settings.World.Attacks.MaliciousFraction ?? 0;
        var attackers = share > 0 ? $" with {EstimateText.Percent(share)} attackers" : "";
        var honest = share > 0 && Largest?.Settings.World.Attacks.MaliciousFraction == 0 ? "honest " : "";
        var size = $"{Largest?.Settings.World.DevicesPerMec} {honest}devices per site{DescribeSites()}";
        Claim?[] judged =
        [
            Judge(_accuracy?.Points[0], _accuracy?.Metric ?? Metrics.Accuracy, $"most accurate blockchain{attackers}"),
            Judge(Largest, Metrics.Delay, $"fastest per episode with {size}"),
        ];
        Claim[] claims = [.. judged.OfType<Claim>()];
        if (claims.Length == 0)
        {
            return string.Empty;
        }

        var opening = claims.All(claim => claim.Holds) ? "Our runs agree with"
            : claims.Any(claim => claim.Holds) ? "Our runs partly confirm"
            : "Our runs do not confirm";
        return $"{opening} its claims; the paper's numbers are not shown. "
            + $"Two-layer is {string.Join(" and ", claims.Select(claim => claim.Text))}.";
    }

    /// <summary>Names the sites if the task uses only some, because FLchain sends its model to all.</summary>
    private string DescribeSites() => Largest?.Settings.World is { } world && world.CellsPerTask < world.MecNodes
        ? $" at {world.CellsPerTask} of {world.MecNodes} sites"
        : string.Empty;

    /// <summary>Names the studies in which another design is faster, if two-layer leads in the claim's own.</summary>
    private IEnumerable<string> DescribeEndOfLead()
    {
        Claim? JudgeDelay(PointResult? point) => Judge(point, Metrics.Delay, "fastest");
        string[] losses =
            [.. from one in _limits where JudgeDelay(one.Points[0]) is { Leads: false } select one.Study.Name];
        if (losses.Length > 0 && JudgeDelay(Largest) is { Leads: true })
        {
            yield return $"That lead is gone with {Phrases.Join(losses, "or")}.";
        }
    }

    /// <summary>Names our choices, where the paper is silent, on which the accuracies rest; empty for none.</summary>
    private string DescribeChoices()
    {
        var designs = _accuracy?.Points[0].Designs ?? [];
        if (designs.FirstOrDefault(design => design.Key.Scheme == TwoLayer)?.Scenario is not { } scenario)
        {
            return string.Empty;
        }

        List<string> choices = [];
        if (scenario.Settings.HasReferenceDefence)
        {
            var isAlone = designs.Count(run => run.Scenario.Settings.UsesValidationSets) == 1;
            choices.Add(isAlone ? "only two-layer checks updates" : "updates are checked against clean samples");
        }

        var hasMalfunction = scenario.Settings.World.Attacks.MalfunctioningMecNodes > 0;
        if (hasMalfunction && !scenario.IsChosen("attacks.malfunction-strength"))
        {
            choices.Add("a faulty site adds strong noise");
        }

        if (ListUnsettled().Any(finding => finding is Caveat { Kind: CaveatKind.Unsettled }))
        {
            choices.Add($"training stops early, after {Phrases.Count([scenario.Settings.Episodes], "episode")}");
        }

        return choices.Count == 0 ? string.Empty : $"The accuracies rest on our setup: {Phrases.Join(choices)}.";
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
        var text = $"{degree}the {superlative} ({Format(ranking.Find(TwoLayer))}; "
            + $"{_results.Legend.Label(rival.Id)}: {Format(rival)})";
        return new Claim(text, Holds: ranking.Winner == TwoLayer, Leads: ranking.Leader == TwoLayer);
    }

    /// <param name="Leads">True if two-layer has the best mean, even without a confirmed lead.</param>
    private sealed record Claim(string Text, bool Holds, bool Leads);
}
