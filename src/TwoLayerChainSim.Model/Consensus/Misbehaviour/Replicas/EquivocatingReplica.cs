using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>
/// Byzantine: when it leads, it proposes one value to one half of the replicas and another to the other half, both properly
/// signed; it votes for each with the half that knows it. The members of a coalition do so for each other.
/// </summary>
/// <param name="other">What the second half is told instead of a proposal.</param>
public sealed class EquivocatingReplica(Coalition coalition, Func<Proposal, Proposal> other, FaultWindow window) : TamperingReplica(window)
{
    /// <summary>The misbehaviour.</summary>
    public static MisbehaviourEntry Entry { get; } = new(
        "equivocating-leader", "As leader, proposes a different valid block to each half; its accomplices vote for both",
        MisbehaviourEntry.Byzantine,
        scene => new EquivocatingReplica(scene.Coalition, scene.Committee.Variant, scene.Fault.Window))
    {
        Lies = true,
        Verb = "equivocate",
    };

    /// <inheritdoc/>
    public override IConsensusProtocol Build(ReplicaParts parts)
    {
        coalition.Join(parts.Settings.Index);
        return base.Build(parts);
    }

    /// <inheritdoc/>
    protected override void Tamper(Outbox outbox, int receiver, in ConsensusMessage message)
    {
        var (first, second) = Halves(outbox, message);
        foreach (var one in outbox.Each(receiver))
        {
            outbox.Pass(one, coalition.IsInSecondHalf(one) ? second : first);
        }
    }

    private (ConsensusMessage First, ConsensusMessage Second) Halves(Outbox outbox, in ConsensusMessage message)
    {
        if (message.Body is IProposalBody body)
        {
            var replaced = body.Replace(other(body.Proposal));
            coalition.Remember(message.Value, replaced.Vote);
            return (message, outbox.Signer.Restate(message, replaced));
        }

        return outbox.IsVote(message) && coalition.Halves(message.Value) is { } halves
            ? (outbox.Signer.Restate(message, halves.First), outbox.Signer.Restate(message, halves.Second))
            : (message, message);
    }
}
