using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Model.Schemes;
using static TwoLayerChainSim.Experiments.Reports.Swept;

namespace TwoLayerChainSim.Experiments.Commands.Sweep;

/// <summary>One combination of the values that do not compete, with the ranking of those that do.</summary>
/// <param name="Run">Any run at the place.</param>
internal sealed record SweepPlace(RunKey Run, Ranking Ranking)
{
    /// <summary>The runs of all rivals.</summary>
    public RunKey[] Runs { get; init; } = [];

    /// <summary>The rivals that can be the best; none unless the runs rule out some other.</summary>
    public DesignResult[] Leaders { get; } = Ranking.Tiers.Length > 1 ? Ranking.Tiers[0] : [];
}

/// <summary>Which swept values are best in a metric.</summary>
/// <remarks>The values of some axes compete. They are ranked at each <em>place</em> on the other axes.</remarks>
internal sealed class SweepDecision
{
    /// <summary>The beginnings of the axes that describe a situation, which a user does not choose.</summary>
    private static readonly string[] Situations =
    [
        "attack", "compromised", "crashed", "faults", "environment", "sites", "devices", "network", "non-iid",
        "learning.partition",
    ];

    /// <param name="runs">The runs that measured the metric, in the order of the user's values; at least one.</param>
    /// <param name="identify">Returns the id of a run's values on some axes.</param>
    public SweepDecision(
        Metric metric, SweptRun[] runs, IReadOnlyList<string> axes, Func<RunKey, string[], string> identify)
    {
        Metric = metric;
        string[] varied = [.. axes.Where(axis => runs.DistinctBy(run => GetValue(run.Key, axis)).Count() > 1)];
        RivalAxes = varied.Length == 0 ? [.. axes] : ChooseRivalAxes(varied, runs);
        PlaceAxes = [.. varied.Except(RivalAxes)];
        IsOrdered = PlaceAxes.Length == 1 && IsNumeric(PlaceAxes[0], runs);

        // A design that failed is never the best, but it can have the lowest value of a count.
        var judged = HasBest ? runs.Select(run => run with { Status = run.Outcome }) : runs;
        var groups = judged.GroupBy(run => GetPoint(run.Key, PlaceAxes));
        if (IsOrdered)
        {
            groups = groups.OrderBy(place => CsvNumbers.TryParse(place.Key));
        }

        var places = groups
            .Select(place => (Runs: place, Rivals: SweptRun.Collect(place, run => identify(run.Key, RivalAxes))))
            .ToArray();
        var comparisons = places.Sum(place => place.Rivals.Length - 1);
        var scale = MetricRanking.GetScale(metric);
        Places =
        [
            .. from place in places
               let ranking = new Ranking(place.Rivals, scale, comparisons)
               select new SweepPlace(place.Runs.First().Key, ranking) { Runs = [.. place.Runs.Select(run => run.Key)] },
        ];
    }

    public Metric Metric { get; }

    public string[] RivalAxes { get; }

    public string[] PlaceAxes { get; }

    public SweepPlace[] Places { get; }

    /// <summary>True if the places lie on one numeric axis, so that neighbours form a range.</summary>
    public bool IsOrdered { get; }

    /// <summary>False for a metric without a better direction, whose lowest value leads.</summary>
    public bool HasBest => MetricRanking.IsLessBetter(Metric) is not null;

    /// <summary>Lists the rivals at a place whose values no failure voids, the best first.</summary>
    public DesignResult[] ListValid(SweepPlace place) =>
        IsVoidedByFailure(Metric) ? place.Ranking.Contenders : [.. place.Ranking.Designs];

    private static bool IsNumeric(string axis, SweptRun[] runs) =>
        axis != Scheme && runs.All(run => CsvNumbers.TryParse(GetValue(run.Key, axis)) is not null);

    /// <summary>Chooses all named options, such as designs and protocols, or else one axis.</summary>
    private static string[] ChooseRivalAxes(string[] varied, SweptRun[] runs)
    {
        string[] choices =
            [.. varied.Where(axis => !Situations.Any(name => axis.StartsWith(name, StringComparison.Ordinal)))];
        string[] named = [.. choices.Where(axis => !IsNumeric(axis, runs))];
        return named.Length > 0 ? named : [choices.LastOrDefault(varied[^1])];
    }
}
