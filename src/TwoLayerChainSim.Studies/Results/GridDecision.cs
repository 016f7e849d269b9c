using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Studies.Results;

/// <summary>What the runs show about the rivals in one deployment.</summary>
internal enum RankOutcome
{
    Winner,

    /// <summary>The leaders are equal within the margin.</summary>
    Tie,

    /// <summary>The replications are too few.</summary>
    Unconfirmed,

    /// <summary>The <see cref="TransferError"/> can explain the lead.</summary>
    TooClose,

    /// <summary>Only one rival worked.</summary>
    Unopposed,

    Failed,
}

/// <summary>A deployment with the ranking of its rivals.</summary>
/// <param name="Leaders">The rivals that can be the best. Several of one design are a winner together.</param>
/// <param name="RunnerUp">The best rival that they beat; null for none.</param>
internal sealed record RankedPoint(
    PointResult Point, Ranking Ranking, RankOutcome Outcome, DesignResult[] Leaders, DesignResult? RunnerUp);

/// <summary>Who competes at each point of a grid, who wins in a metric, and what the conditions change.</summary>
internal sealed class GridDecision
{
    /// <param name="selectRivals">Replaces the rule of <see cref="SelectRivals"/>.</param>
    public GridDecision(ResultGrid grid, Metric metric, Func<PointResult, string[]>? selectRivals = null)
    {
        (Grid, Metric) = (grid, metric);
        var contests = (
            from point in grid.Points
            let measured = Measure(point)
            let ids = selectRivals?.Invoke(point) ?? SelectRivals(grid, point)
            let rivals = measured.IntersectBy(ids, design => design.Id).ToArray()
            where rivals.Length > 0
            select (Point: point, Rivals: rivals, Others: measured.Except(rivals))).ToArray();
        HasReferences = contests.Any(contest => contest.Others.Any(IsFederated));

        // The intervals of all points hold together.
        var comparisons = contests.Sum(contest => contest.Rivals.Where(HasWorked).Skip(1).Count());
        Points =
        [
            .. from contest in contests
               select Judge(contest.Point, contest.Point.Rank(metric, contest.Rivals, comparisons)),
        ];
    }

    public ResultGrid Grid { get; }

    public Metric Metric { get; }

    /// <summary>The points that measured the metric.</summary>
    public RankedPoint[] Points { get; }

    /// <summary>True if some design, such as a server beside several blockchains, is shown but not ranked.</summary>
    public bool HasReferences { get; }

    /// <summary>The point whose numbers a verdict gives: the last with a winner, or else with a contest.</summary>
    public RankedPoint Quoted => field ??= Points.LastOrDefault(point => point.Outcome == RankOutcome.Winner)
        ?? Points.LastOrDefault(point => point.Outcome < RankOutcome.Unopposed)
        ?? Points.LastOrDefault(point => point.Outcome != RankOutcome.Failed, Points[^1]);

    /// <summary>Returns the ids that compete: the blockchains, unless there are fewer than two such designs.</summary>
    public static string[] SelectRivals(ResultGrid grid, PointResult point)
    {
        PlannedRun[] federated = [.. point.Designs.Where(run => !run.Scenario.Settings.IsBaseline)];
        PlannedRun[] chains = [.. federated.Where(run => grid.Blockchains.Contains(run.Design))];
        if (chains.DistinctBy(grid.NameDesign).Count() > 1)
        {
            return [.. chains.Select(point.GetId)];
        }

        return [.. (federated.Length > 0 ? federated : point.Designs).Select(point.GetId)];
    }

    /// <summary>Groups the points by their outcome and their confirmed leaders.</summary>
    public RankedPoint[][] ListRanges() =>
        [.. Points.GroupBy(point => (point.Outcome, IdentifyLeaders(point)), (_, range) => range.ToArray())];

    /// <summary>Lists the trends along a condition: a set for each combination of the others, the best first.</summary>
    /// <remarks>The designs that are shown but not ranked follow the rivals.</remarks>
    public IEnumerable<Trend[]> ListTrends(GridAxis condition) =>
        from series in Points.GroupBy(ranked => Grid.Identify(ranked.Point, ignored: condition))
        let rivals = series.Reverse().SelectMany(ranked => ranked.Ranking.Designs)
        let shown = series.SelectMany(ranked => Measure(ranked.Point)).Where(IsFederated)
        let ids = rivals.Concat(shown).Select(design => design.Id).Distinct()
        let trends = ids.Select(id => Trend.Find(Metric, condition, id, series.Select(ranked => ranked.Point)))
        select trends.OfType<Trend>().ToArray() into found
        where found.Length > 0
        select found;

    private static bool IsFederated(DesignResult design) => design.Status != DesignStatus.Baseline;

    private static bool HasWorked(DesignResult design) => !design.Status.HasFailed();

    private DesignResult[] Measure(PointResult point)
    {
        var results = point.Measure(Metric).Where(design => point.Has(design.Id) && point.CanHave(design.Id, Metric))
            .Where(design => point.Competes(design.Id, Metric));

        // A design that failed is never the best, but it can have the lowest value of a count.
        if (MetricRanking.IsLessBetter(Metric) is null)
        {
            results = results.Select(design => HasWorked(design) ? design : design.IgnoreStatus());
        }

        return [.. results];
    }

    private RankedPoint Judge(PointResult point, Ranking ranking)
    {
        var contenders = ranking.Contenders;
        var next = ranking.Designs.ElementAtOrDefault(1);
        if (contenders.Length == 1 && LearningScore.IsScore(Metric) && next?.Status == DesignStatus.LearnedNothing)
        {
            return new(point, ranking, RankOutcome.Winner, contenders, next);
        }

        if (contenders.Length < 2)
        {
            var outcome = contenders.Length == 0 ? RankOutcome.Failed : RankOutcome.Unopposed;
            return new(point, ranking, outcome, contenders, RunnerUp: null);
        }

        var best = contenders[0];
        var isBeaten = contenders.ToLookup(rival => ranking.IsBetter(best.Id, rival.Id));
        DesignResult[] leaders = [.. isBeaten[false]];
        var ranked = new RankedPoint(point, ranking, RankOutcome.Winner, leaders, isBeaten[true].FirstOrDefault());
        if (leaders.Length == 1)
        {
            return ranked;
        }

        bool IsOtherDesign(DesignResult rival) => GetDesign(point, rival) != GetDesign(point, best);
        if (!leaders.Any(IsOtherDesign) && contenders.Any(IsOtherDesign))
        {
            return ranked with { RunnerUp = contenders.First(IsOtherDesign) };
        }

        if (ranking.IsLeadWithinModelError())
        {
            return ranked with { Outcome = RankOutcome.TooClose };
        }

        return ranked with { Outcome = ranking.AreSame(leaders) ? RankOutcome.Tie : RankOutcome.Unconfirmed };
    }

    private string IdentifyLeaders(RankedPoint ranked) => ranked.Outcome switch
    {
        RankOutcome.Unconfirmed => string.Empty,
        RankOutcome.Winner when ranked.Leaders.Length > 1 => GetDesign(ranked.Point, ranked.Leaders[0]),
        _ => string.Join('\n', ranked.Leaders.Select(rival => rival.Id).Order(StringComparer.Ordinal)),
    };

    private string GetDesign(PointResult point, DesignResult rival) => Grid.NameDesign(point.GetRun(rival.Id));
}
