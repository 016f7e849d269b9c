using TwoLayerChainSim.Model.Consensus;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>
/// Estimates of the processor cycles that one member spends on a consensus decision. Incentives use them as the
/// member's cost of taking part. Times become cycles at <see cref="DeviceOptions.ReferenceFrequencyHz"/>.
/// </summary>
internal static class ExpectedWork
{
    /// <summary>
    /// Returns the cycles to process a member's average share of the messages of a fault-free decision.
    /// </summary>
    /// <param name="members">The size of the committee, at least 1.</param>
    public static double OfMessages(SimulatedWorld world, string protocol, int members)
    {
        var chain = world.Options.Chain;
        var messagesPerMember = (double)ConsensusCatalog.FindCommittee(protocol).Messages(members) / members;

        // The member is a device.
        var secondsPerMessage = world.Units(chain.ProcessingUnits * chain.DeviceProcessing).TotalSeconds;
        return messagesPerMember * secondsPerMessage * world.Options.Devices.ReferenceFrequencyHz;
    }

    /// <summary>
    /// Returns the mean cycles that a member spends on proof of work until any member finds a block, which takes 1 /
    /// (rate × members) seconds on average.
    /// </summary>
    /// <param name="rateHz">The blocks that one member finds per second.</param>
    /// <param name="members">The number of miners, at least 1.</param>
    public static double OfRace(SimulatedWorld world, double rateHz, int members) =>
        world.Options.Devices.ReferenceFrequencyHz / (rateHz * members);
}
