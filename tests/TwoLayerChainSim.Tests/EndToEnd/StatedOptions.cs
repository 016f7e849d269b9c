namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Options that give a test a bottleneck or a size of effect that the defaults lack.</summary>
internal static class StatedOptions
{
    /// <summary>The bands are full in a crowded cell, and a distant device is only a little slower.</summary>
    public const string NarrowRadio = "--set radio.rate-model=shannon --set radio.neighbour-load=0 "
        + "--set radio.uplink-bandwidth=12.5MHz --set radio.downlink-bandwidth=10.7MHz";

    /// <summary>A convolutional model of 6.65 MB, whose training takes minutes.</summary>
    public const string LargeModel = "--parameters 1663370 --set learning.operations=12273152";

    /// <summary>Few voters and spread devices, whose traffic all passes through the base station.</summary>
    public const string SpreadCells = "--voters 4 --set d2d.enabled=false --set network.placement=uniform";

    public const string LeadersInTurn = "--set consensus.leader=turns";

    public const string Averaged = "--set two-layer.cross-chain=aggregate";
}
