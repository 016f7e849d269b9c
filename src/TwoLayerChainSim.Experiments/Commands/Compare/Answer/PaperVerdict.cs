using TwoLayerChainSim.Experiments.Commands.Compare.Answer.Figures;
using TwoLayerChainSim.Experiments.Commands.Compare.Decisions;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Compare.Answer;

/// <summary>The answer of <c>compare paper</c>: the accuracies of Fig. 5a, and the winners along Fig. 5b.</summary>
internal sealed class PaperVerdict(PaperDecision paper, ComparisonResult results)
{
    public static Caveat Replaced { get; } = new(
        CaveatKind.PaperConditions,
        "With these options, the times are not those of Fig. 5b, which has its own sizes and only the paper's delays. "
        + "To vary that curve, edit a copy from: twolayerchain new mine --from paper");

    /// <summary>Builds the answer; null unless both curves compare two-layer with another blockchain.</summary>
    public StudyAnswer? Build()
    {
        if (paper.JudgeAccuracy() is not { } accuracy || paper.Sizes.All(size => paper.JudgeDelay(size) is null))
        {
            return null;
        }

        var timed = results.Observe(paper.Curves.SelectMany(study => study.Runs), results.Legend);
        var trained = results.Observe(paper.Accuracy!.Runs, results.Legend);
        var isHonest = paper.Sizes.All(
            size => size.Settings.World.Attacks is { MaliciousFraction: 0, MaliciousMecNodes: 0 });
        var sizes = new GridDecision(results.Grids.Create(paper.Sizes, ComparisonGrids.DevicesPerSite), Metrics.Delay);
        var delays = new GridVerdict(sizes) { IsBrief = true, Opening = isHonest ? "Without attackers, " : "" };
        return new StudyAnswer($"{DescribeAccuracy(accuracy)} {delays.Describe()}", BuildTable(accuracy.Point))
        {
            FigureId = OverviewFigure.PaperId,
            Points = trained,
            Findings =
            [
                new Caveat(CaveatKind.PaperConditions, DescribeConditions()),
                SetupText.Describe(trained, "Accuracy"),
                new(StudyAnswer.SetupId, Importance.Setup, SetupText.DescribeBriefly(timed, "Delay")),
            ],
        };
    }

    private string DescribeAccuracy(PaperDuel duel)
    {
        var others =
            from design in duel.Point.Rank(results.Score.Metric, results.SelectRivals(duel.Point)).Designs
            where design.Id != duel.Own.Id
            group Label(design.Id) by $"{design.Mean:0.00}" into same
            select $"{same.Key} for {Phrases.Join(same)}";
        var share = EstimateText.Percent(duel.Point.Settings.World.Attacks.MaliciousFraction);
        var sites = duel.Point.Settings.World.Attacks.MalfunctioningMecNodes;
        var faults = sites > 0 ? $" and {Phrases.Count([sites], "malfunctioning site")}" : "";
        var doubt = duel.Standing == Standing.Unconfirmed ? $"; {Phrases.DescribeDoubt(duel.Own.Values.Count)}" : "";
        return $"With {share} attackers{faults}, two-layer reaches {results.Score.WithArticle} of "
            + $"{duel.Own.Mean:0.00}, against {Phrases.Join(others)}{doubt}.";
    }

    private string DescribeConditions()
    {
        var text = (paper.IsOnlyTwoLayerChecked ? "Only two-layer checks updates. " : string.Empty)
            + "Times omit training and backhaul bandwidth, as the paper does.";
        var losses =
            from limit in paper.Limits
            let duel = paper.JudgeDelay(limit.Points[0])
            where duel is { Leads: false } && duel.Rival.Mean < duel.Own.Mean
            group (limit.Study.Name, Duel: duel) by (Rival: Label(duel.Rival.Id), duel.DevicesPerSite);
        foreach (var same in losses)
        {
            var (name, duel) = same.First();
            var first = $"{name} ({FormatTime(duel.Rival)} s against {FormatTime(duel.Own)} s)";
            var conditions = same.Skip(1).Select(limit => limit.Name).Prepend(first);
            text += $" At {same.Key.DevicesPerSite} per site, {same.Key.Rival} is faster with "
                + $"{Phrases.Join(conditions, "or")}.";
        }

        return text;
    }

    private ResultTable BuildTable(PointResult trained)
    {
        string FormatScore(string design) =>
            trained.FindMean(design, results.Score.Metric) is { } mean ? $"{mean:0.00}" : CurveTable.Missing;
        var delays = paper.Sizes.Select(point => new Column<string>(
            $"{point.Settings.World.DevicesPerMec}", design => FormatTime(point.Find(design, Metrics.Delay))));
        return ResultTable.Of(
            "answer",
            $"{results.Score.Heading} after episode {trained.Settings.Episodes}, "
                + "and seconds per episode by devices per site",
            [new("Design", design => Label(design)), new(results.Score.Heading, one => FormatScore(one)), .. delays],
            paper.Sizes.Prepend(trained).SelectMany(point => point.Designs, (_, run) => run.Key.Scheme).Distinct());
    }

    private static string FormatTime(DesignResult? result) => result switch
    {
        null => CurveTable.Missing,
        _ when result.Status.HasFailed() => result.Status.ToWords(),
        _ => EstimateText.Significant(result.Mean, digits: 2),
    };

    private string Label(string design) => results.Legend.Label(design);
}
