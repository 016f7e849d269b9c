using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Experiments.Studies.Planning;
using static System.FormattableString;
using static TwoLayerChainSim.Experiments.Reports.CandidateCaveats;
using static TwoLayerChainSim.Experiments.Reports.EstimateText;
using static TwoLayerChainSim.Experiments.Reports.PlanWords;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>
/// The report of the command <c>plan</c> for one state of the search: a recommendation with its reasons.
/// </summary>
internal sealed class PlanAnswer(PlanStudy study, PlanState state)
{
    /// <summary>
    /// The maximum number of assumptions, and of open candidates, that get a sentence. The tables list all.
    /// </summary>
    private const int MaxSentences = 3;

    private readonly PlanCandidate? _answer =
        state.Candidates.FirstOrDefault(candidate => candidate.Verdict == PlanVerdict.Answer);

    private readonly PlanCandidate[] _open =
        [.. state.Candidates.Where(candidate => candidate.Verdict == PlanVerdict.Open)];

    /// <summary>The parts of the report that are specific to an operator's question; null for other plans.</summary>
    private readonly OperatorAnswer? _operator =
        OperatorQuestion.IsAsked(study.Scenario) && study is { IsEstimate: false, Survey: not SurveyKind.Layouts }
        && (state.Varied ?? state.Best) is { Size: null } chosen
            ? new(study, state, chosen)
            : null;

    private readonly ISurveyAnswer? _survey = study.Survey switch
    {
        _ when state is { Best.Size: not null, Capacity: { } capacity } => new CapacityAnswer(study, state, capacity),
        SurveyKind.Shards => new ShardAnswer(study, state),
        SurveyKind.Layouts => new LayoutAnswer(study, state),
        _ => null,
    };

    public PlanTables Tables { get; } = new(study.Targets, state) { ShowsRisk = study.HasAttackers };

    /// <summary>The machine-readable verdicts on the targets and, if one was simulated, on the outage.</summary>
    public IEnumerable<Verdict> Verdicts =>
        state.Outage is { } outage ? [TargetVerdict, CreateOutageVerdict(outage)] : [TargetVerdict];

    private Verdict TargetVerdict => new(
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
    public string SoFar => $"run {state.Runs}"
        + (study.IsEstimate || study.SeeksCapacity
            ? string.Empty
            : $", best so far: {(state.Best is { } best ? Names(best) : "none")}");

    /// <summary>The advice of a survey, or the estimated capacity, before the remaining runs; otherwise null.</summary>
    public string? EarlyAdvice => _survey is CapacityAnswer capacity ? capacity.Verdict
        : _answer is null ? null
        : $"Likely advice: use {Names(_answer)}.";

    /// <summary>The verdict on an operator's question while it is likely but not confirmed; otherwise null.</summary>
    public string? LikelyAnswer => _operator is { Verdict.IsLikelyMet: true } ? _operator.Verdict.Text : null;

    /// <summary>The sentences that are known before any run: left-out candidates and the study's remarks.</summary>
    public ImmutableArray<string> Known =>
    [
        .. state.Candidates.Where(candidate => candidate.Verdict == PlanVerdict.LeftOut)
            .Where(candidate => study.Survey != SurveyKind.Shards || candidate.Reason != PlanCandidate.TooRisky)
            .GroupBy(candidate => candidate.Reason)
            .Select(same => $"Left out without a run: {Names([.. same])} ({same.Key})."),
        .. study.Remarks,
    ];

    /// <summary>The sentences that precede the runs.</summary>
    public IEnumerable<string> Preamble => [.. Known, .. new PlanSetup(study, state).Announce()];

    /// <summary>The safety of the best candidate, as a caveat if its attackers can break a shard.</summary>
    private StudyFinding[] Safety => (state.Best ?? state.Varied) is { Safety: { } safety } chosen
        ? [new("capture", Weigh(safety), DescribeSafety(safety, study.HasAttackers)),
            .. study.HasAttackers ? ToleranceText.LimitRiskToLedger(study.ScenarioOf(chosen).Settings) : []]
        : [];

    private ImmutableArray<StudyFinding> SurveyFindings =>
    [
        .. Safety,
        .. StudyFinding.From("ledgers", Importance.Caveat, _answer is null ? "" : DescribeLedgerProblems(_answer)),
        .. state.Assumptions.Select(DescribeAssumption),
        .. StudyFinding.From("known-beforehand", Importance.Detail, Known),
        new PlanSetup(study, state).Describe(),
    ];

    private ImmutableArray<StudyFinding> Findings =>
    [
        .. state.Best is { } best ? DescribeBestCandidate(best) : [],
        .. Safety,
        .. _operator?.Findings ?? [],
        .. StudyFinding.From("unconfirmed", Importance.Caveat, DescribeMissingConfirmation()),
        .. _operator?.Caveats ?? [],
        .. StudyFinding.From(
            "inconclusive", Importance.Caveat,
            Doubtful is [_, ..] doubtful ? $"Inconclusive: {Names(doubtful)} may meet the targets." : ""),
        .. StudyFinding.From("refused-candidate", Importance.Detail, Refused),

        // After an interruption, open candidates are expected, so only those with a failed run get a sentence.
        .. StudyFinding.From(
            "open-candidate",
            Importance.Caveat,
            _open.Where(candidate => candidate.HasFailed || (!state.IsInterrupted && Doubtful.Contains(candidate)))
                .Take(MaxSentences)
                .Select(candidate => DescribeOpen(candidate, Names(candidate), study.Targets))),
        .. StudyFinding.From("known-beforehand", Importance.Detail, Known),

        // An assumption gets no sentence if no candidate meets the deadline before or after its change.
        .. state.Assumptions.Where(effect => state.Best is not null || effect.Choice is not null)
            .Take(MaxSentences).Select(DescribeAssumption),
        new PlanSetup(study, state).Describe(),
    ];

    /// <summary>
    /// The open candidates that cast doubt on the verdict. A quick plan leaves all open, and a likely answer can only
    /// be replaced by a cheaper one.
    /// </summary>
    private PlanCandidate[] Doubtful => study.IsQuick ? []
        : LikelyAnswer is not null ? [.. _open.TakeWhile(candidate => candidate != state.Best)]
        : _open;

    /// <summary>The decision, the numbers behind it, and the rows of the candidates nearest to it.</summary>
    private StudyAnswer Decision
    {
        get
        {
            if (_operator is not null)
            {
                var shards = _operator.HasRemedies ? null : _survey;
                return new StudyAnswer(Recommendation, shards?.Rounded ?? _operator.OptionTable)
                {
                    Explanation = [.. _operator.Summary.Where(sentence => sentence.Length > 0)],
                    FigureId = shards?.Draw()?.Id ?? DeadlineFigure.Id,
                };
            }

            var evidence = state.Best is { } best ? DescribeResultsAndOutage(best) : Refused;
            var verdict = string.Join(' ', evidence.Take(1).Prepend(Recommendation));
            return new StudyAnswer(verdict, Tables.ExcerptAround(state.Best ?? state.Candidates[0]));
        }
    }

    /// <summary>The main sentence. Without an answer, it names the cheapest promising open candidate, if any.</summary>
    private string Recommendation => _operator?.Verdict.Text ?? (_answer, state.Best) switch
    {
        ({ } answer, _) => $"Use {FullName(answer)}: the cheapest option {(_open.Length > 0 ? "so far " : "")}"
            + "that meets every target (95 % confidence).",
        (_, { } best) => $"Best so far, not confirmed: {FullName(best)}.",
        _ when _open.Length > 0 => "No candidate meets all targets so far.",
        _ when state.Runs == 0 => $"No candidate meets all targets ({state.Candidates[0].Reason}).",
        _ => "No candidate meets all targets (95 % confidence).",
    };

    /// <summary>
    /// Sentences on one refused candidate: the most expensive one that is cheaper than the answer or, if there is no
    /// answer, the one that came closest to the targets.
    /// </summary>
    private IEnumerable<string> Refused
    {
        get
        {
            var cheaper = state.Candidates.TakeWhile(candidate => candidate != _answer);
            PlanCandidate[] refused = [.. cheaper.Where(candidate => candidate.Verdict == PlanVerdict.Refused)];

            // The closest candidate is the one whose worst target has the highest ratio of mean score to required mean.
            var closest = refused.Contains(state.Varied)
                ? state.Varied
                : refused.MaxBy(candidate => candidate.Trial!.Bets.Min(bet => bet.Mean / bet.RequiredMean));
            var shown = _answer is not null ? refused.LastOrDefault() : closest;
            if (shown is null)
            {
                yield break;
            }

            var results = $"{DescribeResults(shown)}. {DescribeBusiest(shown)}";
            yield return $"Refused: {Names(shown)} ({shown.Reason}). {results}".TrimEnd();

            // "Impossible" means that more chains would not help, because an episode is too slow even without queueing.
            if (shown.Reason == PlanCandidate.Impossible && shown.LongestStage is ({ } stage, > 0 and var seconds))
            {
                yield return $"Even an episode that waits for no chain takes {Number(shown.AloneSeconds)} s; "
                    + $"its longest stage is '{stage.ToLowerInvariant()}' ({Number(seconds)} s on average).";
            }
        }
    }

    /// <summary>Builds the figures, findings, tables and map.</summary>
    /// <param name="table">The metrics of all runs, including those of the sensitivity analysis.</param>
    public ReportContent BuildContent(MetricTable table)
    {
        var sections = new OptionalSections();

        var searchRuns = new MetricTable(
            [.. table.SweptKeys.Where(key => key != PlanVariation.Column)],
            table.Rows.Where(row => row.Run.GetSweptValue(PlanVariation.Column).Length == 0));
        var figures = sections.TryBuild(
            "the figures",
            () => study.IsEstimate || _survey is CapacityAnswer || study.Scenario.Settings.World.Load.HasUnequalTasks
                ? []
                : PlanFigures.Build(searchRuns, study, state.Candidates),
            fallback: []);
        if (_operator?.Options is [_, ..] options)
        {
            figures = [DeadlineFigure.Build(options, deadline: study.Targets[0]), .. figures];
        }

        var shown = study.ScenarioOf(state.Best ?? state.Candidates[0]);
        var answer = _survey switch
        {
            CapacityAnswer capacity => capacity.Build().With(SurveyFindings),
            LayoutAnswer layouts => layouts.Build().With(study.IsEstimate ? SurveyFindings : Findings),
            ShardAnswer { HasVerdict: true } shards => shards.Build().With(SurveyFindings),
            _ => Decision.With(Findings),
        };
        answer = AddLimits(answer);
        answer = (state.Best is null ? answer : answer with { ScenarioFile = RecommendedScenario.FileName })
            .MoveToSection("What could change?", DeadlineFigure.Id, "remedies", "headroom", "refused-candidate")
            .MoveToSection("How safe is the global chain?", ShardFigure.Id, "capture")
            .MoveToSection("What if an assumption is wrong?", figureId: null, "assumption");
        var tables = study.IsEstimate ? new OutcomeTables([Tables.All.Exact[0]], Rounded: []) : Tables.All;
        return new(_survey?.Draw() is { } chart ? [.. figures, chart] : figures, answer)
        {
            Tables = _survey is null ? tables : tables.Append(_survey.Exact, _survey.Rounded),
            Map = sections.TryBuild(
                "the map",
                () => WorldMap.Create(shown.With(state.Outage?.Variation.Changes ?? []).Scenario!),
                fallback: null),
            LeftOut = sections.LeftOut,
        };
    }

    /// <summary>Adds the bottleneck and, after a missed deadline, the devices that would fit.</summary>
    private StudyAnswer AddLimits(StudyAnswer answer)
    {
        var hasCapacity = _survey is CapacityAnswer;
        var fewer = hasCapacity ? string.Empty : CapacityAnswer.DescribeFewer(state.Capacity);
        string[] sentences = [fewer, .. answer.Explanation, .. BottleneckText.Describe(state.Bottleneck)];
        var scope = study.SeeksCapacity && !hasCapacity && state.Runs > 0
            ? $"No capacity was found, so this is for the fewest devices ({study.Scenario.Settings.Plan.Devices:N0}). "
            : string.Empty;
        var check = StudyFinding.From("bottleneck", Importance.Detail, BottleneckText.DescribeCheck(state.Bottleneck));
        return answer.With([.. check]) with
        {
            Verdict = scope + answer.Verdict,
            Explanation = [.. sentences.Where(sentence => sentence.Length > 0)],
        };
    }

    /// <summary>The verdict of an estimate already says that no shard can break.</summary>
    private Importance Weigh(ChainSafety safety) => !study.HasAttackers ? Importance.Detail
        : safety.Risk.Probability > 0 ? Importance.Caveat
        : study.IsEstimate ? Importance.Detail : Importance.Setup;

    private static string DescribeBusiest(PlanCandidate candidate) =>
        candidate.Busiest is { } busy ? $"Busiest: {Stations(busy.Kind)} ({Percent(busy.Share)} busy)." : "";

    private IEnumerable<StudyFinding> DescribeBestCandidate(PlanCandidate best) =>
    [
        .. StudyFinding.From("best-candidate", Importance.Detail, DescribeResultsAndOutage(best)),
        .. state.Outage is { } outage ? [DescribeLostUpdates(outage)] : (StudyFinding[])[],
        .. StudyFinding.From("ledger-problems", Importance.Caveat, DescribeLedgerProblems(best)),
        .. StudyFinding.From("best-candidate", Importance.Detail, DescribeBusiest(best)),
    ];

    private static StudyFinding DescribeLostUpdates(OutageEffect outage) => outage.LostShare > 0
        ? new("cut-off", Importance.Caveat, $"The outage costs {Number(100 * outage.LostShare)} % of the updates; "
            + "no episode waits for devices that are cut off.")
        : new("cut-off", Importance.Detail, "The outage costs no updates: neighbouring sites take over the devices.");

    private IEnumerable<string> DescribeResultsAndOutage(PlanCandidate best)
    {
        if (state.Outage is { } outage)
        {
            // The first target is the user's deadline.
            yield return $"{DescribeResults(best)}; with {outage.Variation.Words}, {Number(outage.Seconds)} s "
                + $"({outage.Samples.Length} runs)"
                + (outage.Seconds > study.Targets[0].LimitSeconds
                    ? $", which misses the deadline; the longest stage is then '{outage.Stage}'."
                    : ".");
        }
        else
        {
            yield return DescribeResults(best)
                + (study.Scenario.Settings.Plan.Outages > 0 ? "; outages were not tried." : ".");
        }
    }

    private string DescribeResults(PlanCandidate candidate) =>
        Phrases.Capitalise(string.Join("; ", study.Targets.Select(target => Achieved(target, candidate))));

    /// <summary>Says what a quick or likely answer lacks, and how to get it; empty for other answers.</summary>
    private string DescribeMissingConfirmation()
    {
        if (study.IsQuick)
        {
            return "A few runs can miss rare slow episodes. To confirm the answer, leave out --quick (plan.confirm).";
        }

        if (LikelyAnswer is null)
        {
            return string.Empty;
        }

        var advice = state.IsInterrupted ? "resume the plan" : "raise plan.runs";
        var runs = state.Best!.Samples.Count;
        return Invariant($"Its {runs:N0} runs are too few for 95 % confidence; to confirm it, {advice}.");
    }

    /// <summary>Creates the verdict on the outage. A missed deadline here does not change the exit code.</summary>
    private Verdict CreateOutageVerdict(OutageEffect outage)
    {
        var isMet = outage.Seconds <= study.Targets[0].LimitSeconds;
        return new Verdict(
            $"The deadline is met with {outage.Variation.Words}",
            Outcome: isMet ? "holds" : "does not hold",
            IsAsExpected: isMet ? true : null,
            Evidence: $"{Number(outage.Seconds)} s in {outage.Samples.Length} runs");
    }

    /// <summary>Describes a changed assumption, as a caveat if it changes the answer.</summary>
    private StudyFinding DescribeAssumption(AssumptionEffect effect)
    {
        // Without a deadline, the delay is part of the answer.
        var matters = effect.Choice != state.Best || (study.IsEstimate && PublicNetwork.IsNotable(
            effect.Seconds / state.Best!.Samples.SelectMany(run => run.Delays).Average()));
        return new("assumption", matters ? Importance.Caveat : Importance.Detail, DescribeEffect(effect));
    }

    /// <summary>
    /// Says which candidate would be chosen if one assumption changed, and how long an episode of the candidate under
    /// analysis (<c>state.Varied</c>) would then take.
    /// </summary>
    private string DescribeEffect(AssumptionEffect effect)
    {
        var change = $"With {effect.Variation.Words}: ";
        var varied = state.Varied ?? state.Best!;
        if (effect.Choice == varied)
        {
            var still = state.Best is null ? "" : "still ";
            return $"{change}{still}{Names(effect.Choice!)} (about {Number(effect.Seconds)} s).";
        }

        var choice = effect.Choice is null ? "no candidate is fast enough" : Names(effect.Choice);
        return $"{change}{choice} ({Names(varied)} would take about {Number(effect.Seconds)} s).";
    }
}
