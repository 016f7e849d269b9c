using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>
/// Byzantine: votes twice wherever it votes, for the value and against it, each half of the replicas getting another of the
/// two first. Against means for the other value of a proposal of its coalition, else for one that nobody proposed.
/// </summary>
/// <param name="coalition">Who acts together; this replica joins it.</param>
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

        var (first, second) = coalition.Halves(message.Value) ?? (message.Value, WrongProposal.Spoil(new(message.Value, 0)).Value);
        foreach (var one in outbox.Each(receiver))
        {
            var (sooner, later) = coalition.IsInSecondHalf(one) ? (second, first) : (first, second);
            outbox.Pass(one, outbox.Signer.Restate(message, sooner));
            outbox.Pass(one, outbox.Signer.Restate(message, later));
        }
    }
}
