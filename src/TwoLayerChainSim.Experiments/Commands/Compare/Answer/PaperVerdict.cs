using TwoLayerChainSim.Experiments.Commands.Compare.Answer.Figures;
using TwoLayerChainSim.Experiments.Commands.Compare.Decisions;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Compare.Answer;

/// <summary>The answer of <c>compare paper</c>: the accuracies of Fig. 5a, and the winners along Fig. 5b.</summary>
internal sealed class PaperVerdict(PaperDecision paper, ComparisonResult results)
{
    private readonly PaperDuel[] _duels = [.. paper.Sizes.Select(paper.JudgeDelay).OfType<PaperDuel>()];

    public static Caveat Replaced { get; } = new(
        CaveatKind.PaperConditions,
        "With these options, the times are not those of Fig. 5b, which has its own sizes and only the paper's delays. "
        + "To vary that curve, edit a copy from: twolayerchain new mine --from paper");

    /// <summary>Builds the answer; null unless both curves compare two-layer with another blockchain.</summary>
    public StudyAnswer? Build()
    {
        if (paper.JudgeAccuracy() is not { } accuracy || _duels.Length == 0)
        {
            return null;
        }

        var timed = results.Observe(paper.Curves.SelectMany(study => study.Runs), results.Legend);
        var trained = results.Observe(paper.Accuracy!.Runs, results.Legend);
        return new StudyAnswer($"{DescribeAccuracy(accuracy)} {DescribeDelays()}", BuildTable(accuracy.Point))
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

    private string DescribeDelays()
    {
        var byStanding = _duels.ToLookup(duel => duel.Standing);
        var isHonest = _duels.All(
            duel => duel.Point.Settings.World.Attacks is { MaliciousFraction: 0, MaliciousMecNodes: 0 });
        var claim = byStanding.Contains(Standing.Better)
            ? $"the fastest blockchain with {FormatSizes(byStanding[Standing.Better])}"
            : $"nowhere clearly the fastest blockchain with {FormatSizes(_duels)}";
        List<string> clauses = [$"{(isHonest ? "Without attackers, it" : "It")} is {claim} devices per site"];
        var losses = byStanding[Standing.Worse].GroupBy(duel => Label(duel.Rival.Id))
            .Select((same, index) => $"{same.Key}{(index == 0 ? " is faster" : "")} with {FormatSizes(same)}");
        clauses.Add(string.Join(", and ", losses));

        PaperDuel[] close = [.. _duels.Where(duel => duel.Standing is Standing.Same or Standing.Unconfirmed)];
        if (close.Length > 0)
        {
            clauses.Add($"the runs confirm no winner with {FormatSizes(close)}");
        }

        return $"{string.Join("; ", clauses.Where(clause => clause.Length > 0))}.";
    }

    /// <summary>Lists some sizes, or gives their range if it has no other simulated size.</summary>
    private string FormatSizes(IEnumerable<PaperDuel> some)
    {
        int[] sizes = [.. some.Select(duel => duel.DevicesPerSite)];
        var spanned = _duels.Count(duel => duel.DevicesPerSite >= sizes[0] && duel.DevicesPerSite <= sizes[^1]);
        return spanned == sizes.Length && sizes.Length > 2
            ? $"{sizes[0]} to {sizes[^1]}"
            : Phrases.Join(sizes.Select(size => $"{size}"));
    }

    private string DescribeConditions()
    {
        var text = paper.IsOnlyTwoLayerChecked
            ? "Only two-layer checks updates, and only the paper's delays count."
            : "Only the paper's delays count.";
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
            var any = same.Count() > 1 ? "any of these: " : "";
            text += $" At {same.Key.DevicesPerSite} devices per site, {same.Key.Rival} is faster with "
                + $"{any}{string.Join("; ", conditions)}.";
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
