using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>The network fault "reordering", which randomly delays messages so that later ones overtake them.</summary>
internal static class MessageReordering
{
    public static MisbehaviourEntry Entry { get; } = MisbehaviourEntry.CreateLinkFault(
        name: "reordering",
        meaning: "Holds consensus messages for up to delay with the given probability, so that others overtake them",
        needs: ["probability", "delay"],
        (fault, stream) => Draw(MessageFate.Hold, fault, stream));

    /// <summary>
    /// Draws a verdict: with the fault's probability, the given fate and a uniform delay up to the fault's delay;
    /// otherwise pass.
    /// </summary>
    public static MessageVerdict Draw(MessageFate fate, FaultSpec fault, RandomStream stream)
    {
        var chance = stream.NextDouble();
        var share = stream.NextDouble();
        return chance < fault.Probability ? new MessageVerdict(fate, fault.Delay.Scale(share)) : MessageVerdict.Pass;
    }
}
