using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus;

/// <summary>The protocol phase of a signed vote, which determines what the voter asserts.</summary>
public enum VotePhase
{
    /// <summary>The proposal of the view is accepted.</summary>
    Prepare,

    /// <summary>A quorum has prepared the value.</summary>
    Commit,

    /// <summary>The voter abandons the view.</summary>
    ViewChange,

    /// <summary>A quorum has prepared the value, and this replica has seen the proof (HotStuff).</summary>
    PreCommit,

    /// <summary>The decisions up to the height have this digest.</summary>
    Checkpoint,
}

/// <summary>One replica's simulated vote signatures: fast 64-bit hashes of its secret and a statement.</summary>
/// <remarks>
/// A signer signs only as its own replica but verifies all replicas, so a faulty replica cannot forge a certificate.
/// </remarks>
public sealed class VoteSigner
{
    private static readonly VotePhase[] Phases = Enum.GetValues<VotePhase>();

    private readonly ulong[] _secrets;

    /// <summary>Per replica, whether its signatures are accepted; null to accept all.</summary>
    private readonly bool[]? _voters;

    /// <summary>
    /// A value mixed into every signature. A replica may run several instances of a protocol side by side, and this
    /// value makes a signature of one instance invalid in the others. It is 0 for instance 0.
    /// </summary>
    private readonly ulong _domain;

    private VoteSigner(ulong[] secrets, int replica, bool[]? voters = null, ulong domain = 0)
    {
        _secrets = secrets;
        Replica = replica;
        _voters = voters;
        _domain = domain;
    }

    /// <summary>Index of the replica that signs.</summary>
    public int Replica { get; }

    /// <summary>Creates the signers of a committee, by replica index.</summary>
    /// <param name="nodes">The members' node numbers in the whole simulation, by replica index.</param>
    public static VoteSigner[] ForCommittee(KeyRing keys, IReadOnlyList<int> nodes)
    {
        var secrets = new ulong[nodes.Count];
        for (var i = 0; i < secrets.Length; i++)
        {
            secrets[i] = keys.GetSecret(nodes[i]).Prefix;
        }

        return [.. Enumerable.Range(0, secrets.Length).Select(replica => new VoteSigner(secrets, replica))];
    }

    /// <summary>Returns a copy of this signer that accepts only the signatures of the given replicas.</summary>
    public VoteSigner OnlyFor(IReadOnlyCollection<int> voters) =>
        new(_secrets, Replica, [.. Enumerable.Range(0, _secrets.Length).Select(voters.Contains)], _domain);

    /// <summary>
    /// Returns this replica's signer for a protocol instance. A signature is valid only in its own instance.
    /// </summary>
    /// <param name="instance">Number of the instance; 0 gives the committee's ordinary signer.</param>
    public VoteSigner ForInstance(int instance) =>
        new(_secrets, Replica, _voters, instance == 0 ? 0 : StableHash.Mix((ulong)instance));

    /// <summary>Returns the statement that a vote signs: a hash of its phase, height, view and value.</summary>
    public static ulong Statement(VotePhase phase, int height, int view, in Digest value)
    {
        var heightAndView = unchecked(((ulong)(uint)height << 32) | (uint)view);
        return StableHash.Combine(StableHash.Combine((ulong)phase, heightAndView), value.Prefix);
    }

    /// <summary>Signs a statement as this replica.</summary>
    public ulong Sign(ulong statement) => StableHash.Mix(_secrets[Replica] ^ _domain ^ statement);

    /// <summary>
    /// Returns true if the signature is a valid signature of the statement by <paramref name="replica"/>.
    /// </summary>
    public bool Verifies(int replica, ulong statement, ulong signature)
    {
        var isVoter = replica >= 0 && replica < _secrets.Length && (_voters is null || _voters[replica]);
        return isVoter && StableHash.Mix(_secrets[replica] ^ _domain ^ statement) == signature;
    }

    /// <summary>
    /// Returns the phase for which a message carries this replica's signed vote; null if it carries none.
    /// </summary>
    public VotePhase? PhaseOf(in ConsensusMessage message)
    {
        // A message does not name its phase, so try the signature against each one.
        foreach (var phase in Phases)
        {
            if (Verifies(Replica, Statement(phase, message.Height, message.View, message.Value), message.Signature))
            {
                return phase;
            }
        }

        return null;
    }

    /// <summary>Returns this replica's message with another value, signed again if the original was signed.</summary>
    public ConsensusMessage Restate(in ConsensusMessage message, in Digest value) =>
        Restate(message, message with { Value = value });

    /// <summary>Returns this replica's proposal with another body, signed again if the original was signed.</summary>
    /// <param name="body">The new body.</param>
    public ConsensusMessage Restate(in ConsensusMessage message, IProposalBody body) =>
        Restate(message, message with { Value = body.Vote, Body = body });

    /// <summary>Returns a changed message of this replica, signed again if the original was signed.</summary>
    /// <param name="changed">The message with another height, view, value or body.</param>
    public ConsensusMessage Restate(in ConsensusMessage original, in ConsensusMessage changed) =>
        PhaseOf(original) is { } phase
            ? changed with { Signature = Sign(Statement(phase, changed.Height, changed.View, changed.Value)) }
            : changed;
}
