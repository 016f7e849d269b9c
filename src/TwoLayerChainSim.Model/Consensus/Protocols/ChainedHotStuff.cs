namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <summary>
/// A replica of chained HotStuff (Yin et al., PODC 2019, algorithm 3). Each block gets one round of votes. They go to
/// the leader of the next block, which includes them in that block as a certificate. A block is decided by three
/// consecutive certificates: its own, its child's and its grandchild's.
/// </summary>
/// <remarks>
/// <para>
/// The committee must decide <c>Heights</c> blocks, whose heights count from 0. Decisions are pipelined: a block is
/// proposed every 2 message delays and decided 7 delays later. The last blocks also need descendants to be decided, so
/// leaders propose empty blocks beyond the last height.
/// </para>
/// <para>
/// The paper leaves the leader schedule open. Here the leader rotates with each block in view 0, but every later view
/// has a single leader. A decision needs four consecutive correct leaders, and with rotation alone a few silent
/// replicas could prevent that forever (Giridharan et al., "BeeGees", 2023).
/// </para>
/// ChainedHotStuffViews.cs has the view change. The virtual members let variants and tests replace single rules.
/// </remarks>
internal partial class ChainedHotStuff : IConsensusProtocol
{
    /// <summary>The id of the replica's only timer. When it expires, the replica abandons the view.</summary>
    private const int ViewTimer = 0;

    private readonly ReplicaSettings _settings;
    private readonly IReplicaContext _context;
    private readonly IReplicaApplication _application;
    private readonly DecisionLog _decisions;

    /// <summary>Messages that arrived too early. They are replayed after each accepted block and view change.</summary>
    private readonly DeferredMessages _deferred;

    private readonly MessageHandler _handle;
    private readonly VoteSet _votes;

    /// <summary>The highest certified block known (highQC in the paper).</summary>
    private CertifiedBlock? _highest;

    /// <summary>The certified block that proves the latest decision, for replicas that have fallen behind.</summary>
    private CertifiedBlock? _proof;

    /// <summary>The block on which this replica is locked (lockedQC in the paper); see <see cref="IsSafe"/>.</summary>
    private ChainBlock? _locked;

    /// <summary>The last block that this replica voted for.</summary>
    private ChainBlock? _voted;

    /// <summary>The latest block accepted in the current view; null if there is none yet.</summary>
    private ChainBlock? _lastAccepted;
    private bool _hasRequest;

    public ChainedHotStuff(ReplicaSettings settings, IReplicaContext context, IReplicaApplication application)
    {
        _settings = settings;
        _context = context;
        _application = application;
        _decisions = new DecisionLog(settings, context);
        _votes = new VoteSet(settings.Replicas);

        // The buffer drops messages beyond the last height. Lift that limit, because the empty blocks lie beyond it.
        _deferred = new DeferredMessages(settings with { Heights = int.MaxValue, GetMovingHeights = null });
        _handle = Handle;
        _latestViews = new int[settings.Replicas];

        // If a client is simulated, the first leader waits for its request. Otherwise it proposes at once.
        _hasRequest = !settings.HasClient;
    }

    public void Start()
    {
        SetTimer();
        ProposeFirst();
    }

    public void Receive(in ConsensusMessage message)
    {
        Handle(message);
        _deferred.Replay(_handle);
    }

    public void TimerExpired(int timer)
    {
        if (!_decisions.IsDone && !BeginRoundOfNextLeader())
        {
            AbandonView();
            _deferred.Replay(_handle);
        }
    }

    private void Handle(in ConsensusMessage message)
    {
        // The kinds have the names of PBFT's messages: PrePrepare is a proposal, and Prepare is a vote.
        switch (message.Kind)
        {
            case MessageKind.PrePrepare:
                OnProposal(message);
                break;
            case MessageKind.Prepare:
                OnVote(message);
                break;
            case MessageKind.ViewChange:
                OnViewChange(message);
                break;
            case MessageKind.Decision when message.Body is CertifiedBlock proof && proof.IsValid(_settings):
                ProcessCertificate(proof);
                break;
            case MessageKind.Request when !_hasRequest:
                _hasRequest = true;
                ProposeFirst();
                break;
            default:
                break;
        }
    }

    /// <summary>Returns the leader of a block: by height in view 0, and by view afterwards.</summary>
    private int GetLeader(int view, int height) =>
        _settings.LeaderOf(view == 0 && !_settings.HasLastingLeader ? height : view);

    private void ProposeFirst()
    {
        if (_hasRequest && _view == 0 && _lastAccepted is null && GetLeader(view: 0, height: 0) == _settings.Index)
        {
            Propose(parent: null);
        }
    }

    private void Propose(CertifiedBlock? parent)
    {
        var height = parent is null ? 0 : parent.Block.Height + 1;
        var value = height < _settings.Heights ? _application.Propose(height) : ChainBlock.Empty;
        var block = new ChainBlock(_view, parent, value);
        _context.Broadcast(new ConsensusMessage(MessageKind.PrePrepare, height, _view, block.Vote, Sign(block), block));
        if (!_decisions.IsDone)
        {
            Accept(block);
        }
    }

    private void OnProposal(in ConsensusMessage message)
    {
        if (message.Body is not ChainBlock block)
        {
            return;
        }

        var matchesHeader = block.View == message.View && block.Height == message.Height && block.Vote == message.Value;
        if (!matchesHeader || message.From != GetLeader(block.View, block.Height) || !IsSigned(message))
        {
            return;
        }

        var isParentValid =
            block.Parent is null || (block.IsAbove(block.Parent.Block) && block.Parent.IsValid(_settings));
        if (isParentValid && block.Parent is not null)
        {
            // Use the parent's certificate even if the block itself is rejected below.
            ProcessCertificate(block.Parent);
        }

        var isOutdated = block.View < _view || (block.View == _view && !IsAboveVote(block, _voted));
        if (_decisions.IsDone || isOutdated)
        {
            return;
        }

        if (block.View > _view)
        {
            _deferred.Add(message);
        }
        else if (isParentValid && IsSafe(block, _locked) && IsValid(block))
        {
            Accept(block);
        }
        else
        {
            // The leader has signed an invalid or unsafe block, so ask for the next view without awaiting the timeout.
            AbandonView();
        }
    }

    /// <summary>
    /// Returns true if a block is above the last block voted for, i.e. later by view and then by height.
    /// </summary>
    protected virtual bool IsAboveVote(ChainBlock block, ChainBlock? voted) => block.IsAbove(voted);

    /// <summary>
    /// Applies the paper's rule safeNode (algorithm 1). Because every block carries its parent's certificate, the rule
    /// reduces to one test: the parent must not be below the locked block.
    /// </summary>
    protected virtual bool IsSafe(ChainBlock block, ChainBlock? locked) =>
        locked is null || (block.Parent is not null && !locked.IsAbove(block.Parent.Block));

    /// <summary>Returns the block that a certificate locks (algorithm 3): the parent of the certified block.</summary>
    protected virtual ChainBlock? GetLockedBlock(CertifiedBlock certified) => certified.Block.Parent?.Block;

    /// <summary>
    /// Returns the block that a certificate decides (algorithm 3): the grandparent of the certified block if all three
    /// are in one view; otherwise null.
    /// </summary>
    protected virtual CertifiedBlock? GetDecidedBlock(CertifiedBlock certified) =>
        certified.Block.Parent?.Block.Parent is { } grandparent && grandparent.Block.View == certified.Block.View
            ? grandparent
            : null;

    private bool IsValid(ChainBlock block) => block.Height < _settings.Heights
        ? _application.IsValid(block.Height, block.Proposal)
        : block.Proposal == ChainBlock.Empty;

    /// <summary>Votes for a block and sends the vote to the leader of the next block.</summary>
    private void Accept(ChainBlock block)
    {
        _isOpen = true;
        _awaitedLeader = null;
        _lastAccepted = block;
        _voted = block;
        _votes.Clear();
        _deferred.MarkDue();
        SetTimer();
        var vote = new ConsensusMessage(MessageKind.Prepare, block.Height, block.View, block.Vote, Sign(block));
        var nextLeader = GetLeader(block.View, block.Height + 1);
        if (nextLeader == _settings.Index)
        {
            CountVote(nextLeader, vote);
        }
        else
        {
            _context.Send(nextLeader, vote);
        }
    }

    private void OnVote(in ConsensusMessage message)
    {
        if (_decisions.IsDone || message.View < _view || GetLeader(message.View, message.Height + 1) != _settings.Index)
        {
            return;
        }

        if (message.View > _view || _lastAccepted is null || message.Height > _lastAccepted.Height)
        {
            _deferred.Add(message);
        }
        else if (message.Height == _lastAccepted.Height && IsSigned(message))
        {
            CountVote(message.From, message);
        }
    }

    private void CountVote(int voter, in ConsensusMessage vote)
    {
        if (_votes.Add(voter, vote.Value, vote.Signature) && _votes.Count(_lastAccepted!.Vote) >= _settings.Quorum)
        {
            var block = _lastAccepted;
            var certified = new CertifiedBlock(
                block, _votes.ToCertificate(VotePhase.Prepare, block.Height, block.View, block.Vote));
            ProcessCertificate(certified);
            Propose(certified);
        }
    }

    /// <summary>
    /// Updates the highest certificate and the lock, and decides blocks if possible (algorithm 3, lines 18 to 25).
    /// </summary>
    private void ProcessCertificate(CertifiedBlock certified)
    {
        if (certified.Block.IsAbove(_highest?.Block))
        {
            _highest = certified;
        }

        if (GetLockedBlock(certified) is { } locked && locked.IsAbove(_locked))
        {
            _locked = locked;
        }

        // Walk from the certified block towards its ancestors, and stop at the first certificate that decides a block.
        // Right after a view change, only an ancestor's certificate can do so. The search ends below the view of the
        // latest known decision.
        for (var tip = certified; tip is not null && tip.Block.View >= _startView; tip = tip.Block.Parent)
        {
            if (GetDecidedBlock(tip) is { } decided)
            {
                _startView = tip.Block.View;
                Decide(decided, tip);
                return;
            }
        }
    }

    /// <summary>Decides a block and its undecided ancestors, oldest first.</summary>
    private void Decide(CertifiedBlock last, CertifiedBlock proof)
    {
        var undecided = new Stack<CertifiedBlock>();
        var certified = last;
        while (certified is not null && certified.Block.Height >= _decisions.Height)
        {
            undecided.Push(certified);
            certified = certified.Block.Parent;
        }

        if (undecided.Count > 0)
        {
            _proof = proof;
        }

        while (!_decisions.IsDone && undecided.TryPop(out var next))
        {
            var views = CountViewChanges(proof.Block.View);
            _decisions.Add(new Decision(next.Block.Height, views, next.Block.Proposal, next.Certificate));
        }

        if (_decisions.IsDone)
        {
            _context.CancelTimer(ViewTimer);
        }
    }

    private ulong Sign(ChainBlock block) =>
        _settings.Signer.Sign(VoteSigner.Statement(VotePhase.Prepare, block.Height, block.View, block.Vote));

    private bool IsSigned(in ConsensusMessage message) => _settings.Signer.Verifies(
        message.From,
        VoteSigner.Statement(VotePhase.Prepare, message.Height, message.View, message.Value),
        message.Signature);
}
