using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Experiments.Studies.Planning;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The words on the conditions of a plan's advice: its voters, its model and its other assumptions.</summary>
internal sealed class PlanSetup(PlanStudy study, PlanState state)
{
    private static readonly string MarginNote = $"The confidence rests on {DeadlineMargin.Runs} runs below half the "
        + "deadline, and assumes log-normal delays. ";

    private readonly ResolvedScenario _scenario = study.ScenarioOf(state.Best ?? state.Varied ?? state.Candidates[0]);

    /// <summary>The clause of the advice on voters; empty if all vote.</summary>
    public string Voters => PlanVariation.FindFewerVoters(_scenario) is { } voters
        ? $", and let {Phrases.Count([voters], "device")} per site vote"
        : string.Empty;

    public string AssumedModel => PlanAssumptions.HasAssumedModel(_scenario)
        ? $" for an assumed model of {ScenarioWork.FormatModelSize(_scenario.Settings.World.Learning.Parameters)}"
        : string.Empty;

    /// <summary>The sentence that follows the verdict; empty if all vote.</summary>
    public string AllVoting
    {
        get
        {
            var world = _scenario.Settings.World;
            var devices = world.DeviceFile is null ? $"{world.DevicesPerMec} per site" : "devices";
            var condition = $"If all {devices} vote, as published";
            var deadline = _scenario.Settings.Plan.Deadline.TotalSeconds;
            return Voters is "" ? ""
                : state.SecondsWithAllVoting is not { } seconds
                    ? $" {condition}, it can take far longer; --voters all times that."
                : study.IsEstimate ? $" {condition}, it takes {EstimateText.WithUnit(seconds, "s")}."
                : $" {condition}, 95 % of episodes take up to about {EstimateText.WithUnit(seconds, "s", digits: 2)}"
                    + (seconds > deadline ? ", which misses it." : ".");
        }
    }

    /// <summary>Describes an operator's deployment before any run.</summary>
    public IEnumerable<string> Announce() => !OperatorQuestion.IsAsked(_scenario) ? [] :
    [
        SetupText.Describe(
            [.. study.Points.Select(point => new ObservedPoint("", point, Counts: []))],
            study.SeeksCapacity ? "The search for the most devices starts with" : "To simulate").Brief,
        .. study.SeeksCapacity ? ["The more devices fit, the longer it takes."] : Array.Empty<string>(),
    ];

    public StudyFinding Describe()
    {
        var risk = study.AcceptedRisk is { } accepted ? $"Accepted risk: {PlanWords.FormatLimit(accepted)}. " : "";
        var margin = state.Best?.Trial?.RestsOnMargin == true ? MarginNote : "";
        var progress = state.IsOutOfRuns ? " so far, the limit of plan.runs" : state.IsInterrupted ? " so far" : "";
        var runs = $"{state.Runs:N0} {(state.Runs == 1 ? "run" : "runs")}{progress}.";
        var hasRisk = state.Candidates.Any(candidate => candidate.Reason == PlanCandidate.TooRisky);
        var brief = DescribeAssumptions(isBrief: true) + (hasRisk ? risk : "") + margin + (progress is "" ? "" : runs);
        return new("run-count", Importance.Setup, DescribeAssumptions(isBrief: false) + risk + margin + runs)
        {
            Brief = brief.TrimEnd(),
        };
    }

    private string DescribeAssumptions(bool isBrief)
    {
        if (!OperatorQuestion.IsAsked(_scenario))
        {
            return string.Empty;
        }

        var design = new PlanDesign(_scenario);
        var protocol = design.ConsensusKey is { } key && !PlanStudy.IsVaried(_scenario, key) && !isBrief
            ? $" with {_scenario[key].Value.Text} among the sites"
            : string.Empty;
        var differences = Phrases.Join(PlanAssumptions.ListDifferences(_scenario, isBrief));
        var opening = isBrief ? "Assumed:" : "Unlike run, plan assumes";
        return (PlanStudy.IsVaried(_scenario, DesignNames.Key) ? "" : $"Design: {design.Name}{protocol}. ")
            + (differences is "" ? "" : $"{opening} {differences}. ");
    }
}
