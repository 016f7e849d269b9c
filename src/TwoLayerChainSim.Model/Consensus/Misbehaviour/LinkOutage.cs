namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>The fault "link-down": the links between two nodes of the backbone carry no messages.</summary>
internal static class LinkOutage
{
    public static MisbehaviourEntry Entry { get; } = new(
        "link-down",
        "The link between two sites is cut; messages take the next best route, and sites without a route are down",
        "[P] a cut cable")
    {
        Targets = [FaultTarget.Links],
        Needs = ["between"],
        Takes = ["parallel"],
        LastsEpisodes = true,
    };
}
