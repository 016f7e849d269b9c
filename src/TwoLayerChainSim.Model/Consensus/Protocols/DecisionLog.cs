namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <summary>
/// The decisions of one replica, indexed by height. The log reports each decision to the simulation through
/// <c>IReplicaContext.Commit</c>. It also sends decisions to replicas that have fallen behind.
/// </summary>
public sealed class DecisionLog(ReplicaSettings settings, IReplicaContext context)
{
    private readonly List<Decision> _decisions = [];

    /// <summary>The height to be decided next, from 0.</summary>
    public int Height => _decisions.Count;

    /// <summary>True when all heights are decided.</summary>
    public bool IsDone => Height == settings.Heights;

    /// <summary>The last decision; null before the first.</summary>
    public Decision? Last => _decisions.Count > 0 ? _decisions[^1] : null;

    /// <summary>Records and reports a decision, and replies to the client if there is one.</summary>
    public void Add(Decision decision)
    {
        _decisions.Add(decision);
        if (settings.HasClient)
        {
            var reply =
                new ConsensusMessage(MessageKind.Reply, decision.Height, decision.View, decision.Proposal.Value);
            context.Send(receiver: settings.Replicas, reply);
        }

        context.Commit(decision);
    }

    /// <summary>
    /// Returns the message's decision if it is for the next height and has valid commit votes of a quorum; otherwise
    /// null.
    /// </summary>
    /// <param name="message">A message of kind <see cref="MessageKind.Decision"/>.</param>
    public Decision? Proved(in ConsensusMessage message)
    {
        if (message.Body is not Decision decision || decision.Height != Height)
        {
            return null;
        }

        var certificate = decision.Certificate;
        var isForDecision = certificate.Phase == VotePhase.Commit
            && certificate.Height == Height
            && certificate.Value == decision.Proposal.Value;
        return isForDecision && settings.Accepts(certificate) ? decision : null;
    }

    /// <summary>Sends all decisions from a height on.</summary>
    /// <param name="height">The first height to send. Nothing is sent if it is not yet decided.</param>
    public void SendFrom(int height, int receiver)
    {
        for (var i = Math.Max(height, 0); i < _decisions.Count; i++)
        {
            context.Send(receiver, Message(_decisions[i]));
        }
    }

    /// <summary>Creates the message that carries a decision and its certificate.</summary>
    public static ConsensusMessage Message(Decision decision) => new(
        MessageKind.Decision, decision.Height, decision.View, decision.Proposal.Value, Body: decision);
}
