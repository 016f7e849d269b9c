using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour.Replicas;

/// <summary>A Byzantine replica that casts every vote twice, for two conflicting values.</summary>
/// <remarks>
/// If the replica's coalition has proposed two different values to the two halves of the committee, the replica votes
/// for both. Otherwise its second vote is for a value that nobody proposed. The two halves receive the votes in
/// opposite order.
/// </remarks>
/// <param name="coalition">The colluding replicas, which this replica joins.</param>
internal sealed class DoubleVotingReplica(Coalition coalition, FaultWindow window) : TamperingReplica(window)
{
    public static MisbehaviourEntry Entry { get; } = new(
        "double-voting", "Votes for two different values", MisbehaviourEntry.Byzantine,
        scene => new DoubleVotingReplica(scene.Coalition, scene.Fault.Window))
    {
        Lies = true,
    };

    public override IConsensusProtocol Build(ReplicaParts parts)
    {
        coalition.Join(parts.Settings.Index);
        return base.Build(parts);
    }

    protected override void Tamper(Outbox outbox, int receiver, in ConsensusMessage message)
    {
        if (!outbox.IsVote(message))
        {
            outbox.Pass(receiver, message);
            return;
        }

        var (first, second) = GetConflictingValues(message.Value);

        foreach (var recipient in outbox.Each(receiver))
        {
            var (sooner, later) = coalition.IsInSecondHalf(recipient) ? (second, first) : (first, second);
            outbox.Pass(recipient, outbox.Signer.Restate(message, sooner));
            outbox.Pass(recipient, outbox.Signer.Restate(message, later));
        }
    }

    /// <summary>
    /// Returns the values that the coalition proposed to the two halves. If it did not equivocate, returns the given
    /// value and one that nobody proposed.
    /// </summary>
    private (Digest First, Digest Second) GetConflictingValues(in Digest value) =>
        coalition.Halves(value) ?? (value, WrongProposal.Corrupt(new Proposal(value, SizeBits: 0)).Value);
}
