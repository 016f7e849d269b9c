namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>
/// The fault "slow-device": a straggler whose processor is slower by a constant factor in all its work.
/// </summary>
internal static class SlowDevice
{
    public static MisbehaviourEntry Entry { get; } = new(
        "slow-device", "Slows a device's training, checks and message handling by the given factor",
        "[P] straggler")
    {
        Apply = scene => scene.Change(
            member => member with { ProcessingFactor = member.ProcessingFactor * scene.Fault.Factor }),
        Targets = [FaultTarget.Devices],
        Needs = ["factor"],
        LastsEpisodes = true,
        Strength = fault => fault.Factor - 1,
    };
}
