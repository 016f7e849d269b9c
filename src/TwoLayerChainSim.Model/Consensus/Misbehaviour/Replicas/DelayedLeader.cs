using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour.Replicas;

/// <summary>A replica that sends its proposals late but otherwise follows the protocol.</summary>
/// <param name="delay">The delay; zero is the same as no fault.</param>
/// <param name="window">The period in which the fault is active.</param>
/// <param name="everything">True to delay all messages, not only proposals.</param>
internal sealed class DelayedLeader(SimDuration delay, FaultWindow window, bool everything = false)
    : TamperingReplica(window)
{
    public static MisbehaviourEntry Entry { get; } = new(
        "delayed-leader", "As leader, proposes late by the given delay", "[P] performance attack",
        scene => new DelayedLeader(scene.Fault.Delay, scene.Fault.Window) { OnDelay = scene.CountHit })
    {
        // Unlike Byzantine replicas, the victims still count as correct.
        Apply = scene => scene.Behave(),
        Needs = ["delay"],
        CountsOwnHits = true,
        Strength = fault => fault.Delay.TotalSeconds,
    };

    private Action? OnDelay { get; init; }

    public override IConsensusProtocol Build(ReplicaParts parts) =>
        delay == SimDuration.Zero ? parts.Build() : base.Build(parts);

    protected override void Tamper(Outbox outbox, int receiver, in ConsensusMessage message)
    {
        if (!everything && message.Body is not IProposalBody)
        {
            outbox.Pass(receiver, message);
            return;
        }

        OnDelay?.Invoke();

        // The lambda needs a copy of the "in" parameter.
        var late = message;
        outbox.Parts.Simulator.After(delay, () => outbox.Pass(receiver, late));
    }
}
