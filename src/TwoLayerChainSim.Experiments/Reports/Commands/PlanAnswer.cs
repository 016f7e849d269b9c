using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies.Planning;
using static System.FormattableString;
using static TwoLayerChainSim.Experiments.Reports.PlanWords;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>
/// The report of the command <c>plan</c> for one state of the search: a recommendation with its reasons.
/// </summary>
/// <remarks>A candidate is one configuration. It is open while its runs are inconclusive.</remarks>
internal sealed class PlanAnswer(PlanStudy study, PlanState state)
{
    /// <summary>
    /// The maximum number of assumptions, and of open candidates, that get a sentence. The tables list all.
    /// </summary>
    private const int MaxSentences = 3;

    private readonly PlanCandidate? _answer = state.Candidates.FirstOrDefault(one => one.Verdict == PlanVerdict.Answer);
    private readonly PlanCandidate[] _open = [.. state.Candidates.Where(one => one.Verdict == PlanVerdict.Open)];

    public PlanTables Tables { get; } = new(study.Targets, state);

    /// <summary>The machine-readable verdict on whether some candidate meets all targets.</summary>
    public Verdict Verdict => new(
        "A candidate meets all targets",
        (_answer, _open) switch
        {
            (not null, _) => "holds",
            (_, []) => "does not hold",
            _ => "cannot tell",
        },
        IsAsExpected: _answer is not null,
        _answer is null ? "" : string.Join(", ", _answer.Key.Swept));

    /// <summary>A short progress text with the best candidate so far.</summary>
    public string SoFar => $"run {state.Runs}, best so far: {(state.Best is { } best ? Names(best) : "none")}";

    /// <summary>The sentences that need no run: chain capacity, left-out candidates and assumptions.</summary>
    public ImmutableArray<string> Known =>
    [
        .. ChainCapacity,
        .. state.Candidates.Where(one => one.Verdict == PlanVerdict.LeftOut).GroupBy(one => one.Reason)
            .Select(same => $"Left out without a run: {Names([.. same])} ({same.Key})."),
        .. study.Remarks,
    ];

    private ImmutableArray<StudyFinding> Findings =>
    [
        new StudyFinding("decision", Importance.Verdict, Decision),
        .. StudyFinding.From(
            "best-candidate", Importance.Detail, state.Best is { } best ? DescribeBestCandidate(best) : []),
        .. StudyFinding.From(
            "inconclusive", Importance.Caveat,
            _open.Length > 0 ? $"Inconclusive: {Names(_open)} may meet the targets." : ""),
        .. StudyFinding.From("refused-candidate", Importance.Detail, Refused),
        .. StudyFinding.From("lower-bound", Importance.Detail, LowerBound),
        .. StudyFinding.From(
            "open-candidate",
            Importance.Caveat,
            _open.Where(one => one.HasFailed || !state.IsInterrupted).Take(MaxSentences).Select(DescribeOpenCandidate)),
        .. StudyFinding.From("known-beforehand", Importance.Detail, Known),
        .. StudyFinding.From(
            "assumption", Importance.Caveat, state.Assumptions.Take(MaxSentences).Select(DescribeEffect)),
        new StudyFinding("run-count", Importance.Setup, RunCount),
    ];

    private string RunCount => Invariant($"{state.Runs:N0} {(state.Runs == 1 ? "run" : "runs")}") + state switch
    {
        { IsOutOfRuns: true } => " so far, the limit of plan.runs.",
        { IsInterrupted: true } => " so far.",
        _ => ".",
    };

    private string Decision => (_answer, state.Best) switch
    {
        ({ } answer, _) => $"Use {FullName(answer)}: the cheapest option {(_open.Length > 0 ? "so far " : "")}"
            + "that meets every target (95 % confidence).",
        (_, { } best) => $"Best so far, not confirmed: {FullName(best)}.",
        _ when _open.Length > 0 => "No candidate meets all targets so far.",
        _ => "No candidate meets all targets (95 % confidence).",
    };

    /// <summary>
    /// Sentences on the most expensive rejected candidate below the answer, or else on the closest one.
    /// </summary>
    private IEnumerable<string> Refused
    {
        get
        {
            PlanCandidate[] refused =
                [.. state.Candidates.TakeWhile(one => one != _answer).Where(one => one.Verdict == PlanVerdict.Refused)];
            var closest = refused.Contains(state.Varied)
                ? state.Varied
                : refused.MaxBy(one => one.Trial!.Bets.Min(bet => bet.Mean / bet.RequiredMean));
            var next = _answer is not null ? refused.LastOrDefault() : closest;
            if (next is null)
            {
                yield break;
            }

            yield return $"Refused: {Names(next)} ({next.Reason}). {DescribeResults(next)}. {DescribeBottleneck(next)}"
                .TrimEnd();
            if (next.Reason == PlanCandidate.Impossible
                && next.LongestStage is (not null, > 0) and var (stage, seconds))
            {
                yield return $"Even an episode that waits for no chain takes {Number(next.AloneSeconds)} s; "
                    + $"its longest stage is '{stage.ToLowerInvariant()}' ({Number(seconds)} s on average).";
            }
        }
    }

    /// <summary>A sentence on the capacity of one chain of the best candidate, or else of the cheapest.</summary>
    private IEnumerable<string> ChainCapacity
    {
        get
        {
            if ((state.Best
                ?? state.Candidates[0])
                    is { Bound: { Bound.BlocksPerSecond: > 0 and < double.PositiveInfinity } chain } one)
            {
                var tasks = study.ScenarioOf(one).Settings.World.Tasks;
                var tasksPerBlock = chain.Bound.PartsPerBlock == 1 ? " of 1 task each" : " of several tasks each";
                var demand = tasks == 1 ? "the task asks" : $"{tasks} tasks ask";
                yield return $"A chain of {chain.Members} MEC nodes carries at most "
                    + $"{Number(chain.Bound.BlocksPerSecond)} blocks/s{(tasks == 1 ? "" : tasksPerBlock)}"
                    + $", bound by {chain.Bound.Binding}; {demand} for {Number(one.Asked)}.";
            }
        }
    }

    /// <summary>
    /// A sentence on the minimum number of chains at full utilisation, from the lowest chain time per episode.
    /// </summary>
    private IEnumerable<string> LowerBound
    {
        get
        {
            // The answer meets the targets, so the required throughput is at most the answer's.
            var needed = _answer is null ? 0 : Math.Min(_answer.Asked, _answer.EpisodesPerSecond);
            var least = state.Candidates.Where(one => one.Samples.Count > 0).Select(one => one.ChainSeconds)
                .DefaultIfEmpty().Min();
            if (needed * least > 1)
            {
                yield return $"Lower bound: {Number(needed)} episodes/s, each occupying a chain for {Number(least)} s, "
                    + $"need at least {Number(Math.Ceiling(needed * least))} chains.";
            }
        }
    }

    /// <summary>Builds the figures, findings, tables and map.</summary>
    /// <param name="table">The metrics of all runs, including those of the sensitivity analysis.</param>
    public ReportContent BuildContent(MetricTable table)
    {
        var pieces = new OptionalSections();
        var asked = new MetricTable(
            [.. table.SweptKeys.Where(key => key != PlanVariation.Column)],
            table.Rows.Where(row => row.Run.GetSweptValue(PlanVariation.Column).Length == 0));
        var shown = study.ScenarioOf(state.Best ?? state.Candidates[0]);
        return new(
            pieces.TryBuild(
                "the figures", () => PlanFigures.Build(asked, study.Axes, study.Targets, state.Candidates), []),
            Findings)
        {
            Tables = Tables.All,
            Map = pieces.TryBuild(
                "the map", () => WorldMap.Create(shown.With(state.Outage?.Variation.Changes ?? []).Scenario!), null),
            LeftOut = pieces.LeftOut,
        };
    }

    private static string DescribeBottleneck(PlanCandidate one) =>
        one.Busiest is { } busy ? $"Bottleneck: {Stations(busy.Kind)} ({Percent(busy.Share)} busy)." : "";

    private IEnumerable<string> DescribeBestCandidate(PlanCandidate best)
    {
        if (state.Outage is { } outage)
        {
            yield return $"{DescribeResults(best)}; with {outage.Variation.Words}, {Number(outage.Seconds)} s "
                + $"({outage.Runs} runs)"
                + (outage.Seconds > study.Targets[0].LimitSeconds
                    ? $", which misses the deadline; the longest stage is then '{outage.Stage}'."
                    : ".");
            yield return outage.LostShare > 0
                ? $"The outage costs {Number(100 * outage.LostShare)} % of the updates."
                : "The outage costs no updates: neighbouring sites take over the devices.";
        }
        else
        {
            yield return DescribeResults(best)
                + (study.Scenario.Settings.Plan.Outages > 0 ? "; outages were not tried." : ".");
        }

        if (best.Samples.Count(run => run.HasLedgerProblem) is > 0 and var troubled)
        {
            yield return $"Caution: a ledger stalled or diverged in {troubled} of its {best.Samples.Count} runs "
                + $"(verdicts.csv); "
                + "episodes without a block count as finished.";
        }

        if (best.Safety is { } safety)
        {
            yield return Safety(safety);
        }

        if (best.Busiest is not null)
        {
            yield return DescribeBottleneck(best);
        }
    }

    private string DescribeResults(PlanCandidate one)
    {
        var text = string.Join("; ", study.Targets.Select(target => Achieved(target, one)));
        return char.ToUpperInvariant(text[0]) + text[1..];
    }

    private string DescribeEffect(AssumptionEffect effect)
    {
        var change = $"With {effect.Variation.Words}: ";
        if (effect.Choice == state.Varied)
        {
            var still = state.Best is null ? "" : "still ";
            return $"{change}{still}{Names(effect.Choice!)} (about {Number(effect.Seconds)} s).";
        }

        var choice = effect.Choice is null ? "no candidate is fast enough" : Names(effect.Choice);
        return $"{change}{choice} ({Names(state.Varied!)} would take about {Number(effect.Seconds)} s).";
    }

    private string DescribeOpenCandidate(PlanCandidate one)
    {
        if (one.HasFailed || one.Trial is not { Runs: > 0 } trial)
        {
            var reason = one switch
            {
                { HasFailed: true } => "cannot be judged, because a run failed",
                { Samples.Count: 0 } => "had no run; raise plan.runs",
                _ => "had too few runs for a verdict; raise plan.runs",
            };
            return $"Open: {Names(one)} {reason}.";
        }

        var (bet, target) = trial.Bets.Zip(study.Targets).MinBy(pair => pair.First.Mean / pair.First.RequiredMean);
        var more = trial.RunsToGo(isHopeful: false);
        var advice = double.IsFinite(more)
            ? Invariant($"about {Math.Max(2, more):N0} more runs would settle it (plan.runs)")
            : "too close to call; relax the target a little, or take a more expensive option";
        return Invariant(
            $"Open: {Names(one)} scored {bet.Mean:0.000} for '{target.Text}', where {target.Least} is needed: ")
            + $"{advice}.";
    }
}
