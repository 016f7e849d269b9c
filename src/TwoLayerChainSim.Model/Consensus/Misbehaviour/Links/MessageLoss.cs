using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour.Links;

/// <summary>The network fault "loss", which drops each message independently with a given probability.</summary>
internal static class MessageLoss
{
    public static MisbehaviourEntry Entry { get; } = MisbehaviourEntry.CreateLinkFault(
        name: "loss",
        meaning: "Drops consensus messages with the given probability",
        needs: ["probability"],
        judge: (fault, stream) => stream.NextDouble() < fault.Probability ? MessageVerdict.Drop : MessageVerdict.Pass);
}
