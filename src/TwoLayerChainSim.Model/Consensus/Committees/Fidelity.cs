#pragma warning disable CS1591 // Attributes say what choices and settings are.
using TwoLayerChainSim.Model.Consensus.Protocols;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Committees;

/// <summary>What once chose how messages are simulated; every message is an event now. Kept for programs that name it.</summary>
public enum Fidelity
{
    [Choice("No effect", "[P]")]
    Auto,

    [Choice("No effect", "[P]")]
    Message,

    [Choice("No effect", "[P]")]
    Round,
}

/// <summary>What <see cref="PbftRound"/> is asked: a decision without faults.</summary>
public sealed record RoundRequest(
    int Replicas, int Quorum, int Leader, long ProposalBits, long VoteBits, int RepliesNeeded, IMessageDelays Delays);

/// <summary>What it answers; all times count from the start.</summary>
public sealed record RoundSample(
    SimDuration Proposed, SimDuration[] Commits, SimDuration? Replied, ImmutableArray<int> Signers,
    IReadOnlyList<(MessageKind Kind, int Count, long Bits)> Messages);

/// <summary>A decision of PBFT as a whole.</summary>
[Obsolete("CommitteeRun tells more.")]
public static class PbftRound
{
    /// <summary>Simulates one decision without processing time.</summary>
    /// <param name="leaderPrepares">True when the leader sends a prepare vote as well (IBFT).</param>
    public static RoundSample Sample(RoundRequest request, bool leaderPrepares)
    {
        var application = new Application(new(Digest.Of([1]), request.ProposalBits - request.VoteBits));
        var wiring = new CommitteeWiring(
            [.. Enumerable.Range(0, request.Replicas).Select(replica => new CommitteeMember(replica, application))],
            new DelayTransport(request.Delays), new KeyRing(0))
        {
            Protocol = new(
                (settings, context, own) => leaderPrepares ? new Ibft(settings, context, own) : new Pbft(settings, context, own),
                _ => Math.Max(0, request.RepliesNeeded - 1), _ => request.Quorum, n => 2L * n * (n - 1)),
        };
        var simulator = new Simulator();
        var run = CommitteeRun.Start(simulator, new()
        {
            FirstLeader = request.Leader,
            VoteBits = request.VoteBits,
            HasClient = request.RepliesNeeded > 0,
            ProcessingTime = SimDuration.Zero,
            BaseTimeout = SimDuration.FromSeconds(1e6),
        }, wiring);
        simulator.Run();
        var (outcome, decision) = (run.Outcome, run.Outcome.Decisions[0]);
        return new(
            outcome.Proposed!.Value - outcome.Started, [.. decision.CommitTimes.Select(time => time!.Value - outcome.Started)],
            outcome.Replied - outcome.Started, decision.VoteCertificate.Signers,
            [
                .. from kind in Enum.GetValues<MessageKind>()
                   let messages = (int)outcome.MessagesByKind[(int)kind]
                   where messages > 0
                   select (kind, messages, outcome.BitsByKind[(int)kind] / messages),
            ]);
    }

    private sealed class Application(Proposal proposal) : IReplicaApplication
    {
        public Proposal Propose(int height) => proposal;

        public bool IsValid(int height, Proposal other) => other.Value == proposal.Value;
    }
}
