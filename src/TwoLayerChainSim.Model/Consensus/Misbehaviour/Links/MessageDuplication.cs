using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour.Links;

/// <summary>
/// The network fault "duplication", which randomly delivers a second copy of a message after the original. The fault's
/// parameter <c>delay</c> is the longest time by which the copy follows the original.
/// </summary>
internal static class MessageDuplication
{
    public static MisbehaviourEntry Entry { get; } = MisbehaviourEntry.CreateLinkFault(
        name: "duplication",
        meaning: "Duplicates consensus messages with the given probability; the copy arrives up to delay later",
        needs: ["probability", "delay"],
        judge: (fault, stream) => MessageReordering.Draw(MessageFate.Duplicate, fault, stream));
}
