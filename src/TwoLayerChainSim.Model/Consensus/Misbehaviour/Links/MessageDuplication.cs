using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>Delivers a copy of each message with a probability, some time after the original.</summary>
internal static class MessageDuplication
{
    public static MisbehaviourEntry Entry { get; } = MisbehaviourEntry.OfLinks(
        "duplication", "Duplicates consensus messages with the given probability; the copy arrives up to delay later", ["probability",
        "delay"],
        (fault, stream) => MessageReordering.Draw(MessageFate.Duplicate, fault, stream));
}
