using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour.Links;

/// <summary>
/// The network fault "partition", which drops all messages between the victims and the rest until the fault ends. This
/// class applies it to a committee, and <see cref="SitePartitions"/> to the backhaul.
/// </summary>
internal static class NetworkPartition
{
    public static MisbehaviourEntry Entry { get; } = new(
        "partition",
        "Cuts all messages between the chosen sites or devices and the rest, but only the votes of other victims; "
            + "with one-way, only those they send",
        "[P] network partition that heals")
    {
        Apply = ApplyFault,
        Targets = [FaultTarget.MecNodes, .. MisbehaviourEntry.AnyValidators.Remove(FaultTarget.MecNodes)],
        Takes = ["one-way"],
        CountsOwnHits = true,
    };

    private static void ApplyFault(FaultScene scene)
    {
        var victims = scene.Replicas;

        scene.Judge((from, receiver) =>
        {
            var crossesPartition = victims.Contains(from) != victims.Contains(receiver);
            var isBlockedDirection = victims.Contains(from) || !scene.Fault.OneWay;
            return crossesPartition && isBlockedDirection ? MessageVerdict.Drop : MessageVerdict.Pass;
        });

        // The smaller side cannot reach a quorum, so the run does not wait for it.
        var smallerSide =
            2 * victims.Length <= scene.Members ? victims : Enumerable.Range(0, scene.Members).Except(victims);
        scene.GiveUp(smallerSide, scene.Fault.Window.Start);
    }
}
