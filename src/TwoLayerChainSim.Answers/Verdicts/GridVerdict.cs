using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Answers.Verdicts;

/// <summary>The sentences on a <see cref="GridDecision"/>'s choices: who wins in each range of conditions.</summary>
internal sealed class GridVerdict(GridDecision decision)
{
    /// <summary>The most winners that a verdict names.</summary>
    private const int MaxListed = 3;

    /// <summary>The lead in points below which two unconfirmed scores are close.</summary>
    public const double SimilarScores = 2;

    /// <summary>The share of an episode from which training explains why designs are about equally fast.</summary>
    private const double DominantTraining = 0.75;

    private readonly MetricWords _words = MetricWords.Choose(decision.Metric);
    private readonly ResultGrid _grid = decision.Grid;

    /// <summary>Words before the first sentence, such as "Without attackers, ".</summary>
    public string Opening { get; init; } = string.Empty;

    /// <summary>True to say that only blockchains compete. An <see cref="Opening"/> may name the rivals.</summary>
    public bool IsAmongChains { get; init; } = decision.HasReferences;

    private bool IsShare => MetricRanking.GetScale(decision.Metric).IsShare;

    private string Rival => IsAmongChains ? "blockchain" : "design";

    private string Best => IsAmongChains ? _words.BestChain : _words.Best;

    /// <summary>Returns one sentence on the winners, and one for all other points; empty without results.</summary>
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

        List<string> sentences = hasWinner.Contains(true)
            ? [DescribeWinners([.. hasWinner[true].TakeLast(MaxListed)])]
            : [];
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

    private string DescribeWinners(RankedPoint[][] ranges)
    {
        var first = ranges[0];
        var claim = $"{NameWinner(first[^1])} {_words.Verb} {Best}{LimitToWorking(first)}{Locate(first)}";
        if (ranges.Length == 1)
        {
            return $"{claim}{DescribeLead(first[0], first[0].RunnerUp!)}.";
        }

        var others = ranges.Skip(1).Select(range => $", and {NameWinner(range[^1])}{Locate(range)}");
        return $"{claim}{string.Concat(others)}.";
    }

    /// <summary>Returns a phrase such as ", 3 % ahead of FLchain"; empty for a list, whose leads differ.</summary>
    private string DescribeLead(RankedPoint ranked, DesignResult rival)
    {
        var (best, name) = (ranked.Leaders[0], decision.Name(ranked.Point, rival.Id));
        if (decision.Points.Length > 1 || rival.Status.HasFailed())
        {
            return string.Empty;
        }

        if (decision.Metric == Metrics.Delay && rival.Mean / best.Mean >= RatioText.MinFactor)
        {
            return $", {RatioText.FormatFactor(rival.Mean / best.Mean)} as fast as {name}";
        }

        var lead = ranked.Ranking.ComputeLead(best.Id, rival.Id) / 100;
        var amount = IsShare ? RatioText.FormatPoints(lead) : RatioText.FormatShare(lead);
        return $", {amount} ahead of {name}";
    }

    private string NameWinner(RankedPoint ranked) => ranked.Leaders.Length > 1
        ? _grid.NameDesign(ranked.Point.GetRun(ranked.Leaders[0].Id))
        : decision.Name(ranked.Point, ranked.Leaders[0].Id);

    private string DescribeUndecided(RankedPoint[][] ranges, bool isFirst)
    {
        RankedPoint[] points = [.. ranges.SelectMany(range => range)];
        var last = points[^1];
        var place = points.Length > 1 && points.Length == decision.Points.Length ? string.Empty : Locate(points);
        if (ranges.Length == 1 && last.Outcome == RankOutcome.Tie)
        {
            return $"{NameLeaders(points, last.Leaders, isFirst)} {_words.Equal}{Locate(points)}.";
        }

        if (!isFirst)
        {
            return $"The difference is not significant{place}.";
        }

        var close = ListClose(last);
        bool HasSameIds(RankedPoint ranked) => ListClose(ranked).Select(design => design.Id).Order()
            .SequenceEqual(close.Select(design => design.Id).Order());
        if (close.Length > 1 && points.All(HasSameIds))
        {
            var metric = decision.Metric == Metrics.Delay ? "" : $" in {PlainNames.NameMetric(decision.Metric)}";
            var cause = points.All(IsMostlyTraining) ? ": training takes most of an episode" : string.Empty;
            return $"{NameLeaders(points, close, isFirst)} are too close to rank{metric}{place}{cause}.";
        }

        if (points.Any(ranked => ranked.Leaders[0].Id != close[0].Id))
        {
            return Begin($"no {Rival} {_words.Verb} clearly {_words.Best}{place}: ")
                + $"{Phrases.DescribeDoubt(last.Ranking.Replications, "a winner")}.";
        }

        var doubt = Phrases.DescribeDoubt(last.Ranking.Replications, "it");
        var verb = _words.Verb == "is" ? "seems to be" : "seems to have";
        return $"{decision.Name(last.Point, close[0].Id)} {verb} {Best}{place}"
            + $"{DescribeLead(last, last.Leaders[1])}, but {doubt}.";
    }

    /// <summary>Lists the best design, and the unbeaten ones whose means are near its own.</summary>
    private DesignResult[] ListClose(RankedPoint ranked)
    {
        var (best, limit) = (ranked.Leaders[0].Id, IsShare ? SimilarScores : Ranking.SimilarLead);
        return Array.FindAll(ranked.Leaders, design =>
            ranked.Ranking.ComputeLead(best, design.Id) < limit || ranked.Ranking.IsWithinModelError(best, design.Id));
    }

    private bool IsMostlyTraining(RankedPoint ranked) => decision.Metric == Metrics.Delay && ListClose(ranked).All(
        design => ranked.Point.MeasureStage(design.Id, DelayStage.Training) >= DominantTraining * design.Mean);

    private string NameLeaders(RankedPoint[] range, DesignResult[] leaders, bool isFirst)
    {
        if (leaders.Length > 2 && range.All(ranked => ranked.Ranking.Contenders.Length == leaders.Length))
        {
            var rivals = _grid.Choices.Length > 0 && !IsAmongChains ? "choices" : $"{Rival}s";
            return Begin($"all {rivals}{LimitToWorking(range)}", isFirst);
        }

        var point = range[^1].Point;
        var designs = leaders.Select(rival => _grid.NameDesign(point.GetRun(rival.Id))).Distinct();
        return Phrases.JoinFirst(leaders.Length > 2 && designs.Count() > 1
            ? designs
            : leaders.Select(rival => decision.Name(point, rival.Id)));
    }

    private static string LimitToWorking(RankedPoint[] range)
    {
        static bool OmitsRivals(Ranking ranking) =>
            ranking.Contenders.Length > 1 && ranking.Contenders.Length < ranking.Designs.Length;

        return range.All(ranked => OmitsRivals(ranked.Ranking)) ? " of the rest" : string.Empty;
    }

    private string Locate(RankedPoint[] range) => _grid.Locate(range.Select(ranked => ranked.Point));

    private string Begin(string words, bool isFirst = true) =>
        isFirst && Opening.Length > 0 ? words : Phrases.Capitalise(words);
}
