namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <content>
/// The pacemaker of chained HotStuff, which changes the view (and thus the leader) after a timeout or an invalid
/// proposal. It follows the view change of <see cref="ViewReplica"/>, but a view spans many blocks.
/// </content>
internal partial class ChainedHotStuff
{
    /// <summary>The highest view that each replica has announced.</summary>
    private readonly int[] _latestViews;
    private int _view;

    /// <summary>
    /// The latest view known to have decided a block. The growth of the timeout starts at this view: each later view
    /// gets a longer timeout.
    /// </summary>
    private int _startView;

    /// <summary>The leader whose block the replica awaited in vain in view 0; null if it has not.</summary>
    private int? _failedLeader;

    /// <summary>True if the replica has left view 1 at once, because that leader would have led it.</summary>
    private bool _hasSkippedView;

    /// <summary>The leader whose own round runs although it has formed no certificate; null outside that.</summary>
    private int? _awaitedLeader;

    /// <summary>False from a view change until the new view has its first block.</summary>
    private bool _isOpen = true;
    private bool _sawQuorumOfViewChanges;

    /// <summary>
    /// Returns the block that the leader of a new view extends: the highest certified block. Tests override this method
    /// to plant a bug.
    /// </summary>
    protected virtual CertifiedBlock? ChooseBlockToExtend(CertifiedBlock? highest) => highest;

    /// <summary>True if only a certificate ends a round, so that the votes' collector still has its own.</summary>
    protected virtual bool AwaitsRoundOfCollector => false;

    /// <summary>Waits a second timeout for the leader that got the last votes, unless it is known to run.</summary>
    /// <returns>False if the view ends now.</returns>
    private bool BeginRoundOfNextLeader()
    {
        if (!AwaitsRoundOfCollector || _view > 0 || _settings.HasLastingLeader || _lastAccepted is null
            || _awaitedLeader is not null)
        {
            return false;
        }

        var leader = GetLeader(view: 0, _lastAccepted.Height + 1);
        if (leader == _settings.Index || _latestViews[leader] > 0)
        {
            return false;
        }

        _awaitedLeader = leader;
        SetTimer();
        return true;
    }

    private void AbandonView()
    {
        _failedLeader = _view == 0 ? GetLeader(view: 0, height: (_lastAccepted?.Height ?? -1) + 1) : null;
        MoveTo(_view + 1);
    }

    private int CountViewChanges(int view) => _hasSkippedView && view > 1 ? view - 1 : view;

    private void MoveTo(int view)
    {
        _view = view;
        _isOpen = false;
        _awaitedLeader = null;
        _lastAccepted = null;
        _sawQuorumOfViewChanges = false;

        _votes.Clear();
        _deferred.MarkDue();
        SetTimer();
        _latestViews[_settings.Index] = view;

        // This is the paper's NEW-VIEW message.
        var highestDigest = _highest?.Block.Vote ?? default;
        _context.Broadcast(
            new ConsensusMessage(MessageKind.ViewChange, _decisions.Height, view, highestDigest, Body: _highest));
        OpenViewIfLeader();
        SkipViewOfFailedLeader();
    }

    private void OnViewChange(in ConsensusMessage message)
    {
        if (message.Body is CertifiedBlock highest && highest.IsValid(_settings))
        {
            ProcessCertificate(highest);
        }
        else if (message.Body is not null)
        {
            // The message carries an invalid certificate.
            return;
        }

        // If the sender has decided fewer heights, send it the proof of the latest decision.
        if (message.Height < _decisions.Height)
        {
            _context.Send(message.From, new ConsensusMessage(
                MessageKind.Decision, _decisions.Height - 1, _proof!.Block.View, _proof.Block.Vote, Body: _proof));
        }

        if (_decisions.IsDone || message.View <= _latestViews[message.From])
        {
            return;
        }

        _latestViews[message.From] = message.View;
        if (message.From == _awaitedLeader)
        {
            AbandonView();
        }

        if (FindViewToJoin() is { } view)
        {
            MoveTo(view);
            return;
        }

        OpenViewIfLeader();
        if (!_isOpen && !_sawQuorumOfViewChanges && HasQuorumOfViewChanges())
        {
            // A quorum now waits for the same leader, so the leader's timeout restarts.
            _sawQuorumOfViewChanges = true;
            SetTimer();
        }

        SkipViewOfFailedLeader();
    }

    /// <summary>Avoids a second timeout for the same leader, if a quorum has changed the view without it.</summary>
    private void SkipViewOfFailedLeader()
    {
        var leader = _settings.LeaderOf(view: 1);
        if (_view == 1 && !_isOpen && leader == _failedLeader && _latestViews[leader] == 0
            && _latestViews.Count(view => view > 0) >= _settings.Quorum)
        {
            _hasSkippedView = true;
            MoveTo(2);
        }
    }

    /// <summary>
    /// Returns the lowest announced later view once f+1 replicas are in later views; otherwise null. At most f replicas
    /// are faulty, so at least one of these replicas is correct.
    /// </summary>
    private int? FindViewToJoin()
    {
        var later = _latestViews.Where(view => view > _view).ToArray();
        return later.Length > _settings.Faults ? later.Min() : null;
    }

    /// <summary>Returns true if a quorum has announced the current view.</summary>
    private bool HasQuorumOfViewChanges() => _latestViews.Count(view => view == _view) >= _settings.Quorum;

    private void OpenViewIfLeader()
    {
        if (!_isOpen && _settings.LeaderOf(_view) == _settings.Index && HasQuorumOfViewChanges())
        {
            _isOpen = true;
            Propose(ChooseBlockToExtend(_highest));
        }
    }

    /// <summary>Restarts the view timer. Its timeout grows with the number of views since the last decision.</summary>
    /// <remarks>A skipped view counts too. Otherwise a replica could stay ahead of the others for good.</remarks>
    private void SetTimer() => _context.SetTimer(ViewTimer, _settings.Timeout(Math.Max(0, _view - _startView)));
}
