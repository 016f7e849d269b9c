using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>An accuracy that runs should reach, and the metrics that say when: they join accuracy and delay.</summary>
/// <param name="Value">The accuracy itself, so that tables say what the times are about.</param>
/// <param name="Time">The time until it is reached.</param>
/// <param name="Censored">Whether it never is.</param>
internal sealed partial record AccuracyTarget(Metric Value, Metric Time, Metric Censored)
{
    /// <summary>The target at a place of <c>compare.target-accuracy</c>; the names of all but the first end with their place.</summary>
    /// <param name="place">From 1.</param>
    public static AccuracyTarget At(int place)
    {
        var ending = place == 1 ? string.Empty : string.Create(CultureInfo.InvariantCulture, $"_{place}");
        return new(
            new($"accuracy_target{ending}", "1", "The accuracy that a run should reach.") { IsShare = true },
            new(
                $"time_to_accuracy{ending}", "s",
                "The global model first reaches that accuracy after this time; where it never does, the whole run took this time."),
            new($"time_to_accuracy_censored{ending}", "1", "A run that never reaches that accuracy has 1, any other one has 0."));
    }

    /// <summary>The target to which a metric belongs; null for any other metric.</summary>
    public static AccuracyTarget? Of(string metric) => Name().Match(metric) is { Success: true } match
        ? At(match.Groups["place"] is { Success: true } place ? int.Parse(place.Value, CultureInfo.InvariantCulture) : 1)
        : null;

    /// <summary>All three metrics.</summary>
    public ImmutableArray<Metric> Metrics => [Value, Time, Censored];

    /// <summary>The numbers of a run; none where nothing is learned.</summary>
    public static IEnumerable<Measurement> Measure(IEnumerable<EpisodeReport> reports, ImmutableArray<double> accuracies) =>
        from task in reports.Where(report => report.Accuracy is not null).GroupBy(report => report.Task)
        from target in accuracies.Index()
        from number in At(target.Index + 1).Measure([.. task.OrderBy(report => report.Episode)], target.Item)
        select number with { Task = task.Key.ToString(CultureInfo.InvariantCulture) };

    private IEnumerable<Measurement> Measure(EpisodeReport[] episodes, double accuracy)
    {
        var reached = Array.FindIndex(episodes, report => report.Accuracy >= accuracy);
        var time = episodes.Take(reached < 0 ? episodes.Length : reached + 1).Sum(report => report.Delay.Total.TotalSeconds);
        return [new(Value, accuracy), new(Time, time), new(Censored, reached < 0 ? 1 : 0)];
    }

    [GeneratedRegex("^(accuracy_target|time_to_accuracy|time_to_accuracy_censored)(_(?<place>[2-9]|[1-9][0-9]{1,3}))?$")]
    private static partial Regex Name();
}

/// <summary>When the runs of a scheme reach an accuracy.</summary>
/// <param name="Reached">The times of those that do, ascending.</param>
/// <param name="Lengths">How long the others took altogether.</param>
internal sealed record TargetTimes(ImmutableArray<double> Reached, ImmutableArray<double> Lengths)
{
    public int Runs => Reached.Length + Lengths.Length;

    /// <summary>The median, runs that never reach it counting as the longest; null when it is one of those.</summary>
    public double? Median
    {
        get
        {
            var (low, high) = ((Runs - 1) / 2, Runs / 2);
            return high < Reached.Length ? (Reached[low] + Reached[high]) / 2 : null;
        }
    }

    /// <summary>The times of some runs of one task.</summary>
    /// <param name="rows">Rows of the metrics of a target.</param>
    public static TargetTimes Of(AccuracyTarget target, IEnumerable<MetricRow> rows)
    {
        var runs = rows.GroupBy(row => row.Run).ToLookup(
            run => run.Any(row => row.Measurement.Metric == target.Censored && row.Measurement.Value == 1),
            run => run.FirstOrDefault(row => row.Measurement.Metric == target.Time)?.Measurement.Value);
        return new([.. runs[false].OfType<double>().Order()], [.. runs[true].OfType<double>()]);
    }
}
