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

    public static StudyFinding AssumedModel { get; } = new(
        "assumed-model", Importance.Caveat,
        "The assumed model is very small. Give the size of yours, for example with --model-size 5MB.");

    /// <summary>True if the table of options has rows that the sentences cannot replace.</summary>
    public bool HasRemedies => Recommended.Length > 0;

    public OperatorVerdict Verdict { get; } = new(study, state, chosen);

    /// <summary>The sentences that follow the headline in the short answer.</summary>
    public IEnumerable<string> Summary =>
    [
        DescribeDelay(),
        IsAboutBackhaul(chosen) && state.Best == state.Candidates[0] ? "Slower links were not tried." : string.Empty,
        DescribeRemedies(),
        DescribeHeadroom(),
    ];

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
            if (PlanAssumptions.HasAssumedModel(study.Scenario))
            {
                yield return AssumedModel;
            }

            var design = new PlanDesign(study.ScenarioOf(chosen));
            if (Recommended.Any(remedy => remedy.Lever.Name.Split('+').Contains(LeverCatalog.OtherChainName))
                && design.ChecksUpdates && design.FindOtherChain() is { ChecksUpdates: false } other)
            {
                yield return new StudyFinding(
                    "unchecked-updates", Importance.Caveat,
                    $"Unlike {design.Name}, {other.Name} was timed without a check for poisoned updates"
                        + (other.Reads("aggregation.check") ? "; --set aggregation.check=reference adds one." : "."));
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

            if (SlowerBackhaul is { } slower)
            {
                var sites = OutageWords is null ? string.Empty : ", all sites up";
                options.Add(new DeadlineOption($"only {slower.Choices[0].Value}{sites}", [.. slower.Samples]));
            }

            var changes = Recommended.Concat(FoundHeadroom);
            options.AddRange(changes.Select(result => new DeadlineOption(result.Step.Words, result.Samples)));
            return [.. options.Where(option => option.Samples.Any(run => !run.Delays.IsEmpty))];
        }
    }

    /// <summary>The table of the short answer, with one row for each of the <see cref="Options"/>.</summary>
    public ResultTable OptionTable => ResultTable.Of(
        "options",
        $"Episodes with {Names(chosen)}{Verdict.Voters}"
            + (OutageWords is null ? "" : $"; each change is tested with {OutageWords}"),
        [
            new("option", option => option.Label),
            new("95 % within", option => $"{Number(_deadline.Measure(option.Samples))} s"),
            new("in time", option => CountEpisodesInTime(_deadline, option.Samples)),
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

    /// <summary>The next slower backhaul, if the plan seeks the least one and that one misses the deadline.</summary>
    private PlanCandidate? SlowerBackhaul =>
        IsAboutBackhaul(chosen) && state.Best is not null
        && state.Candidates.TakeWhile(candidate => candidate != chosen).LastOrDefault() is { Samples.Count: > 0 } slower
            ? slower
            : null;

    /// <summary>Names the tasks, the size of the model and the time until the last device has trained it.</summary>
    private string DescribeModel()
    {
        var world = study.ScenarioOf(chosen).Settings.World;
        var size = ScenarioWork.FormatModelSize(ScenarioWork.Parameters(world.Learning));
        var tasks = world.Tasks == 1
            ? string.Empty
            : Invariant($"{world.Tasks:N0} tasks of {world.DeviceCount / world.Tasks:N0} devices, each with ");
        var trainingSeconds = chosen.Samples.Average(run => run.TrainingSeconds);
        var model = PlanAssumptions.HasAssumedModel(study.Scenario) ? "an assumed model" : "a model";
        return $"{tasks}{model} of {size} that trains in {Number(trainingSeconds)} s";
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
