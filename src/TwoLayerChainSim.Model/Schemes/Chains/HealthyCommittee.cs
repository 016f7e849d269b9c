using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>The limits of a committee without faults, which waits until it decides.</summary>
/// <remarks>
/// No estimate of the first timeout can foresee the traffic that other tasks and cells will put on shared links. The
/// protocol's growing timeouts adapt to it, provided that no limit ends the decision first.
/// </remarks>
internal static class HealthyCommittee
{
    /// <summary>Doubling timeouts of so many views add up to two million first ones.</summary>
    private const int ViewsMax = 20;

    /// <summary>Returns the request's options, with longer limits if nothing can keep the voters apart.</summary>
    public static CommitteeOptions ExtendLimits(SimulatedWorld world, DecisionRequest request, CommitteeWiring wiring)
    {
        // The wiring has only the faults within the usual limit, and an outage after it could last for ever.
        if (wiring.HasFaults || world.Faults.HasOutages || world.Options.Chain.FixedPatience is not null)
        {
            return request.Options;
        }

        // The deadline is there to keep a device with a poor measured link from holding up an episode.
        if (world.Measured is { CutsOffDownloads: true } && ListDevices(world, wiring).Any())
        {
            return request.Options;
        }

        var canLoseVoters = !world.DevicePositions.AreFixed || world.Measured?.Rates is not null;
        return request.Options with
        {
            WaitsWithQuorum = true,
            ViewsMax = Math.Max(ViewsMax, request.Options.ViewsMax),
            HasVoterLeft = canLoseVoters ? WatchDevices(world, request.Layer, wiring) : null,
        };
    }

    private static IEnumerable<int> ListDevices(SimulatedWorld world, CommitteeWiring wiring) =>
        wiring.Members.Select(member => member.Node - world.Options.MecNodes).Where(device => device >= 0);

    /// <summary>Returns a test of whether a voting device has lost its link, or left its local chain's cell.</summary>
    private static Func<bool> WatchDevices(SimulatedWorld world, ChainLayers layer, CommitteeWiring wiring)
    {
        (int Device, int Cell)[] voters =
            [.. ListDevices(world, wiring).Select(device => (device, world.CellOf(device)))];
        return () => voters.Any(voter => world.CellOf(voter.Device) == CellularNetwork.Nowhere
            || world.Measured?.Rates?.IsDown(voter.Device, world.Simulator.Now) == true
            || (layer == ChainLayers.Local && world.CellOf(voter.Device) != voter.Cell));
    }
}
