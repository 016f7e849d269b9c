using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Compression;
using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The simulated world in which every compared scheme runs, so that a difference between curves is a difference between schemes.
/// </summary>
public sealed record WorldOptions
{
    /// <summary>The unit t: the time one node needs to store a block (Feng et al. 2022).</summary>
    public SimDuration TimeUnit { get; init; } = DelayDistribution.UsualUnit;

    [Section("network")]
    [Setting("MEC nodes, each with its base station", "Feng 2022, Simulation results (Fig. 5a)", 1, 1000)]
    public int MecNodes { get; init; } = 3;

    [Section("network")]
    [Setting("Devices per MEC node", "Feng 2022, Simulation results (Fig. 5a)", 1, 10_000)]
    public int DevicesPerMec { get; init; } = 10;

    /// <summary>Where devices are.</summary>
    [Section("network")]
    public PlacementOptions Placement { get; init; } = new();

    /// <summary>The shards, which are also the learning tasks.</summary>
    public ShardOptions Gmuc { get; init; } = new();

    /// <summary>Tasks that share MEC nodes.</summary>
    [Section("load")]
    public LoadOptions Load { get; init; } = new();

    /// <summary>Number of shards; of tasks too, unless these share MEC nodes.</summary>
    public int Shards => Gmuc.Shards;

    /// <summary>MEC nodes of a shard.</summary>
    public int ShardSize => Gmuc.ShardMecNodes ?? (MecNodes / Shards);

    /// <summary>Number of learning tasks.</summary>
    public int Tasks => Load.Tasks > 0 ? Load.Tasks : Shards;

    /// <summary>Cells of a task.</summary>
    public int CellsPerTask => Load.Tasks > 0 ? Load.TaskCells : ShardSize;

    /// <summary>Members of a chain of the global layer, at least.</summary>
    public int ChainSize => Load.Tasks == 0 ? ShardSize
        : Gmuc.Chains == ChainMembers.Area ? MecNodes / Shards
        : Math.Min(MecNodes, Math.Max(Gmuc.Members, Load.TaskCells));

    [Section("backbone")]
    [Setting("GraphML network between the MEC nodes; its distances and link speeds override backbone.delay-mean, "
        + "backbone.delay-deviation and backbone.rate; none is a full mesh",
        "Internet Topology Zoo dialect of GraphML", Form = TextForm.File, Name = "file")]
    public string? BackboneFile { get; init; }

    /// <summary>Which nodes of the network carry the MEC nodes.</summary>
    [Section("backbone")]
    public MecSites Sites { get; init; } = new();

    /// <summary>How the file is read.</summary>
    [Section("backbone")]
    public BackboneImportOptions Import { get; init; } = new();

    /// <summary>The network between MEC nodes, when <see cref="BackboneGraph"/> is not given.</summary>
    [Section("backbone")]
    public BackboneOptions Backbone { get; init; } = new();

    /// <summary>Whether the MEC nodes are in a network of their own and not in a full mesh of equal links.</summary>
    public bool HasNetwork => BackboneFile is not null || Backbone.HasPlaces;

    /// <summary>A given network between MEC nodes; null for the full mesh of <see cref="Backbone"/>.</summary>
    public BackboneGraph? BackboneGraph { get; init; }

    /// <summary>Whether cells lie where the network has their sites, and not on a grid.</summary>
    public bool HasCellsAtSites =>
        Sites.CellsAtSites && Movement.Model != MovementModel.Trace && BackboneGraph is { } graph && SiteLayout.HasPositions(graph);

    /// <summary>Computing power and energy of the devices.</summary>
    [Section("devices")]
    public DeviceOptions Devices { get; init; } = new();

    /// <summary>The cellular radio.</summary>
    [Section("radio")]
    public RadioOptions Radio { get; init; } = new();

    /// <summary>The device-to-device radio.</summary>
    [Section("d2d")]
    public D2dOptions D2d { get; init; } = new();

    /// <summary>How devices move.</summary>
    [Section("movement")]
    public MovementOptions Movement { get; init; } = new();

    /// <summary>What the movement model <c>trace</c> follows; null for other models.</summary>
    public MovementTrace? Trace { get; init; }

    /// <summary>What is learned, and how.</summary>
    [Section("learning")]
    public LearningOptions Learning { get; init; } = new();

    /// <summary>What devices hide of their data.</summary>
    [Section("privacy")]
    public PrivacyOptions Privacy { get; init; } = new();

    /// <summary>How much smaller than the model updates are.</summary>
    [Section("compression")]
    public CompressionOptions Compression { get; init; } = new();

    /// <summary>Who misbehaves.</summary>
    [Section("attacks")]
    public AttackOptions Attacks { get; init; } = new();

    /// <summary>How updates become one.</summary>
    [Section("aggregation")]
    public AggregationOptions Aggregation { get; init; } = new();

    /// <summary>Blocks and consensus.</summary>
    [Section("consensus")]
    public ChainOptions Chain { get; init; } = new();

    /// <summary>What else the chains order.</summary>
    [Section("transactions")]
    public TransactionOptions Transactions { get; init; } = new();

    /// <summary>What else goes wrong, and when. Default nothing.</summary>
    public FaultPlan Faults { get; init; } = FaultPlan.None;

    /// <summary>Size of one update on the air, with its signature, in bit.</summary>
    public long UpdateBits(int parameterCount) => Compression.SizeBits(parameterCount) + Chain.SignatureSizeBits;

    /// <summary>Size of a block that carries updates, in bit.</summary>
    public long BlockBits(int updates, int parameterCount) => Chain.BlockHeaderBits + (updates * UpdateBits(parameterCount));
}
