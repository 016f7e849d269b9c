using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour.Links;

/// <summary>The network fault "delay-spike", which adds a fixed delay to every message on the affected links.</summary>
internal static class DelaySpike
{
    public static MisbehaviourEntry Entry { get; } = MisbehaviourEntry.CreateLinkFault(
        name: "delay-spike",
        meaning: "Adds the given delay to consensus messages",
        needs: ["delay"],
        judge: (fault, _) => new MessageVerdict(MessageFate.Hold, fault.Delay));
}
