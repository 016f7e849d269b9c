using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>Holds each message with a probability, so that later ones overtake it.</summary>
internal static class MessageReordering
{
    public static MisbehaviourEntry Entry { get; } = MisbehaviourEntry.OfLinks(
        "reordering", "Holds consensus messages for up to delay with the given probability, so that others overtake them",
        ["probability", "delay"], (fault, stream) => Draw(MessageFate.Hold, fault, stream));

    /// <summary>With the probability of a fault its fate and a part of its delay; else nothing.</summary>
    public static MessageVerdict Draw(MessageFate fate, FaultSpec fault, RandomStream stream)
    {
        var (chance, share) = (stream.NextDouble(), stream.NextDouble());
        return chance < fault.Probability ? new(fate, fault.Delay.Scale(share)) : MessageVerdict.Pass;
    }
}
