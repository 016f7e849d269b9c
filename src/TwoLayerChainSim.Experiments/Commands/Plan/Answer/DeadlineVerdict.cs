using TwoLayerChainSim.Experiments.Studies.Planning;
using static TwoLayerChainSim.Experiments.Reports.PlanWords;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The verdict on an operator's question: which design meets the deadline, and how certain that is.</summary>
/// <param name="chosen">The recommended candidate or, if there is none, the one that the advice is for.</param>
internal sealed class OperatorVerdict(PlanStudy study, PlanState state, PlanCandidate chosen)
{
    /// <summary>The share of the deadline that must be left over for a likely answer.</summary>
    private const double ClearShare = 0.1;

    public const string Likely = "Likely answer, not confirmed:";

    /// <summary>The first target of an operator's question is its deadline.</summary>
    private readonly PlanTarget _deadline = study.Targets[0];

    private readonly PlanDesign _design = new(study.ScenarioOf(chosen));

    public string Text => $"{DescribeDesign()}{AllVoting} {DescribeOtherChain()}".TrimEnd();

    /// <summary>The words on the voters that follow the name of a configuration; empty if all vote.</summary>
    public string Voters => PlanVariation.FindFewerVoters(study.ScenarioOf(chosen)) is { } voters
        ? $" and {Phrases.Count([voters], "voter")} per site"
        : string.Empty;

    /// <summary>Empty until the search has ended with an answer.</summary>
    private string AllVoting =>
        state is { Best: not null, Varied: not null } ? new PlanSetup(study, state).AllVoting : string.Empty;

    /// <summary>
    /// Whether the best candidate is not confirmed, but several runs met the deadline clearly, with at most half of the
    /// late episodes that it allows.
    /// </summary>
    public bool IsLikelyMet =>
        state.Best is { Verdict: PlanVerdict.Open, Samples.Count: >= PlanSearch.LikelyRuns } best
        && _deadline.Measure(best.Samples) <= (1 - ClearShare) * _deadline.LimitSeconds
        && best.Samples.Average(_deadline.Score) >= (1 + _deadline.Least) / 2;

    /// <summary>Whether a quick plan found most episodes of its fastest candidate late.</summary>
    private bool IsLikelyMissed =>
        study.IsQuick && state.Advice.Unchanged.Length >= PlanSearch.LikelyRuns
        && chosen.Samples.Concat(state.Advice.Unchanged).Average(_deadline.Score) <= 0.5;

    private bool IsAnyOpen => state.Candidates.Any(candidate => candidate.Verdict == PlanVerdict.Open);

    /// <summary>If the plan varies the scheme, the names of the candidates include the design.</summary>
    private bool IsDesignVaried => PlanStudy.IsVaried(study.Scenario, "scheme");

    /// <summary>The design and its configuration, such as "two-layer with 2 shards of 6 validators".</summary>
    private string Option =>
        (IsDesignVaried || chosen.SoleDesign is not null ? FullName(chosen) : $"{_design.Name} with {FullName(chosen)}")
        + Voters;

    private string Deadline => NameDeadline(study);

    private bool HasOtherTargets => study.Targets.Length > 1;

    private string DescribeDesign()
    {
        if (state.Best is null)
        {
            return DescribeMiss();
        }

        var isConfirmed = chosen.Verdict == PlanVerdict.Answer;
        if (state.Outage is { } outage && outage.Seconds > _deadline.LimitSeconds)
        {
            return $"With {outage.Variation.Words}, episodes take {Number(outage.Seconds)} s and miss {Deadline}. "
                + $"With all sites up, it is met by {Option} "
                + (isConfirmed ? "(95 % confidence)." : "(not confirmed).");
        }

        var targets = HasOtherTargets ? $"{Deadline} and the other targets" : Deadline;
        if (!isConfirmed)
        {
            return IsLikelyMet ? $"{Likely} {Option} meets {targets}." : $"Best so far, not confirmed: {Option}.";
        }

        if (chosen.SoleDesign is not null)
        {
            return $"{Phrases.Capitalise(Option)} meets {targets} (95 % confidence).";
        }

        return $"Use {Option}: the cheapest option {(IsAnyOpen ? "so far " : "")}that meets {targets} "
            + "(95 % confidence).";
    }

    private string DescribeMiss()
    {
        var targets = HasOtherTargets ? $"{Deadline} or another target" : Deadline;
        var tried = state.Candidates.Any(candidate => candidate is { Verdict: PlanVerdict.Open, Samples.Count: 0 })
            ? " that was tried"
            : string.Empty;
        tried = tried.Length == 0 && state.Candidates.Any(candidate => candidate.Reason == PlanCandidate.TooRisky)
            ? " that is safe"
            : tried;
        var miss = chosen switch
        {
            _ when IsDesignVaried => $"every candidate{tried} misses {targets}",
            _ when state.Candidates.Length == 1 => $"{_design.Name} misses {targets}",
            _ when IsAboutShards(chosen) => $"{_design.Name} misses {targets} with any number of shards{tried}",
            _ when IsAboutBackhaul(chosen) => $"{_design.Name} misses {targets} with any backhaul{tried}",
            _ => $"{_design.Name} misses {targets} with every candidate{tried}",
        };
        return !IsAnyOpen ? $"{Phrases.Capitalise(miss)} (95 % confidence)."
            : IsLikelyMissed ? $"{Likely} {miss}."
            : $"So far, not confirmed: {miss}.";
    }

    /// <summary>Says whether the other chain alone meets a missed deadline; empty if it was not tried.</summary>
    private string DescribeOtherChain()
    {
        var result = state.Advice.Remedies.FirstOrDefault(remedy => remedy.Lever.Name == LeverCatalog.OtherChainName);
        if (result is null || _design.FindOtherChain() is not { } other)
        {
            return string.Empty;
        }

        var shards = Phrases.Count([study.ScenarioOf(chosen).Settings.World.Shards], "shard");
        var name = Phrases.Capitalise(other.Name) + (other.HasShards ? $" with {shards}" : string.Empty);
        var seconds = _deadline.Measure(result.Samples);
        var duringOutage = study.Scenario.Settings.Plan.Outages > 0 ? " even with the outage" : string.Empty;
        return result.Status switch
        {
            LeverStatus.Confirmed =>
                $"{name} meets it{duringOutage}, in {Number(seconds)} s (--scheme {other.Scheme}).",
            LeverStatus.Estimated =>
                $"{name} likely meets it{duringOutage}, in {Number(seconds)} s (--scheme {other.Scheme}).",
            _ when seconds > _deadline.LimitSeconds => $"{name} is too slow as well (about {Number(seconds)} s).",
            _ => $"{name} does not meet it reliably either.",
        };
    }
}
