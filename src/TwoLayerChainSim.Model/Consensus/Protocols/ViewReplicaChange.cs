namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <content>
/// The view change, which replaces a failed leader. A view is open once its leader has proposed; a height is the index
/// of a decision.
/// </content>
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

    private static ConsensusMessage ToMessage(ViewChange change) => new(
        MessageKind.ViewChange, change.Height, change.View, change.Prepared?.Proposal.Value ?? default,
        change.Signature, change);

    /// <summary>
    /// Abandons the view after a timeout. There is one exception, in protocols that set
    /// <see cref="RepeatsViewChange"/>: if this replica still waits for the view's leader and more than f replicas, and
    /// thus a correct one, are in earlier views, it sends its view change once more and waits for the next longer
    /// timeout.
    /// </summary>
    /// <remarks>
    /// Without the repetition, a replica could stay one view ahead forever while Byzantine replicas help the others to
    /// follow one view late. In PBFT (Castro and Liskov 1999, section 4.5.2), a backup instead waits indefinitely for a
    /// quorum.
    /// </remarks>
    private void OnViewTimer()
    {
        if (IsOpen || _hasRepeatedViewChange || !RepeatsViewChange || _viewChanges.CountBelow(View) <= Settings.Faults)
        {
            GiveUpView();
            return;
        }

        _hasRepeatedViewChange = true;
        Context.SetTimer(ViewTimer, Settings.Timeout(View - StartView + 1));
        Context.Broadcast(ToMessage(_viewChanges.GetLatest(Settings.Index)!));
    }

    private void OnViewChange(in ConsensusMessage message)
    {
        if (message.Body is not ViewChange change || change.Sender != message.From || change.Height != message.Height
            || change.View != message.View || !change.IsValid(Settings) || !_viewChanges.Add(change))
        {
            return;
        }

        // Join a later view once more than f replicas, and thus a correct one, have announced later views.
        if (_viewChanges.FindViewToJoin(View, Settings.Faults) is { } view)
        {
            MoveTo(view, tellAll: true);
            return;
        }

        OpenViewIfLeader();
        if (!IsOpen && !_sawQuorumOfViewChanges && _viewChanges.Count(View) >= Settings.Quorum)
        {
            // A quorum now waits for the same leader, so the leader's timeout restarts.
            _sawQuorumOfViewChanges = true;
            SetTimer();
        }
    }

    private void OpenViewIfLeader()
    {
        if (!IsOpen && IsLeader && _viewChanges.Count(View) >= Settings.Quorum)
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
