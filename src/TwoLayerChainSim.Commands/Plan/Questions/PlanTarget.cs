using System.Text.RegularExpressions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>
/// A target, such as <c>delay p95 &lt;= 5 s</c>, that the command <c>plan</c> requires of a candidate.
/// </summary>
/// <remarks>
/// Each run gets a score, and the target is met if the mean score is high enough, so that one statistical test serves
/// all kinds of target. Mean delay and throughput are scaled so that a run exactly at the limit scores 0.5.
/// </remarks>
/// <param name="Text">The target as the user wrote it.</param>
/// <param name="Reason">The reason given for candidates that miss the target.</param>
/// <param name="Unit">The unit of the measured quantity; empty if it has none.</param>
/// <param name="Least">The minimum mean score, in (0, 1).</param>
/// <param name="EpisodesPerSecond">
/// Given the number of tasks, returns the total throughput that the target requires; 0 for an accuracy target. The
/// planner uses it to tell whether a busy resource can keep up.
/// </param>
/// <param name="Score">Scores a run: at most 1, and negative only for a mean delay above twice the limit.</param>
/// <param name="Measure">Computes the measured quantity over all runs of a candidate.</param>
internal sealed partial record PlanTarget(
    string Text, PlanReason Reason, string Unit, double Least, Func<int, double> EpisodesPerSecond,
    Func<PlanSample, double> Score,
    Func<IReadOnlyCollection<PlanSample>, double> Measure)
{
    /// <summary>The accepted forms of a target, for error messages.</summary>
    public const string Forms = "delay p95 <= 5 s (any percentage), delay mean <= 5 s, "
        + "throughput >= 2 (episodes a second), accuracy >= 0.9, capture <= 1e-6; "
        + "task 0 delay p95 <= 5 s if the tasks' models differ";

    /// <summary>The name of the measured quantity, such as <c>delay p95</c>.</summary>
    public string Name => Text[..Text.IndexOfAny(['<', '>'])].Trim();

    /// <summary>The delay limit in seconds; infinite for a target that does not limit the delay.</summary>
    public double LimitSeconds { get; init; } = double.PositiveInfinity;

    /// <summary>The metric of a delay quantile, for figures; null for other targets.</summary>
    public Metric<LoadReport>? Shown { get; init; }

    /// <summary>The one task that must meet the target; null for all together.</summary>
    public int? Task { get; private init; }

    public bool IsQuantile => Shown is not null;

    /// <summary>True if the target limits the mean delay.</summary>
    public bool IsMean => !IsQuantile && double.IsFinite(LimitSeconds);

    /// <summary>The requirement for the search: the minimum mean score, and a margin.</summary>
    /// <remarks>
    /// A candidate passes only if its mean score is above the minimum plus the margin. It fails only if its mean score
    /// is below the minimum minus the margin. The margin allows for the bias that remains after a run's warm-up
    /// episodes. It is 0.005, or a tenth of the distance from the minimum to 1 if that is less.
    /// </remarks>
    public Demand Demand => new(Least, Math.Min(0.005, 0.1 * (1 - Least)));

    public static bool IsCaptureLimit(string text) => ParseCaptureLimit(text) is not null;

    /// <summary>
    /// Parses <c>capture &lt;= p</c>, a limit on the probability that a chain has more Byzantine members than it
    /// tolerates. Returns p, or null for any other text.
    /// </summary>
    public static double? ParseCaptureLimit(string text) =>
        TargetPattern().Match(text) is { Success: true } match
        && (match.Groups["what"].Value, match.Groups["sign"].Value, match.Groups["unit"].Value) == ("capture", "<=", "")
            ? ParseNumber(match)
            : null;

    /// <summary>Returns the text of a target for one task.</summary>
    public static string AssignTo(int task, string text) => $"task {task} {text}";

    /// <summary>Returns the duration within which a share of all episodes of some runs finish.</summary>
    public static double ComputeQuantile(IEnumerable<PlanSample> runs, double share)
    {
        double[] delays = [.. runs.SelectMany(run => run.Delays).Order()];
        return delays.Length == 0 ? double.NaN : delays[Rounding.Up(share * delays.Length) - 1];
    }

    /// <summary>Returns the largest share of its limit that any target on delay takes in some runs.</summary>
    public static double ComputeShareOfLimit(
        IEnumerable<PlanTarget> targets, params IReadOnlyCollection<PlanSample> runs) =>
        targets.Max(target => target.Measure(runs) / target.LimitSeconds);

    /// <summary>Parses a target on delay, throughput or accuracy; null for any other text.</summary>
    /// <param name="timeUnitSeconds">The length of the scenario's time unit <c>t</c>, in seconds.</param>
    public static PlanTarget? Parse(string text, double timeUnitSeconds)
    {
        if (text.Split(' ', 3) is ["task", var index, var rest] && ushort.TryParse(index, out var task))
        {
            return Parse(rest, timeUnitSeconds) is { Unit: "s", Task: null } target ? target.RestrictTo(task) : null;
        }

        var match = TargetPattern().Match(text);
        if (!match.Success || ParseNumber(match) is not { } number)
        {
            return null;
        }

        var unit = Dimension.Delay.Units.FirstOrDefault(unit => unit.Symbol == match.Groups["unit"].Value);
        var limit = unit?.ToSi(match.Groups["number"].Value, timeUnitSeconds) ?? number;

        // A task runs its episodes one after another. To meet a delay limit, it must finish 1 / limit episodes per
        // second.
        return (match.Groups["what"].Value, match.Groups["sign"].Value, match.Groups["unit"].Value) switch
        {
            ("delay p", "<=", _) when unit is not null => CreateQuantile(text, match.Groups["percent"].Value, limit),
            ("delay mean", "<=", _) when unit is not null => new PlanTarget(
                text, PlanReason.TooSlow, Unit: "s", Least: 0.5,
                EpisodesPerSecond: tasks => tasks / limit,
                // The score falls linearly with the mean delay: 1 at no delay, 0.5 at the limit, 0 at twice the limit.
                Score: run => run.Delays.IsEmpty ? 0 : 1 - (run.Delays.Average() / (2 * limit)),
                Measure: runs => runs.SelectMany(run => run.Delays).DefaultIfEmpty(double.NaN).Average())
            { LimitSeconds = limit },
            ("throughput", ">=", "") => new PlanTarget(
                text, PlanReason.TooLittleThroughput, Unit: "/s", Least: 0.5,
                EpisodesPerSecond: _ => limit,
                // The score rises linearly with the throughput: 0.5 at the limit, and 1 from twice the limit on.
                Score: run => Math.Min(1, run.EpisodesPerSecond / (2 * limit)),
                Measure: runs => runs.Average(run => run.EpisodesPerSecond)),
            ("accuracy", ">=", "") when limit < 1 => CreateAccuracy(text, limit),
            ("accuracy", ">=", "%") when limit < 100 => CreateAccuracy(text, NumberText.ConvertPercent(limit)),
            _ => null,
        };
    }

    /// <summary>Lists the durations of the episodes to which the target applies.</summary>
    public IEnumerable<double> ListDelays(params IEnumerable<PlanSample> runs) =>
        runs.SelectMany(run => (Task is { } task ? run.OfTask(task) : run).Delays);

    /// <summary>Returns this target on delay for the episodes of one task.</summary>
    public PlanTarget RestrictTo(int task) => this with
    {
        Task = task,
        Text = AssignTo(task, Text),
        EpisodesPerSecond = _ => EpisodesPerSecond(1),
        Score = run => Score(run.OfTask(task)),
        Measure = runs => Measure([.. runs.Select(run => run.OfTask(task))]),
    };

    /// <summary>Adds up the scores of a run, to tell the worse of two.</summary>
    public static double SumScores(IEnumerable<PlanTarget> targets, PlanSample run) =>
        targets.Sum(target => target.Score(run));

    private static PlanTarget CreateAccuracy(string text, double least) => new(
        text, PlanReason.TooInaccurate, Unit: "", least,
        EpisodesPerSecond: _ => 0,
        Score: run => run.IsModelRuined ? 0 : run.Accuracy,
        Measure: runs => runs.Average(run => run.Accuracy));

    /// <summary>Creates a quantile target. Its score is the share of episodes that finish in time.</summary>
    private static PlanTarget CreateQuantile(string text, string percent, double limit)
    {
        var share = (double)(decimal.Parse(percent, CultureInfo.InvariantCulture) / 100);
        return new PlanTarget(
            text, PlanReason.TooSlow, Unit: "s", Least: share,
            EpisodesPerSecond: tasks => tasks / limit,
            Score: run => run.Delays.IsEmpty
                ? 0
                : (double)run.Delays.Count(delay => delay <= limit) / run.Delays.Length,
            Measure: runs => ComputeQuantile(runs, share))
        {
            LimitSeconds = limit,
            Shown = LoadMetrics.DelayOf(percent),
        };
    }

    private static double? ParseNumber(Match match) =>
        CsvNumbers.TryParse(match.Groups["number"].Value) is > 0 and var number ? number : null;

    /// <summary>
    /// Matches a quantity, a comparison sign, a number and an optional unit. A percentile has two digits and at most
    /// one decimal, as in <c>p95</c> or <c>p99.9</c>.
    /// </summary>
    [GeneratedRegex(
        @"^(?:(?<what>delay p)(?<percent>[1-9]\d(?:\.[1-9])?)|(?<what>delay mean|throughput|accuracy|capture))"
            + @" *(?<sign><=|>=) *(?<number>[0-9][0-9.e-]*) *(?<unit>[a-z]*|%)$",
        RegexOptions.CultureInvariant)]
    private static partial Regex TargetPattern();
}
