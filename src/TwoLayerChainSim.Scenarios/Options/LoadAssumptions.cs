namespace TwoLayerChainSim.Scenarios.Options;

/// <summary>The chain that carries a load of transactions, unless the scenario describes its own.</summary>
internal static class LoadAssumptions
{
    public const string CostKey = "consensus.entry-processing";
    public const string CrossShardKey = "transactions.cross-shard";
    public const string HotShareKey = "transactions.hot-share";
    public const string WeightsKey = "transactions.shard-weights";

    /// <summary>The time per transaction that gives the published peak of Fabric 2.5, 2,947 per second.</summary>
    public const string FabricCost = "0.33 ms";

    /// <summary>Fabric advises a batch time of at least the count divided by the peak rate.</summary>
    public static readonly (string Key, string Value)[] Chain =
    [
        (CostKey, FabricCost), ("gmuc.batch-count", "500"), ("gmuc.batch-time", "0.2 s"),
        ("transactions.arrivals", "even"),
    ];
}
