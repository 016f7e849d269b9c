using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The sentences on a <see cref="GridDecision"/>'s choices: who wins in each range of conditions.</summary>
internal sealed class GridVerdict(GridDecision decision)
{
    /// <summary>The most winners, or rivals at one point, that a verdict names.</summary>
    private const int MaxListed = 3;

    private readonly MetricWords _words = MetricWords.Choose(decision.Metric);
    private readonly ResultGrid _grid = decision.Grid;

    /// <summary>Words before the first sentence, such as "Without attackers, ".</summary>
    public string Opening { get; init; } = string.Empty;

    /// <summary>True to leave the numbers to the table.</summary>
    public bool IsBrief { get; init; }

    /// <summary>True to say that only blockchains compete. An <see cref="Opening"/> may name the rivals.</summary>
    public bool IsAmongChains { get; init; } = decision.HasReferences;

    private string Rival => IsAmongChains ? "blockchain" : "design";

    private string Best => IsAmongChains ? _words.BestChain : _words.Best;

    /// <summary>Returns one sentence for each winner, and one for all other points; empty without results.</summary>
    public string Describe()
    {
        if (decision.Points.Length == 0)
        {
            return string.Empty;
        }

        // The opening of an answer says which designs failed where.
        var hasWinner = decision.ListRanges().Where(range => range[0].Outcome < RankOutcome.Unopposed)
            .ToLookup(range => range[0].Outcome == RankOutcome.Winner);
        if (hasWinner.Count == 0)
        {
            return Opening + DescribeWithoutContest() + DescribeDiscountedLeads();
        }

        List<string> sentences = [.. DescribeWinners([.. hasWinner[true].TakeLast(MaxListed)])];
        if (hasWinner[true].Count() > MaxListed)
        {
            sentences.Add("Others win elsewhere.");
        }

        if (hasWinner.Contains(false))
        {
            sentences.Add(DescribeUndecided([.. hasWinner[false]], isFirst: sentences.Count == 0));
        }

        return Opening + string.Join(' ', sentences) + DescribeDiscountedLeads();
    }

    /// <summary>Names the stage in which the quoted winner gains most; empty unless one is the fastest.</summary>
    public string DescribeCause()
    {
        if (decision.Metric != Metrics.Delay || decision.Quoted.Outcome != RankOutcome.Winner)
        {
            return string.Empty;
        }

        var quoted = decision.Quoted;
        var (point, winner, rival) = (quoted.Point, quoted.Leaders[0].Id, quoted.RunnerUp!.Id);
        double MeasureSaving(DelayStage stage) => point.MeasureStage(rival, stage) - point.MeasureStage(winner, stage);
        var stage = DelayStage.All.MaxBy(MeasureSaving)!;
        var sentence = $"{decision.Name(point, winner)} saves "
            + $"{EstimateText.WithUnit(MeasureSaving(stage), "s", digits: 2)} in the stage '{stage.Label}'";
        var isDueToMeans = stage == DelayStage.Exchange && point.SendsFarLess(winner, rival)
            && SendsCertifiedMeans(point.GetSettings(winner)) && !SendsCertifiedMeans(point.GetSettings(rival));
        return isDueToMeans ? $"{sentence}, because each site sends one certified mean." : $"{sentence}.";
    }

    private static bool SendsCertifiedMeans(ScenarioSettings settings) =>
        (settings.Scheme == TwoLayerScheme.Entry.Name || settings.Scheme == TwoLayerScheme.Capped.Name)
        && settings.Schemes.TwoLayer.CertificateCheck
        && settings.Schemes.TwoLayer.SendsMeans(settings.World);

    /// <summary>Returns a sentence with a leading space; empty unless a design leads by excluding devices.</summary>
    private string DescribeDiscountedLeads()
    {
        RankedPoint[] points = [.. decision.Points.Where(ranked => ranked.Ranking.DiscountedLeaders.Any())];
        var names = points.SelectMany(
            ranked => ranked.Ranking.DiscountedLeaders, (ranked, design) => decision.Name(ranked.Point, design.Id));
        return points.Length == 0
            ? string.Empty
            : $" The lead of {Phrases.JoinFirst(names)}{Locate(points)} does not count, because honest devices are "
                + "excluded.";
    }

    private string DescribeWithoutContest()
    {
        var (point, ranking, outcome, _, _) = decision.Quoted;
        var best = ranking.Designs[0];
        if (outcome == RankOutcome.Unopposed)
        {
            return Begin($"{_words.Subject} of {decision.Name(point, best.Id)} {_words.Is} "
                + $"{_words.Format(best.Mean)}{_grid.Locate(point)}.");
        }

        var sentence = Begin($"no {Rival} worked{Locate(decision.Points)}, so none is ranked.");
        var settings = point.GetSettings(best.Id);
        var isExposed = settings.World.Attacks.MaliciousMecNodes > 0 && settings.SurvivesBadSite == false;
        if (isExposed && ranking.Designs.Any(design => design.Status == DesignStatus.LearnedNothing))
        {
            sentence += " Against compromised sites, try --designs two-layer-robust,flchain-robust.";
        }

        return sentence;
    }

    private IEnumerable<string> DescribeWinners(RankedPoint[][] ranges)
    {
        string Claim(RankedPoint[] range) =>
            $"{NameWinner(range[^1])} {_words.Verb} {Best}{LimitToWorking(range)}{Locate(range)}";

        if (!IsBrief || ranges.Length < 2)
        {
            return ranges.Select(range => AddNumbers(Claim(range), range, FormatRange));
        }

        var others = ranges.Skip(1).Select(range => $", and {NameWinner(range[^1])}{Locate(range)}");
        return [$"{Claim(ranges[0])}{string.Concat(others)}."];
    }

    private string NameWinner(RankedPoint ranked) => ranked.Leaders.Length > 1
        ? _grid.NameDesign(ranked.Point.GetRun(ranked.Leaders[0].Id))
        : decision.Name(ranked.Point, ranked.Leaders[0].Id);

    private string DescribeUndecided(RankedPoint[][] ranges, bool isFirst)
    {
        RankedPoint[] points = [.. ranges.SelectMany(range => range)];
        var last = points[^1];
        if (ranges.Length == 1 && last.Outcome == RankOutcome.Tie)
        {
            return AddNumbers($"{NameLeaders(points, isFirst)} {_words.Equal}{Locate(points)}", points, FormatRange);
        }

        var claim = last.Outcome switch
        {
            RankOutcome.Unconfirmed when !isFirst => "The runs confirm no winner",
            _ when ranges.Length > 1 => Begin($"no {Rival} {_words.Verb} clearly {_words.Best}", isFirst),
            RankOutcome.TooClose => $"{NameLeaders(points, isFirst)} are too close to rank",
            _ => Begin(Phrases.DescribeDoubt(last.Ranking.Replications, Best), isFirst),
        };

        // "Not confirmed in every deployment" would suggest that it is confirmed in some.
        var isEverywhere = points.Length > 1 && points.Length == decision.Points.Length;
        return AddNumbers(isEverywhere ? claim : claim + Locate(points), points, ListLeaders);
    }

    /// <summary>Ends a claim, with the numbers of the quoted point if that is in its range.</summary>
    private string AddNumbers(string claim, RankedPoint[] range, Func<RankedPoint, string> formatLeaders)
    {
        var quoted = decision.Quoted;
        if (IsBrief || !range.Contains(quoted))
        {
            return $"{claim}.";
        }

        var numbers = formatLeaders(quoted);
        if (quoted.RunnerUp is { } next)
        {
            numbers += $", against {_words.Format(next.Mean)} for {decision.Name(quoted.Point, next.Id)}";
        }

        return range.Length == 1
            ? $"{claim}: {numbers}."
            : $"{claim}. {GridWords.Place(numbers, _grid.Locate(quoted.Point))}.";
    }

    private string NameLeaders(RankedPoint[] range, bool isFirst)
    {
        var (point, _, _, leaders, _) = range[^1];
        if (leaders.Length > 2 && range.All(ranked => ranked.RunnerUp is null))
        {
            var rivals = _grid.Choices.Length > 0 && !IsAmongChains ? "choices" : $"{Rival}s";
            return Begin($"all {rivals}{LimitToWorking(range)}", isFirst);
        }

        return Phrases.JoinFirst(leaders.Select(rival => decision.Name(point, rival.Id)));
    }

    private static string LimitToWorking(RankedPoint[] range)
    {
        static bool OmitsRivals(Ranking ranking) =>
            ranking.Contenders.Length > 1 && ranking.Contenders.Length < ranking.Designs.Length;

        return range.All(ranked => OmitsRivals(ranked.Ranking)) ? " of the rest" : string.Empty;
    }

    private string FormatRange(RankedPoint ranked)
    {
        double[] ends = [ranked.Leaders[0].Mean, ranked.Leaders[^1].Mean];
        return string.Join(" to ", ends.Order().Select(_words.Format).Distinct()) + _words.Period;
    }

    /// <summary>Lists the leaders' means. Of many, it gives the best and the worst.</summary>
    private string ListLeaders(RankedPoint ranked)
    {
        var leaders = ranked.Leaders;
        string Format(DesignResult rival, int index) => $"{_words.Format(rival.Mean)}"
            + $"{(index == 0 ? _words.Period : "")} for {decision.Name(ranked.Point, rival.Id)}";

        return leaders.Length > MaxListed
            ? $"from {Format(leaders[0], 0)} to {Format(leaders[^1], 1)}"
            : Phrases.Join(leaders.DistinctBy(rival => decision.Name(ranked.Point, rival.Id)).Select(Format));
    }

    private string Locate(RankedPoint[] range) => _grid.Locate(range.Select(ranked => ranked.Point));

    private string Begin(string words, bool isFirst = true) =>
        isFirst && Opening.Length > 0 ? words : Phrases.Capitalise(words);
}
