using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Studies.Planning;
using static TwoLayerChainSim.Experiments.Reports.PlanWords;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>
/// The tables of the command <c>plan</c>: plan.csv, assumptions.csv and the displayed table of candidates.
/// </summary>
/// <remarks>A score rates one run against one target; see <see cref="PlanTarget"/>.</remarks>
internal sealed class PlanTables(ImmutableArray<PlanTarget> targets, PlanState state)
{
    private const string Title = "Candidates, the cheapest first";

    private readonly ImmutableArray<string> _keys = [.. state.Candidates[0].Key.Swept.Select(swept => swept.Key)];

    public OutcomeTables All => new(state.Assumptions.IsEmpty ? [CsvTable] : [CsvTable, Assumptions], [Digest]);

    /// <summary>The table of candidates for the terminal and the page.</summary>
    public ResultTable Digest => ResultTable.Of(
        "plan", Title,
        [
            .. _keys.Select((key, i) => new Column<PlanCandidate>(key, one => one.Values[i])),
            .. state.Candidates.Any(one => one.Price != state.Candidates[0].Price)
                ? (Column<PlanCandidate>[])[new("price", one => one.Price)] : [],
            new("verdict", one => one.Verdict switch
            {
                PlanVerdict.Dearer => "more expensive",
                PlanVerdict.LeftOut => "left out",
                _ => one.Reason.Length > 0 ? one.Reason : FormatVerdict(one),
            }),
            .. targets.SelectMany(target => (Column<PlanCandidate>[])
            [
                new(target.Name, one => one.Samples.Count == 0 ? "" : Measured(target, one)),
                new(target.IsQuantile ? "in time" : "score", one => Interval(target, one) is var (low, high)
                    ? FormattableString.Invariant($"{Math.Floor(100 * low)}-{Math.Ceiling(100 * high)} %")
                    : ""),
            ]),
            new("busiest", one => one.Busiest is { } busy
                ? $"{KeyChoice.Word($"{busy.Kind}")} {Percent(busy.Share)}"
                : ""),
            new("runs", one => one.Samples.Count),
        ],
        state.Candidates);

    private ResultTable CsvTable => ResultTable.Of(
        "plan", Title,
        [
            .. _keys.Select(
                (key, i) => new Column<PlanCandidate>(key, "string", "A key that varies.", one => one.Values[i])),
            new("price", "number", "What it costs by plan.prices.", one => one.Price),
            new("verdict", "string", "What became of the candidate; dearer means more expensive than the answer.",
                one => FormatVerdict(one)),
            new("reason", "string", "Why it is not the answer.", one => one.Reason),
            new("runs", "integer", "Its number of runs.", one => one.Samples.Count),
            .. targets.SelectMany(CreateTargetColumns),
            new("busiest", "string", "The busiest kind of station.", one =>
                one.Busiest?.Kind.ToString().ToLowerInvariant()),
            new("busy", "number", "Utilisation of the busiest station of that kind.", one => one.Busiest?.Share),
            .. targets.SelectMany(target => (Column<PlanCandidate>[])
            [
                new(ColumnName(target)
                    + "_score_low", "number", "Lower end of the score's 95 % interval, from all runs.",
                    one => Interval(target, one)?.Low),
                new(ColumnName(target) + "_score_high", "number", "Upper end of that interval.", one =>
                    Interval(target, one)?.High),
            ]),
        ],
        state.Candidates) with
    { KeyColumns = _keys.Length };

    private ResultTable Assumptions => ResultTable.Of(
        "assumptions", "Assumptions, the most important first",
        [
            new(PlanVariation.Column, "string", "The assumption that was changed.", one => one.Variation.Name),
            new("change", "string", "How it was changed.", one => one.Variation.Words),
            new("delay_p95_s", "number", "Estimated delay of the best candidate after the change.", one => one.Seconds),
            new("answer", "string", "The cheapest candidate that then keeps the deadline.",
                one => one.Choice is null ? "none" : Names(one.Choice)),
        ],
        state.Assumptions);

    /// <summary>Builds the table of <c>--dry-run</c>: the expected runs and seconds of each candidate.</summary>
    public ResultTable Work(ImmutableArray<(PlanCandidate Candidate, int Runs, double Seconds)> work) => ResultTable.Of(
        "runs",
        FormattableString.Invariant(
            $"About {work.Sum(one => one.Runs)} runs, {work.Sum(one => one.Seconds):0} s on one core"),
        [
            .. _keys.Select((key, i) => new Column<(PlanCandidate Candidate, int Runs, double Seconds)>(
                key, one => one.Candidate.Values[i])),
            new("runs", one => one.Runs),
            new("core_seconds", one => one.Seconds),
        ],
        work);

    private static IEnumerable<Column<PlanCandidate>> CreateTargetColumns(PlanTarget target, int place)
    {
        var unit = target.Unit.Length == 0 ? "" : "_" + target.Unit.Replace("/", "per_", StringComparison.Ordinal);
        yield return new(
            ColumnName(target) + unit, "number", $"Measured over all runs: {target.Name} {target.Unit}".TrimEnd() + ".",
            one => one.Samples.Count == 0 ? ResultCell.Missing : target.Measure(one.Samples));
        yield return new(
            ColumnName(target) + "_score", "number",
            FormattableString.Invariant($"Mean score for '{target.Text}'; {target.Least} is needed."),
            one => one.Trial is { Runs: > 0 } trial ? Math.Max(0, trial.Bets[place].Mean) : ResultCell.Missing);
    }

    private static (double Low, double High)? Interval(PlanTarget target, PlanCandidate one) =>
        one.Samples.Count == 0 ? null : SequentialMeanTest.Interval([.. one.Samples.Select(target.Score)]);

    private static string ColumnName(PlanTarget target) => target.Name.Replace(' ', '_').Replace('.', '_');

    private static string FormatVerdict(PlanCandidate one) => KeyChoice.Word(one.Verdict.ToString());
}
