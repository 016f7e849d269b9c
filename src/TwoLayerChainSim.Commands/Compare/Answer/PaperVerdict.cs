using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Commands.Compare.Answer.Figures;
using TwoLayerChainSim.Commands.Compare.Answer.Tables;
using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The answer of <c>compare paper</c>: the accuracies of Fig. 5a, and the winners along Fig. 5b.</summary>
internal sealed class PaperVerdict(PaperDecision paper, ComparisonResult results)
{
    private const string Omissions =
        "As in the paper, the times by devices omit radio limits, vote processing, training and backhaul bandwidth.";

    public static Caveat Replaced { get; } = new(
        CaveatKind.PaperConditions,
        "With these options, the times are not those of Fig. 5b, which has its own sizes and only the paper's delays. "
        + "To vary that curve, edit a copy from: twolayerchain new mine --from paper");

    /// <summary>Builds the answer; null unless both curves compare two-layer with another blockchain.</summary>
    /// <remarks>Until a run of Fig. 5b has finished, the answer is that on Fig. 5a.</remarks>
    public StudyAnswer? Build()
    {
        if (paper.JudgeAccuracy() is not { } accuracy)
        {
            return null;
        }

        var trained = results.Observe(paper.Accuracy!.Runs, results.Legend);
        var answer = new StudyAnswer(DescribeTrained(accuracy))
        {
            FigureId = ComparisonFigures.Accuracy.Id,
            Points = trained,
            Findings = [SetupText.Describe(trained, "Accuracy")],
        };
        if (paper.Sizes.Any(size => paper.JudgeDelay(size) is not null))
        {
            return AddDelays(answer with { Table = BuildTable(accuracy.Point) }, accuracy.Point);
        }

        return paper.AwaitsDelays ? answer : null;
    }

    private StudyAnswer AddDelays(StudyAnswer answer, PointResult trained)
    {
        var timed = results.Observe(paper.Curves.SelectMany(study => study.Runs), results.Legend);
        var isHonest = paper.Sizes.All(
            size => size.Settings.World.Attacks is { MaliciousFraction: 0, MaliciousMecNodes: 0 });
        var sizes = new GridDecision(results.Grids.Create(paper.Sizes, ComparisonGrids.DevicesPerSite), Metrics.Delay);
        var delays = new GridVerdict(sizes) { Opening = isHonest ? "Without attackers, " : "" };

        var hasAllDelays = ListLosses().ToLookup(loss => loss.Limit == paper.WithAllDelays);
        var reversals = hasAllDelays[true].Select(loss => loss.Duel).Select(duel =>
            $"With radio limits, vote processing and all other delays, {Label(duel.Rival.Id)} beats two-layer at "
            + $"{duel.DevicesPerSite} devices per site: {FormatTimes(duel)}.");
        var others = hasAllDelays[false].Select(loss => (loss.Limit.Study.Name, loss.Duel));
        return answer with
        {
            BriefTable = BuildBriefTable(trained, sizes, isHonest),
            Explanation = [delays.Describe(), .. DescribeLosses(others)],
            FigureId = OverviewFigure.PaperId,
            Findings =
            [
                new Caveat(CaveatKind.PaperConditions, string.Join(' ', reversals.DefaultIfEmpty(Omissions))),
                .. answer.Findings,
                new(StudyAnswer.SetupId, Importance.Setup, SetupText.DescribeBriefly(timed, "Delay")),
            ],
        };
    }

    /// <summary>Says who learns best in the training runs, and who is faster in them.</summary>
    private string DescribeTrained(PaperDuel accuracy)
    {
        var rival = Label(accuracy.Rival.Id);
        var learning = accuracy.Standing switch
        {
            Standing.Better => "two-layer learns best",
            Standing.Worse => $"{rival} learns better than two-layer",
            Standing.Same => $"two-layer learns as well as {rival}",
            _ when accuracy.Leads => "two-layer probably learns best",
            _ => $"two-layer does not clearly learn better than {rival}",
        };
        var attacks = accuracy.Point.Settings.World.Attacks;
        var opening = attacks.MaliciousFraction > 0 ? "Under attack" : "Without attackers";
        var turn = accuracy.Leads ? "but" : "and";
        var speed = paper.JudgeDelay(accuracy.Point) switch
        {
            null => string.Empty,
            var duel when duel.Own.Status.HasFailed() || duel.Rival.Status.HasFailed() => string.Empty,
            { Standing: Standing.Better } => ", and two-layer is the fastest blockchain",
            { Standing: Standing.Worse } duel => $", {turn} {Label(duel.Rival.Id)} is faster",
            { Standing: Standing.Unconfirmed, Leads: false } duel when duel.Rival.Mean < duel.Own.Mean =>
                $", {turn} {Label(duel.Rival.Id)} is probably faster",
            _ => string.Empty,
        };
        return $"{opening}, {learning}{speed}.";
    }

    private static string FormatTimes(PaperDuel duel) =>
        $"{FormatTime(duel.Rival)} s against {FormatTime(duel.Own)} s{DescribeDoubt(duel)}";

    private static string DescribeDoubt(PaperDuel duel) =>
        duel.Standing == Standing.Unconfirmed ? "; the gap is unconfirmed" : string.Empty;

    /// <summary>Lists the studies in which another blockchain has the shorter mean episode.</summary>
    private IEnumerable<(StudyResult Limit, PaperDuel Duel)> ListLosses() =>
        from limit in paper.Limits
        let duel = paper.JudgeDelay(limit.Points[0])
        where duel is { Leads: false } && duel.Rival.Mean < duel.Own.Mean
        select (limit, duel);

    private IEnumerable<string> DescribeLosses(IEnumerable<(string Study, PaperDuel Duel)> losses) =>
        from loss in losses
        let duel = loss.Duel
        let place = (duel.DevicesPerSite, Rival: Label(duel.Rival.Id))
        group $"with {loss.Study} ({FormatTimes(duel)})" by place into same
        select $"At {same.Key.DevicesPerSite} devices per site, {same.Key.Rival} is faster {Phrases.Join(same)}.";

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
            ListRows(trained));
    }

    private ResultTable BuildBriefTable(PointResult trained, GridDecision sizes, bool isHonest)
    {
        var means = paper.Sizes.SelectMany(point => point.Measure(Metrics.Delay), (_, design) => design.Mean);
        var format = ColumnFormat.Choose(Metrics.Delay, means, new ReadableUnit("s", 1));
        string Format(RankedPoint ranked, string design)
        {
            var result = ranked.Point.Find(design, Metrics.Delay);
            var isWinner = ranked.Outcome == RankOutcome.Winner && ranked.Leaders[0].Id == design;
            return result is null || result.Status.HasFailed()
                ? FormatTime(result)
                : format.FormatNumber(result.Mean) + (isWinner ? "*" : string.Empty);
        }

        var attacks = AttackerClauses.List(results.Observe(trained.Designs, results.Legend), noun: "attackers");
        var attackers = Phrases.Join(attacks.DefaultIfEmpty("no attackers"));
        return ResultTable.Of<string>(
            "brief",
            $"{results.Score.Heading} and episode with {attackers}; then the episode (s) by devices per site, with "
                + $"{(isHonest ? "no attack and " : "")}only the paper's delays",
            [
                new("Design", design => Label(design)),
                .. BriefComparison.CreateColumn(results.Score.Heading, trained, results.Score.Metric),
                .. BriefComparison.CreateColumn("Episode", trained, Metrics.Delay),
                .. sizes.Points.Select(ranked => new Column<string>(
                    $"{ranked.Point.Settings.World.DevicesPerMec}", design => Format(ranked, design))),
            ],
            ListRows(trained)) with
        {
            Note = "* the fastest blockchain, with 95 % confidence",
        };
    }

    private IEnumerable<string> ListRows(PointResult trained) =>
        paper.Sizes.Prepend(trained).SelectMany(point => point.Designs, (_, run) => run.Key.Scheme).Distinct();

    private static string FormatTime(DesignResult? result) => result switch
    {
        null => CurveTable.Missing,
        _ when result.Status.HasFailed() => result.Status.ToWords(),
        _ => EstimateText.Significant(result.Mean, digits: 2),
    };

    private string Label(string design) => results.Legend.Label(design);
}
