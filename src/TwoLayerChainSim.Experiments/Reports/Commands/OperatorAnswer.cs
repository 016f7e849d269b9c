using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Experiments.Studies.Planning;
using static System.FormattableString;
using static TwoLayerChainSim.Experiments.Reports.PlanWords;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>
/// The parts of a plan's report that answer an operator's question (<c>plan --devices --sites --deadline</c>): whether
/// the deadline is met, what would meet it, and how much headroom there is.
/// </summary>
/// <param name="chosen">The recommended candidate or, if there is none, the one that the advice is for.</param>
internal sealed class OperatorAnswer(PlanStudy study, PlanState state, PlanCandidate chosen)
{
    /// <summary>The first target of an operator's question is its deadline.</summary>
    private readonly PlanTarget _deadline = study.Targets[0];

    /// <summary>The main sentence; null if the general one of <see cref="PlanAnswer"/> applies.</summary>
    public string? Headline
    {
        get
        {
            var isAnyOpen = state.Candidates.Any(candidate => candidate.Verdict == PlanVerdict.Open);
            var deadline = $"your {DeadlineText} deadline";
            var targets = study.Scenario.Settings.Plan.Targets.Length > 1
                ? $"{deadline} and the other targets"
                : deadline;
            if (state.Best is null)
            {
                var subject = IsAboutShards(chosen) ? "No number of shards" : "No candidate";
                return $"{subject} meets {targets} {(isAnyOpen ? "so far" : "(95 % confidence)")}.";
            }

            var isConfirmed = chosen.Verdict == PlanVerdict.Answer;
            if (state.Outage is { } outage && outage.Seconds > _deadline.LimitSeconds)
            {
                return $"With {outage.Variation.Words}, episodes take {Number(outage.Seconds)} s and miss {deadline}. "
                    + $"With all sites up, it is met by {FullName(chosen)} "
                    + (isConfirmed ? "(95 % confidence)." : "(not confirmed).");
            }

            return isConfirmed
                ? $"Use {FullName(chosen)}: the cheapest option {(isAnyOpen ? "so far " : "")}that meets {targets} "
                    + "(95 % confidence)."
                : null;
        }
    }

    /// <summary>The sentences that follow the headline in the short answer.</summary>
    public IEnumerable<string> Summary => [DescribeDelay(), DescribeRemedies(), DescribeHeadroom()];

    /// <summary>The model, the remedies and the headroom, for the long answer.</summary>
    public IEnumerable<StudyFinding> Findings =>
    [
        .. StudyFinding.From("model", Importance.Detail, $"The delays are for {DescribeModel()}."),
        .. StudyFinding.From("remedies", Importance.Detail, DescribeRemedies(), DescribeInsufficientLevers()),
        .. StudyFinding.From("headroom", Importance.Detail, DescribeHeadroom()),
    ];

    /// <summary>The limits of the answer that the operator must know before acting on it.</summary>
    public IEnumerable<StudyFinding> Caveats
    {
        get
        {
            if (OperatorQuestion.HasAssumedModel(study.Scenario))
            {
                yield return new StudyFinding(
                    "assumed-model", Importance.Caveat,
                    "The assumed model is very small. Give the size of yours, for example with --parameters 1.6M.");
            }

            if (!study.Scenario.Trains && Recommended.Any(remedy => remedy.Lever.AffectsLearning))
            {
                yield return new StudyFinding(
                    "accuracy-not-simulated", Importance.Caveat,
                    "Only time was simulated. Fewer or coarser updates, less training or a smaller model can cost "
                        + "accuracy.");
            }
        }
    }

    /// <summary>The plan without changes, followed by the recommended remedies or by the headroom.</summary>
    public ImmutableArray<DeadlineOption> Options
    {
        get
        {
            var unchanged = state.Advice.Unchanged;
            List<DeadlineOption> options = [];
            if (OutageWords is null)
            {
                options.Add(new DeadlineOption("as planned", [.. chosen.Samples, .. unchanged]));
            }
            else
            {
                options.Add(new DeadlineOption("as planned, all sites up", [.. chosen.Samples]));
                options.Add(new DeadlineOption($"as planned, {OutageWords}", state.Outage?.Samples ?? unchanged));
            }

            var changes = Recommended.Concat(FoundHeadroom);
            options.AddRange(changes.Select(result => new DeadlineOption(result.Step.Words, result.Samples)));
            return [.. options.Where(option => option.Samples.Any(run => !run.Delays.IsEmpty))];
        }
    }

    /// <summary>The table of the short answer, with one row for each of the <see cref="Options"/>.</summary>
    public ResultTable OptionTable => ResultTable.Of(
        "options",
        $"Episodes with {Names(chosen)}" + (OutageWords is null ? "" : $"; each change is tested with {OutageWords}"),
        [
            new("option", option => option.Label),
            new("95 % within", option => $"{Number(_deadline.Measure(option.Samples))} s"),
            new("in time", option => CountEpisodesInTime(option.Samples)),
            new("updates", option => Invariant($"{option.Samples.Average(run => run.Updates):N0}")),
        ],
        Options);

    /// <summary>The confirmed remedies or, if the plan stopped before it confirmed any, the estimated ones.</summary>
    private LeverResult[] Recommended
    {
        get
        {
            // The statuses are ordered Insufficient < Estimated < Confirmed, so the maximum is the strongest evidence.
            var sufficient = state.Advice.Remedies.Where(remedy => remedy.Status != LeverStatus.Insufficient).ToArray();
            return [.. sufficient.Where(remedy => remedy.Status == sufficient.Max(other => other.Status))];
        }
    }

    private IEnumerable<LeverResult> FoundHeadroom =>
        state.Advice.Headroom.Where(result => result.Status != LeverStatus.Insufficient);

    /// <summary>A phrase such as "2 sites down"; null if the question names no outages.</summary>
    private string? OutageWords =>
        study.Scenario.Settings.Plan.Outages > 0 ? PlanVariation.Outage(study.Scenario).Words : null;

    /// <summary>The deadline as the user wrote it, and in seconds too if it has another unit.</summary>
    private string DeadlineText
    {
        get
        {
            var written = study.Scenario["plan.deadline"].Value.Yaml;
            var isInSeconds = written.EndsWith(" s", StringComparison.Ordinal);
            return isInSeconds ? written : $"{written} ({Number(_deadline.LimitSeconds)} s)";
        }
    }

    private string CountEpisodesInTime(ImmutableArray<PlanSample> samples)
    {
        double[] delays = [.. samples.SelectMany(run => run.Delays)];
        return Invariant($"{delays.Count(delay => delay <= _deadline.LimitSeconds):N0} of {delays.Length:N0}");
    }

    /// <summary>Names the size of the model and the time until the last device has trained it.</summary>
    private string DescribeModel()
    {
        var size = OperatorQuestion.FormatModelSize(
            ScenarioWork.Parameters(study.ScenarioOf(chosen).Settings.World.Learning));
        var trainingSeconds = chosen.Samples.Average(run => run.TrainingSeconds);
        var model = OperatorQuestion.HasAssumedModel(study.Scenario) ? "an assumed model" : "a model";
        return $"{model} of {size} that trains in {Number(trainingSeconds)} s";
    }

    /// <summary>Gives the delay and the model. If the deadline is missed, it also names the longest stage.</summary>
    private string DescribeDelay()
    {
        if (state.Outage is { } missed && missed.Seconds > _deadline.LimitSeconds)
        {
            return $"This is for {DescribeModel()}.";
        }

        if (state.Best is not null)
        {
            var duringOutage = state.Outage is { } outage
                ? $" ({Number(outage.Seconds)} s with {outage.Variation.Words})"
                : string.Empty;
            return $"{Achieved(_deadline, chosen)}{duringOutage}, for {DescribeModel()}.";
        }

        if (Options.IsEmpty)
        {
            return string.Empty;
        }

        var asPlanned = Options[0];
        var (stage, seconds) = asPlanned.ListStagesAtQuantile(_deadline).MaxBy(stage => stage.Seconds);

        // The description of the model already gives the time of training.
        var cause = stage == PlanSample.TrainingStage ? "" : $" ({stage.ToLowerInvariant()}: {Number(seconds)} s)";
        var delay = Number(_deadline.Measure(asPlanned.Samples));
        return $"95 % of episodes finish within {delay} s{cause}, for {DescribeModel()}.";
    }

    /// <summary>Lists the ways to meet a missed deadline, and the deadline that can be met without a change.</summary>
    private string DescribeRemedies()
    {
        var remedies = Recommended;
        var list = string.Join("; ", remedies.Select((remedy, i) => $"({i + 1}) {remedy.Step.Words}"));
        var ways = remedies switch
        {
            [] => state.Advice.Remedies.IsEmpty ? "" : "None of the changes that were tried meets the deadline.",
            [{ Status: LeverStatus.Estimated }, ..] => $"Likely ways to meet it, not confirmed: {list}.",
            [var only] => $"A confirmed way to meet it: {only.Step.Words}.",
            _ => $"Confirmed ways to meet it: {list}.",
        };
        var duringOutage = OutageWords is null ? string.Empty : $" with {OutageWords}";
        var achievable = state.Advice.AchievableSeconds is { } seconds
            ? $"As planned, a deadline of {Number(RoundUp(seconds))} s can be met{duringOutage}."
            : string.Empty;
        return $"{ways} {achievable}".Trim();
    }

    /// <summary>Rounds a time up to whole seconds, or to two significant digits if it is below 10 s.</summary>
    private static double RoundUp(double seconds)
    {
        var lastDigit = Math.Min(1, Math.Pow(10, Math.Floor(Math.Log10(seconds)) - 1));
        return Math.Ceiling(seconds / lastDigit) * lastDigit;
    }

    /// <summary>Lists the changes that leave episodes too slow even at their strongest.</summary>
    private string DescribeInsufficientLevers()
    {
        string[] changes =
        [
            .. from remedy in state.Advice.Remedies
               let seconds = _deadline.Measure(remedy.Samples)
               where remedy.Status == LeverStatus.Insufficient && seconds > _deadline.LimitSeconds
               select $"{remedy.Step.Words} (about {Number(seconds)} s)",
        ];
        return changes.Length == 0 ? string.Empty : $"Not enough: {string.Join("; ", changes)}.";
    }

    private string DescribeHeadroom()
    {
        // The first step of a lever is the largest value that was tried, so the true limit may be higher.
        string[] limits =
        [
            .. from result in FoundHeadroom
               let orMore = result.StepIndex == 0 ? " or more" : string.Empty
               let status = result.Status == LeverStatus.Estimated ? " (estimated)" : string.Empty
               select result.Step.Words + orMore + status,
        ];
        if (limits.Length > 0)
        {
            return $"There is room for {string.Join(", or for ", limits)}.";
        }

        return state.Advice.Headroom.IsEmpty ? string.Empty : "There is hardly any room to grow.";
    }
}
