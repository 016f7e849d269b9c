using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Answers.Sections;
using TwoLayerChainSim.Commands.Compare.Answer.Figures;
using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Studies.Results;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The verdict of the <see cref="PaperStudies"/> on the two claims of Feng et al. 2022, Fig. 5.</summary>
internal sealed class PaperAnswer(ComparisonResult results)
{
    private const string Question = "Does the paper hold?";

    private static readonly string TwoLayer = TwoLayerScheme.Entry.Name;

    private readonly PaperDecision _paper = new(results);

    /// <summary>The main designs in the deployment of the claim on delay; null without that claim.</summary>
    public PlannedRun[]? TimedDesigns => _paper.Curves.FirstOrDefault()?.Points[^1].Designs;

    /// <summary>The deployment of the claim on delay if that claim is the verdict; otherwise null.</summary>
    public PointResult? VerdictPoint => _paper.StandsAlone ? _paper.Claimed : null;

    public bool Covers(StudyResult study) => Describe() is not ""
        && (study == _paper.Accuracy || _paper.Curves.Contains(study) || _paper.Limits.Contains(study));

    /// <summary>Builds the whole answer if the comparison is only about the paper; otherwise returns null.</summary>
    public StudyAnswer? BuildAlone() => _paper.StandsAlone
        ? new PaperVerdict(_paper, results).Build()?.With(Caveat.From(CaveatKind.UnequalChecks, DescribeChoices()))
        : null;

    /// <summary>Lists the one block of the short answer; none without a verdict.</summary>
    public IEnumerable<StudyAnswer> ListBlocks()
    {
        var verdict = Describe();
        if (verdict.Length > 0)
        {
            yield return new StudyAnswer(verdict)
            {
                ShowsExplanation = true,
                Question = $"{Question} (Feng et al. 2022, in their setting)",
                FigureId = OverviewFigure.PaperId,
                Explanation = [.. DescribeEndOfLead(), .. DescribeIgnoredOptions()],
                Findings = [.. Caveat.From(CaveatKind.UnequalChecks, DescribeChoices())],
            };
        }
    }

    /// <summary>Returns the caveat that more episodes could change the claim on accuracy, if they could.</summary>
    public IEnumerable<StudyFinding> ListUnsettled()
    {
        if (_paper.Accuracy is null)
        {
            return [];
        }

        var point = _paper.Accuracy.Points[0];
        var curves = _paper.Accuracy.Curves.Read(point.Only(results.SelectRivals(point)).Designs);
        var isShortened = _paper.Accuracy.Study.Kind == StudyKind.PaperAccuracy;
        return UnsettledText.List(
            UnsettledTraining.Find(curves), run => results.Legend.Label(run.Scheme), "in the paper's setting, ",
            isShortened ? episodes => $"try --episodes {episodes} --set compare.paper-episodes={episodes}" : null);
    }

    public ReportContent BuildSection()
    {
        var accuracy = _paper.Accuracy is { } trained
            ? ComparisonFigures.FindLabels(trained.Study, trained.Table.Score)!.Draw(trained.Summary)
            : [];
        var rows = _paper.Curves.SelectMany(one => one.Summary).Where(row => row.Metric == Metrics.Delay)
            .DistinctBy(row => (row.Scheme, row.Task, row.Episode, row.GetSweptValue(ComparisonFigures.DevicesPerMec)));
        var delay = (_paper.Curves.Select(one => ComparisonFigures.FindLabels(one.Study)).FirstOrDefault()
            ?? ComparisonFigures.Delay).Draw([.. rows]);
        Figure[] figures = (accuracy, delay) is ([var left], [var right])
            ? [OverviewFigure.BuildPaper(
                results.Legend.Apply(left), results.Legend.Apply(right), results.Score, _paper)]
            : [];
        var limits =
            from study in _paper.Limits
            let duel = _paper.JudgeDelay(study.Points[0])
            where duel is not null
            select $"With {study.Study.Name}, two-layer is {DescribeDuel(duel, Metrics.Delay, "fastest")}.";
        string DescribeRuns(IEnumerable<PlannedRun> runs, string subject) =>
            SetupText.DescribeBriefly(results.Observe(runs, results.Legend), subject);

        // The page opens with the verdict and the figure.
        var text = string.Join(' ', limits.DefaultIfEmpty(Describe()));
        return new ReportContent(figures, new StudyAnswer(text))
            .With(StudyFinding.From(
                StudyAnswer.SetupId, Importance.Setup, DescribeRuns(_paper.Accuracy?.Runs ?? [], "Accuracy"),
                DescribeRuns(_paper.Curves.SelectMany(one => one.Runs), "Delay")))
            .AsSection(limits.Any() ? "Where does the paper's claim on delay end?" : Question);
    }

    /// <summary>Returns the verdict; empty if no study compared two-layer with another blockchain.</summary>
    private string Describe()
    {
        var share = _paper.Accuracy?.Points[0].Settings.World.Attacks.MaliciousFraction ?? 0;
        var attackers = share > 0 ? $" with {EstimateText.Percent(share)} attackers" : "";
        var honest = share > 0 && _paper.Claimed?.Settings.World.Attacks.MaliciousFraction == 0 ? "honest " : "";
        var size = $"{_paper.Claimed?.Settings.World.DevicesPerMec} {honest}devices per site{DescribeSites()}";
        List<(bool Holds, string Text)> claims = [];
        void Add(PaperDuel? duel, Metric metric, string superlative)
        {
            if (duel is not null)
            {
                claims.Add((duel.Standing == Standing.Better, DescribeDuel(duel, metric, superlative)));
            }
        }

        Add(_paper.JudgeAccuracy(), Metrics.Accuracy, $"most accurate blockchain{attackers}");
        Add(_paper.JudgeDelay(_paper.Claimed), Metrics.Delay, $"fastest per episode with {size}");
        if (claims.Count == 0)
        {
            return string.Empty;
        }

        var opening = claims.All(claim => claim.Holds) ? "Our runs agree with its claims"
            : claims.Any(claim => claim.Holds) ? "Our runs partly confirm its claims"
            : "Our runs do not confirm its claims";
        return $"{opening}. Two-layer is {string.Join(" and ", claims.Select(claim => claim.Text))}.";
    }

    /// <summary>Names the sites if the task uses only some, because FLchain sends its model to all.</summary>
    private string DescribeSites() =>
        _paper.Claimed?.Settings.World is { } world && world.CellsPerTask < world.MecNodes
            ? $" at {world.CellsPerTask} of {world.MecNodes} sites"
            : string.Empty;

    /// <summary>Names the studies in which two-layer has no confirmed lead, if it leads in the claim's own.</summary>
    private IEnumerable<string> DescribeEndOfLead()
    {
        string[] clauses =
        [
            .. from limit in _paper.Limits
               let duel = _paper.JudgeDelay(limit.Points[0])
               where duel is { Standing: not Standing.Better }
               group limit.Study.Name by duel.Standing == Standing.Unconfirmed ? "unconfirmed" : "gone" into same
               select $"{same.Key} with {Phrases.Join(same, "or")}",
        ];
        if (clauses.Length > 0 && _paper.JudgeDelay(_paper.Claimed) is { Leads: true })
        {
            yield return $"That lead is {string.Join(", and ", clauses)}.";
        }
    }

    /// <remarks>An answer of several blocks has no room for the caveat on replaced values.</remarks>
    private IEnumerable<string> DescribeIgnoredOptions()
    {
        var keys = PaperStudies.ListIgnoredKeys(results.Plan.Scenario, TimedDesigns ?? []);
        if (keys.Length > 0)
        {
            yield return $"These times ignore your {Phrases.Join(keys.Select(key => $"--set {key}"))}.";
        }
    }

    /// <summary>Names our choices, where the paper is silent, on which the accuracies rest; empty for none.</summary>
    private string DescribeChoices()
    {
        var designs = _paper.Accuracy?.Points[0].Designs ?? [];
        if (designs.FirstOrDefault(design => design.Key.Scheme == TwoLayer)?.Scenario is not { } scenario)
        {
            return string.Empty;
        }

        List<string> choices = [];
        if (scenario.Settings.HasReferenceDefence)
        {
            var isAlone = _paper.IsOnlyTwoLayerChecked;
            choices.Add(isAlone ? "only two-layer checks updates" : "updates are checked against clean samples");
        }

        var hasMalfunction = scenario.Settings.World.Attacks.MalfunctioningMecNodes > 0;
        if (hasMalfunction && !scenario.IsSet("attacks.malfunction-strength"))
        {
            choices.Add("a faulty site adds strong noise");
        }

        if (ListUnsettled().Any())
        {
            choices.Add($"training stops early, after {Phrases.Count([scenario.Settings.Episodes], "episode")}");
        }

        return choices.Count == 0 ? string.Empty : $"The accuracies rest on our setup: {Phrases.Join(choices)}.";
    }

    private string DescribeDuel(PaperDuel duel, Metric metric, string superlative)
    {
        var degree = duel.Standing switch
        {
            Standing.Better => "",
            Standing.Worse => "not ",
            _ => "not clearly ",
        };
        string Format(DesignResult one) =>
            metric.IsShare ? $"{one.Mean:0.00}" : ValueCell.FormatResult(one, "s")!;
        return $"{degree}the {superlative} ({Format(duel.Own)}; "
            + $"{results.Legend.Label(duel.Rival.Id)}: {Format(duel.Rival)})";
    }
}
