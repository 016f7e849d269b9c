using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using static System.FormattableString;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The sentences that cast doubt on one candidate of a plan.</summary>
internal static class CandidateCaveats
{
    private const int MaxAdvisedRuns = 100_000;

    /// <summary>Says why a candidate has no verdict.</summary>
    public static string DescribeOpen(PlanCandidate candidate, string name, PlanStudy study)
    {
        if (candidate.HasFailed || candidate.Trial is not { Runs: > 0 } trial)
        {
            var reason = candidate switch
            {
                { HasFailed: true } => "cannot be judged, because a run failed",
                { Samples.Count: 0 } => "had no run; raise plan.runs",
                _ => "had too few runs for a verdict; raise plan.runs",
            };
            return $"Undecided: {name} {reason}.";
        }

        // Report the target that is furthest from being met, and a neutral estimate of the runs that a verdict needs.
        var (_, target) = trial.Bets.Zip(study.Targets).MinBy(pair => pair.First.Mean / pair.First.RequiredMean);
        var more = trial.RunsToGo(isHopeful: false);
        var limit = study.Scenario.Settings.Plan.Runs + (PlanSearch.RunsPerSideRun * Math.Max(PlanSearch.Batch, more));
        var advice = limit <= MaxAdvisedRuns
            ? Invariant($"--set plan.runs={100 * Math.Ceiling(limit / 100):0} would probably settle it")
            : "too close to call; relax the target a little, or take a more expensive option";
        return $"Undecided: the runs cannot tell whether {name} meets '{target.Text}': {advice}.";
    }

    /// <summary>Says why numbers of shards are left out, unless their table shows a risk or overload.</summary>
    public static IEnumerable<string> DescribeLeftOutShards(IEnumerable<PlanCandidate> rows) =>
        from row in rows
        where row.Verdict == PlanVerdict.LeftOut && row.Reason != PlanReason.TooRisky && !row.IsOverloaded
        group row by ExplainReason(row) into same
        select $"With {PlanWords.Names([.. same])}, {same.Key}.";

    /// <summary>Returns a caution if a ledger stalled or diverged in a candidate's runs; otherwise empty.</summary>
    public static string DescribeLedgerProblems(PlanCandidate candidate)
    {
        var troubled = candidate.Samples.Count(run => run.HasLedgerProblem);
        return troubled == 0
            ? string.Empty
            : $"Caution: a ledger stalled or diverged in {troubled} of its {candidate.Samples.Count} runs "
                + "(verdicts.csv); episodes without a block count as finished.";
    }

    private static string ExplainReason(PlanCandidate row) => row.Reason switch
    {
        PlanReason.TooFewSites => "some would have no site",
        PlanReason.CommitteeTooSmall => "a shard has too few sites to tolerate a compromised one",
        PlanReason.StoppedByOutages => "the outages could stop a shard",
        _ => $"the deployment is left out ({PlanWords.DescribeReason(row)})",
    };
}
