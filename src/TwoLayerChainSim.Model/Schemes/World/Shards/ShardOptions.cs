using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Consensus;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The relation between shards and learning tasks (Feng et al. 2022, task sharding).</summary>
public enum ShardStrategy
{
    [Choice("One task per shard", "Feng 2022")]
    Isolation,

    [Choice("One task over several shards that exchange global models", "Feng 2022")]
    Cooperation,
}

/// <summary>The way in which chains are formed when several tasks share the MEC nodes.</summary>
public enum ChainMembers
{
    [Choice("One chain for each of gmuc.shards areas; a task that spans areas merges their models",
        "Feng 2022, task sharding by area")]
    Area,

    [Choice(
        "One chain per task, run by its MEC nodes and their neighbours", "Feng 2022: a task has its own GMUC shard")]
    Task,
}

/// <summary>The form in which a global block records updates that all members have already received.</summary>
public enum BlockContent
{
    [Choice("The full updates", "Feng 2022: the block contains the local updates")]
    Updates,

    [Choice("Only their digests, 256 bit each", "[P] as the local block does")]
    Digests,
}

/// <summary>
/// The settings of the global chain (GMUC) and its shards. By default each shard has its own learning task.
/// </summary>
/// <remarks>
/// Tasks share MEC nodes if the key <c>load.tasks</c> is not 0; several settings apply only then. A task submits one
/// entry per episode to a chain: its model together with the updates that led to it.
/// </remarks>
public sealed record ShardOptions
{
    [ConsensusSetting("Consensus protocol of the global chain (GMUC), among the MEC nodes of a shard",
        "Feng 2022: BFT-type", ChainLayers.Global)]
    public string Consensus { get; init; } = "pbft";

    [Setting("Number of shards; with isolation each has its own learning task, with cooperation they share one",
        "Feng 2022, task sharding", 1, 100)]
    public int Shards { get; init; } = 1;

    // Null divides the MEC nodes equally among the shards, rounding down.
    [Setting("MEC nodes per shard; the devices of any remaining nodes stay idle",
        "Feng 2022, task sharding; [P] number not given", 1, 1000)]
    public int? ShardMecNodes { get; init; }

    // Null lets every site validate.
    [Setting("Sites of each shard that vote and keep its ledger; the others get the certified model from them",
        "[P] consortium chains have a few validators", 1, 1000)]
    public int? Validators { get; init; }

    [Setting("How shards and tasks relate", "Feng 2022, task sharding", When = "gmuc.shards!=1")]
    public ShardStrategy Strategy { get; init; } = ShardStrategy.Isolation;

    [Setting(
        "Episodes between two exchanges of cooperating shards", "[P]", 1, 10_000, When = "gmuc.strategy=cooperation")]
    public int ExchangeInterval { get; init; } = 5;

    [Setting(
        "How chains are formed when tasks share MEC nodes (load.tasks); area also confines FLchain to isolated shards",
        "[P]", When = "load.tasks!=0 or gmuc.shards!=1 and load.tasks!=0 or gmuc.strategy=isolation")]
    public ChainMembers Chains { get; init; } = ChainMembers.Task;

    [Setting("Minimum members per chain when each task has its own", "[P] 4 tolerate one Byzantine node", 1, 1000,
        When = "load.tasks!=0 and gmuc.chains=task")]
    public int Members { get; init; } = 4;

    [Setting("Size up to which a shared chain packs several tasks into one block; a larger entry goes alone",
        "Hyperledger Fabric, PreferredMaxBytes", "1 kB", "1 GB", When = "load.tasks!=0")]
    public long BlockLimitBits { get; init; } = 16_000_000;

    [Setting("Blocks that a chain of MEC nodes decides concurrently; auto uses what its protocol is built for",
        "Castro & Liskov 1999, Sec. 4.2: watermarks; Hyperledger Fabric, MaxInflightBlocks", 1, 1000, Unset = "auto",
        When = "consensus.block-period=0")]
    public int? Window { get; init; }

    [Setting("How long a block that has room waits for more tasks or transactions",
        "Hyperledger Fabric, BatchTimeout", "0 s", "1 h", When = "load.tasks!=0")]
    public SimDuration BatchTime { get; init; }

    // A block is full at this number of requests. A request is a task's entry or one background transaction, which
    // comes from a user outside the learning tasks.
    [Setting("Number of tasks and single transactions at which a block is full; 0 for no limit",
        "Hyperledger Fabric, MaxMessageCount", 0, 1_000_000, When = "load.tasks!=0")]
    public int BatchCount { get; init; }

    /// <summary>The limit that <see cref="BatchCount"/> sets; the largest integer if it sets none.</summary>
    internal int MaxRequestsPerBlock => BatchCount == 0 ? int.MaxValue : BatchCount;

    // A task that spans several shards sends each shard's model to its cells in the other shards. If true, its MEC
    // nodes in the shard divide those copies among them; if false, the first one sends them all.
    [Setting(
        "Whether a task's MEC nodes in a shard share the sending of its model to other shards; else the first "
            + "sends every copy",
        "[P] all hold the certified model",
        When = "load.tasks!=0 or gmuc.strategy=cooperation and gmuc.chains=area or gmuc.strategy=cooperation")]
    public bool SharedSending { get; init; }

    [Setting(
        "How a block of two-layer, FLchain or blockfl-pow records updates that its members already hold", "[P]",
        When = "consensus.early-broadcast=true or load.tasks!=0 "
            + "and consensus.early-broadcast=true or scheme=two-layer|two-layer-capped")]
    public BlockContent BlockContent { get; init; } = BlockContent.Digests;

    /// <summary>Returns the number of validators in a shard of some sites.</summary>
    internal int CountValidators(int sites) => Math.Min(sites, Validators ?? sites);
}
