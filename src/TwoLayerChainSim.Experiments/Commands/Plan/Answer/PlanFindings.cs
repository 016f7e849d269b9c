using TwoLayerChainSim.Experiments.Studies.Planning;
using static TwoLayerChainSim.Experiments.Reports.PlanWords;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The findings that any question of a plan can have: on safety, left-out rows and assumptions.</summary>
internal sealed class PlanFindings(PlanStudy study, PlanResult result)
{
    private readonly PlanState _state = result.State;

    /// <summary>Lists all findings of an answer that rests on a survey or a capacity, and not on a search.</summary>
    public IEnumerable<StudyFinding> ListForSurvey(params IEnumerable<StudyFinding> assumptions)
    {
        var ledgers = _state.Answer is { } answer ? CandidateCaveats.DescribeLedgerProblems(answer) : string.Empty;
        return
        [
            .. ListSafety(),
            .. StudyFinding.From("ledgers", Importance.Caveat, ledgers),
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
        if (!study.HasAttackers)
        {
            return [new("capture", Importance.Detail, text)];
        }

        var scope = ToleranceText.LimitRiskToLedger(study.ScenarioOf(chosen).Settings);
        return [new("capture", WeighRisk(safety), text), .. scope];
    }

    public IEnumerable<StudyFinding> ListKnown() =>
        StudyFinding.From("known-beforehand", Importance.Detail, new PlanSetup(study, result).ListKnown());

    /// <summary>Describes a changed assumption, as a caveat if it changes the answer.</summary>
    /// <param name="isNotable">True if the changed delay matters even if the same candidate is chosen.</param>
    public StudyFinding DescribeAssumption(AssumptionEffect effect, bool isNotable = false)
    {
        var importance = isNotable || effect.Choice != _state.Best ? Importance.Caveat : Importance.Detail;
        return new("assumption", importance, $"With {effect.Variation.Words}: {DescribeEffect(effect)}.");
    }

    private Importance WeighRisk(ChainSafety safety)
    {
        if (safety.Risk.Probability > 0)
        {
            return Importance.Caveat;
        }

        // Without targets, the verdict already says that no shard can break.
        return study.HasTargets ? Importance.Setup : Importance.Detail;
    }

    /// <summary>Names the candidate to choose after a change, and the delay of the present choice.</summary>
    private string DescribeEffect(AssumptionEffect effect)
    {
        var present = result.Chosen!;
        var delay = $"about {Number(effect.Seconds)} s";
        if (effect.Choice == present)
        {
            return _state.Best is null ? $"{Names(present)} ({delay})" : $"still {Names(present)} ({delay})";
        }

        var choice = effect.Choice is null ? "no candidate is fast enough" : Names(effect.Choice);
        return $"{choice} ({Names(present)} would take {delay})";
    }
}
