using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>Loses every message between those chosen and the others; it heals at the end of its time.</summary>
internal static class NetworkPartition
{
    public static MisbehaviourEntry Entry { get; } = new(
        "partition", "Cuts consensus messages between the chosen nodes and the rest; with one-way, only those they send",
        "[P] network partition that heals")
    {
        Apply = Hit,
        Takes = ["one-way"],
    };

    private static void Hit(FaultScene scene)
    {
        var (chosen, members, oneWay) = (scene.Replicas, scene.Members, scene.Fault.OneWay);
        scene.Judge((from, receiver) =>
            chosen.Contains(from) != chosen.Contains(receiver) && (chosen.Contains(from) || !oneWay)
                ? MessageVerdict.Drop : MessageVerdict.Pass);

        // Nobody can wait for the smaller side.
        scene.GiveUp(
            2 * chosen.Length <= members ? chosen : Enumerable.Range(0, members).Except(chosen), scene.Fault.Window.Start);
    }
}
