using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Schemes.Learning;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>Finds the failed decisions that only needed more time.</summary>
internal static class TimeoutCheck
{
    public static void NoteIfShort(
        Episode episode, bool isLocal, CommitteeOptions committee, CommitteeWiring wiring, ConsensusOutcome outcome)
    {
        // Honest voters of a local chain also fail to agree if they move out of its cell.
        var mayDisagree = isLocal && episode.World.Options.Movement.Moves;
        var hasTimedOut = outcome.Status == ConsensusStatus.Stalled && outcome.Messages < committee.MessagesMax;
        if (hasTimedOut && !mayDisagree && !wiring.HasFaults)
        {
            var timeout = new ShortTimeout(isLocal, committee.BaseTimeout.TotalSeconds);
            (episode.Task.Learning as ICountsActivity)?.Activity.AddShortTimeout(timeout);
        }
    }

    /// <summary>Notes the limit at which a chain of sites gave up, although a quorum was free of faults.</summary>
    public static void NoteIfImpatient(Episode episode, CommitteeOptions committee, ConsensusOutcome outcome)
    {
        if (outcome.Status != ConsensusStatus.Stalled || outcome.Messages >= committee.MessagesMax)
        {
            return;
        }

        var hasLostPatience = outcome.Reason == TimeLimit.Reason && !committee.WaitsWithQuorum;
        (episode.Task.Learning as ICountsActivity)?.Activity.AddReachedLimit(
            hasLostPatience ? WaitLimit.Patience : WaitLimit.Views);
    }
}
