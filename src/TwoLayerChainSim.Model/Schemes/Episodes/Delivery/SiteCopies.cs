using TwoLayerChainSim.Model.Schemes.World.Outages;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Delivery;

/// <summary>The record of which sites get one episode's new model.</summary>
/// <remarks>A site receives that model, or computes it from the current one and all that is sent to it.</remarks>
internal sealed class SiteCopies
{
    /// <summary>The sites that an outage has kept from receiving a model, or an update that goes into it.</summary>
    public HashSet<int> Unreached { get; } = [];

    /// <summary>The sites that had the new model when their download began. They keep it through an outage.</summary>
    public HashSet<int> Holders { get; } = [];

    /// <summary>The end of each site's transfer of the new model; empty if sites compute it.</summary>
    public Dictionary<int, Completion> Arrivals { get; } = [];

    /// <summary>The sites to ask for a new model that only other shards have; null if the task has it.</summary>
    public IReadOnlyList<int>? Sources { get; set; }

    /// <summary>The site of the central server or store, whose model outlasts an outage; null for none.</summary>
    public int? Server { get; set; }

    /// <summary>The quorums of which one must run to decide a new model; empty if sites do not vote.</summary>
    public List<SiteQuorum> Quorums { get; } = [];

    /// <summary>The latest message of each site that has reached the leader of its chain.</summary>
    public Dictionary<int, (int Holder, long SizeBits, SimTime At)> Gathered { get; } = [];
}
