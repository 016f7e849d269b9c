using System.Text.RegularExpressions;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>What a candidate must keep: the mean score of its runs is at least a given one.</summary>
/// <param name="Text">As it was written.</param>
/// <param name="Reason">The word for candidates that miss it.</param>
/// <param name="Unit">The unit of what is measured; empty without one.</param>
/// <param name="Least">The least mean score, in (0, 1).</param>
/// <param name="EpisodesPerSecond">What a number of tasks ends when it is as fast as asked; 0 where that says nothing.</param>
/// <param name="Score">The score of a run, at most 1; below 0 only for a mean delay of more than twice the limit.</param>
/// <param name="Measure">The measured number over all runs of a candidate.</param>
internal sealed partial record PlanTarget(
    string Text, string Reason, string Unit, double Least, Func<int, double> EpisodesPerSecond, Func<PlanSample, double> Score,
    Func<IReadOnlyCollection<PlanSample>, double> Measure)
{
    public const string TooInaccurate = "too-inaccurate";

    public const string Forms = "delay p95 <= 5 s (any percentage), delay mean <= 5 s, "
        + "throughput >= 2 (episodes a second), accuracy >= 0.9, capture <= 1e-6";

    /// <summary>What it is about, such as <c>delay p95</c>.</summary>
    public string Name => Text[..Text.IndexOfAny(['<', '>'])].Trim();

    /// <summary>The delay that is allowed, in s; infinite for a target about something else.</summary>
    public double LimitSeconds { get; init; } = double.PositiveInfinity;

    /// <summary>The quantity that a figure shows for it; null where that of all targets does.</summary>
    public Metric<LoadReport>? Shown { get; init; }

    public bool IsQuantile => Shown is not null;

    public bool IsMean => !IsQuantile && double.IsFinite(LimitSeconds);

    /// <summary>What the mean must differ by for a verdict: what may be left of the warm-up.</summary>
    public Demand Demand => new(Least, Math.Min(0.005, 0.1 * (1 - Least)));

    /// <summary>The probability of a captured chain that a text allows; null when it is about something else.</summary>
    public static double? Capture(string text) =>
        Form().Match(text) is { Success: true } match
        && (match.Groups["what"].Value, match.Groups["sign"].Value, match.Groups["unit"].Value) == ("capture", "<=", "")
            ? NumberOf(match)
            : null;

    /// <summary>A target of runs; null when the text is none.</summary>
    /// <param name="timeUnitSeconds">Seconds in one <c>t</c>.</param>
    public static PlanTarget? Parse(string text, double timeUnitSeconds)
    {
        var match = Form().Match(text);
        if (!match.Success || NumberOf(match) is not { } number)
        {
            return null;
        }

        var unit = Dimension.Delay.Units.FirstOrDefault(unit => unit.Symbol == match.Groups["unit"].Value);
        var limit = unit?.ToSi(match.Groups["number"].Value, timeUnitSeconds) ?? number;
        return (match.Groups["what"].Value, match.Groups["sign"].Value, match.Groups["unit"].Value) switch
        {
            ("delay p", "<=", _) when unit is not null => Quantile(text, match.Groups["percent"].Value, limit),
            ("delay mean", "<=", _) when unit is not null => new(
                text, "too-slow", "s", 0.5, tasks => tasks / limit,
                run => run.Delays.IsEmpty ? 0 : 1 - (run.Delays.Average() / (2 * limit)),
                runs => runs.SelectMany(run => run.Delays).DefaultIfEmpty(double.NaN).Average())
            { LimitSeconds = limit },
            ("throughput", ">=", "") => new(
                text, "too-little-throughput", "/s", 0.5, _ => limit,
                run => Math.Min(1, run.EpisodesPerSecond / (2 * limit)),
                runs => runs.Average(run => run.EpisodesPerSecond)),
            ("accuracy", ">=", "") when limit < 1 => new(
                text, TooInaccurate, "", limit, _ => 0,
                run => run.Accuracy, runs => runs.Average(run => run.Accuracy)),
            _ => null,
        };
    }

    /// <summary>The score is the share of the episodes that are in time, so that no quantile is estimated.</summary>
    private static PlanTarget Quantile(string text, string percent, double limit)
    {
        var share = (double)(decimal.Parse(percent, CultureInfo.InvariantCulture) / 100);
        return new(
            text, "too-slow", "s", share, tasks => tasks / limit,
            run => run.Delays.IsEmpty ? 0 : (double)run.Delays.Count(delay => delay <= limit) / run.Delays.Length,
            runs =>
            {
                double[] delays = [.. runs.SelectMany(run => run.Delays).Order()];
                return delays.Length == 0 ? double.NaN : delays[Rounding.Up(share * delays.Length) - 1];
            })
        {
            LimitSeconds = limit,
            Shown = LoadMetrics.DelayOf(percent),
        };
    }

    /// <summary>The number of a target, above 0.</summary>
    private static double? NumberOf(Match match) =>
        CsvNumbers.TryParse(match.Groups["number"].Value) is > 0 and var number ? number : null;

    [GeneratedRegex(
        @"^(?:(?<what>delay p)(?<percent>[1-9]\d(?:\.[1-9])?)|(?<what>delay mean|throughput|accuracy|capture))"
            + @" *(?<sign><=|>=) *(?<number>[0-9][0-9.e-]*) *(?<unit>[a-z]*)$",
        RegexOptions.CultureInvariant)]
    private static partial Regex Form();
}
