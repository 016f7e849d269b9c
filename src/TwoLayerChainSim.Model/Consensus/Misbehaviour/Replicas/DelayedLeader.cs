using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>A replica that sends its proposals late but otherwise follows the protocol.</summary>
/// <param name="delay">The delay; zero is the same as no fault.</param>
/// <param name="window">The period in which the fault is active.</param>
/// <param name="everything">True to delay all messages, not only proposals.</param>
internal sealed class DelayedLeader(SimDuration delay, FaultWindow window, bool everything = false)
    : TamperingReplica(window)
{
    public static MisbehaviourEntry Entry { get; } = new(
        "delayed-leader", "As leader, proposes late by the given delay", "[P] performance attack",
        scene => new DelayedLeader(scene.Fault.Delay, scene.Fault.Window))
    {
        // The scene is the committee to which the fault is applied. Behave makes the affected replicas delay their
        // proposals. Unlike Byzantine replicas, they still count as correct.
        Apply = scene => scene.Behave(),
        Needs = ["delay"], // The parameters that this fault requires in a scenario.
        // A fault of strength 0 is skipped.
        Strength = fault => fault.Delay.TotalSeconds,
    };

    public override IConsensusProtocol Build(ReplicaParts parts) =>
        delay == SimDuration.Zero ? parts.Build() : base.Build(parts);

    protected override void Tamper(Outbox outbox, int receiver, in ConsensusMessage message)
    {
        if (!everything && message.Body is not IProposalBody)
        {
            // Pass sends the message unchanged.
            outbox.Pass(receiver, message);
            return;
        }

        // The lambda needs a copy of the "in" parameter.
        var late = message;
        outbox.Parts.Simulator.After(delay, () => outbox.Pass(receiver, late));
    }
}
