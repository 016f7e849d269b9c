using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Model.World.Backbone;

namespace TwoLayerChainSim.Model.World.Transfers;

/// <summary>The random delays and losses of links. Each direction has its own streams.</summary>
internal sealed class LinkDraws(BackboneGraph graph, RandomStreams streams)
{
    private readonly RandomStream?[] _delays = new RandomStream?[2 * graph.Links.Length];

    private RandomStream?[] Losses => field ??= new RandomStream?[2 * graph.Links.Length];

    public SimDuration DrawDelay(Hop hop) =>
        graph.Links[hop.Link].SampleDelay(_delays[hop.Direction] ??= CreateStream("backbone-propagation", hop));

    /// <summary>Returns true if a message is lost on a hop.</summary>
    public bool DrawLoss(Hop hop)
    {
        var probability = graph.Links[hop.Link].LossProbability;
        if (probability == 0)
        {
            return false;
        }

        var stream = Losses[hop.Direction] ??= CreateStream("backbone-loss", hop);
        return stream.NextDouble() < probability;
    }

    /// <remarks>The keys hash the names of the ends, so that a stream does not depend on other links.</remarks>
    private RandomStream CreateStream(string purpose, Hop hop)
    {
        var parallel = (ulong)graph.Links[hop.Link].Parallel;
        var fromKey = unchecked((long)StableHash.Combine(StableHash.Of(graph.Nodes[hop.From].Name), parallel));
        var toKey = unchecked((long)StableHash.Of(graph.Nodes[hop.To].Name));
        return streams.Stream(purpose, fromKey, toKey);
    }
}
