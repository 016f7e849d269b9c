using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using static TwoLayerChainSim.Commands.Plan.Answer.PlanWords;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The findings that any question of a plan can have: on safety, left-out rows and assumptions.</summary>
internal sealed class PlanFindings(PlanStudy study, PlanResult result)
{
    /// <summary>The smallest share of lost updates that is no rounding error.</summary>
    private const double MinLostShare = 1e-9;

    private readonly PlanState _state = result.State;

    /// <summary>Lists all findings of an answer that rests on a survey or a capacity, and not on a search.</summary>
    public IEnumerable<StudyFinding> ListForSurvey(params IEnumerable<StudyFinding> assumptions)
    {
        var ledgers = _state.Answer is { } answer ? CandidateCaveats.DescribeLedgerProblems(answer) : string.Empty;
        return
        [
            .. ListSafety(),
            .. Caveat.From(CaveatKind.Ledgers, ledgers),
            .. assumptions,
            .. ListKnown(),
            new PlanSetup(study, result).Describe(),
        ];
    }

    /// <summary>Describes the safety of the chosen candidate, as a caveat if its attackers can break a shard.</summary>
    public IEnumerable<StudyFinding> ListSafety()
    {
        if (result.Chosen is not { Safety: { } safety } chosen)
        {
            return [];
        }

        var text = DescribeSafety(safety, study.HasAttackers);
        var thresholds = new StudyFinding("capture", Importance.Detail, DescribeThresholds(safety.Thresholds));
        if (!study.HasAttackers)
        {
            // Validators are public, so an attacker can choose them.
            return [new("capture", safety.HasFewValidators ? Importance.Setup : Importance.Detail, text), thresholds];
        }

        return [WeighRisk(safety, text), thresholds, .. LimitRiskToChain(study.ScenarioOf(chosen))];
    }

    /// <summary>Warns of a chain on fewer sites than it needs to tolerate a fault; otherwise empty.</summary>
    public string DescribeFewSites()
    {
        if (!study.HasFewSites || (result.Chosen ?? _state.Candidates[0]).Safety is not { } safety)
        {
            return string.Empty;
        }

        var member = safety.HasFewValidators ? "validator" : "site";
        var count = study.MostValidators;
        var subject = count == 1 ? $"1 {member} tolerates" : $"{count} {member}s tolerate";
        var fault = safety.Outages > 0 ? "compromised" : "faulty";
        return $"{subject} no {fault} one; a BFT chain needs {PlanSettings.MinSites} {member}s for that.";
    }

    /// <summary>Names the fewest safe validators if no candidate is safe with the user's; otherwise empty.</summary>
    public (string Result, string Advice) AdviseOnValidators()
    {
        var safest = _state.Candidates.Where(one => one.Safety is { HasFewValidators: true })
            .MinBy(one => one.Safety!.Risk.Probability);
        if (safest is null || _state.Candidates.Any(one => one.Safety is not null && !one.IsUnsafe))
        {
            return (string.Empty, string.Empty);
        }

        if (safest.Safety!.ListSafeValidators(study.AcceptedRisk ?? 1).FirstOrDefault() is not { } safe)
        {
            return ("No number of validators is safe.", string.Empty);
        }

        var risk = study.HasAttackers ? $", which has a risk of {FormatRisk(safe.Risk)}" : string.Empty;
        var change = KeyAdvice.Format(Flag.Validators, safe.Validators, study.Scenario);
        return ($"The smallest safe number of validators is {safe.Validators}.",
            $"Ask again with {change} for {Names(safest)}{risk}.");
    }

    /// <summary>Says what the question's outage costs besides time; nothing without one.</summary>
    public IEnumerable<StudyFinding> ListLostUpdates()
    {
        if (result.Chosen is not { AllSitesUp.IsEmpty: false } chosen)
        {
            return [];
        }

        // Where absent devices make the runs differ, only those of the same replication are comparable.
        var isConstant = chosen.AllSitesUp.DistinctBy(run => run.Updates).Count() == 1;
        var pairs = (
            from down in chosen.Samples
            from up in chosen.AllSitesUp
            where isConstant || down.Replication == up.Replication
            select (Down: down.Updates, Up: up.Updates)).ToArray();
        var lostShare = 1 - (pairs.Sum(pair => pair.Down) / pairs.Sum(pair => pair.Up));
        if (lostShare >= MinLostShare)
        {
            var cost = $"The outage costs {Number(100 * lostShare)} % of the updates";
            return [new Caveat(CaveatKind.CutOff, $"{cost}; no episode waits for devices that are cut off.")];
        }

        const string NoLoss = "The outage costs no updates: neighbouring sites take over the devices.";
        return StudyFinding.From("cut-off", Importance.Detail, double.IsNaN(lostShare) ? string.Empty : NoLoss);
    }

    public IEnumerable<StudyFinding> ListKnown() =>
        StudyFinding.From("known-beforehand", Importance.Detail, new PlanSetup(study, result).ListKnown());

    /// <summary>Describes a changed assumption, as a caveat if it changes the answer.</summary>
    /// <param name="isNotable">True if the changed delay matters even if the same candidate is chosen.</param>
    public StudyFinding DescribeAssumption(AssumptionEffect effect, bool isNotable = false)
    {
        var state = NameOutage(study) is { } words ? $", and {words}" : string.Empty;
        var text = $"With {effect.Variation.Words}{state}, {DescribeEffect(effect)}.";
        if (effect.Choice?.Key != GetAnswerWithout(effect)?.Key)
        {
            return new Caveat(CaveatKind.Reversal, text);
        }

        return isNotable
            ? new Caveat(CaveatKind.Assumption, text)
            : new StudyFinding("assumption", Importance.Detail, text);
    }

    /// <summary>Returns the candidate that meets the deadline without a change; null if none does.</summary>
    public PlanCandidate? GetAnswerWithout(AssumptionEffect effect) => effect.FollowsMiss ? null : _state.Best;

    /// <summary>Lists the limits of a risk whose compromised sites are assumed instead of simulated.</summary>
    private static IEnumerable<StudyFinding> LimitRiskToChain(ResolvedScenario scenario)
    {
        if (scenario.Settings.World.Attacks.MaliciousMecNodes > 0)
        {
            return [];
        }

        if (scenario.Settings.SurvivesBadSite != false)
        {
            const string Scope = "The risk covers the chain, not the model. The command stress also attacks the model.";
            return [new Caveat(CaveatKind.ModelSafety, Scope)];
        }

        const string Warning = "Shards do not protect the model: one compromised site can still poison it.";
        var choice = scenario.IsSet(DesignNames.Key) ? "the design" : Flag.Designs.Option;
        var advice = $"To protect the model from a compromised site, try {choice} flchain-robust.";
        return [new Caveat(CaveatKind.UnprotectedModel, Warning), new("capture", Importance.Detail, advice)];
    }

    private StudyFinding WeighRisk(ChainSafety safety, string text)
    {
        if (safety.Risk.Probability > 0)
        {
            return new Caveat(study.AcceptedRisk is null ? CaveatKind.Capture : CaveatKind.AcceptedRisk, text);
        }

        // Without targets, the table already shows that no shard can break.
        return new("capture", study.HasTargets || safety.HasFewValidators ? Importance.Setup : Importance.Detail, text);
    }

    /// <summary>Names the candidate to choose after a change, and the delay of the present choice.</summary>
    private string DescribeEffect(AssumptionEffect effect)
    {
        var present = result.Chosen!;
        var delay = $"about {Number(effect.Seconds)} s";
        if (effect.Choice?.Key == present.Key)
        {
            return GetAnswerWithout(effect) is null
                ? $"the deadline is met: an episode takes {delay}"
                : $"the advice stays, and an episode takes {delay}";
        }

        var miss = study.SeeksCapacity ? "this many devices miss the deadline" : "no option is fast enough";
        var choice = effect.Choice is null ? miss : $"use {Names(effect.Choice)}";
        var outcome = double.IsFinite(effect.Seconds) ? $"take {delay}" : "be overloaded";
        return $"{choice}: {Names(present)} would {outcome}";
    }
}
