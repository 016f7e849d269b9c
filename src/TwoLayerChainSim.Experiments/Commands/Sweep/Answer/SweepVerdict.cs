using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Model.Schemes;
using static TwoLayerChainSim.Experiments.Reports.Swept;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The sentences that say which swept value is best in a metric, and where that changes.</summary>
/// <remarks>The values of some axes compete. They are ranked at each <em>place</em> on the other axes.</remarks>
internal sealed class SweepVerdict
{
    /// <summary>The most winners, or values of one place, that a sentence lists.</summary>
    private const int MaxListed = 3;

    private const int MaxTied = 4;

    /// <summary>The beginnings of the axes that describe a situation, which a user does not choose.</summary>
    private static readonly string[] Situations =
    [
        "attack", "compromised", "faults", "environment", "sites", "devices", "network", "non-iid",
        "learning.partition",
    ];

    private readonly Metric _metric;
    private readonly SweepLabels _labels;
    private readonly string[] _placeAxes;
    private readonly Place[] _places;

    /// <summary>True if the places lie on one numeric axis, so that neighbours form a range.</summary>
    private readonly bool _isOrdered;

    /// <param name="runs">The runs that measured the metric, in the order of the user's values; at least one.</param>
    public SweepVerdict(Metric metric, SweptRun[] runs, IReadOnlyList<string> axes, SweepLabels labels)
    {
        (_metric, _labels) = (metric, labels);
        bool IsNumeric(string axis) =>
            axis != Scheme && runs.All(run => CsvNumbers.TryParse(GetValue(run.Key, axis)) is not null);
        string[] varied = [.. axes.Where(axis => runs.DistinctBy(run => GetValue(run.Key, axis)).Count() > 1)];
        var rivalAxes = varied is [] ? [.. axes] : ChooseRivalAxes(varied, IsNumeric);
        _placeAxes = [.. varied.Except(rivalAxes)];
        _isOrdered = _placeAxes is [var only] && IsNumeric(only);

        // A design that failed is never the best, but it can have the lowest value of a count.
        var places = runs.Select(run => HasBest ? run with { Status = run.Outcome } : run)
            .GroupBy(run => GetPoint(run.Key, _placeAxes))
            .OrderBy(place => _isOrdered ? CsvNumbers.TryParse(place.Key) : 0)
            .Select(place => (place.First().Key, Rivals: SweptRun.Collect(place, run => Name(run.Key, rivalAxes))))
            .ToArray();
        var comparisons = places.Sum(place => place.Rivals.Length - 1);
        var scale = MetricRanking.GetScale(metric);
        _places = [.. places.Select(place => new Place(place.Key, new Ranking(place.Rivals, scale, comparisons)))];
    }

    private bool HasBest => MetricRanking.IsLessBetter(_metric) is not null;

    private string Best => HasBest ? "best" : "lowest";

    public static string DescribeMargin(Metric metric) =>
        metric.IsShare ? CsvNumbers.Text(Ranking.DefaultMargin / 100) : $"{Ranking.DefaultMargin} %";

    /// <summary>Returns the sentences; empty if failures void all values.</summary>
    public string Describe()
    {
        Place[] shown = [.. _places.Where(place => ListValid(place).Length > 0)];
        if (shown is [])
        {
            return string.Empty;
        }

        var subject = TitleSummary(_metric);
        double[] means = [.. _places.SelectMany(place => place.Ranking.Designs, (_, rival) => rival.Mean)];
        if (means.Length > 1 && means.Min() == means.Max())
        {
            return $"{subject} is {Format(means[0])} at every point.";
        }

        Place[] decided = [.. shown.Where(place => place.Leaders.Length > 0)];
        var doubts = shown.Except(decided).GroupBy(DescribeDoubt).Where(same => same.Key.Length > 0)
            .Select(same => $"; {same.Key}{(same.Count() < _places.Length ? Locate([.. same]) : "")}");
        var ending = $"{string.Concat(doubts)}.";
        if (decided is [])
        {
            return $"{subject}{Locate(shown[^1])} is {ListValues(shown[^1], namesFirst: true)}{ending}";
        }

        var winners = decided.GroupBy(NameLeaders).ToArray();
        var clauses = winners.Take(MaxListed).Select(same => $"with {same.Key}{Locate([.. same])}")
            .Concat(winners.Length > MaxListed ? ["with others elsewhere"] : []);
        var claim = $"{subject} is {Best} {string.Join(", and ", clauses)}";
        var values = ListValues(decided[^1], namesFirst: winners.Length > 1 || decided[^1].Leaders.Length > 1);
        return decided.Length == 1
            ? $"{claim}: {values}{ending}"
            : $"{claim}{ending} For {Name(decided[^1].Run, _placeAxes)} it is {values}.";
    }

    /// <summary>Chooses all named options, such as designs and protocols, or else one axis.</summary>
    private static string[] ChooseRivalAxes(string[] varied, Func<string, bool> isNumeric)
    {
        string[] choices =
            [.. varied.Where(axis => !Situations.Any(name => axis.StartsWith(name, StringComparison.Ordinal)))];
        string[] named = [.. choices.Where(axis => !isNumeric(axis))];
        return named.Length > 0 ? named : [choices.LastOrDefault(varied[^1])];
    }

    private static string NameLeaders(Place place)
    {
        // Their order by mean is chance, and would make equal groups look different.
        var names = place.Leaders.Select(rival => rival.Id).OrderBy(name => name.Length)
            .ThenBy(name => name, StringComparer.Ordinal);
        return place.Leaders.Length > MaxTied ? $"one of {place.Leaders.Length} values" : Phrases.Join(names, "or");
    }

    /// <summary>Says why a place has no winner; empty if nothing competes there.</summary>
    private string DescribeDoubt(Place place) => place.Ranking.Contenders switch
    {
        [] => "nothing works",
        [_] => string.Empty,
        var rivals when place.Ranking.AreSame(rivals) => $"the difference is less than {DescribeMargin(_metric)}",
        _ => Phrases.DescribeDoubt(place.Ranking.Replications),
    };

    private DesignResult[] ListValid(Place place) =>
        IsVoidedByFailure(_metric) ? place.Ranking.Contenders : [.. place.Ranking.Designs];

    /// <summary>Lists the means at a place, the best first. Of many, only the first and the last are given.</summary>
    private string ListValues(Place place, bool namesFirst)
    {
        var rivals = ListValid(place);
        string Describe(DesignResult rival) => $"{Format(rival.Mean)} with {rival.Id}"
            + (rival.Status.HasFailed() ? $" ({rival.Status.ToWords()})" : "");
        var first = namesFirst ? Describe(rivals[0]) : Format(rivals[0].Mean);
        return rivals.Length switch
        {
            1 => first,
            <= MaxListed when place.Leaders.Length != 1 => Phrases.Join(rivals.Select(Describe)),
            <= MaxListed => $"{first}, against {Phrases.Join(rivals[1..].Select(Describe))}",
            _ => $"{first}, and at the other extreme {Describe(rivals[^1])}",
        };
    }

    /// <summary>Returns a phrase such as " for 8 to 32 sites"; empty if the sweep has one place.</summary>
    private string Locate(params Place[] places)
    {
        if (places.Length == _places.Length)
        {
            return places.Length == 1 ? string.Empty : " throughout";
        }

        var span = Array.IndexOf(_places, places[^1]) - Array.IndexOf(_places, places[0]) + 1;
        var isRange = _isOrdered && places.Length > 2 && span == places.Length;
        if (_placeAxes is not [var axis])
        {
            return places is [var only]
                ? $" for {Name(only.Run, _placeAxes)}"
                : $" in {places.Length} of {_places.Length} cases";
        }

        string[] values = [.. places.Select(place => _labels.FormatValue(place.Run, axis))];
        return $" for {_labels.Describe(axis, isRange ? $"{values[0]} to {values[^1]}" : Phrases.JoinFirst(values))}";
    }

    private string Name(RunKey run, string[] axes) =>
        string.Join(" and ", axes.Select(axis => _labels.Describe(run, axis)));

    private string Format(double value) => ReadableUnit.Choose(_metric.Unit, value).Format(value);

    /// <param name="Run">Any run at the place.</param>
    private sealed record Place(RunKey Run, Ranking Ranking)
    {
        /// <summary>The rivals that can be the best; none unless the runs rule out some other.</summary>
        public DesignResult[] Leaders { get; } = Ranking.Tiers is [var first, _, ..] ? first : [];
    }
}
