using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>
/// A Byzantine replica that, as leader, sends a different signed proposal to each half of the committee.
/// </summary>
/// <remarks>
/// Every member of the coalition then sends each half a vote for the value that this half has received.
/// </remarks>
/// <param name="coalition">The colluding replicas, which this replica joins.</param>
/// <param name="other">Derives the second half's proposal from the original one.</param>
/// <param name="window">The period in which the replica misbehaves.</param>
public sealed class EquivocatingReplica(Coalition coalition, Func<Proposal, Proposal> other, FaultWindow window)
    : TamperingReplica(window)
{
    /// <summary>The entry in <see cref="MisbehaviourCatalog"/>.</summary>
    public static MisbehaviourEntry Entry { get; } = new(
        "equivocating-leader",
        "As leader, proposes a different valid block to each half; its accomplices vote for both",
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
        var (first, second) = CreateVersions(outbox, message);

        foreach (var recipient in outbox.Each(receiver))
        {
            outbox.Pass(recipient, coalition.IsInSecondHalf(recipient) ? second : first);
        }
    }

    /// <summary>Returns the versions of a message for the two halves, each signed by this replica.</summary>
    private (ConsensusMessage First, ConsensusMessage Second) CreateVersions(Outbox outbox, in ConsensusMessage message)
    {
        if (message.Body is IProposalBody body)
        {
            var secondBody = body.Replace(other(body.Proposal));

            // Record the two digests that the halves will vote for.
            coalition.Remember(first: message.Value, second: secondBody.Vote);

            return (message, outbox.Signer.Restate(message, secondBody));
        }

        return outbox.IsVote(message) && coalition.Halves(message.Value) is { } halves
            ? (outbox.Signer.Restate(message, halves.First), outbox.Signer.Restate(message, halves.Second))
            : (message, message);
    }
}
