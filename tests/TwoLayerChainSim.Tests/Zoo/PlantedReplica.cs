using TwoLayerChainSim.Commands.Swarm;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Tests.Zoo;

/// <summary>The components of a replica with a planted bug.</summary>
/// <param name="Record">The scenario being run.</param>
internal sealed record BugParts(
    SwarmRecord Record, ReplicaSettings Settings, IReplicaContext Context, IReplicaApplication Application)
{
    /// <summary>Builds the correct replica with the given context.</summary>
    public IConsensusProtocol BuildWith(IReplicaContext context) =>
        ConsensusCatalog.FindCommittee(Record.Protocol).Create(Settings, context, Application);
}

/// <summary>
/// A correct replica behind a wrapper that introduces a bug. To simulate a missing check, the wrapper repairs the
/// messages that would fail it; it has all keys and can sign as any replica.
/// </summary>
internal abstract class PlantedReplica : ReplicaContextDecorator, IConsensusProtocol
{
    private readonly VoteSigner[] _signers;

    protected PlantedReplica(BugParts parts)
        : base(parts.Context)
    {
        Settings = parts.Settings;
        Inner = parts.BuildWith(this);
        _signers =
            VoteSigner.ForCommittee(new KeyRing(parts.Record.Seed), [.. Enumerable.Range(0, parts.Settings.Replicas)]);
    }

    protected ReplicaSettings Settings { get; }

    protected IConsensusProtocol Inner { get; set; }

    /// <summary>The last message that this replica sent for progress: its height, view and value.</summary>
    protected ConsensusMessage Last { get; private set; }

    public virtual void Start() => Inner.Start();

    public virtual void Receive(in ConsensusMessage message) => Inner.Receive(message);

    public virtual void TimerExpired(int timer) => Inner.TimerExpired(timer);

    public override void Broadcast(in ConsensusMessage message)
    {
        Last = message;
        base.Broadcast(message);
    }

    /// <summary>Returns true for a message that is a plain vote.</summary>
    protected static bool IsPlainVote(in ConsensusMessage message) =>
        message.Kind is MessageKind.Prepare or MessageKind.Commit;

    /// <summary>Returns a vote with the given replica's signature.</summary>
    protected ConsensusMessage Repaired(in ConsensusMessage message, int from) => message with
    {
        From = from,
        Signature = Sign(from, message.Kind.Vote()!.Value, message.Height, message.View, message.Value),
    };

    /// <summary>Signs as any replica.</summary>
    protected ulong Sign(int signer, VotePhase phase, int height, int view, in Digest value) =>
        _signers[signer].Sign(VoteSigner.Statement(phase, height, view, value));
}
