using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies.Planning;
using static System.FormattableString;
using static TwoLayerChainSim.Experiments.Reports.PlanWords;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The answer of the verb plan at some moment: a recommendation with its reasons.</summary>
internal sealed class PlanAnswer(PlanStudy study, PlanState state)
{
    /// <summary>Assumptions, and open candidates, that get a sentence; the tables have all.</summary>
    private const int MostNamed = 3;

    private readonly PlanCandidate? _answer = state.Candidates.FirstOrDefault(one => one.Verdict == PlanVerdict.Answer);
    private readonly PlanCandidate[] _open = [.. state.Candidates.Where(one => one.Verdict == PlanVerdict.Open)];

    public PlanTables Tables { get; } = new(study.Targets, state);

    /// <summary>Whether there is an answer, for programs.</summary>
    public Verdict Verdict => new(
        "A candidate meets all targets",
        _answer is not null ? "holds" : _open.Length > 0 ? "cannot tell" : "does not hold",
        IsAsExpected: _answer is not null,
        _answer is null ? "" : string.Join(", ", _answer.Key.Swept));

    /// <summary>The state in a few words.</summary>
    public string SoFar => $"run {state.Runs}, best so far: {(state.Best is { } best ? Names(best) : "none")}";

    /// <summary>What needs no run: the bound, what is left out, and what the question means.</summary>
    public ImmutableArray<string> Known =>
    [
        .. Carried,
        .. state.Candidates.Where(one => one.Verdict == PlanVerdict.LeftOut).GroupBy(one => one.Reason)
            .Select(same => $"Left out without a run: {Names([.. same])} ({same.Key})."),
        .. study.Remarks,
    ];

    private ImmutableArray<StudyFinding> Findings =>
    [
        new StudyFinding("decision", Importance.Verdict, Decision),
        .. StudyFinding.From("best-candidate", Importance.Detail, state.Best is { } best ? Qualities(best) : []),
        .. StudyFinding.From(
            "inconclusive", Importance.Caveat, _open.Length > 0 ? $"Inconclusive: {Names(_open)} may meet the targets." : ""),
        .. StudyFinding.From("refused-candidate", Importance.Detail, Refused),
        .. StudyFinding.From("lower-bound", Importance.Detail, AtLeast),
        .. StudyFinding.From(
            "open-candidate",
            Importance.Caveat,
            _open.Where(one => one.HasFailed || !state.IsInterrupted).Take(MostNamed).Select(Opening)),
        .. StudyFinding.From("known-beforehand", Importance.Detail, Known),
        .. StudyFinding.From("assumption", Importance.Caveat, state.Assumptions.Take(MostNamed).Select(Effect)),
        new StudyFinding("run-count", Importance.Setup, RunCount),
    ];

    private string RunCount => Invariant($"{state.Runs:N0} {(state.Runs == 1 ? "run" : "runs")}") + state switch
    {
        { IsOutOfRuns: true } => " so far, the limit of plan.runs.",
        { IsInterrupted: true } => " so far.",
        _ => ".",
    };

    private string Decision =>
        _answer is not null
            ? $"Use {FullName(_answer)}: the cheapest option {(_open.Length > 0 ? "so far " : "")}"
                + "that meets every target (95 % confidence)."
        : state.Best is { } best ? $"Best so far, not confirmed: {FullName(best)}."
        : _open.Length > 0 ? "No candidate meets all targets so far."
        : "No candidate meets all targets (95 % confidence).";

    /// <summary>The most expensive refused candidate below the answer; without an answer the one that came nearest.</summary>
    private IEnumerable<string> Refused
    {
        get
        {
            PlanCandidate[] refused =
                [.. state.Candidates.TakeWhile(one => one != _answer).Where(one => one.Verdict == PlanVerdict.Refused)];
            var next = _answer is not null ? refused.LastOrDefault()
                : refused.Contains(state.Varied) ? state.Varied
                : refused.MaxBy(one => one.Trial!.Bets.Min(bet => bet.Mean / bet.Least));
            if (next is null)
            {
                yield break;
            }

            yield return $"Refused: {Names(next)} ({next.Reason}). {Results(next)}. {Bottleneck(next)}".TrimEnd();
            if (next.Reason == PlanCandidate.Impossible && next.LongestStage is (not null, > 0) and var (stage, seconds))
            {
                yield return $"Even an episode that waits for no chain takes {Number(next.AloneSeconds)} s; "
                    + $"its longest stage is '{stage.ToLowerInvariant()}' ({Number(seconds)} s on average).";
            }
        }
    }

    /// <summary>What a chain of the best candidate, or else of the cheapest, carries at most.</summary>
    private IEnumerable<string> Carried
    {
        get
        {
            if ((state.Best ?? state.Candidates[0]) is { Bound: { Bound.BlocksPerSecond: > 0 and < double.PositiveInfinity } chain } one)
            {
                var tasks = study.ScenarioOf(one).Settings.World.Tasks;
                yield return $"A chain of {chain.Members} MEC nodes carries at most {Number(chain.Bound.BlocksPerSecond)} blocks/s"
                    + (tasks == 1 ? "" : chain.Bound.PartsPerBlock == 1 ? " of 1 task each" : " of several tasks each")
                    + $", bound by {chain.Bound.Binding}; {(tasks == 1 ? "the task asks" : $"{tasks} tasks ask")} for {Number(one.Asked)}.";
            }
        }
    }

    /// <summary>How many chains the work needs even at full utilisation, by the candidate whose episodes occupy them least.</summary>
    private IEnumerable<string> AtLeast
    {
        get
        {
            // What meets the targets shows that no more episodes are needed than it completes.
            var needed = _answer is null ? 0 : Math.Min(_answer.Asked, _answer.EpisodesPerSecond);
            var least = state.Candidates.Where(one => one.Samples.Count > 0).Select(one => one.ChainSeconds).DefaultIfEmpty().Min();
            if (needed * least > 1)
            {
                yield return $"Lower bound: {Number(needed)} episodes/s, each occupying a chain for {Number(least)} s, "
                    + $"need at least {Number(Math.Ceiling(needed * least))} chains.";
            }
        }
    }

    /// <summary>What the report shows and says.</summary>
    /// <param name="table">The numbers of all runs.</param>
    public ReportContent In(MetricTable table)
    {
        var pieces = new Salvage();
        var asked = new MetricTable(
            [.. table.SweptKeys.Where(key => key != PlanVariation.Column)],
            table.Rows.Where(row => row.Run.ValueOf(PlanVariation.Column).Length == 0));
        var shown = study.ScenarioOf(state.Best ?? state.Candidates[0]);
        return new(pieces.Make("the figures", () => PlanFigures.Of(asked, study.Axes, study.Targets, state.Candidates), []), Findings)
        {
            Tables = Tables.All,
            Map = pieces.Make("the map", () => WorldMap.Of(shown.With(state.Outage?.Variation.Changes ?? []).Scenario!), null),
            LeftOut = pieces.LeftOut,
        };
    }

    private static string Bottleneck(PlanCandidate one) =>
        one.Busiest is { } busy ? $"Bottleneck: {Stations(busy.Kind)} ({Percent(busy.Share)} busy)." : "";

    private IEnumerable<string> Qualities(PlanCandidate best)
    {
        if (state.Outage is { } outage)
        {
            yield return $"{Results(best)}; with {outage.Variation.Words}, {Number(outage.Seconds)} s ({outage.Runs} runs)"
                + (outage.Seconds > study.Targets[0].LimitSeconds
                    ? $", which misses the deadline; the longest stage is then '{outage.Stage}'."
                    : ".");
            yield return outage.LostShare > 0
                ? $"The outage costs {Number(100 * outage.LostShare)} % of the updates."
                : "The outage costs no updates: neighbouring sites take over the devices.";
        }
        else
        {
            yield return Results(best) + (study.Scenario.Settings.Plan.Outages > 0 ? "; outages were not tried." : ".");
        }

        if (best.Samples.Count(run => run.HasLedgerProblem) is > 0 and var troubled)
        {
            yield return $"Caution: a ledger stalled or diverged in {troubled} of its {best.Samples.Count} runs (verdicts.csv); "
                + "episodes without a block count as finished.";
        }

        if (best.Safety is { } safety)
        {
            yield return Safety(safety);
        }

        if (best.Busiest is not null)
        {
            yield return Bottleneck(best);
        }
    }

    private string Results(PlanCandidate one)
    {
        var text = string.Join("; ", study.Targets.Select(target => Achieved(target, one)));
        return char.ToUpperInvariant(text[0]) + text[1..];
    }

    private string Effect(AssumptionEffect effect) => $"With {effect.Variation.Words}: " + (effect.Choice == state.Varied
        ? $"{(state.Best is null ? "" : "still ")}{Names(effect.Choice!)} (about {Number(effect.Seconds)} s)."
        : $"{(effect.Choice is null ? "no candidate is fast enough" : Names(effect.Choice))} "
            + $"({Names(state.Varied!)} would take about {Number(effect.Seconds)} s).");

    private string Opening(PlanCandidate one)
    {
        if (one.HasFailed || one.Trial is not { Runs: > 0 } trial)
        {
            var reason = one.HasFailed ? "cannot be judged, because a run failed"
                : one.Samples.Count == 0 ? "had no run; raise plan.runs"
                : "had too few runs for a verdict; raise plan.runs";
            return $"Open: {Names(one)} {reason}.";
        }

        var (bet, target) = trial.Bets.Zip(study.Targets).MinBy(pair => pair.First.Mean / pair.First.Least);
        var more = trial.RunsToGo(isHopeful: false);
        var advice = double.IsFinite(more)
            ? Invariant($"about {Math.Max(2, more):N0} more runs would settle it (plan.runs)")
            : "too close to call; relax the target a little, or take a more expensive option";
        return Invariant($"Open: {Names(one)} scored {bet.Mean:0.000} for '{target.Text}', where {target.Least} is needed: {advice}.");
    }
}
