using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>Loses each message with a probability, independently.</summary>
internal static class MessageLoss
{
    public static MisbehaviourEntry Entry { get; } = MisbehaviourEntry.OfLinks(
        "loss", "Drops consensus messages with the given probability", ["probability"],
        (fault, stream) => stream.NextDouble() < fault.Probability ? MessageVerdict.Drop : MessageVerdict.Pass);
}
