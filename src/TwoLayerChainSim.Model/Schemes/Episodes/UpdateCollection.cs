using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Collection;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;
using TwoLayerChainSim.Model.Schemes.Episodes.Privacy;
using TwoLayerChainSim.Model.Schemes.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The training and upload of an episode's updates. Each update goes to the MEC node at which its device started the
/// episode and, if there is a central server, on to that server. Each destination has its own
/// <see cref="CollectionWindow"/>, which determines how long it waits.
/// </summary>
/// <remarks>
/// There may be a million devices, so a device has no <c>async</c> process of its own here. Its state is packed into
/// the token, the 64-bit number that its next event carries.
/// For speed, each cell may be simulated in advance on a separate event calendar (<see cref="CellUploads"/>). Only the
/// arrivals are then replayed on the main calendar. This requires all of the following:
/// <list type="bullet">
/// <item>The cells are independent: no device moves, and no tasks share MEC nodes.</item>
/// <item>The run does not trace the causes of delays.</item>
/// <item>The uplinks carry no other traffic.</item>
/// <item>The destinations wait for every update, and no timed outage lies ahead.</item>
/// </list>
/// </remarks>
public sealed class UpdateCollection : IEventHandler
{
    /// <summary>Minimum number of devices for which cells are simulated on several threads.</summary>
    private const int MinDevicesForThreads = 1000;

    // Layout of an event token, from the high bits down: step (8 bits), cell (24 bits), update index (32 bits).
    private const int StepShift = 56;
    private const int CellShift = 32;
    private const int CellMask = 0xFFFFFF;

    private readonly SimulatedWorld _world;
    private readonly Episode _episode;
    private readonly int? _server;

    /// <summary>The episode's updates; an item becomes null if its MEC node drops it on the way to a server.</summary>
    private readonly LocalUpdate?[] _updates;

    /// <summary>The arrivals by destination: at each MEC node, or only at the server.</summary>
    private readonly Dictionary<int, Arrivals> _arrivals = [];

    /// <summary>The cells that are simulated on separate calendars; empty if the main calendar is used.</summary>
    private readonly ImmutableArray<CellUploads> _separateCells = [];

    /// <summary>Starts the training of all devices now.</summary>
    internal UpdateCollection(SimulatedWorld world, Episode episode, bool uplinksAreIdle, int? server)
    {
        _world = world;
        _episode = episode;
        _server = server;
        _updates = [.. episode.Work.Updates];
        episode.Collections++;
        var devicesByDestination = episode.Work.Updates
            .Select(update => update.Device)
            .GroupBy(device => server ?? FindCell(device));
        foreach (var devices in devicesByDestination)
        {
            var window = new CollectionWindow(episode, [.. devices], abortTransfers: episode.AbortUploads);
            _arrivals.Add(devices.Key, new Arrivals(window, Indices: []));
        }

        var mayEndEarly = world.Options.Collection.CanCloseEarly || episode.MecNodesUp.Any(episode.MayInterrupt);
        if (uplinksAreIdle && world.HasIndependentCells && !mayEndEarly)
        {
            _separateCells = SimulateCellsSeparately();
        }
        else
        {
            BeginOnMainCalendar();
        }
    }

    /// <summary>The step that an event completes.</summary>
    private enum Step
    {
        Trained,
        Uploaded,

        /// <summary>
        /// An upload on a separate calendar. The token's cell field is then an index into <see cref="_separateCells"/>,
        /// not a cell number.
        /// </summary>
        UploadedApart,
        AtServer,
    }

    /// <summary>Called with the cell and the device whenever an update reaches its MEC node. Optional.</summary>
    internal Action<int, int>? Arrived { get; set; }

    /// <summary>Waits until a MEC node stops collecting; by default it waits for every update.</summary>
    /// <returns>
    /// The updates that arrived: at a server in order of arrival, otherwise in order of devices. With secure
    /// aggregation, the means of their groups take their place.
    /// </returns>
    public async Task<IReadOnlyList<LocalUpdate>> At(int mecNode)
    {
        if (!_arrivals.TryGetValue(mecNode, out var arrivals))
        {
            return [];
        }

        await arrivals.Window.WaitUntilClosed();
        if (_server is null)
        {
            arrivals.Indices.Sort();
        }

        var indices = arrivals.Indices.Where(
            index => _server is not null || !_episode.HasLost(mecNode, _updates[index]!.Device));
        LocalUpdate[] arrived = [.. indices.Select(index => _updates[index]!)];
        if (_episode.Groups is not { } groups)
        {
            return arrived;
        }

        var means = await new SecureSum(_episode, groups).Unmask(mecNode, arrived);
        _episode.Clock.Finish(_server is null ? Stage.Upload : Stage.CrossChain);
        return means;
    }

    /// <inheritdoc/>
    void IEventHandler.Handle(long token)
    {
        var step = (Step)(token >> StepShift);
        var cell = (int)(token >> CellShift) & CellMask;
        var index = (int)(token & int.MaxValue);
        if (step == Step.UploadedApart)
        {
            ReplayUploads(cellIndex: cell);
            return;
        }

        if (HasClosedEarly(cell))
        {
            return;
        }

        switch (step)
        {
            case Step.Trained:
                OnTrained(index, cell);
                break;
            case Step.Uploaded when _world.CellOf(_updates[index]!.Device) != cell:
                _world.Simulator.Spawn(() => ForwardToOriginalCell(index, cell));
                break;
            case Step.Uploaded:
                OnArrivedAtMecNode(index, _updates[index]!.Device, cell);
                break;
            case Step.AtServer:
                OnArrivedAtServer(index, cell);
                break;
        }
    }

    private static long CreateToken(Step step, int index, int cell) =>
        ((long)step << StepShift) | ((long)cell << CellShift) | (long)index;

    /// <summary>Returns true if the destination of a cell's updates has stopped waiting for them.</summary>
    private bool HasClosedEarly(int cell) => _arrivals[_server ?? cell].Window.HasClosedEarly;

    /// <summary>Returns the MEC node to which a device uploads. A device that moves keeps its group.</summary>
    private int FindCell(int device) =>
        _server is null && _episode.Groups?.Find(device) is { } group ? group.Collector : _world.CellOf(device);

    private void Reveal(int device, int node)
    {
        if (_episode.Groups is null)
        {
            _episode.Exposure?.RevealToNode(device, node);
        }
        else
        {
            _episode.Exposure?.AddMasked(device);
        }
    }

    private void BeginOnMainCalendar()
    {
        for (var i = 0; i < _updates.Length; i++)
        {
            var device = _updates[i]!.Device;
            var (time, cause) = _episode.BeginTraining(device);
            _world.Simulator.After(time, cause, this, CreateToken(Step.Trained, i, FindCell(device)));
        }
    }

    private void OnTrained(int index, int cell)
    {
        var device = _updates[index]!.Device;
        _episode.EndTraining(device, _world.Simulator.Now);

        var uploaded = CreateToken(Step.Uploaded, index, cell);
        if (!_episode.Handovers.Sends(device))
        {
            Resolve(index, cell, isLost: true);
        }
        else if (_episode.MayInterrupt(cell) || _episode.MayInterrupt(_world.CellOf(device)))
        {
            UploadWhileUp(device, cell, uploaded);
        }
        else
        {
            _episode.Upload(device, _episode.UpdateBits, this, uploaded);
        }
    }

    private void UploadWhileUp(int device, int cell, long token) => _world.Simulator.Spawn(async () =>
    {
        var hasArrived = await _episode.WaitWhileUp(
            [cell, _world.CellOf(device)], _episode.Upload(device, _episode.UpdateBits),
            abort: () => _episode.AbortUploads(new HashSet<int> { device }));
        if (!hasArrived && !HasClosedEarly(cell))
        {
            _world.Outages.Updates.Lose(device);
        }

        ((IEventHandler)this).Handle(token);
    });

    /// <summary>
    /// Forwards an update over the backbone to the cell in which its device started the episode, after the device has
    /// moved and uploaded it in another cell.
    /// </summary>
    private async Task ForwardToOriginalCell(int index, int cell)
    {
        var device = _updates[index]!.Device;
        Reveal(device, _world.CellOf(device));
        var transfer = _episode.SendWhileUp(_world.CellOf(device), cell, _episode.UpdateBits);
        await _world.Simulator.Because(EpisodeCauses.Moved(device), transfer);
        if (!HasClosedEarly(cell))
        {
            if (!await transfer)
            {
                _world.Outages.Updates.Lose(device);
            }

            OnArrivedAtMecNode(index, device, cell);
        }
    }

    /// <summary>
    /// Simulates each cell's training and uploads on a separate calendar, and schedules the first arrivals.
    /// </summary>
    private ImmutableArray<CellUploads> SimulateCellsSeparately()
    {
        var devices = new Uploader[_updates.Length];
        for (var i = 0; i < devices.Length; i++)
        {
            var device = _updates[i]!.Device;
            var (time, _) = _episode.BeginTraining(device);
            _episode.EndTraining(device, _world.Simulator.Now + time);
            devices[i] = new Uploader(Index: i, device, Training: time, Sends: _episode.Handovers.Sends(device));
            _episode.Traffic.UplinkBits += devices[i].Sends ? _episode.UpdateBits : 0;
        }

        ImmutableArray<CellUploads> cells = [.. devices.GroupBy(device => _world.CellOf(device.Device))
            .Select(cell => new CellUploads(_world, cell.Key, [.. cell], _episode.UpdateBits))];
        var threads = devices.Length < MinDevicesForThreads ? 1 : _world.Threads;
        _world.Simulator.RunApart(cells.Length, (cell, simulator) => cells[cell].Begin(simulator), threads);
        for (var i = 0; i < cells.Length; i++)
        {
            ScheduleNextArrival(cells[i], i);
        }

        return cells;
    }

    private void ScheduleNextArrival(CellUploads uploads, int cellIndex)
    {
        if (uploads.NextAt is { } next)
        {
            var token = CreateToken(Step.UploadedApart, index: 0, cell: cellIndex);
            _world.Simulator.After(next - _world.Simulator.Now, this, token);
        }
    }

    /// <summary>Handles those uploads of a separately simulated cell that end now, and schedules the next.</summary>
    private void ReplayUploads(int cellIndex)
    {
        var uploads = _separateCells[cellIndex];
        while (uploads.NextAt == _world.Simulator.Now)
        {
            var device = uploads.Take();
            if (device.Sends)
            {
                OnArrivedAtMecNode(device.Index, device.Device, uploads.Cell);
            }
            else
            {
                Resolve(device.Index, uploads.Cell, isLost: true);
            }
        }

        ScheduleNextArrival(uploads, cellIndex);
    }

    private void OnArrivedAtMecNode(int index, int device, int cell)
    {
        if (_episode.HasLost(cell, device))
        {
            _episode.Clock.Finish(Stage.Upload);
            Resolve(index, cell, isLost: true);
            return;
        }

        Reveal(device, cell);
        _episode.Arrivals.Add(device);
        _episode.Log.NoteArrival(device, _episode.World.Simulator.Now);
        Arrived?.Invoke(cell, device);
        _episode.Clock.Finish(Stage.Upload);
        if (_server is not { } server)
        {
            Resolve(index, cell, isLost: false);
        }
        else if (server == cell)
        {
            OnArrivedAtServer(index, cell);
        }
        else
        {
            _updates[index] = _episode.Forwarding[cell].Forward(_updates[index]!);
            _episode.SendWhileUp(cell, server, _episode.UpdateBits, this, CreateToken(Step.AtServer, index, cell));
        }
    }

    private void OnArrivedAtServer(int index, int cell)
    {
        if (_episode.HasLost(cell, _episode.Work.Updates[index].Device))
        {
            _updates[index] = null;
        }

        if (_updates[index] is { } update)
        {
            Reveal(update.Device, _server!.Value);
        }

        _episode.Clock.Finish(Stage.CrossChain);
        Resolve(index, cell, isLost: _updates[index] is null);
    }

    /// <summary>Tells an update's destination that the update has arrived or is lost.</summary>
    private void Resolve(int index, int cell, bool isLost)
    {
        var arrivals = _arrivals[_server ?? cell];
        if (!isLost)
        {
            arrivals.Indices.Add(index);
        }

        arrivals.Window.Resolve(_episode.Work.Updates[index].Device, hasArrived: !isLost);
    }

    /// <summary>The arrivals at one MEC node.</summary>
    /// <param name="Window">The period in which the MEC node accepts updates.</param>
    /// <param name="Indices">The indices of the updates that have arrived.</param>
    private sealed record Arrivals(CollectionWindow Window, List<int> Indices);
}

/// <summary>The method that starts an <see cref="UpdateCollection"/>.</summary>
public static class UpdateCollections
{
    /// <summary>
    /// Lets the devices train and upload the updates that <see cref="Episode.ComputeUpdates"/> has computed.
    /// </summary>
    /// <param name="isQuiet">True if the uplinks carry no other traffic during the collection.</param>
    /// <param name="server">The MEC node to which every update is forwarded; null for none.</param>
    public static UpdateCollection Collect(this Episode episode, bool isQuiet = true, int? server = null) =>
        new(episode.World, episode, isQuiet, server);

    /// <summary>Computes the updates and starts their collection, with secure aggregation if it is on.</summary>
    /// <param name="server">The MEC node to which every update is forwarded; null for none.</param>
    internal static async Task<UpdateCollection> TrainAndCollect(
        this Episode episode, GlobalModel model, IReadOnlyList<int> devices, int? server = null)
    {
        episode.EnableMasking(server);
        await episode.FetchAndComputeUpdates(model, devices);
        if (episode.Groups is { } groups)
        {
            await new SecureSum(episode, groups).ExchangeKeys();
        }

        return episode.Collect(server: server);
    }
}
