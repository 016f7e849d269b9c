using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.Schemes.World.Devices;
using TwoLayerChainSim.Model.Schemes.World.Outages;
using TwoLayerChainSim.Model.Schemes.World.Shards;
using TwoLayerChainSim.Model.Schemes.World.Transactions;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Radio;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The world of one replication: positions, radio, backbone, processor speeds, malicious devices and malfunctioning MEC
/// nodes. No random stream depends on the scheme, so compared schemes run in the same world.
/// </summary>
/// <remarks>
/// A cell, its base station and its MEC node share one number. Ledgers use node numbers that cover both MEC nodes and
/// devices; see <see cref="NodeOfMec"/> and <see cref="NodeOfDevice"/>. A device's <c>StableId</c> keys its random
/// streams, and stays the same when other cells get more devices.
/// </remarks>
public sealed class SimulatedWorld
{
    private readonly AttackOptions _attacks;
    private readonly double _reachMetres;
    private readonly bool _hasUnknownNeighbours;
    private readonly double[] _frequencyHz;
    private readonly ImmutableArray<int> _taskByDevice;
    private readonly Dictionary<(int Task, ImmutableArray<int> Cells), ImmutableArray<int>> _devicesByTask = [];

    /// <summary>Draws the world of a replication.</summary>
    /// <param name="threads">The number of cells to simulate in parallel, at least 1; does not change results.</param>
    /// <param name="topology">The layout of another world of the same replication to reuse; null to draw it.</param>
    public SimulatedWorld(
        WorldOptions options, Simulator simulator, RandomStreams streams, int threads = 1, Topology? topology = null)
    {
        Options = options;
        Simulator = simulator;
        Streams = streams;
        Threads = threads;

        // Layout.
        var tasksByCell = FederatedTask.TasksOfCells(options);
        topology ??= WorldLayout.CreateTopology(options, streams);
        ServerSite = FaultTargets.FindServer(options.Sites, topology);
        _attacks = options.Attacks with
        {
            SiteOrder = ShardLayout.OrderSites(options, ServerSite),
            Validators = ShardLayout.OrderFewValidators(options, ServerSite),
        };
        var isMalicious = _attacks.DrawMalicious(
            topology.PhysicalDeviceCount, id => topology.Devices[id].Cell, options.MecNodes,
            options.CountToleratedInCell, streams);
        Topology = SybilIdentities.Add(topology, isMalicious, options.Attacks);
        _reachMetres = options.HasCellsAtSites
            ? options.Sites.ReachRadii * options.Placement.CellRadiusMetres // ReachRadii is the reach in cell radii.
            : double.PositiveInfinity;
        _hasUnknownNeighbours = options is { BackboneFile: not null, Sites.CellsAtSites: true, HasMap: false }
            && !options.Movement.Moves;
        _taskByDevice = WorldLayout.AssignTasks(Topology, tasksByCell);
        var areas = WorldLayout.CreateMovementAreas(options, Topology, _taskByDevice, AreInReach);
        var paths = OwnTraces.ArrangePaths(options, Topology, streams);
        DevicePositions = new DevicePositions(
            simulator, Topology, WorldLayout.GetPlacement(options), options.Movement, areas, paths, streams);

        // Networks and the resources of nodes.
        Checkers = new EntryCheckers(simulator, options);

        // In one queue, a small model would wait for the whole of a large one, which no base station demands.
        var downlinkQueues = options.Load.Tasks > 1 ? _taskByDevice : [];
        Measured = MeasuredDevices.Create(options, Topology, streams);
        Cellular = new(simulator, Topology, options.Radio, streams, DevicePositions, downlinkQueues, Measured?.Rates)
        {
            Receptions = options.Devices.Power == PowerModel.Measured
                ? new ReceptionTimes(simulator, Topology.Devices.Length)
                : null,
        };
        Backbone = new BackboneNetwork(simulator, Topology.Backbone, streams, options.Backbone.Port)
        {
            Flows = options.Backbone.Flows,
            LimitsReceiving = options.CountsOverheads,
            WindowBits = options.Backbone.TcpWindowBits,
        };
        Processors = new MecProcessors(simulator, options.MecNodes);

        Shared = options.Load.Tasks > 0 ? new(simulator, options.MecNodes) { Voting = options.Chain } : null;
        TransactionMeter = options.HasSingleTransactions ? new TransactionMeter(simulator, options, Shared!) : null;
        var d2dLinks = new LinkBudget(Topology, options.Radio, streams, options.D2d.PathLoss, DevicePositions);
        D2d = new CellD2d(options, simulator, Topology, streams, Cellular, d2dLinks, tasksByCell);
        Keys = new KeyRing(streams.Key("signing-keys"));

        // Attackers, faults and processor speeds.
        IsMalicious = [.. Topology.Devices.Select(device => isMalicious[device.SybilOwner ?? device.Id])];
        MaliciousMecNodes = new MaliciousMecNodes(_attacks, options.MecNodes, streams);
        Faults = FaultTargets.CreateSchedule(options, Topology, MaliciousMecNodes, streams);
        Backbone.FindRoutes = Faults.Cuts is { } cuts ? () => cuts.FindRoutes(simulator.Now) : null;
        Outages = new SiteOutages(simulator, Topology, Backbone, Faults);
        _frequencyHz = ParallelLoop.Array(Topology.Devices.Length, device =>
            Measured?.FindCpuHz(device) ?? options.Devices.DrawFrequency(Topology.GetPhysicalDevice(device), streams));
    }

    /// <summary>The settings from which the world was drawn.</summary>
    public WorldOptions Options { get; }

    /// <summary>The clock and event calendar of this run.</summary>
    public Simulator Simulator { get; }

    /// <summary>Number of threads for simulating independent cells in parallel.</summary>
    internal int Threads { get; }

    /// <summary>
    /// True if the cells' uploads can be simulated independently: no device moves, no tasks share MEC nodes, and the
    /// causes of delays are not being traced.
    /// </summary>
    internal bool HasIndependentCells => Simulator.Causes is null && Shared is null && DevicePositions.AreFixed;

    /// <summary>The random streams of the replication.</summary>
    public RandomStreams Streams { get; }

    /// <summary>The cells, the devices with their home cells, and the backbone graph.</summary>
    public Topology Topology { get; }

    /// <inheritdoc cref="TableOwners.FindPlaces"/>
    internal int[] TablePlaces => field ??= TableOwners.FindPlaces(Options, Streams);

    /// <summary>The devices' positions over time.</summary>
    public DevicePositions DevicePositions { get; }

    /// <summary>The radio links between devices and base stations.</summary>
    public CellularNetwork Cellular { get; }

    internal CellD2d D2d { get; }

    /// <summary>The network between MEC nodes.</summary>
    public BackboneNetwork Backbone { get; }

    /// <summary>The MEC nodes' processors and stores if tasks share them; null if each committee has its own.</summary>
    public SharedNodes? Shared { get; }

    /// <summary>
    /// The long-run share of time that the busiest node spends on checking background transactions. Above 1 the node
    /// falls behind.
    /// </summary>
    public double LastingCheckerShare => Checkers.BackgroundUtilisation;

    /// <summary>The processors on which MEC nodes train, validate and aggregate.</summary>
    internal MecProcessors Processors { get; }

    /// <summary>The meter of the background transactions; null unless they arrive one by one.</summary>
    internal TransactionMeter? TransactionMeter { get; }

    /// <summary>The queues in which each node checks block entries and transactions.</summary>
    internal EntryCheckers Checkers { get; }

    /// <summary>True once all tasks have finished their episodes; background traffic then stops.</summary>
    public bool IsOver { get; internal set; }

    /// <summary>The signing keys of all nodes.</summary>
    public KeyRing Keys { get; }

    /// <summary>True for each malicious device.</summary>
    public ImmutableArray<bool> IsMalicious { get; }

    /// <summary>The MEC nodes that are malicious for the whole run.</summary>
    internal MaliciousMecNodes MaliciousMecNodes { get; }

    /// <summary>The scenario's scheduled faults, such as crashes, partitions and Byzantine validators.</summary>
    public FaultSchedule Faults { get; }

    internal SiteOutages Outages { get; }

    /// <summary>The site that <c>backbone.server-site</c> names, or else the first.</summary>
    internal int ServerSite { get; }

    /// <summary>The user's measurements of the devices; null for none.</summary>
    internal MeasuredDevices? Measured { get; }

    /// <summary>Takes a MEC node down until the result is disposed of.</summary>
    /// <remarks>
    /// The node misses the whole of each episode that starts during the outage, and then catches up. It completes an
    /// episode that has started already.
    /// </remarks>
    /// <param name="mec">The number of the MEC node, from 0.</param>
    public IDisposable TakeDown(int mec)
    {
        Require.That(
            mec >= 0 && mec < Options.MecNodes, $"there is no MEC node {mec}; allowed: 0 to {Options.MecNodes - 1}");
        return Faults.UnplannedOutages.Begin(mec, Simulator);
    }

    /// <summary>The chains whose members are MEC nodes.</summary>
    internal List<ISharedChain> MecChains { get; } = [];

    /// <summary>The log of all chains; null unless the run's ledger is written to files.</summary>
    internal LedgerLog? LedgerLog { get; set; }

    /// <summary>Runs one simulated process per item concurrently; completes when all have ended.</summary>
    public Task ForEach<T>(IEnumerable<T> items, Func<T, Task> process) =>
        Simulator.WhenAll([.. items.Select(item => Simulator.Spawn(() => process(item)))]);

    /// <summary>Returns all devices of a task, in order.</summary>
    public ImmutableArray<int> DevicesOf(FederatedTask task)
    {
        if (!_devicesByTask.TryGetValue((task.Index, task.Cells), out var devices))
        {
            devices =
                [.. task.Cells.SelectMany(cell => Topology.DevicesOf(cell)).Where(device => BelongsTo(device, task))];
            _devicesByTask.Add((task.Index, task.Cells), devices);
        }

        return devices;
    }

    /// <summary>
    /// Returns the cell to which a device is attached: its home cell, unless it moves or its MEC node is down. Returns
    /// <see cref="CellularNetwork.Nowhere"/> if it has no connection.
    /// </summary>
    public int CellOf(int device) => Cellular.CellOf(device);

    /// <summary>Returns the site of a task's server. It is the task's first, unless another is named.</summary>
    internal int FindServer(FederatedTask task) =>
        Options.Sites.ServerSite.Length > 0 && task.Cells.Contains(ServerSite) ? ServerSite : task.Cells[0];

    /// <summary>Returns the number of the task to which a device belongs.</summary>
    internal int GetTask(int device) => _taskByDevice[device];

    /// <summary>Returns the cell of an update's device or, for a cell's mean update, that cell.</summary>
    internal int CellOf(LocalUpdate update)
    {
        // A mean has (-1 - cell) as its device number. GetCellMeanId converts in both directions.
        var isCellMean = !update.MeanOf.IsDefault;
        return isCellMean ? LocalUpdate.GetCellMeanId(update.Device) : update.QueuedAt ?? CellOf(update.Device);
    }

    /// <summary>Returns the devices attached to a cell, in order.</summary>
    public ImmutableArray<int> DevicesIn(int cell) => Cellular.DevicesOf(cell);

    /// <summary>Returns a task's devices that are attached to a cell, in order.</summary>
    public ImmutableArray<int> DevicesIn(int cell, FederatedTask task) =>
        Shared is null ? DevicesIn(cell) : [.. DevicesIn(cell).Where(device => BelongsTo(device, task))];

    /// <summary>
    /// Attaches a task's devices to cells for an episode. A device that moves, or whose MEC node is down, takes the
    /// cell with the best radio path. A device that is offline or out of reach gets no cell.
    /// </summary>
    /// <returns>The MEC nodes of the task that are up, in order.</returns>
    public ImmutableArray<int> Attach(FederatedTask task, int episode) =>
        Attach(task, episode, task.Cells.RemoveAll(cell => Faults.IsDown(cell, episode, Simulator.Now)));

    /// <summary>Attaches the devices that are online in an episode to some of the task's cells.</summary>
    internal ImmutableArray<int> Attach(FederatedTask task, int episode, ImmutableArray<int> runningCells)
    {
        var isRunning = runningCells.ToHashSet();
        foreach (var device in DevicesOf(task))
        {
            Cellular.Attach(device, ChooseCell(device));
            Cellular.Roaming?.Allow(device, runningCells);
        }

        return runningCells;

        int ChooseCell(int device)
        {
            if (runningCells.IsEmpty || IsAbsent(device, episode, Simulator.Now))
            {
                return CellularNetwork.Nowhere;
            }

            var home = Topology.Devices[device].Cell;
            return DevicePositions.AreFixed && isRunning.Contains(home) ? home : BestCellInReach(device, runningCells);
        }
    }

    /// <summary>
    /// Returns the cell with the best radio path to a device, or <see cref="CellularNetwork.Nowhere"/> if none of the
    /// given cells is in reach.
    /// </summary>
    public int BestCellInReach(int device, IEnumerable<int> cells)
    {
        int[] reachable = [.. cells.Where(cell => CanServe(cell, device))];
        return reachable.Length > 0 ? Cellular.BestCell(device, reachable) : CellularNetwork.Nowhere;
    }

    /// <summary>Returns the devices' total uplink airtime so far, including uploads to other cells.</summary>
    public SimDuration UplinkAirtime(IReadOnlyList<int> devices)
    {
        var airtime = SimDuration.Zero;
        foreach (var device in devices)
        {
            airtime += Cellular.Airtime(device);
        }

        return airtime;
    }

    /// <summary>Returns the other cells within radio reach of a cell, nearest first.</summary>
    public IEnumerable<int> Neighbours(int cell) => Topology.Cells
        .Where(other => other.Id != cell && AreInReach(cell, other.Id))
        .OrderBy(other => other.BaseStation.DistanceMetres(Topology.Cells[cell].BaseStation))
        .ThenBy(other => other.Id)
        .Select(other => other.Id);

    /// <summary>Returns the backbone node at which a cell's MEC node is located.</summary>
    public int BackboneNode(int cell) => Topology.Cells[cell].BackboneNode;

    /// <summary>Assigns device-to-device (D2D) channels to some of a cell's devices for one episode.</summary>
    public D2dNetwork ScheduleD2d(int cell, ImmutableArray<int> devices, int episode) =>
        D2d.CreateNetwork(cell, D2d.AssignChannels(cell, devices, episode), episode);

    /// <summary>Returns the ledger's node number of a MEC node.</summary>
    public static int NodeOfMec(int cell) => cell;

    /// <summary>Returns the ledger's node number of a device. Devices follow the MEC nodes.</summary>
    public int NodeOfDevice(int device) => Options.MecNodes + device;

    /// <summary>Returns the token account of a node.</summary>
    /// <param name="node">A number from <see cref="NodeOfMec"/> or <see cref="NodeOfDevice"/>.</param>
    public Account AccountOf(int node) => node < Options.MecNodes
        ? new Account(AccountOwner.EdgeServer, node)
        : new Account(AccountOwner.Device, node - Options.MecNodes);

    /// <summary>Converts a multiple of the scenario's time unit t to a duration.</summary>
    /// <param name="multiple">At least 0.</param>
    public SimDuration Units(double multiple) => Options.TimeUnit.Scale(multiple);

    /// <summary>Returns a device's processor frequency in Hz.</summary>
    public double FrequencyHz(int device) => _frequencyHz[device];

    /// <summary>
    /// Returns the share of a physical device's mining power that one identity has. A malicious device divides its
    /// power equally among its sybil identities.
    /// </summary>
    internal double GetMiningShare(int device) => IsMalicious[device] ? 1.0 / Options.Attacks.SybilIdentities : 1;

    /// <summary>Returns, for each MEC node, whether it malfunctions in an episode.</summary>
    public bool[] Malfunctioning(int episode) => _attacks.DrawMalfunctioning(Options.MecNodes, episode, Streams);

    /// <summary>Returns each MEC node's forwarding behaviour in an episode: honest or malfunctioning.</summary>
    /// <param name="previous">The previous episode's updates, by device.</param>
    public IForwarding[] Forwarding(int episode, IReadOnlyDictionary<int, LocalUpdate> previous)
    {
        var attacks = Options.Attacks;
        IForwarding CreateBehaviour(bool malfunctions, int mec) => malfunctions
            ? new MalfunctioningForwarding(
                attacks.Malfunction, attacks.MalfunctionStrength, previous, Streams, mec, episode)
            : HonestForwarding.Instance;

        return [.. Malfunctioning(episode).Select(CreateBehaviour)];
    }

    /// <summary>Waits until the MEC nodes have stored a block. On shared nodes it queues behind other blocks.</summary>
    internal DelayAwaitable Store(ImmutableArray<int> mecNodes)
    {
        var time = Units(Options.Chain.StoreUnits);
        return Shared is null || mecNodes.IsEmpty
            ? Simulator.Delay(time, EpisodeCauses.Stored)
            : Simulator.Until(mecNodes.Max(node => Shared.Stores[node].Enter(time)));
    }

    /// <summary>
    /// Checks whether a device can reach a base station. Reach is limited only if cells lie at the sites of a real
    /// backbone; on the default grid it is unlimited. A cable reaches only the device's own MEC node.
    /// </summary>
    internal bool Reaches(int device, int cell) => Options.IsWired
        ? cell == Topology.Devices[device].Cell
        : double.IsInfinity(_reachMetres) || DevicePositions.ToStation(device, cell) <= _reachMetres;

    /// <summary>Checks whether a device can attach to a cell in place of its own.</summary>
    /// <remarks>If a network file has no positions, sites that are neighbours on the grid may be far apart.</remarks>
    internal bool CanServe(int cell, int device) => Reaches(device, cell)
        && (!_hasUnknownNeighbours || BackboneNode(cell) == BackboneNode(Topology.Devices[device].Cell))
        && !IsHeldByPartition(device, cell);

    internal bool CanAnyServe(IEnumerable<int> cells, int device) => cells.Any(cell => CanServe(cell, device));

    /// <summary>The base station of a site that a partition has cut off still runs, so its devices stay.</summary>
    private bool IsHeldByPartition(int device, int otherCell)
    {
        if (Faults.Cuts is not { Partitions.Faults.IsEmpty: false } cuts)
        {
            return false;
        }

        var cells = Enumerable.Range(0, Options.MecNodes);
        var ownCell = DevicePositions.AreFixed ? Topology.Devices[device].Cell : Cellular.BestCell(device, cells);
        return ownCell != otherCell && cuts.IsPartitioned(ownCell, episode: 0, Simulator.Now);
    }

    private bool AreInReach(int cell, int other) => !Options.IsWired
        && Topology.Cells[cell].BaseStation.DistanceMetres(Topology.Cells[other].BaseStation) <= _reachMetres;

    /// <summary>Checks whether a device in a task's cells belongs to it. Only shared cells have other tasks.</summary>
    private bool BelongsTo(int device, FederatedTask task) => Shared is null || _taskByDevice[device] == task.Index;

    internal bool IsAbsent(int device, int episode, SimTime time) => Measured?.IsAbsent(device, episode, time) == true
        || Options.Movement.DrawAbsence(Topology.GetPhysicalDevice(device), episode, Streams)
        || Faults.IsDeviceCutOff(device, episode, time);
}
