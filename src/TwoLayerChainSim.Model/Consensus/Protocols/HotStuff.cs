using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <summary>
/// A replica of basic HotStuff (Yin et al., "HotStuff: BFT consensus with linearity and responsiveness", PODC 2019,
/// algorithm 2). In each of three rounds (prepare, pre-commit, commit), the replicas send their votes to the leader,
/// which broadcasts a quorum certificate. The commit certificate decides. The leader rotates with each height.
/// </summary>
/// <remarks>
/// Each height begins at view 0. From the second height on, the leader first waits for the paper's NEW-VIEW messages
/// from a quorum; here they are sent as view-change messages. Deviations from the paper:
/// <list type="bullet">
/// <item>Views change as in <see cref="ViewReplica"/>: after a failed view, NEW-VIEW goes to all replicas.</item>
/// <item>A certificate is a list of signatures rather than a threshold signature.</item>
/// <item>A replica that missed the proposal learns the decision from the others when it abandons the view.</item>
/// </list>
/// </remarks>
internal class HotStuff : ViewReplica
{
    private readonly Round[] _rounds;

    /// <summary>The pre-commit certificate on which this replica is locked (lockedQC in the paper).</summary>
    private VoteCertificate? _locked;

    private Proposal? _proposal;

    public HotStuff(ReplicaSettings settings, IReplicaContext context, IReplicaApplication application)
        : base(settings, context, application)
    {
        _rounds =
        [
            new Round(MessageKind.Prepare, VotePhase.Prepare, settings.Replicas),
            new Round(MessageKind.PreCommit, VotePhase.PreCommit, settings.Replicas),
            new Round(MessageKind.Commit, VotePhase.Commit, settings.Replicas),
        ];
    }

    private Round PrepareRound => _rounds[0];

    private Round PreCommitRound => _rounds[1];

    private Round CommitRound => _rounds[2];

    protected override int LeaderOf(int view) => Settings.LeaderOf((long)Height + view);

    protected override void ForgetHeight() => _locked = null;

    protected override void ForgetView()
    {
        _proposal = null;
        foreach (var round in _rounds)
        {
            round.Clear();
        }
    }

    protected override void BeginHeight()
    {
        if (Height == 0)
        {
            // The first height needs no NEW-VIEW. The leader proposes now, unless it must wait for a client's request.
            ProposeIfAsked();
        }
        else
        {
            // Send NEW-VIEW for the height's first view to its leader only, and wait for the leader's proposal.
            MoveTo(View, tellAll: false);
        }
    }

    protected override void Propose() => Propose(Application.Propose(Height), justification: null);

    /// <summary>
    /// Proposes as the leader of a new view. The leader repeats the value that was prepared in the highest view. If no
    /// view-change message reports a prepared value, it proposes a new one.
    /// </summary>
    protected override void OpenView(ImmutableArray<ViewChange> viewChanges)
    {
        var highest = ViewChange.Highest(viewChanges);
        Propose(highest?.Proposal ?? Application.Propose(Height), highest?.Certificate);
    }

    protected override void OnProtocolMessage(in ConsensusMessage message)
    {
        // The paper's PREPARE message, the proposal, is sent as PrePrepare. It can open a view, so it is not deferred.
        if (message.Kind == MessageKind.PrePrepare && message.View == View)
        {
            OnProposal(message);
            return;
        }

        if (!IsDue(message))
        {
            return;
        }

        if (message.Kind == MessageKind.Certificate)
        {
            OnCertificate(message);
            return;
        }

        var votePhase = message.Kind.Vote();
        if (FindRound(votePhase) is { } round && IsSigned(round.Phase, message))
        {
            CountVote(round, message.From, message);
        }
    }

    private void Propose(Proposal proposal, VoteCertificate? justification)
    {
        var signature = SignVote(VotePhase.Prepare, proposal.Value);
        var body = new JustifiedProposal(proposal, justification);
        Context.Broadcast(new ConsensusMessage(MessageKind.PrePrepare, Height, View, proposal.Value, signature, body));
        Accept(proposal);
    }

    private void OnProposal(in ConsensusMessage message)
    {
        if (_proposal is not null || message.From != LeaderOf(View))
        {
            return;
        }

        if (message.Body is not JustifiedProposal body || body.Proposal.Value != message.Value
            || !IsSigned(VotePhase.Prepare, message) || !IsSafe(body))
        {
            GiveUpView();
            return;
        }

        // After a view change, the leader's proposal opens the view for normal operation.
        if (!IsOpen)
        {
            EnterView(View);
        }

        Accept(body.Proposal);
    }

    /// <summary>
    /// Applies the rule safeNode (algorithm 1): the proposal must be the locked value, or must have been prepared in a
    /// view after that of the lock.
    /// </summary>
    protected virtual bool IsSafe(JustifiedProposal body)
    {
        var respectsLock = _locked is null || _locked.Value == body.Proposal.Value;
        if (body.Certificate is not { } certificate)
        {
            return respectsLock && Application.IsValid(Height, body.Proposal);
        }

        var isPrepared = new PreparedValue(certificate, body.Proposal).IsProved(Height, View, Settings);
        return isPrepared && (respectsLock || certificate.View > _locked!.View);
    }

    private void Accept(Proposal proposal)
    {
        _proposal = proposal;

        // Replay the certificates that arrived before the proposal.
        ResumePostponed();
        Vote(PrepareRound);
    }

    private void Vote(Round round)
    {
        var value = _proposal!.Value;
        var vote = new ConsensusMessage(round.Kind, Height, View, value, SignVote(round.Phase, value));
        if (IsLeader)
        {
            CountVote(round, Settings.Index, vote);
        }
        else
        {
            Context.Send(LeaderOf(View), vote);
        }
    }

    /// <summary>Counts a vote at the leader, and broadcasts the round's certificate when it has a quorum.</summary>
    private void CountVote(Round round, int voter, in ConsensusMessage vote)
    {
        if (!IsLeader)
        {
            return;
        }

        var isNewVote = round.Votes.Add(voter, vote.Value, vote.Signature);
        if (!isNewVote || round.IsCertified || _proposal is null
            || round.Votes.Count(_proposal.Value) < Settings.Quorum)
        {
            return;
        }

        var certificate = round.Votes.ToCertificate(round.Phase, Height, View, _proposal.Value);
        Context.Broadcast(
            new ConsensusMessage(MessageKind.Certificate, Height, View, certificate.Value, Body: certificate));
        CompleteRound(round, certificate);
    }

    private void OnCertificate(in ConsensusMessage message)
    {
        if (message.Body is not VoteCertificate certificate || certificate.Height != Height || certificate.View != View)
        {
            return;
        }

        var round = FindRound(certificate.Phase);
        if (round is null || round.IsCertified || !certificate.IsValid(Settings.Quorum, Settings.Signer))
        {
            return;
        }

        if (_proposal is null)
        {
            Postpone(message);
        }
        else if (certificate.Value == _proposal.Value)
        {
            CompleteRound(round, certificate);
        }
        else
        {
            // The leader has equivocated: a quorum voted for a different value than the one sent to this replica.
            GiveUpView();
        }
    }

    private Round? FindRound(VotePhase? phase) => Array.Find(_rounds, round => round.Phase == phase);

    private void CompleteRound(Round round, VoteCertificate certificate)
    {
        round.IsCertified = true;
        switch (round.Phase)
        {
            case VotePhase.Prepare:
                HighestPrepared = new PreparedValue(certificate, _proposal!);
                Vote(PreCommitRound);
                break;
            case VotePhase.PreCommit:
                _locked = certificate;
                Vote(CommitRound);
                break;
            default:
                Decide(new Decision(Height, View, _proposal!, certificate));
                break;
        }
    }

    /// <summary>One round of votes in a view.</summary>
    private sealed class Round(MessageKind kind, VotePhase phase, int replicas)
    {
        public MessageKind Kind { get; } = kind;

        public VotePhase Phase { get; } = phase;

        public VoteSet Votes { get; } = new(replicas);

        /// <summary>True when this replica has seen the votes of a quorum.</summary>
        public bool IsCertified { get; set; }

        public void Clear()
        {
            Votes.Clear();
            IsCertified = false;
        }
    }
}

/// <summary>A proposal with the prepare votes that make it safe (the message PREPARE of HotStuff).</summary>
/// <param name="Certificate">
/// Prepare votes of a quorum for the same value in an earlier view; null if the leader may propose any value.
/// </param>
internal sealed record JustifiedProposal(Proposal Proposal, VoteCertificate? Certificate) : IProposalBody
{
    /// <summary>The digest that replicas vote for.</summary>
    public Digest Vote => Proposal.Value;

    public long SizeBits => Proposal.SizeBits + (Certificate?.SizeBits ?? 0);

    /// <summary>Returns a copy that proposes another value with the same certificate.</summary>
    public IProposalBody Replace(Proposal proposal) => this with { Proposal = proposal };
}
