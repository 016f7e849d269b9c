using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <summary>
/// The checkpoints of one PBFT replica (Castro and Liskov, OSDI 1999, section 4.3). At a fixed interval of heights, the
/// replica broadcasts the digest of all its decisions.
/// </summary>
/// <remarks>
/// Matching votes of a quorum make a checkpoint stable. Matching votes of f+1 replicas show a replica that it has
/// fallen behind; it then fetches the missing decisions. Unlike in the paper, a stable checkpoint triggers no garbage
/// collection, because replicas keep all decisions.
/// </remarks>
internal sealed class Checkpoints(ReplicaSettings settings, IReplicaContext context)
{
    /// <summary>The latest checkpoint vote of each replica; height -1 if there is none.</summary>
    private readonly (int Height, Digest State, ulong Signature)[] _latest =
        [.. Enumerable.Repeat((-1, default(Digest), 0UL), settings.Replicas)];

    /// <summary>The hash chain over all decided values so far.</summary>
    private Digest _state;

    /// <summary>The height of the last checkpoint that made this replica fetch decisions.</summary>
    private int _lastFetchedHeight = -1;

    /// <summary>The votes that prove the last stable checkpoint; null before the first one.</summary>
    public VoteCertificate? Stable { get; private set; }

    /// <summary>Adds a decision to the state digest, and broadcasts a checkpoint if one is due.</summary>
    public void Add(Decision decision, int view)
    {
        Span<byte> content = stackalloc byte[2 * Digest.Bytes];
        _state.CopyTo(content);
        decision.Proposal.Value.CopyTo(content[Digest.Bytes..]);
        _state = Digest.Of(content);
        if (IsDue(decision.Height))
        {
            var signature = settings.Signer.Sign(Statement(decision.Height, _state));
            context.Broadcast(new ConsensusMessage(MessageKind.Checkpoint, decision.Height, view, _state, signature));
            RecordVote(settings.Index, decision.Height, _state, signature);
        }
    }

    /// <summary>
    /// Handles another replica's checkpoint, and fetches decisions if this replica is a full interval behind.
    /// </summary>
    /// <param name="height">The height that this replica decides next.</param>
    /// <param name="view">This replica's current view.</param>
    public void Receive(in ConsensusMessage message, int height, int view)
    {
        var isNewVote = IsDue(message.Height) && message.Height > _latest[message.From].Height
            && settings.Signer.Verifies(message.From, Statement(message.Height, message.Value), message.Signature);
        if (!isNewVote)
        {
            return;
        }

        var votes = RecordVote(message.From, message.Height, message.Value, message.Signature);
        // Among more than f matching votes, at least one is from a correct replica.
        var isBehind = votes > settings.Faults && message.Height >= height + settings.CheckpointInterval;
        if (isBehind && message.Height > _lastFetchedHeight)
        {
            _lastFetchedHeight = message.Height;

            // Ask every replica that voted for this checkpoint to send the decisions from this replica's height on.
            for (var replica = 0; replica < settings.Replicas; replica++)
            {
                if (_latest[replica].Height == message.Height && _latest[replica].State == message.Value)
                {
                    context.Send(replica, new ConsensusMessage(MessageKind.Fetch, height, view, Value: default));
                }
            }
        }
    }

    /// <summary>
    /// Returns true if a checkpoint follows the decision of a height. An interval of 0 turns checkpoints off. No
    /// checkpoint follows the last of the <c>settings.Heights</c> decisions that the replica has to make.
    /// </summary>
    private bool IsDue(int height) => settings.CheckpointInterval > 0
        && (height + 1) % settings.CheckpointInterval == 0 && height + 1 < settings.Heights;

    /// <summary>
    /// Replaces a replica's previous vote, updates the stable checkpoint, and returns the number of matching votes.
    /// </summary>
    private int RecordVote(int replica, int height, Digest state, ulong signature)
    {
        _latest[replica] = (height, state, signature);
        var votes = 0;
        foreach (var latest in _latest)
        {
            votes += latest.Height == height && latest.State == state ? 1 : 0;
        }

        if (votes >= settings.Quorum && Stable?.Height != height)
        {
            int[] voters =
            [
                .. Enumerable.Range(0, settings.Replicas)
                    .Where(voter => _latest[voter].Height == height && _latest[voter].State == state),
            ];
            Stable = new VoteCertificate(
                VotePhase.Checkpoint, height, View: 0, state, [.. voters],
                [.. voters.Select(voter => _latest[voter].Signature)]);
        }

        return votes;
    }

    /// <summary>Returns the hash that a checkpoint vote signs. Checkpoints do not depend on the view.</summary>
    private static ulong Statement(int height, in Digest state) =>
        VoteSigner.Statement(VotePhase.Checkpoint, height, view: 0, state);
}
