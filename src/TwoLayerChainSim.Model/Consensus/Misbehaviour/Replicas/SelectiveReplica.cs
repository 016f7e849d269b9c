namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>Leaves out half of the receivers: always the same ones, or others for each message.</summary>
/// <param name="anew">True to choose for each message.</param>
internal sealed class SelectiveReplica(FaultWindow window, ulong seed, bool anew) : TamperingReplica(window)
{
    public static MisbehaviourEntry Entry { get; } = new(
        "selective", "Ignores half of its receivers: always the same half, or a new one each time with an odd variant",
        MisbehaviourEntry.Byzantine,
        scene => new SelectiveReplica(scene.Fault.Window, scene.Seed, anew: scene.Fault.Variant % 2 != 0))
    {
        Takes = ["variant"],
    };

    protected override void Tamper(Outbox outbox, int receiver, in ConsensusMessage message)
    {
        foreach (var one in outbox.Each(receiver))
        {
            var choice = anew ? outbox.Draw(seed) : StableHash.Combine(seed, (ulong)one);
            if (choice % 2 == 0)
            {
                outbox.Pass(one, message);
            }
        }
    }
}
