using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Committees;

/// <summary>
/// One committee member's record of the replicas that proposed or voted for the value that the member itself computed.
/// It determines which replicas to blame if nothing is decided.
/// </summary>
/// <param name="member">The replica index of the member.</param>
/// <param name="wanted">The digest of the member's own value.</param>
internal sealed class VoteRecord(int member, Digest wanted) : ICommitteeObserver
{
    private readonly HashSet<int> _supporters = [];

    /// <summary>The replicas that proposed another value.</summary>
    private readonly HashSet<int> _opponents = [];

    /// <summary>
    /// The digests that a supporting vote may carry: that of the member's value and, in protocols that vote on blocks,
    /// those of the blocks that contain it.
    /// </summary>
    private readonly HashSet<Digest> _supportingDigests = [wanted];

    /// <summary>The time at which the member first saw its value proposed.</summary>
    private SimTime? _proposed;

    private bool _hasHeardOthers;

    /// <summary>
    /// Indices of the replicas blamed for the missing decision. Empty until <see cref="AssignBlame"/> is called.
    /// </summary>
    public ImmutableArray<int> Blamed { get; private set; } = [];

    /// <inheritdoc/>
    void ICommitteeObserver.Sent(SimTime now, int receiver, in ConsensusMessage message)
    {
        if (message.From == member)
        {
            RecordMessage(now, message);
        }
    }

    /// <inheritdoc/>
    void ICommitteeObserver.Delivered(SimTime now, int receiver, in ConsensusMessage message)
    {
        if (receiver == member)
        {
            _hasHeardOthers |= message.From != member;
            RecordMessage(now, message);
        }
    }

    /// <summary>Sets <see cref="Blamed"/> after the committee has failed to decide.</summary>
    /// <remarks>
    /// If votes are broadcast and the value was proposed in time, every voter that did not support it is blamed.
    /// Otherwise only leaders are blamed: those that proposed another value, and the first leader if it did not support
    /// the value. A member that is not among the voters blames nobody. Nor does one that heard from nobody,
    /// because its own link may be the cause.
    /// </remarks>
    /// <param name="voters">Indices of the voting replicas.</param>
    /// <param name="latestProposal">The latest proposal time that left the voters enough time to vote.</param>
    public void AssignBlame(
        CommitteeProtocol protocol, ImmutableArray<int> voters, int firstLeader, SimTime latestProposal)
    {
        // A missing vote proves something only if the member receives all votes and the voter had time to vote.
        var hasSeenAllVotes = protocol.VotesGoToAll && _proposed <= latestProposal;
        var canJudge = voters.Contains(member) && _hasHeardOthers;
        Blamed = canJudge ? [.. voters.Where(voter => voter != member && IsToBlame(voter))] : [];

        bool IsToBlame(int voter) => hasSeenAllVotes
            ? !_supporters.Contains(voter)
            : _opponents.Contains(voter) || (voter == firstLeader && !_supporters.Contains(voter));
    }

    private void RecordMessage(SimTime now, in ConsensusMessage message)
    {
        if (message.Body is IProposalBody body)
        {
            if (body.Proposal.Value != wanted)
            {
                _opponents.Add(message.From);
                return;
            }

            _supportingDigests.Add(body.Vote);
            _proposed ??= now;
            _supporters.Add(message.From);
            return;
        }

        var isSupportingVote = message.Kind.Vote() is not null && _supportingDigests.Contains(message.Value);

        // Raft does not validate entries, so their sender counts as a supporter whatever they contain.
        if (isSupportingVote || message.Kind == MessageKind.AppendEntries)
        {
            _supporters.Add(message.From);
        }
    }
}
