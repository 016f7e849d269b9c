using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Learning;

namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>
/// A wrapper around a malfunctioning MEC node that records whether the scheme relies on the node: by passing an update
/// or a model through it, or by asking whether it works. A scheme that does neither is not affected by it.
/// </summary>
/// <param name="activity">The counter of the attacks that really took effect in the run.</param>
/// <param name="nodesInEpisode">
/// The number of MEC nodes that malfunction in the episode. The counter keeps the largest number reported to it.
/// </param>
internal sealed class CountedMalfunction(IForwarding node, ActivityCounter activity, int nodesInEpisode) : IForwarding
{
    private bool _isCounted;

    public bool Malfunctions => Use().Malfunctions;

    /// <summary>Returns the behaviours of an episode's MEC nodes, with each malfunctioning one wrapped.</summary>
    public static IForwarding[] Wrap(IForwarding[] nodes, ActivityCounter activity)
    {
        var count = nodes.Count(node => node.Malfunctions);
        return [.. nodes.Select(node => node.Malfunctions ? new CountedMalfunction(node, activity, count) : node)];
    }

    public LocalUpdate? Forward(LocalUpdate update) => Use().Forward(update);

    public GlobalModel Publish(GlobalModel before, GlobalModel after) => Use().Publish(before, after);

    /// <summary>Returns the wrapped node, and reports its first use to the counter.</summary>
    private IForwarding Use()
    {
        if (!_isCounted)
        {
            _isCounted = true;
            activity.AddMalfunction(nodesInEpisode);
        }

        return node;
    }
}
