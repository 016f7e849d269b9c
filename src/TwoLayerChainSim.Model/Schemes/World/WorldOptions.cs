using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Compression;
using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Backbone;
using TwoLayerChainSim.Model.World.Geometry;
using TwoLayerChainSim.Model.World.Traces;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The settings of the simulated world. All compared schemes run in the same world, so differences in their results
/// come from the schemes.
/// </summary>
public sealed record WorldOptions
{
    /// <summary>The unit t: the time one node needs to store a block (Feng et al. 2022).</summary>
    public SimDuration TimeUnit { get; init; } = DelayDistribution.UsualUnit;

    [Section("network")]
    [Setting("MEC nodes, each with its base station", "[P] the fewest that tolerate a Byzantine one", 1, 1000)]
    public int MecNodes { get; init; } = 4;

    [Section("network")]
    [Setting("Devices per MEC node", "Feng 2022, Simulation results (Fig. 5a)", 1, 10_000,
        When = "network.device-file=none")]
    public int DevicesPerMec { get; init; } = 10;

    [Section("network")]
    [Setting(
        "CSV list of devices with latitude, longitude and optional speeds and rates; each joins its nearest "
            + "site of backbone.file",
        "[P]", Form = TextForm.File)]
    public string? DeviceFile { get; init; }

    /// <summary>
    /// The content of <see cref="DeviceFile"/>; null without one. With a list, cells differ in size, and
    /// <see cref="DevicesPerMec"/> is only their mean size, rounded up.
    /// </summary>
    internal DeviceList? DeviceList { get; init; }

    /// <summary>The content of <see cref="DeviceOptions.TraceFile"/>; null without one.</summary>
    internal DeviceTraces? DeviceTraces { get; init; }

    /// <summary>The things whose names the ids of <see cref="DeviceTraces"/> are.</summary>
    internal TraceOwners TraceOwners { get; init; }

    /// <summary>The ids of the movement trace; null if it has none, or no other file has names.</summary>
    internal NodeNames? MovingNodes { get; init; }

    /// <summary>The things whose names the <see cref="MovingNodes"/> have.</summary>
    internal TraceOwners MovementOwners { get; init; }

    /// <summary>True if each id of <see cref="DeviceList"/> names a device of the training table.</summary>
    internal bool ListsDevicesOfTable { get; init; }

    /// <summary>The traces whose rates replace the radio model, from either file; null for none.</summary>
    internal DeviceTraces? MeasuredRates { get; init; }

    /// <summary>Traces that stand in the list of devices belong to its devices, whatever their names.</summary>
    internal TraceOwners GetOwnersOf(DeviceTraces? traces) =>
        traces?.ByLine is null ? TraceOwners : TraceOwners.ListedDevices;

    /// <summary>A cell counts once for each task that has devices in it.</summary>
    internal int CellsOfAllTasks => Tasks * CellsPerTask;

    /// <summary>Number of devices of all tasks together.</summary>
    internal int DeviceCount =>
        DeviceList?.Devices.Length ?? TableDevices?.Sum() ?? ((CellsOfAllTasks * DevicesPerMec) - MissingDevices);

    /// <summary>The key <c>total-devices</c>; 0 if the scenario has only <see cref="DevicesPerMec"/>.</summary>
    internal int TotalDevices { get; init; }

    /// <summary>How many of the <see cref="CellsOfAllTasks"/> have one device fewer, to give the total.</summary>
    internal int MissingDevices => HasTotal ? (int)(((long)CellsOfAllTasks * DevicesPerMec) - TotalDevices) : 0;

    /// <summary>True if <see cref="DevicesPerMec"/> alone would give another number than the total.</summary>
    internal bool NeedsTotal => MissingDevices > 0 || (OverrulesTable && TableDevicesOfEqualShare is not null);

    /// <summary>Counts the devices in the first of the <see cref="CellsOfAllTasks"/>.</summary>
    /// <remarks>The devices that a total lacks are missing at even intervals, so areas also differ by one.</remarks>
    internal int CountDevicesOfFirst(long cells) =>
        (int)((cells * DevicesPerMec) - (cells * MissingDevices / Math.Max(1, CellsOfAllTasks)));

    /// <summary>The devices of each site in a table's order, if they are exactly those it names; else null.</summary>
    internal int[]? TableDevices => OverrulesTable ? null : TableDevicesOfEqualShare;

    /// <summary>The devices of each site in a table's order, for any total; null if they are divided evenly.</summary>
    /// <remarks>Equal sites would relieve the fullest one, so that more devices could be faster than fewer.</remarks>
    internal int[]? DevicesOfTableSites =>
        TableDevices ?? (HasUnequalSitesOfTable ? Learning.Table!.ScaleSites(DeviceCount, least: TasksPerSite) : null);

    /// <summary>Like <see cref="DevicesPerMec"/>, but at the fullest site of a table.</summary>
    internal int MostDevicesPerMec =>
        (DevicesOfTableSites?.Max() + TasksPerSite - 1) / TasksPerSite ?? DevicesPerMec;

    /// <summary>The ratio of a table's fullest site to its mean site, which other totals keep; else 1.</summary>
    internal double Crowding => HasUnequalSitesOfTable
        ? (double)Learning.Table!.Sites.Max(site => site.DeviceCount) * MecNodes / Learning.Table.DeviceCount
        : 1;

    /// <summary>True if the sites are those that a table names, whatever their devices and tasks.</summary>
    internal bool HasSitesOfTable => Learning.Table?.Sites.Length == MecNodes;

    /// <summary>True if each site can train on the rows that a table gives it, and no device repeats.</summary>
    internal bool HasRowsOfSites => HasSitesOfTable && HasOneTaskPerSite
        && (Learning.Table!.DeviceCount == 0 || DeviceList is not null || TableDevices is not null);

    /// <summary>True if each site has devices of exactly one task.</summary>
    internal bool HasOneTaskPerSite => Load.Tasks <= 1 && CellsOfAllTasks == MecNodes;

    /// <summary>A total counts only as long as <see cref="DevicesPerMec"/> is its share, rounded up.</summary>
    private bool HasTotal => TotalDevices > (long)CellsOfAllTasks * (DevicesPerMec - 1)
        && TotalDevices <= (long)CellsOfAllTasks * DevicesPerMec;

    private int TasksPerSite => Math.Max(1, CellsOfAllTasks / MecNodes);

    private bool HasUnequalSitesOfTable => DeviceList is null && HasSitesOfTable
        && (HasOneTaskPerSite || CellsPerTask == MecNodes)
        && Learning.Table!.Sites.Any(site => site.DeviceCount != Learning.Table.Sites[0].DeviceCount);

    private bool OverrulesTable => HasTotal && TotalDevices != Learning.Table?.DeviceCount;

    /// <summary>Without a total, a table's share of devices per site stands for its devices.</summary>
    private int[]? TableDevicesOfEqualShare =>
        DeviceList is null && HasOneTaskPerSite ? Learning.Table?.CountDevicesBySite(MecNodes, DevicesPerMec) : null;

    /// <summary>Mean number of identities per device; above 1 if malicious devices hold sybil identities.</summary>
    internal double IdentitiesPerDevice => 1 + (Attacks.MaliciousFraction * (Attacks.SybilIdentities - 1));

    [Section("network")]
    [Setting(
        "Whether the work that the papers leave out takes time: signing, checking and aggregating updates, receiving "
            + "at a port, and sharing the D2D band",
        "[P] the papers count none of it", Name = "overheads")]
    public bool CountsOverheads { get; init; }

    [Section("network")]
    [Setting(
        "Rate of each device's own full-duplex cable to its MEC node, which replaces radio and D2D; 0 bit/s is radio",
        "[P] the papers' devices are phones", "0 bit/s", "10000 Gbit/s")]
    public double WiredRateBitsPerSecond { get; internal init; }

    [Section("network")]
    [Setting(
        "Whether a central server, the contract's store and BlockFL's miners stop while their site is down; false "
            + "stands for a standby that takes over at once",
        "[P] they run on the site's MEC node", When = "faults!=none or plan.outages!=0 or backbone.file!=none")]
    public bool ServersFail { get; init; } = true;

    /// <summary>Whether the first task's server is at a malicious MEC node; null without any, or if drawn.</summary>
    internal bool? IsServerCompromised =>
        Attacks.MaliciousMecNodes == 0 || Attacks.Placement == AttackerPlacement.Random
            ? null
            : Attacks.Placement != AttackerPlacement.SpareServer || Attacks.MaliciousMecNodes == MecNodes;

    /// <summary>True if devices have cables instead of radio links.</summary>
    internal bool IsWired => WiredRateBitsPerSecond > 0;

    /// <summary>The placement of cells and devices.</summary>
    [Section("network", When = RadioOptions.WhenRadio)]
    public PlacementOptions Placement { get; init; } = new();

    /// <summary>The global chain (GMUC) and its shards. By default each shard has its own learning task.</summary>
    public ShardOptions Gmuc { get; init; } = new();

    /// <summary>
    /// The concurrent tasks that share MEC nodes. <c>Load.Tasks</c> is 0 if each shard has its own task instead.
    /// </summary>
    [Section("load")]
    public LoadOptions Load { get; init; } = new();

    /// <summary>Number of shards. It is also the number of tasks, unless tasks share MEC nodes.</summary>
    public int Shards => Gmuc.Shards;

    /// <summary>Number of MEC nodes per shard.</summary>
    public int ShardSize => Gmuc.ShardMecNodes ?? (MecNodes / Shards);

    /// <summary>Number of learning tasks.</summary>
    public int Tasks => Load.Tasks > 0 ? Load.Tasks : Shards;

    /// <summary>Number of cells per task.</summary>
    public int CellsPerTask => Load.Tasks > 0 ? Load.TaskCells : ShardSize;

    /// <summary>True if all MEC nodes form each chain whatever the shards, as FLchain's channels usually do.</summary>
    internal bool HasUndividedChain { get; init; }

    /// <summary>
    /// True if a run stands for any moment of a long operation. It then starts with a random leader, and at a random
    /// time of the devices' own traces.
    /// </summary>
    internal bool HasRandomStart { get; init; }

    /// <summary>True if background transactions arrive one by one and go into the blocks of shared chains.</summary>
    internal bool HasSingleTransactions => Load.Tasks > 0 && Transactions.GetRatePerChain(Shards) > 0
        && Transactions.Arrivals != TransactionArrivals.Batches;

    /// <summary>The most background transactions that fit into <c>gmuc.block-limit</c>.</summary>
    internal long TransactionsInBlockLimit =>
        Math.Max(1, (Gmuc.BlockLimitBits - Chain.BlockHeaderBits) / Transactions.SizeBits);

    /// <summary>The most background transactions in a block, by its size and by its count.</summary>
    internal long MaxTransactionsPerBlock => Math.Min(Gmuc.MaxRequestsPerBlock, TransactionsInBlockLimit);

    /// <summary>The blocks that a chain of MEC nodes decides concurrently; null to leave it to the protocol.</summary>
    internal int? BlockWindow => Chain.HasBlockPeriod ? 1 : Gmuc.Window;

    /// <summary>The time in which a block that has room gathers transactions.</summary>
    internal SimDuration GatheringTime => SimDuration.Max(Gmuc.BatchTime, Chain.BlockPeriod);

    /// <summary>Minimum number of validators of a chain in the global layer.</summary>
    internal int ValidatorsPerChain => Gmuc.CountValidators(ChainSize);

    /// <summary>Minimum number of sites of a chain in the global layer.</summary>
    public int ChainSize
    {
        get
        {
            if (Load.Tasks == 0)
            {
                return ShardSize;
            }

            return Gmuc.Chains == ChainMembers.Area
                ? MecNodes / Shards
                : Math.Min(MecNodes, Math.Max(Gmuc.Members, Load.TaskCells));
        }
    }

    [Section("backbone")]
    [Setting("Network between the MEC nodes (GraphML, GML, JSON, CSV of links), whose distances and speeds override "
        + "backbone.delay-mean, backbone.delay-deviation and backbone.rate; a CSV list of sites, or none, is a full "
        + "mesh",
        "Internet Topology Zoo dialect of GraphML", Form = TextForm.File, Name = "file")]
    public string? BackboneFile { get; init; }

    /// <summary>The backbone nodes at which the MEC nodes are located.</summary>
    [Section("backbone")]
    public MecSites Sites { get; init; } = new();

    /// <summary>The options for reading <see cref="BackboneFile"/>.</summary>
    [Section("backbone")]
    public BackboneImportOptions Import { get; init; } = new();

    /// <summary>The network between MEC nodes, when <see cref="BackboneGraph"/> is not given.</summary>
    [Section("backbone")]
    public BackboneOptions Backbone { get; init; } = new();

    /// <summary>
    /// True if the backbone comes from a file or from named regions, instead of being a uniform full mesh.
    /// </summary>
    public bool HasNetwork => BackboneFile is not null || Backbone.HasPlaces;

    /// <summary>A given network between MEC nodes; null for the full mesh of <see cref="Backbone"/>.</summary>
    public BackboneGraph? BackboneGraph { get; init; }

    /// <summary>True if cells lie at the geographic positions of their backbone nodes instead of on a grid.</summary>
    public bool HasCellsAtSites => HasMap && (Movement.Model != MovementModel.Trace || Trace is { IsOnMap: true });

    /// <summary>True if the sites have positions that the cells are meant to take.</summary>
    internal bool HasMap => Sites.CellsAtSites && BackboneGraph is { } graph && SiteLayout.HasPositions(graph);

    /// <summary>Computing power and energy of the devices.</summary>
    [Section("devices")]
    public DeviceOptions Devices { get; init; } = new();

    /// <summary>The cellular radio.</summary>
    [Section("radio")]
    public RadioOptions Radio { get; init; } = new();

    /// <summary>The device-to-device radio.</summary>
    [Section("d2d")]
    public D2dOptions D2d { get; init; } = new();

    /// <summary>The movement of the devices.</summary>
    [Section("movement")]
    public MovementOptions Movement { get; init; } = new();

    /// <summary>The recorded positions for the movement model <c>trace</c>; null for other models.</summary>
    public MovementTrace? Trace { get; init; }

    /// <summary>The data, the model and its training.</summary>
    [Section("learning")]
    public LearningOptions Learning { get; init; } = new();

    /// <summary>The sampling of devices, and the rule for when an episode stops waiting for their updates.</summary>
    [Section("collection")]
    public CollectionOptions Collection { get; init; } = new();

    /// <summary>The differential-privacy noise on updates.</summary>
    [Section("privacy")]
    public PrivacyOptions Privacy { get; init; } = new();

    /// <summary>The compression of updates.</summary>
    [Section("compression")]
    public CompressionOptions Compression { get; init; } = new();

    /// <summary>The malicious devices and malfunctioning MEC nodes.</summary>
    [Section("attacks")]
    public AttackOptions Attacks { get; init; } = new();

    /// <summary>The validation and aggregation of updates.</summary>
    [Section("aggregation")]
    public AggregationOptions Aggregation { get; init; } = new();

    /// <summary>Blocks and consensus.</summary>
    [Section("consensus")]
    public ChainOptions Chain { get; init; } = new();

    /// <summary>The background transactions on the chains.</summary>
    [Section("transactions")]
    public TransactionOptions Transactions { get; init; } = new();

    /// <summary>The scheduled faults, such as crashes and partitions. Default none.</summary>
    public FaultPlan Faults { get; init; } = FaultPlan.None;

    /// <summary>Processor speed of a MEC node in Hz; a copy of the key <c>two-layer.mec-cpu</c>.</summary>
    internal double MecCpuHz { get; init; } = 10e9;

    /// <summary>True if a block names by digest the updates that were broadcast ahead of it.</summary>
    internal bool ProposesDigests => Chain.EarlyBroadcast && Gmuc.BlockContent == BlockContent.Digests;

    /// <summary>The settings of the update check. The means of groups have no history.</summary>
    internal QualityOptions QualityInEffect =>
        Privacy.Group > 0 ? Aggregation.Quality with { ReferenceMemory = 0 } : Aggregation.Quality;

    /// <summary>True if the rule of the user's program computes the global model.</summary>
    internal bool HasOwnGlobalRule => Learning.ProgramFacts is { Aggregates: true }
        && Aggregation.ProgramRule is not (ProgramRulePlace.AtSites or ProgramRulePlace.None);

    /// <summary>True if that rule combines the updates of each site, in the designs that have this step.</summary>
    internal bool HasOwnSiteRule => Learning.ProgramFacts is { Aggregates: true, AggregatesAtSites: true }
        && Aggregation is { ProgramRule: ProgramRulePlace.AtSites or ProgramRulePlace.Both }
            or { ProgramRule: ProgramRulePlace.Auto, HasTwoMedians: true };

    internal bool HasOwnAggregation => HasOwnGlobalRule || HasOwnSiteRule;

    /// <summary>Returns how many of a cell's updates cannot move its result beyond the others.</summary>
    /// <remarks>No rule tolerates more than the median, so that stands for the user's rule.</remarks>
    internal int CountToleratedInCell(int updates)
    {
        var minority = (updates - 1) / 2;
        return Aggregation.CellRule switch
        {
            _ when HasOwnSiteRule => minority,
            CellRule.Median => minority,
            CellRule.TrimmedMean => Math.Min(minority, Aggregation.Assumed(updates)),
            _ => 0,
        };
    }

    /// <summary>Returns the transmitted size of one update in bits, including its signature.</summary>
    public long UpdateBits(int parameterCount) => Compression.SizeBits(parameterCount) + Chain.SignatureSizeBits;

    /// <summary>Returns the size in bits of a block that contains a number of full updates.</summary>
    public long BlockBits(int updates, int parameterCount) =>
        Chain.BlockHeaderBits + (updates * UpdateBits(parameterCount));

    internal bool MayHaveFaultySites => !Faults.Faults.IsEmpty || Attacks.MaliciousMecNodes > 0;

    /// <summary>True if a lasting fault hits the messages of chains of sites at random.</summary>
    internal bool HasRandomLinkFaults => Faults.Faults.Any(fault =>
        fault is { IsNothing: false, Ends: false, Probability: < 1 } && fault.Layers.HasFlag(ChainLayers.Global));

    /// <summary>True if leaders stay or rotate as in the real protocol. A load always needs that.</summary>
    internal bool HasRealLeaders => Chain.Leader == LeaderOrder.Auto || Transactions.Total > 0;

    /// <summary>True if a chain has already replaced a lasting leader that goes down for good.</summary>
    internal bool StartsAfterElection { get; init; }

    /// <summary>True if it has also replaced one that is down only for a while, if any member is never down.</summary>
    internal bool AvoidsEveryElection { get; init; }

    /// <summary>Returns the rule that a chain of sites follows with a protocol: turns, first or elected.</summary>
    internal LeaderOrder GetLeaderOrder(string protocol)
    {
        if (Chain.Leader != LeaderOrder.Auto)
        {
            return Chain.Leader;
        }

        return ConsensusCatalog.FindCommittee(protocol).KeepsLeader ? LeaderOrder.Elected : LeaderOrder.Turns;
    }

    /// <summary>Returns whether the turn passes on from the member that has really proposed the last block.</summary>
    internal bool FollowsProposer(string protocol) => HasRealLeaders && GetLeaderOrder(protocol) == LeaderOrder.Turns
        && ConsensusCatalog.FindCommittee(protocol).FollowsProposer;
}
