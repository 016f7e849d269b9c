using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The checks of safety and capacity that leave a candidate out without a run.</summary>
internal sealed class CandidateScreen(PlanStudy study)
{
    /// <summary>
    /// The ratio of required to possible throughput above which a candidate is left out without a run.
    /// </summary>
    /// <remarks>
    /// The ratio is above 1 because a quantile target tolerates some late episodes. At twice the capacity, half of the
    /// required episodes would never finish.
    /// </remarks>
    private const double HopelessLoad = 2;

    /// <summary>The most MEC nodes for which a dry run simulates decisions to bound the throughput.</summary>
    private const int MaxNodesForDryBounds = 128;

    public PlanCandidate Judge(PlanCandidate candidate, RunFactory factory)
    {
        if (factory.OverloadReason is { } overload)
        {
            return candidate.LeaveOutAsOverloaded(overload);
        }

        if (study.HasOutages && factory.Scenario.Settings.StopsWithServer)
        {
            return candidate.LeaveOutFor(PlanReason.LostServer);
        }

        // Building a run, without executing it, shows its chains.
        var world = factory.Create(replication: 0).World;
        candidate = candidate with { Safety = ChainSafety.Compute(factory.Scenario.Settings, world) };
        if (world.Shared is not { SmallestChain: > 0 } shared)
        {
            return candidate.LeaveOutFor(JudgeRisk(candidate.Safety));
        }

        var captures = Enumerable.Range(1, LoadMetrics.Captures.Length).Select(shared.CaptureProbabilityOf);
        candidate = candidate with { Captures = [.. captures], Load = CandidateLoad.Create(world) };
        var safetyReason = JudgeSafety(candidate.Safety, shared.SmallestChain);
        if (safetyReason == PlanReason.None && candidate.Load is { IsBeyondBound: true } load)
        {
            var limit = load.HasBlockPeriod ? "its block period allows" : "its chains check";
            return candidate.LeaveOutAsOverloaded(FormattableString.Invariant(
                $"{limit} at most {load.Bound:0.#} of {load.Offered:0.#} transactions/s"));
        }

        // The bound on episodes simulates decisions, which is slow for many sites or candidates.
        var skipsBound = study.SeeksSites || (study.Runner.IsDryRun && world.Options.MecNodes > MaxNodesForDryBounds);
        if (safetyReason != PlanReason.None || skipsBound)
        {
            return candidate.LeaveOutFor(safetyReason);
        }

        // A block carries at most one model of each task, so the sum is the capacity in episodes per second.
        var tasks = world.Options.Load.Tasks;
        var capacity = shared.Bounds().Sum(
            group => group.Chains * group.Bound.BlocksPerSecond * Math.Min(group.Bound.PartsPerBlock, tasks));
        return JudgeThroughput(candidate, capacity);
    }

    private static PlanCandidate JudgeThroughput(PlanCandidate candidate, double capacity)
    {
        if (capacity == 0)
        {
            return candidate.LeaveOutFor(PlanReason.NoDecision);
        }

        if (candidate.Asked > HopelessLoad * capacity)
        {
            var overload = FormattableString.Invariant(
                $"its chains carry at most {capacity:G2} episodes/s, {candidate.Asked:G2} are asked");
            return candidate.LeaveOutAsOverloaded(overload);
        }

        return candidate;
    }

    private PlanReason JudgeSafety(ChainSafety? safety, int smallestChain)
    {
        if (smallestChain < (study.HasFewSites ? study.MostValidators : PlanSettings.MinSites))
        {
            return PlanReason.CommitteeTooSmall;
        }

        var riskReason = JudgeRisk(safety);

        // A run shows the stop of a chain. Under a load, it would simulate transactions during all the timeouts.
        var isStopped = safety?.Outages < study.Scenario.Settings.Plan.Outages
            || (study.HasTotalLoad && safety?.IsStoppedByFaults == true);
        if (riskReason == PlanReason.None && isStopped)
        {
            return PlanReason.StoppedByOutages;
        }

        return riskReason;
    }

    private PlanReason JudgeRisk(ChainSafety? safety)
    {
        if (study.AcceptedRisk is null || safety?.Risk.Probability <= study.AcceptedRisk)
        {
            return PlanReason.None;
        }

        return safety is null ? PlanReason.RiskUnknown : PlanReason.TooRisky;
    }
}
