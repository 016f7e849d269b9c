namespace TwoLayerChainSim.Model.Schemes.World;

/// <summary>The keys and sections of the mechanisms that several schemes use, but not all.</summary>
internal static class SharedKeys
{
    public const string ServersFail = "network.servers-fail";
    public const string Validators = "gmuc.validators";

    /// <summary>Checking and aggregating updates outside a local chain.</summary>
    public static ImmutableArray<string> Aggregation { get; } =
        ["aggregation.check", "aggregation.failover", "two-layer.mec-cpu"];

    public static ImmutableArray<string> Blocks { get; } = ["consensus.store", "consensus.block-header"];

    public static ImmutableArray<string> Committee { get; } =
    [
        .. Blocks, "consensus.vote-size", "consensus.entry-processing", "consensus.workers", "consensus.stake-skew",
        "consensus.view-timeout", "consensus.view-growth", "consensus.views-max", "consensus.patience",
        ChainOptions.PeriodKey,
    ];

    /// <summary>A chain whose committee consists of MEC nodes.</summary>
    public static ImmutableArray<string> MecChain { get; } =
    [
        .. Committee, "consensus.leader", "consensus.client", "consensus.replies", "transactions", "gmuc.window",
        "gmuc.block-limit", "gmuc.batch-time", "gmuc.batch-count",
    ];

    /// <summary>Several shards that work on one task.</summary>
    public static ImmutableArray<string> Shards { get; } =
        ["gmuc.strategy", "gmuc.exchange-interval", "gmuc.chains", "gmuc.shared-sending"];

    public static ImmutableArray<string> Broadcast { get; } = ["consensus.early-broadcast", "gmuc.block-content"];

    /// <summary>Attackers that return after they were excluded.</summary>
    public static ImmutableArray<string> Whitewashing { get; } = ["attacks.whitewashing", "attacks.whitewashing-wait"];
}
