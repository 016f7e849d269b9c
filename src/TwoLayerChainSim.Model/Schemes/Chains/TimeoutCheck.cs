using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Schemes.Learning;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>Finds the failed decisions that only needed more time.</summary>
internal static class TimeoutCheck
{
    public static void NoteIfShort(
        Episode episode, bool isLocal, CommitteeOptions committee, CommitteeWiring wiring, ConsensusOutcome outcome)
    {
        // Honest voters of a local chain may also disagree, if they move or a site gives them a wrong reference.
        var options = episode.World.Options;
        var mayDisagree = isLocal && (options.Movement.Moves
            || options.Attacks is not { MaliciousFraction: 0, MalfunctioningMecNodes: 0, MaliciousMecNodes: 0 });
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
