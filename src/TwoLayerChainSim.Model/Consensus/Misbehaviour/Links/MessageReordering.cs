using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour.Links;

/// <summary>The network fault "reordering", which randomly delays messages so that later ones overtake them.</summary>
internal static class MessageReordering
{
    public static MisbehaviourEntry Entry { get; } = MisbehaviourEntry.CreateLinkFault(
        name: "reordering",
        meaning: "Holds consensus messages for up to delay with the given probability, so that others overtake them",
        needs: ["probability", "delay"],
        judge: (fault, stream) => Draw(MessageFate.Hold, fault, stream));

    /// <summary>
    /// Draws what happens to one message. With the fault's probability, it gets the given fate (held or duplicated) and
    /// a delay that is uniform up to the fault's delay. Otherwise it passes unchanged.
    /// </summary>
    public static MessageVerdict Draw(MessageFate fate, FaultSpec fault, RandomStream stream)
    {
        // Both numbers are always drawn, so that the probability does not shift the draws of later messages.
        var chance = stream.NextDouble();
        var delayShare = stream.NextDouble();
        return chance < fault.Probability
            ? new MessageVerdict(fate, fault.Delay.Scale(delayShare))
            : MessageVerdict.Pass;
    }
}
