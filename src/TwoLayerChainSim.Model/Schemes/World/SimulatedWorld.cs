using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The world of one replication: positions, radio, backbone, device frequencies, who is malicious, which MEC nodes
/// malfunction. All of it is drawn from streams that do not name the scheme, so compared schemes live in the same world.
/// </summary>
public sealed class SimulatedWorld
{
    private readonly LinkBudget _budget;
    private readonly double _reachMetres;
    private readonly double[] _frequencyHz;
    private readonly ImmutableArray<int> _taskOf;
    private readonly Dictionary<(int Task, ImmutableArray<int> Cells), ImmutableArray<int>> _devicesOfTasks = [];

    /// <summary>The world of a replication.</summary>
    /// <param name="threads">Cells that are simulated at the same time, at least 1; does not change results.</param>
    /// <param name="topology">Who is where, from another world of the same replication; null to find out.</param>
    public SimulatedWorld(
        WorldOptions options, Simulator simulator, RandomStreams streams, int threads = 1, Topology? topology = null)
    {
        (Options, Simulator, Streams, Threads) = (options, simulator, streams, threads);
        var tasks = FederatedTask.TasksOfCells(options);
        Topology = topology ?? Place(options, [.. tasks.Select(here => here.Length * options.DevicesPerMec)], streams);
        _reachMetres = options.HasCellsAtSites ? options.Sites.ReachRadii * options.Placement.CellRadiusMetres : double.PositiveInfinity;
        Checkers = new(simulator, options);
        _taskOf = [.. Topology.Devices.Select(device => tasks[device.Cell][device.IndexInCell / options.DevicesPerMec])];
        DevicePositions = new(simulator, Topology, options.Placement, options.Movement, Areas(options), options.Trace, streams);
        Cellular = new(simulator, Topology, options.Radio, streams, DevicePositions);
        Backbone = new(simulator, Topology.Backbone, streams, options.Backbone.Port);
        Shared = options.Load.Tasks > 0 ? new(simulator, options.MecNodes) : null;
        _budget = new(Topology, options.Radio, streams, options.D2d.PathLoss, DevicePositions);
        Keys = new(streams.Key("signing-keys"));
        IsMalicious = [.. options.Attacks.DrawMalicious(Topology.Devices.Length, streams)];
        var plan = new FaultPlan([.. options.Faults.Faults, .. options.Attacks.Votes()]);
        Faults = new(plan, options.MecNodes, [.. Topology.Devices.Select(device => device.StableId)], streams);
        _frequencyHz = ParallelLoop.Array(
            Topology.Devices.Length, device => DrawFrequency(options.Devices, Topology.Devices[device].StableId, streams));
    }

    /// <summary>What the world is like.</summary>
    public WorldOptions Options { get; }

    /// <summary>The run.</summary>
    public Simulator Simulator { get; }

    /// <summary>Cells that are simulated at the same time, where nothing connects them.</summary>
    internal int Threads { get; }

    /// <summary>
    /// True where nothing connects the cells while devices only use their uplinks: none moves, nodes are not shared, and nobody
    /// asks for causes.
    /// </summary>
    internal bool HasCellsApart => Simulator.Causes is null && Shared is null && DevicePositions.AreFixed;

    /// <summary>The streams of the replication.</summary>
    public RandomStreams Streams { get; }

    /// <summary>Who is where.</summary>
    public Topology Topology { get; }

    /// <summary>Where devices are at any time.</summary>
    public DevicePositions DevicePositions { get; }

    /// <summary>The former name of <see cref="DevicePositions"/>.</summary>
    [Obsolete("Use DevicePositions.")]
    public Whereabouts Whereabouts => new(DevicePositions);

    /// <summary>Uplinks and downlinks.</summary>
    public CellularNetwork Cellular { get; }

    /// <summary>The network between MEC nodes.</summary>
    public BackboneNetwork Backbone { get; }

    /// <summary>Processors and stores of the MEC nodes where tasks share them; null where each committee has its own.</summary>
    public SharedNodes? Shared { get; }

    /// <summary>The share of time that the busiest node needs to check the transactions of others; above 1 it falls behind.</summary>
    public double LastingCheckerShare => Checkers.LastingShare;

    /// <summary>What nodes check entries with.</summary>
    internal EntryCheckers Checkers { get; }

    /// <summary>True when all tasks have had their episodes.</summary>
    internal bool IsOver { get; set; }

    /// <summary>The signing keys of all nodes.</summary>
    public KeyRing Keys { get; }

    /// <summary>True for each malicious device.</summary>
    public ImmutableArray<bool> IsMalicious { get; }

    /// <summary>What else goes wrong.</summary>
    public FaultSchedule Faults { get; }

    /// <summary>Runs a process for each item, side by side; completes when all have ended.</summary>
    public Task ForEach<T>(IEnumerable<T> items, Func<T, Task> process) =>
        Simulator.WhenAll([.. items.Select(item => Simulator.Spawn(() => process(item)))]);

    /// <summary>All devices of a task, in order.</summary>
    public ImmutableArray<int> DevicesOf(FederatedTask task)
    {
        if (!_devicesOfTasks.TryGetValue((task.Index, task.Cells), out var devices))
        {
            devices = [.. task.Cells.SelectMany(cell => Topology.DevicesOf(cell)).Where(device => IsOf(device, task))];
            _devicesOfTasks.Add((task.Index, task.Cells), devices);
        }

        return devices;
    }

    /// <summary>The cell to which a device is attached: its home cell, unless it moves or its MEC node is down.</summary>
    public int CellOf(int device) => Cellular.CellOf(device);

    /// <summary>The cell of the device that computed an update, or of the MEC node that averaged it.</summary>
    internal int CellOf(LocalUpdate update) =>
        update.MeanOf.IsDefault ? CellOf(update.Device) : LocalUpdate.NumberOfMean(update.Device);

    /// <summary>The devices that are attached to a cell, in order.</summary>
    public ImmutableArray<int> DevicesIn(int cell) => Cellular.DevicesOf(cell);

    /// <summary>Those of them that belong to a task.</summary>
    public ImmutableArray<int> DevicesIn(int cell, FederatedTask task) =>
        Shared is null ? DevicesIn(cell) : [.. DevicesIn(cell).Where(device => IsOf(device, task))];

    /// <summary>
    /// Attaches the devices of a task for an episode: those that move and those whose MEC node is down go to the MEC node to which
    /// they have the best path now, or nowhere when none is in reach or they are away.
    /// </summary>
    /// <returns>The MEC nodes of the task that are up, in order.</returns>
    public ImmutableArray<int> Attach(FederatedTask task, int episode)
    {
        ImmutableArray<int> up = [.. task.Cells.Where(cell => !Faults.IsDown(cell, episode, Simulator.Now))];
        var areUp = up.ToHashSet();
        foreach (var device in DevicesOf(task))
        {
            var home = Topology.Devices[device].Cell;
            Cellular.Attach(
                device,
                up.IsEmpty || IsAway(device, episode) ? CellularNetwork.Nowhere
                    : DevicePositions.AreFixed && areUp.Contains(home) ? home
                    : BestCellInReach(device, up));
        }

        return up;
    }

    /// <summary>The cell with the best path from a device, or <see cref="CellularNetwork.Nowhere"/> when none is in reach.</summary>
    public int BestCellInReach(int device, IEnumerable<int> cells) =>
        cells.Where(cell => Reaches(device, cell)).ToArray() is [_, ..] near ? Cellular.BestCell(device, near) : CellularNetwork.Nowhere;

    /// <summary>How long devices were on the air so far, also to base stations of other cells.</summary>
    public SimDuration UplinkAirtime(IReadOnlyList<int> devices)
    {
        var airtime = SimDuration.Zero;
        foreach (var device in devices)
        {
            airtime += Cellular.Airtime(device);
        }

        return airtime;
    }

    /// <summary>The other cells in radio reach, the nearest first.</summary>
    public IEnumerable<int> Neighbours(int cell) => Topology.Cells.Where(other => other.Id != cell && AreInReach(cell, other.Id))
        .OrderBy(other => other.BaseStation.DistanceMetres(Topology.Cells[cell].BaseStation)).ThenBy(other => other.Id)
        .Select(other => other.Id);

    /// <summary>The node of the backbone at which a MEC node is.</summary>
    public int BackboneNode(int cell) => Topology.Cells[cell].BackboneNode;

    /// <summary>The D2D channels of some devices of a cell during an episode, in the spectrum of the cell's uplink.</summary>
    public D2dNetwork ScheduleD2d(int cell, ImmutableArray<int> devices, int episode)
    {
        var group = new D2dGroup(devices, Options.D2d.RangeMetres, _budget);
        var schedule = new D2dScheduler(Options.D2d).Assign(group, Streams.Stream("d2d-scheduling", cell, episode));
        return new(
            Simulator, Topology, schedule, Options.Radio, Options.D2d, Streams, episode,
            Options.D2d.Spectrum == D2dSpectrumUse.Uplink ? Cellular.Uplink(cell) : null);
    }

    /// <summary>Stable number of a MEC node on ledgers.</summary>
    public static int NodeOfMec(int cell) => cell;

    /// <summary>Number of a device on ledgers.</summary>
    public int NodeOfDevice(int device) => Options.MecNodes + device;

    /// <summary>The account of a node on ledgers.</summary>
    /// <param name="node">From <see cref="NodeOfMec"/> or <see cref="NodeOfDevice"/>.</param>
    public Account AccountOf(int node) => node < Options.MecNodes
        ? new(AccountOwner.EdgeServer, node)
        : new(AccountOwner.Device, node - Options.MecNodes);

    /// <summary>The time unit t times <paramref name="multiple"/>.</summary>
    /// <param name="multiple">At least 0.</param>
    public SimDuration Units(double multiple) => Options.TimeUnit.Scale(multiple);

    /// <summary>CPU frequency of a device in Hz.</summary>
    public double FrequencyHz(int device) => _frequencyHz[device];

    /// <summary>Which MEC nodes malfunction in <paramref name="episode"/>.</summary>
    public bool[] Malfunctioning(int episode) => Options.Attacks.DrawMalfunctioning(Options.MecNodes, episode, Streams);

    /// <summary>How each MEC node forwards in <paramref name="episode"/>.</summary>
    /// <param name="previous">Updates of the episode before, by device.</param>
    public IForwarding[] Forwarding(int episode, IReadOnlyDictionary<int, LocalUpdate> previous) =>
        [.. Malfunctioning(episode).Select((malfunctions, mec) => malfunctions
            ? (IForwarding)new MalfunctioningForwarding(
                Options.Attacks.Malfunction, Options.Attacks.MalfunctionStrength, previous, Streams, mec, episode)
            : HonestForwarding.Instance)];

    /// <summary>See <see cref="Episode.Store"/>.</summary>
    internal DelayAwaitable Store(ImmutableArray<int> mecNodes)
    {
        var time = Units(Options.Chain.StoreUnits);
        return Shared is null || mecNodes.IsEmpty
            ? Simulator.Delay(time, EpisodeCauses.Stored)
            : Simulator.Until(mecNodes.Max(node => Shared.Stores[node].Enter(time)));
    }

    /// <summary>Whether a device is in radio reach of a base station; on a grid it always is.</summary>
    internal bool Reaches(int device, int cell) =>
        double.IsInfinity(_reachMetres) || DevicePositions.ToStation(device, cell) <= _reachMetres;

    private bool AreInReach(int cell, int other) =>
        Topology.Cells[cell].BaseStation.DistanceMetres(Topology.Cells[other].BaseStation) <= _reachMetres;

    private static Topology Place(WorldOptions options, int[] devicesPerCell, RandomStreams streams)
    {
        var graph = options.BackboneGraph ?? BackboneGraph.FullMesh(options.MecNodes, options.Backbone);
        if (!options.HasCellsAtSites)
        {
            return Topology.OnHexagonalGrid(options.Placement, devicesPerCell, graph, streams, options.Sites);
        }

        var cells = SiteLayout.Cells(graph, options.Sites.In(graph, options.MecNodes, streams), options.Placement.CellRadiusMetres);
        return Topology.Create(options.Placement, cells, devicesPerCell, graph, streams);
    }

    private bool IsOf(int device, FederatedTask task) => Shared is null || _taskOf[device] == task.Index;

    private bool IsAway(int device, int episode) => Options.Movement.Churn > 0
        && Streams.Stream("churn", Topology.Devices[device].StableId, episode).NextDouble() < Options.Movement.Churn;

    /// <summary>Each device that moves does so around the base stations of its task that are in reach of its home cell.</summary>
    private ImmutableArray<Area> Areas(WorldOptions options)
    {
        if (!options.Movement.Moves)
        {
            return [];
        }

        var areas = FederatedTask.CellsOfTasks(options).Select(cells => cells.ToDictionary(home => home, home => Area.Around(
            [.. cells.Where(cell => AreInReach(home, cell)).Select(cell => Topology.Cells[cell].BaseStation)],
            options.Placement.CellRadiusMetres))).ToArray();
        return [.. Topology.Devices.Select(device => areas[_taskOf[device.Id]][device.Cell])];
    }

    private static double DrawFrequency(DeviceOptions options, long stableId, RandomStreams streams) =>
        options.FrequencyHz(streams.Stream("cpu-frequency", stableId).NextDouble());
}
