using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>Makes every message take longer.</summary>
internal static class DelaySpike
{
    public static MisbehaviourEntry Entry { get; } = MisbehaviourEntry.OfLinks(
        "delay-spike", "Adds the given delay to consensus messages", ["delay"], (fault, _) => new(MessageFate.Hold, fault.Delay));
}
