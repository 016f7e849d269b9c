namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <content>The replacement of a failed leader.</content>
public abstract partial class ViewReplica
{
    /// <summary>Moves to the next view and broadcasts the view change.</summary>
    protected void GiveUpView() => MoveTo(View + 1, tellAll: true);

    /// <summary>Moves to a view, sends a view change, and waits for the view's leader.</summary>
    /// <param name="tellAll">True to broadcast the view change; false to send it only to the leader.</param>
    protected void MoveTo(int view, bool tellAll)
    {
        LeaveViewFor(view);
        IsOpen = false;
        SetTimer();
        var change = ViewChange.Sign(Settings.Signer, Height, view, HighestPrepared);
        _viewChanges.Add(change);
        if (tellAll)
        {
            Context.Broadcast(ToMessage(change));
        }
        else if (!IsLeader)
        {
            Context.Send(LeaderOf(view), ToMessage(change));
        }

        OpenViewIfLeader();
    }

    /// <summary>Wraps a view change in a message. The digest is empty if the sender knows no prepared value.</summary>
    private static ConsensusMessage ToMessage(ViewChange change) => new(
        MessageKind.ViewChange, change.Height, change.View, Value: change.Prepared?.Proposal.Value ?? default,
        Signature: change.Signature, Body: change);

    /// <summary>Abandons the view after a timeout, unless other replicas first need time to catch up.</summary>
    private void OnViewTimer()
    {
        // At most f replicas are faulty, so among more than f lagging replicas one is correct.
        var isAheadOfCorrectReplica = !IsOpen && _viewChanges.CountBelow(View) > Settings.Faults;
        if (RepeatsViewChange && isAheadOfCorrectReplica && !_hasRepeatedViewChange)
        {
            RepeatViewChange();
        }
        else
        {
            GiveUpView();
        }
    }

    /// <summary>Broadcasts this replica's view change again, and waits for the next longer timeout.</summary>
    /// <remarks>
    /// If it moved on instead, the replica could stay one view ahead of the others forever. PBFT (Castro and Liskov
    /// 1999, section 4.5.2) avoids this by waiting indefinitely for a quorum of view changes.
    /// </remarks>
    private void RepeatViewChange()
    {
        _hasRepeatedViewChange = true;
        var failedViews = View - StartView;
        Context.SetTimer(ViewTimer, Settings.Timeout(failedViews + 1));
        Context.Broadcast(ToMessage(_viewChanges.GetLatest(Settings.Index)!));
    }

    private void OnViewChange(in ConsensusMessage message)
    {
        if (message.Body is not ViewChange change)
        {
            return;
        }

        var matchesHeader =
            change.Sender == message.From && change.Height == message.Height && change.View == message.View;
        if (!matchesHeader || !change.IsValid(Settings))
        {
            return;
        }

        var isNew = _viewChanges.Add(change);
        if (!isNew)
        {
            return;
        }

        // Join a later view once more than f replicas, and thus a correct one, have announced later views.
        if (_viewChanges.FindViewToJoin(View, Settings) is { } view)
        {
            MoveTo(view, tellAll: true);
            return;
        }

        OpenViewIfLeader();
        if (!IsOpen && !_sawQuorumOfViewChanges && _viewChanges.HasQuorum(View, Settings))
        {
            // A quorum now waits for the same leader, so the leader's timeout restarts.
            _sawQuorumOfViewChanges = true;
            SetTimer();
        }
    }

    private void OpenViewIfLeader()
    {
        if (!IsOpen && IsLeader && _viewChanges.HasQuorum(View, Settings))
        {
            var changes = _viewChanges.GetByView(View);
            EnterView(View);
            OpenView(changes);
        }
    }

    /// <summary>Sends a decision to the replicas that have already left the view in which it was made.</summary>
    private void SendToViewChangers(Decision decision)
    {
        for (var replica = 0; replica < Settings.Replicas; replica++)
        {
            if (replica != Settings.Index && _viewChanges.GetLatestView(replica) > decision.View)
            {
                Context.Send(replica, DecisionLog.Message(decision));
            }
        }
    }
}
