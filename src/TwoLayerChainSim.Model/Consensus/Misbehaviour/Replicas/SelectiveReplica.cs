using TwoLayerChainSim.Engine.Randomness;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour.Replicas;

/// <summary>A Byzantine replica that sends each message to only a pseudorandom half of its receivers.</summary>
/// <param name="choosesPerMessage">True to choose a new half for each message; false to keep the same half.</param>
internal sealed class SelectiveReplica(FaultWindow window, ulong seed, bool choosesPerMessage)
    : TamperingReplica(window)
{
    public static MisbehaviourEntry Entry { get; } = new(
        "selective", "Ignores half of its receivers: the same half for a block, or for a message with an odd variant",
        MisbehaviourEntry.Byzantine,
        scene => new SelectiveReplica(scene.Fault.Window, scene.Seed, choosesPerMessage: scene.Fault.Variant % 2 != 0))
    {
        Takes = ["variant"],
    };

    protected override void Tamper(Outbox outbox, int receiver, in ConsensusMessage message)
    {
        foreach (var recipient in outbox.Each(receiver))
        {
            var choice = choosesPerMessage ? outbox.Draw(seed) : StableHash.Combine(seed, (ulong)recipient);
            if (choice % 2 == 0)
            {
                outbox.Pass(recipient, message);
            }
        }
    }
}
