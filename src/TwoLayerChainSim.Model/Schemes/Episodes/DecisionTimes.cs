using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The latencies of one consensus decision, measured from the first proposal.</summary>
/// <param name="First">The time until the first member decided.</param>
/// <param name="Leader">The time until the leader of the first view decided; null if it did not.</param>
/// <param name="Quorum">The time until a quorum had decided; null if fewer members did.</param>
/// <param name="Last">The time until the last member decided.</param>
/// <param name="Client">
/// The time from a client's request to the last reply that it needs; null without a client or with too few replies.
/// </param>
public sealed record DecisionTimes(
    SimDuration First, SimDuration? Leader, SimDuration? Quorum, SimDuration Last, SimDuration? Client)
{
    /// <summary>Computes the latencies from the outcome of a consensus that decided its block.</summary>
    /// <param name="leader">The replica index of the first leader.</param>
    /// <param name="client">The client that requested the block, or null.</param>
    public static DecisionTimes Of(ConsensusOutcome outcome, int leader, int quorum, ChainClient? client)
    {
        // If the leader sent no proposal, the times count from the start of the consensus.
        var proposed = outcome.Proposed ?? outcome.Started;

        // The outcome holds one decision.
        SimDuration?[] times = [.. outcome.Decisions[0].CommitTimes.Select(time => time - proposed)];
        SimDuration[] sorted = [.. times.OfType<SimDuration>().Order()];
        return new DecisionTimes(
            First: sorted[0],
            Leader: times[leader],
            Quorum: GetKthSmallest(sorted, quorum),
            Last: sorted[^1],
            Client: client?.SampleWait(times, leader));
    }

    /// <summary>Returns the k-th of the sorted times, counting from 1; null if there are fewer.</summary>
    internal static SimDuration? GetKthSmallest(SimDuration[] sorted, int k) =>
        k <= sorted.Length ? sorted[k - 1] : null;
}

/// <summary>
/// A client that requests a block from the leader and waits for matching replies, which members send when they decide.
/// It only observes and does not affect the chain.
/// </summary>
/// <param name="Replies">The number of replies that it waits for.</param>
/// <param name="Way">Draws the one-way delay between the client and a member, given by replica index.</param>
public sealed record ChainClient(int Replies, Func<int, SimDuration> Way)
{
    /// <summary>Returns the time from the request to the last needed reply; null if there are too few.</summary>
    /// <param name="decided">Each member's time from the proposal to its decision; null if it did not decide.</param>
    internal SimDuration? SampleWait(SimDuration?[] decided, int leader)
    {
        var requestDelay = Way(leader);
        var replyTimes = decided.Select((time, member) => time + Way(member)).OfType<SimDuration>().Order();
        return requestDelay + DecisionTimes.GetKthSmallest([.. replyTimes], Replies);
    }
}
