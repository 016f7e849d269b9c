using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.World.Devices;

/// <summary>The sybil attack (Douceur 2002), in which each malicious device registers several identities.</summary>
/// <remarks>
/// Each extra identity is added to the topology as a further device with its owner's position and samples. Every scheme
/// therefore gives it an update, a vote and a reputation. The extra identities are numbered after all physical devices,
/// so that those keep their numbers and random draws.
/// </remarks>
internal static class SybilIdentities
{
    /// <summary>Returns the topology with the extra identities of the malicious devices.</summary>
    /// <param name="topology">The physical devices. A topology that already has extra identities is kept.</param>
    /// <param name="isMalicious">A flag for each physical device.</param>
    public static Topology Add(Topology topology, bool[] isMalicious, AttackOptions attacks)
    {
        // The number of identities includes the device's own, so 1 means that there is no sybil attack.
        if (attacks.SybilIdentities == 1 || topology.HasSybils)
        {
            return topology;
        }

        var devices = topology.Devices.ToBuilder();
        int[] nextIndexByCell = [.. topology.Cells.Select(cell => topology.DevicesOf(cell.Id).Length)];
        foreach (var owner in topology.Devices.Where(device => isMalicious[device.Id]))
        {
            for (var extra = 1; extra < attacks.SybilIdentities; extra++)
            {
                var indexInCell = nextIndexByCell[owner.Cell]++;
                devices.Add(owner with { Id = devices.Count, IndexInCell = indexInCell, SybilOwner = owner.Id });
            }
        }

        return new Topology(topology.Cells, devices.ToImmutable(), topology.Backbone);
    }
}
