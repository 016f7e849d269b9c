namespace TwoLayerChainSim.Model.World;

/// <summary>The former name of <see cref="DevicePositions"/>.</summary>
[Obsolete("Use DevicePositions.")]
public sealed class Whereabouts : DevicePositions
{
    public Whereabouts(Topology topology) : base(topology) { }

    public Whereabouts(
        Simulator simulator, Topology topology, PlacementOptions placement, MovementOptions options,
        ImmutableArray<Area> areas,
        MovementTrace? trace,
        RandomStreams streams) : base(simulator, topology, placement, options, areas, trace, streams) { }

    /// <summary>Presents existing positions under the former type name.</summary>
    internal Whereabouts(DevicePositions original) : base(original) { }
}
