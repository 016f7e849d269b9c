#pragma warning disable CS1591 // The attributes document the choices and settings.
using TwoLayerChainSim.Model.Consensus.Protocols;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Committees;

/// <summary>
/// A former choice of the simulation's level of detail, kept for compatibility. Every message is now simulated.
/// </summary>
public enum Fidelity
{
    [Choice("No effect", "[P]")]
    Auto,

    [Choice("No effect", "[P]")]
    Message,

    [Choice("No effect", "[P]")]
    Round,
}

/// <summary>The input of <see cref="PbftRound"/>: the parameters of one fault-free decision.</summary>
/// <remarks>"Round" in these type names means one consensus decision, not a round of learning.</remarks>
/// <param name="ProposalBits">The size of the leader's proposal message, including its header.</param>
/// <param name="VoteBits">The size of a vote, which is also the size of every message's header.</param>
/// <param name="RepliesNeeded">Number of matching replies that the client waits for; 0 for no client.</param>
public sealed record RoundRequest(
    int Replicas, int Quorum, int Leader, long ProposalBits, long VoteBits, int RepliesNeeded, IMessageDelays Delays);

/// <summary>The result of <see cref="PbftRound"/>. All times are measured from the start of the run.</summary>
/// <param name="Proposed">The time of the leader's proposal.</param>
/// <param name="Commits">The decision time of each replica.</param>
/// <param name="Replied">The time at which the client had enough replies; null without a client.</param>
/// <param name="Signers">The replicas whose commit votes form the certificate.</param>
/// <param name="Messages">The number of messages of each kind and their mean size in bits.</param>
public sealed record RoundSample(
    SimDuration Proposed, SimDuration[] Commits, SimDuration? Replied, ImmutableArray<int> Signers,
    IReadOnlyList<(MessageKind Kind, int Count, long Bits)> Messages);

/// <summary>A compatibility wrapper that simulates one PBFT decision with <see cref="CommitteeRun"/>.</summary>
/// <remarks>It is obsolete because <c>CommitteeRun</c> reports more details of a decision.</remarks>
[Obsolete("CommitteeRun tells more.")]
public static class PbftRound
{
    /// <summary>Simulates one decision without processing time.</summary>
    /// <param name="leaderPrepares">True when the leader sends a prepare vote as well (IBFT).</param>
    public static RoundSample Sample(RoundRequest request, bool leaderPrepares)
    {
        // The proposed value is irrelevant, so it is the digest of an arbitrary byte. The simulation adds a header of
        // VoteBits to every message. ProposalBits already includes that header, so it is subtracted here.
        var proposal = new Proposal(Digest.Of([1]), request.ProposalBits - request.VoteBits);
        var application = new Application(proposal);
        var members =
            Enumerable.Range(0, request.Replicas).Select(replica => new CommitteeMember(replica, application));
        var keys = new KeyRing(seed: 0);
        var wiring = new CommitteeWiring([.. members], new DelayTransport(request.Delays), keys)
        {
            Protocol = new CommitteeProtocol(
                Create: (settings, context, replicaApplication) => leaderPrepares
                    ? new Ibft(settings, context, replicaApplication)
                    : new Pbft(settings, context, replicaApplication),
                // The client waits for f+1 replies, so this f makes it wait for RepliesNeeded.
                Faults: _ => Math.Max(0, request.RepliesNeeded - 1),
                Quorum: _ => request.Quorum,
                // PBFT's count: n-1 pre-prepares, (n-1)² prepares and n(n-1) commits.
                Messages: n => 2L * n * (n - 1)),
        };
        var options = new CommitteeOptions
        {
            FirstLeader = request.Leader,
            VoteBits = request.VoteBits,
            HasClient = request.RepliesNeeded > 0,
            ProcessingTime = SimDuration.Zero,
            BaseTimeout = SimDuration.FromSeconds(1e6), // Long enough that no view times out.
        };

        var simulator = new Simulator();
        var run = CommitteeRun.Start(simulator, options, wiring);
        simulator.Run();

        var outcome = run.Outcome;
        var decision = outcome.Decisions[0];
        var traffic =
            from kind in Enum.GetValues<MessageKind>()
            let messages = (int)outcome.MessagesByKind[(int)kind]
            where messages > 0
            select (kind, messages, outcome.BitsByKind[(int)kind] / messages);
        return new RoundSample(
            Proposed: outcome.Proposed!.Value - outcome.Started,
            Commits: [.. decision.CommitTimes.Select(time => time!.Value - outcome.Started)],
            Replied: outcome.Replied - outcome.Started,
            Signers: decision.VoteCertificate.Signers,
            Messages: [.. traffic]);
    }

    /// <summary>The application of every replica: it proposes one fixed value and accepts only that value.</summary>
    private sealed class Application(Proposal proposal) : IReplicaApplication
    {
        public Proposal Propose(int height) => proposal;

        public bool IsValid(int height, Proposal other) => other.Value == proposal.Value;
    }
}
