using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.World;

/// <summary>The spatial distribution of the devices of a cell.</summary>
public enum PlacementKind
{
    // The disc is the hot spot. HotSpotDistanceMinMetres and HotSpotDistanceMaxMetres are the radii of the ring.
    [Choice("Uniform in a disc whose centre lies anywhere in a ring around the base station", "[P]")]
    HotSpot,

    [Choice("Uniform over the cell", "[P]")]
    Uniform,
}

/// <summary>Settings for the placement of devices around their base station.</summary>
public sealed record PlacementOptions
{
    [Setting("Radius of a cell", "[P] usual macro cell", "10 m", "50 km")]
    public double CellRadiusMetres { get; init; } = 500;

    [Setting("Minimum distance between a device and its base station", "[P] usual macro cell", "1 m", "1 km")]
    public double MinDistanceMetres { get; init; } = 35;

    [Setting("Minimum distance between two devices", "[P] the WINNER+ B1 model holds from 3 m", "0.1 m", "100 m")]
    public double DeviceSpacingMetres { get; init; } = 3;

    [Setting("How devices are placed in their cell", "[P] with uniform placement hardly any pair is in D2D range",
        Name = "placement")]
    public PlacementKind Kind { get; init; } = PlacementKind.HotSpot;

    [Setting("Radius of the hot spot", "[P]", "1 m", "10 km", When = "network.placement=hot-spot")]
    public double HotSpotRadiusMetres { get; init; } = 50;

    [Setting("Minimum distance from the hot spot's centre to the base station", "[P]", "0 m", "50 km",
        When = "network.placement=hot-spot")]
    public double HotSpotDistanceMinMetres { get; init; } = 50;

    [Setting("Maximum distance from the hot spot's centre to the base station", "[P]", "0 m", "50 km",
        When = "network.placement=hot-spot")]
    public double HotSpotDistanceMaxMetres { get; init; } = 400;

    /// <summary>True if no device may be drawn nearer to another base station than to its own.</summary>
    internal bool KeepsToOwnCell { get; init; }
}
