using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Model.Schemes;
using static TwoLayerChainSim.Experiments.Reports.Swept;

namespace TwoLayerChainSim.Experiments.Commands.Sweep.Answer;

/// <summary>The words for a <see cref="SweepDecision"/>: which swept value is best, and where that changes.</summary>
internal sealed class SweepVerdict(SweepDecision decision, SweepLabels labels)
{
    /// <summary>The most winners, or values of one place, that a sentence lists.</summary>
    private const int MaxListed = 3;

    private const int MaxTied = 4;

    private readonly Metric _metric = decision.Metric;
    private readonly SweepPlace[] _places = decision.Places;

    public static string DescribeMargin(Metric metric) =>
        metric.IsShare ? CsvNumbers.Text(Ranking.DefaultMargin / 100) : $"{Ranking.DefaultMargin} %";

    /// <summary>Returns the sentences; empty if failures void all values.</summary>
    /// <param name="isBrief">True to leave the means of the winners to the table.</param>
    public string Describe(bool isBrief)
    {
        SweepPlace[] shown = [.. _places.Where(place => decision.ListValid(place).Length > 0)];
        if (shown.Length == 0)
        {
            return string.Empty;
        }

        var subject = TitleSummary(_metric);
        double[] means = [.. _places.SelectMany(place => place.Ranking.Designs, (_, rival) => rival.Mean)];
        if (means.Length > 1 && means.Min() == means.Max())
        {
            return $"{subject} is {Format(means[0])} at every point.";
        }

        SweepPlace[] decided = [.. shown.Where(place => place.Leaders.Length > 0)];
        var doubts = string.Concat(ListDoubts(shown.Except(decided)));
        if (decided.Length == 0)
        {
            var example = shown.LastOrDefault(place => place.Ranking.Contenders.Length > 0, shown[^1]);
            return $"{subject}{Locate(example)} is {ListValues(example, namesFirst: true)}{doubts}.";
        }

        var winners = decided.GroupBy(NameLeaders).ToArray();
        var claim = $"{subject} is {DescribeWinners(winners)}";
        if (isBrief)
        {
            // A rival that merely outlasts the others is not the best in a further metric.
            return decided.Any(place => place.Ranking.Contenders.Length > 1) ? $"{claim}." : string.Empty;
        }

        var last = decided[^1];
        var values = ListValues(last, namesFirst: winners.Length > 1 || last.Leaders.Length > 1);
        if (decided.Length == 1)
        {
            return $"{claim}: {values}{doubts}.";
        }

        return $"{claim}{doubts}. For {labels.Describe(last.Run, decision.PlaceAxes)} it is {values}.";
    }

    private static string NameLeaders(SweepPlace place)
    {
        if (place.Leaders.Length > MaxTied)
        {
            return $"one of {place.Leaders.Length} values";
        }

        // Their order by mean is chance, and would make equal groups look different.
        var names = place.Leaders.Select(rival => rival.Id).OrderBy(name => name.Length)
            .ThenBy(name => name, StringComparer.Ordinal);
        return Phrases.Join(names, "or") + (place.Leaders.Length > 1 ? " (order not confirmed)" : "");
    }

    private string DescribeWinners(IGrouping<string, SweepPlace>[] winners)
    {
        var clauses = winners.Take(MaxListed).Select(same => $"with {same.Key}{Locate([.. same])}").ToList();
        if (winners.Length > MaxListed)
        {
            clauses.Add("with others elsewhere");
        }

        var rank = decision.HasBest ? "best" : "lowest";
        return $"{rank} {string.Join(", and ", clauses)}";
    }

    /// <summary>Lists one clause for each reason why some places have no winner.</summary>
    private IEnumerable<string> ListDoubts(IEnumerable<SweepPlace> undecided)
    {
        var reasons = undecided.GroupBy(DescribeDoubt).Where(same => same.Key.Length > 0).ToArray();
        if (reasons.Length > 1 && decision.PlaceAxes.Length > 1)
        {
            // A list of the places of each reason would be harder to read than the table.
            var rest = _places.Any(place => place.Leaders.Length > 0) ? "elsewhere" : "anywhere";
            yield return $"; the runs confirm no winner {rest}";
            yield break;
        }

        foreach (var same in reasons)
        {
            var location = same.Count() < _places.Length ? Locate([.. same]) : string.Empty;
            yield return $"; {same.Key}{location}";
        }
    }

    /// <summary>Says why a place has no winner; empty if nothing competes there.</summary>
    private string DescribeDoubt(SweepPlace place) => place.Ranking.Contenders.Length switch
    {
        0 => "nothing works",
        1 => string.Empty,
        _ when place.Ranking.AreSame(place.Ranking.Contenders) =>
            $"the difference is less than {DescribeMargin(_metric)}",
        _ => Phrases.DescribeDoubt(place.Ranking.Replications),
    };

    /// <summary>Lists the means at a place, the best first. Of many, only the first and the last are given.</summary>
    private string ListValues(SweepPlace place, bool namesFirst)
    {
        var rivals = decision.ListValid(place);
        var first = namesFirst ? DescribeValue(rivals[0]) : Format(rivals[0].Mean);
        return rivals.Length switch
        {
            1 => first,
            > MaxListed when Format(rivals[0].Mean) == Format(rivals[^1].Mean) => $"{Format(rivals[0].Mean)} with all",
            <= MaxListed when place.Leaders.Length != 1 => Phrases.Join(rivals.Select(DescribeValue)),
            <= MaxListed => $"{first}, against {Phrases.Join(rivals[1..].Select(DescribeValue))}",
            _ => $"{first}, and at the other extreme {DescribeValue(rivals[^1])}",
        };
    }

    private string DescribeValue(DesignResult rival)
    {
        var value = $"{Format(rival.Mean)} with {rival.Id}";
        return rival.Status.HasFailed() ? $"{value} ({rival.Status.ToWords()})" : value;
    }

    /// <summary>Returns a phrase such as " for 8 to 32 sites"; empty if the sweep has one place.</summary>
    private string Locate(params SweepPlace[] places)
    {
        if (_places.Length == 1)
        {
            return string.Empty;
        }

        if (places.Length == _places.Length)
        {
            return " throughout";
        }

        if (decision.PlaceAxes.Length == 1)
        {
            return $" for {DescribeValues(decision.PlaceAxes[0], places)}";
        }

        if (places.Length == 1)
        {
            return $" for {labels.Describe(places[0].Run, decision.PlaceAxes)}";
        }

        foreach (var axis in decision.PlaceAxes)
        {
            var values = places.Select(place => GetValue(place.Run, axis)).ToHashSet();
            if (_places.Count(place => values.Contains(GetValue(place.Run, axis))) == places.Length)
            {
                return $" for {DescribeValues(axis, places)}";
            }
        }

        var others = Phrases.Count([places.Length - 1], "other combination");
        return $" for {labels.Describe(places[0].Run, decision.PlaceAxes)} and in {others}";
    }

    private string DescribeValues(string axis, SweepPlace[] places)
    {
        var span = Array.IndexOf(_places, places[^1]) - Array.IndexOf(_places, places[0]) + 1;
        var isRange = decision.IsOrdered && places.Length > 2 && span == places.Length;
        string[] values = [.. places.Select(place => labels.FormatValue(place.Run, axis))];
        return labels.Describe(axis, isRange ? $"{values[0]} to {values[^1]}" : Phrases.JoinFirst(values));
    }

    private string Format(double value) => ReadableUnit.Choose(_metric.Unit, value).Format(value);
}
