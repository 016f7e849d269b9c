using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Learning.Aggregation;

namespace TwoLayerChainSim.Model.Schemes.World;

/// <summary>The parties that must be honest for a design's ledger, and whether one site can ruin its model.</summary>
/// <remarks>A safe ledger only means that all members record the same updates, which may be poisoned.</remarks>
/// <param name="Parties">The words that complete "the ledger must trust".</param>
/// <param name="IncludesSingleNode">True if one dishonest node can decide what is recorded.</param>
internal sealed record Trust(string Parties, bool IncludesSingleNode)
{
    /// <summary>The fewest sites among which a committee outvotes one.</summary>
    private const int MinSites = 4;

    public static Trust Server { get; } = new("the server", IncludesSingleNode: true) { HasServer = true };

    public static Trust EveryMecNode { get; } = new("every site", IncludesSingleNode: true);

    public static Trust MiningMajority { get; } = new("most mining power", IncludesSingleNode: false);

    /// <summary>True if one site hosts a server, which alone computes the model.</summary>
    public bool HasServer { get; init; }

    /// <summary>True if the ledger has one mean per cell, and nothing that a device has signed.</summary>
    public bool RecordsOnlyMeans { get; init; }

    /// <summary>True if no MEC node decides alone which updates pass the check.</summary>
    public bool ChecksByMajority { get; init; }

    /// <summary>Returns whether the model survives a malicious MEC node with a device; null if untested.</summary>
    public bool? SurvivesBadSite(WorldOptions world) => IncludesSingleNode ? false : FiltersBadSite(world);

    /// <summary>Returns whether the model survives any malicious MEC node but that of the server.</summary>
    public bool NeedsOnlyServer(WorldOptions world) => HasServer && FiltersBadSite(world) == true;

    /// <summary>Returns the trust in the committees of a design, which the weakest protocol determines.</summary>
    /// <param name="members">The words that complete "2/3 of".</param>
    public static Trust OfCommittees(string members, params string[] protocols)
    {
        FaultModel[] models = [.. protocols.Select(protocol => ConsensusCatalog.Find(protocol).FaultModel)];
        if (models.Contains(FaultModel.Crash))
        {
            return new Trust("every leader", IncludesSingleNode: true);
        }

        var parties = models.Contains(FaultModel.None) ? "most miners, 2/3 of voters" : $"2/3 of {members}";
        return new Trust(parties, IncludesSingleNode: false);
    }

    /// <summary>Returns whether honest aggregation limits the harm of one site's updates; null if untested.</summary>
    private bool? FiltersBadSite(WorldOptions world) => world.Aggregation.Rule switch
    {
        _ when ChecksByMajority => null,
        AggregationCatalog.Mean when world.Aggregation.Mixing == UpdateMixing.None => false,
        AggregationCatalog.Median
            when this != MiningMajority && Math.Min(world.ValidatorsPerChain, world.CellsPerTask) >= MinSites => true,
        _ => null,
    };
}
