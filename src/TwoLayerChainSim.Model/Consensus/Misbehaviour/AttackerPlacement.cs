using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>The way in which attackers are spread over the network.</summary>
public enum AttackerPlacement
{
    [Choice("Devices and MEC nodes are drawn at random", "Feng 2022")]
    Random,

    [Choice(
        "Devices fill one cell after the other; MEC nodes take the server or a shard's validators first",
        "[P] against a committee or a server")]
    Together,

    [Choice(
        "Devices take half of one cell after the other; MEC nodes are placed as with together",
        "[P] against a median in each cell")]
    HalfCells,

    [Choice(
        "Each malicious MEC node has one device, and the others are drawn; MEC nodes are placed as with together",
        "[P] the smallest collusion")]
    WithSites,

    [Choice("As with-sites, but the MEC nodes are spread evenly over the shards, and avoid a few validators",
        "[P] poison without a stall")]
    Spread,

    [Choice("As with-sites, but the MEC nodes are the last ones, which do not host the server",
        "[P] what a server survives")]
    SpareServer,

    [Choice(
        "As half-cells, but each cell gets the fewest devices whose identities outweigh aggregation.cell-rule",
        "[P] against the rule in each cell")]
    FewestPerCell,

    [Choice("As half-cells, but each cell gets one device", "[P] a little shift of many medians")]
    OnePerCell,
}
