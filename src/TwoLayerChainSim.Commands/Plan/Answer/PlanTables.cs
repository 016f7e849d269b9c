using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Studies.Grids.Forecasts;
using TwoLayerChainSim.Studies.Tables;
using static TwoLayerChainSim.Answers.Formatting.EstimateText;
using static TwoLayerChainSim.Commands.Plan.Answer.PlanWords;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>
/// The tables of the command <c>plan</c>: plan.csv, assumptions.csv, changes.csv and their displayed forms.
/// </summary>
internal sealed class PlanTables(PlanStudy study, PlanState state)
{
    private const string Title = "Candidates, the cheapest first";
    private const string Undecided = "undecided";
    private const string ChangesTitle = "Changes that were tried against the deadline";

    /// <summary>The number of rows before and after the main candidate in the table of the short answer.</summary>
    private const int Neighbours = 2;

    /// <summary>The scenario keys in which the candidates differ.</summary>
    private readonly ImmutableArray<string> _keys = [.. state.Candidates[0].Key.Swept.Select(swept => swept.Key)];

    private readonly ImmutableArray<PlanTarget> _targets = study.Targets;

    private Column<PlanCandidate>[] ChoiceColumns =>
    [
        .. state.Candidates[0].Choices.Select(
            (choice, i) => new Column<PlanCandidate>(choice.Key, candidate => candidate.Choices[i].Value)),
        .. state.Candidates.Any(candidate => candidate.Price != state.Candidates[0].Price)
            ? (Column<PlanCandidate>[])[new("price", candidate => candidate.Price)] : [],
    ];

    private Column<PlanCandidate>[] RiskColumns => !study.HasAttackers ? [] :
    [
        new("risk", candidate => candidate.Safety is { } safety ? FormatRisk(safety.Risk) : ""),
        new("sites to break one", candidate => candidate.Safety?.SitesToBreakOne),
    ];

    /// <summary>The table of candidates. Without targets, a survey's table is displayed in its place.</summary>
    public OutcomeTables All => new(Exact: [CsvTable], Rounded: study.HasTargets ? [Rounded] : []);

    /// <summary>The short table of candidates, with rounded values, for the terminal and the report page.</summary>
    public ResultTable Rounded => ResultTable.Of(
        "plan", Title,
        [
            .. ChoiceColumns,
            new("verdict", candidate => DescribeVerdict(candidate)),

            // For a target on a delay percentile, the score is the share of episodes that finish in time.
            .. _targets.SelectMany(target => (Column<PlanCandidate>[])
            [
                new(target.Name, candidate => candidate.Samples.Count == 0 ? "" : Measured(target, candidate)),
                new(target.IsQuantile ? "in time" : "score", candidate => Interval(target, candidate) is var (low, high)
                    ? FormattableString.Invariant($"{Math.Floor(100 * low)}-{Math.Ceiling(100 * high)} %")
                    : ""),
            ]),

            .. RiskColumns,
            new("busiest", candidate => NameBusiest(candidate)),
            new("runs", candidate => candidate.Samples.Count),
        ],
        state.Candidates);

    /// <summary>The table of the short answer, which has only the targets and the verdicts.</summary>
    public ResultTable Brief => ResultTable.Of(
        "plan", Title,
        [
            .. ChoiceColumns,
            new("verdict", candidate => candidate == state.Best ? Use : DescribeVerdict(candidate)),
            .. _targets.Where(_ => state.Runs > 0).Select(CreateBriefColumn),
            .. study.HasAttackers ? [ShardTables.CreateSafetyColumn(study, "chain")] : (Column<PlanCandidate>[])[],
        ],
        state.Candidates);

    private ResultTable CsvTable => ResultTable.Of(
        "plan", Title,
        [
            .. _keys.Select((key, i) =>
                new Column<PlanCandidate>(key, "string", "A key that varies.", candidate => candidate.Values[i])),
            new("price", "number", "What it costs by plan.prices.", candidate => candidate.Price),
            new("verdict", "string", "What became of the candidate; dearer means more expensive than the answer.",
                candidate => FormatVerdict(candidate)),
            new("reason", "string", "Why it is not the answer.", candidate => DescribeReason(candidate)),
            new("runs", "integer", "Its number of runs.", candidate => candidate.Samples.Count),
            .. _targets.SelectMany(CreateTargetColumns),
            new("busiest", "string", "The busiest kind of station.", candidate =>
                candidate.Busiest?.Kind.ToString().ToLowerInvariant()),
            new("busy", "number", "Utilisation of the busiest station of that kind.",
                candidate => candidate.Busiest?.Share),
            .. ShardTables.SafetyColumns,
        ],
        state.Candidates) with
    { KeyColumns = _keys.Length }; // The varied keys identify a row.

    /// <summary>Returns the tables of the candidates, and those of any changed assumptions and levers.</summary>
    public OutcomeTables With(ImmutableArray<AssumptionEffect> assumptions, PlanAdvice advice)
    {
        var tables = All;
        if (!assumptions.IsEmpty)
        {
            tables = tables with { Exact = [.. tables.Exact, BuildAssumptions(assumptions)] };
        }

        ImmutableArray<LeverResult> changes = [.. advice.Remedies, .. advice.Headroom];
        return tables.Append(BuildChanges([.. changes, .. advice.Superseded]), BuildRoundedChanges(changes));
    }

    private static ResultTable BuildAssumptions(ImmutableArray<AssumptionEffect> assumptions) => ResultTable.Of(
        "assumptions", "Assumptions, the most important first",
        [
            new(PlanVariation.Column, "string", "The assumption that was changed.", effect => effect.Variation.Name),
            new("change", "string", "How it was changed.", effect => effect.Variation.Words),
            new("delay_p95_s", "number", "Estimated delay of the best candidate after the change.",
                effect => double.IsFinite(effect.Seconds) ? effect.Seconds : ResultCell.Missing),
            new("answer", "string", "The cheapest candidate that then keeps the deadline.",
                effect => effect.Choice is null ? "none" : Identify(effect.Choice)),
        ],
        assumptions);

    private ResultTable BuildChanges(ImmutableArray<LeverResult> changes) => ResultTable.Of(
        "changes", ChangesTitle,
        [
            new("lever", "string", "The kind of change.", result => result.Lever.Name),
            new("settings", "string", "The scenario keys and values of the change.",
                result => ListSettings(result.Step)),
            new("status", "string", "Whether it meets the deadline: confirmed, estimated or insufficient.",
                result => KeyChoice.Word($"{result.Status}")),
            new("delay_p95_s", "number", "The 95th percentile of the delay in its runs.",
                result => study.Deadline.Measure(result.Samples)),
            new("updates", "number", "The mean number of updates in a global model.",
                result => result.Samples.Average(run => run.Updates)),
            new("runs", "integer", "The number of runs on which the status rests.", result => result.Samples.Length),
        ],
        changes) with
    { KeyColumns = 3 }; // A lever can have both an estimated and a tested row.

    private ResultTable BuildRoundedChanges(ImmutableArray<LeverResult> changes) => ResultTable.Of(
        "changes", ChangesTitle,
        [
            new("settings", result => ListSettings(result.Step)),
            new("status", result => KeyChoice.Word($"{result.Status}")),
            new("delay p95", result => $"{Number(study.Deadline.Measure(result.Samples))} s"),
            new("updates", result => Number(Math.Round(result.Samples.Average(run => run.Updates)))),
            new("runs", result => result.Samples.Length),
        ],
        changes);

    /// <summary>Returns the rows of a table for one candidate and its neighbours in price; all of a list.</summary>
    public ResultTable ExcerptAround(PlanCandidate candidate, ResultTable all)
    {
        const int Size = (2 * Neighbours) + 1;
        if (all.Rows.Length <= Size || study.HasShardList)
        {
            return all;
        }

        var start = Math.Clamp(state.Candidates.IndexOf(candidate) - Neighbours, 0, all.Rows.Length - Size);
        return all with
        {
            Title = $"Candidates {start + 1} to {start + Size} of {all.Rows.Length}, the cheapest first",
            Rows = all.Rows.Slice(start, Size),
        };
    }

    /// <summary>Builds the table of <c>--dry-run</c>: the expected runs and seconds of each candidate.</summary>
    public ResultTable Work(ImmutableArray<(PlanCandidate Candidate, int Runs, double? Seconds)> work) =>
        ResultTable.Of(
            "runs",
            $"About {work.Sum(row => row.Runs)} runs, " + (work.Any(row => row.Seconds is null)
                ? WorkEstimate.UnknownTime
                : WorkEstimate.FormatTime(work.Sum(row => row.Seconds ?? 0), work.Sum(row => row.Runs))),
            [
                .. _keys.Select((key, i) => new Column<(PlanCandidate Candidate, int Runs, double? Seconds)>(
                    key, row => row.Candidate.Values[i])),
                new("runs", row => row.Runs),
                new("core_seconds", row => row.Seconds),
            ],
            work);

    /// <summary>Creates a target's CSV columns: the measured value, and the mean score with its interval.</summary>
    private static IEnumerable<Column<PlanCandidate>> CreateTargetColumns(PlanTarget target, int targetIndex)
    {
        var unit = target.Unit.Length == 0 ? "" : "_" + target.Unit.Replace("/", "per_", StringComparison.Ordinal);
        yield return new(
            ColumnName(target) + unit, "number", $"Measured over all runs: {target.Name} {target.Unit}".TrimEnd() + ".",
            candidate => candidate.Samples.Count == 0 ? ResultCell.Missing : target.Measure(candidate.Samples));

        // A mean delay above twice its limit gives a negative mean score, which is written as 0.
        yield return new(
            ColumnName(target) + "_score", "number",
            FormattableString.Invariant($"Mean score for '{target.Text}'; {target.Least} is needed."),
            candidate => candidate.Trial is { Runs: > 0 } trial
                ? Math.Max(0, trial.Bets[targetIndex].Mean)
                : ResultCell.Missing);
        yield return new(
            ColumnName(target) + "_score_low", "number", "Lower end of the score's 95 % interval, from all runs.",
            candidate => Interval(target, candidate)?.Low);
        yield return new(
            ColumnName(target) + "_score_high", "number", "Upper end of that interval.",
            candidate => Interval(target, candidate)?.High);
    }

    /// <summary>Returns the 95 % confidence interval of a candidate's mean score; null if it has no runs.</summary>
    private static (double Low, double High)? Interval(PlanTarget target, PlanCandidate candidate) =>
        candidate.Samples.Count == 0 ? null : SequentialMeanTest.Interval([.. candidate.Samples.Select(target.Score)]);

    private static string NameBusiest(PlanCandidate candidate)
    {
        if (candidate.Busiest is not { } busy)
        {
            return string.Empty;
        }

        var kind = KeyChoice.Word($"{busy.Kind}");
        return $"{(kind == "cell" ? "uplink" : kind)} {Percent(busy.Share)} busy";
    }

    private static string ColumnName(PlanTarget target) => target.Name.Replace(' ', '_').Replace('.', '_');

    private static string FormatVerdict(PlanCandidate candidate) => KeyChoice.Word(candidate.Verdict.ToString());

    private static string DescribeVerdict(PlanCandidate candidate) => candidate.Verdict switch
    {
        PlanVerdict.Dearer => "more expensive",
        PlanVerdict.LeftOut => "left out",
        _ when candidate.Reason != PlanReason.None => DescribeReason(candidate),
        PlanVerdict.Open => Undecided,
        _ => FormatVerdict(candidate),
    };

    private Column<PlanCandidate> CreateBriefColumn(PlanTarget target)
    {
        var measured = state.Candidates.Where(row => row.Samples.Count > 0).Select(row => target.Measure(row.Samples));
        var format = target.Unit == "s"
            ? CreateTimeFormat(measured, target.LimitSeconds)
            : value => $"{value:0.000} {target.Unit}".TrimEnd();
        return new(target.Text, row => row.Samples.Count == 0 ? null : format(target.Measure(row.Samples)));
    }
}
