using TwoLayerChainSim.Model.World.Radio;
using TwoLayerChainSim.Model.World.Traces;

namespace TwoLayerChainSim.Model.World;

/// <summary>The uplink and downlink radio channels of all cells, and the attachment of devices to cells.</summary>
/// <remarks>
/// Devices share an uplink; the base station is the only sender on a downlink. After its transmission, each message
/// spends a random time in the operator's access network, if <see cref="RadioOptions.Access"/> is set. This time is
/// the <em>access delay</em>. With wired access, each device has its own part of both channels.
/// </remarks>
public sealed class CellularNetwork
{
    /// <summary>The sender number of the base station on its downlink.</summary>
    private const int BaseStation = 0;

    private readonly RadioOptions _options;
    private readonly Topology _topology;
    private readonly LinkBudget _budget;
    private readonly ImmutableArray<RadioChannel> _uplinks;
    private readonly ImmutableArray<RadioChannel> _downlinks;
    private readonly ImmutableArray<Occupancy> _uplinkUse;
    private readonly int[] _cellOfDevice;
    private readonly ImmutableArray<int> _downlinkQueues;

    // The cached paths between each device and its base station. They are used only if the devices do not move.
    private readonly RadioPath?[] _uplinkPaths;
    private readonly RadioPath?[] _downlinkPaths;

    private readonly SimDuration[] _airtimes;
    private readonly ImmutableArray<int>[] _attached;
    private readonly CellularRates? _rates;
    private int _multicastCount;

    /// <summary>Creates idle cells. Each device is attached to the cell that the topology gives it.</summary>
    /// <param name="whereabouts">The device positions over time; null for the fixed positions of the topology.</param>
    public CellularNetwork(
        Simulator simulator, Topology topology, RadioOptions options, RandomStreams streams,
        DevicePositions? whereabouts = null)
        : this(simulator, topology, options, streams, whereabouts, downlinkQueues: [])
    {
    }

    /// <param name="downlinkQueues">
    /// For each device, its queue at a base station. Busy queues share the downlink equally. Empty for one queue.
    /// </param>
    /// <param name="rates">The measured rates that replace the radio model; null for none.</param>
    internal CellularNetwork(
        Simulator simulator, Topology topology, RadioOptions options, RandomStreams streams,
        DevicePositions? whereabouts, ImmutableArray<int> downlinkQueues, CellularRates? rates = null)
    {
        _downlinkQueues = options.IsWired ? [] : downlinkQueues;
        _rates = rates;
        _options = options;
        _topology = topology;
        _budget = new LinkBudget(topology, options, streams, whereabouts: whereabouts);
        Serving = new ServingCells(simulator, topology);
        if (whereabouts is { AreFixed: false })
        {
            Roaming = new Roaming(this, simulator, whereabouts, _budget, topology.Devices.Length);
            foreach (var device in topology.Devices)
            {
                Roaming.Attach(device.Id, device.Cell);
            }
        }

        var downlinkOptions = options.CreateDownlink(hasSeveralQueues: !_downlinkQueues.IsEmpty || rates is not null)
            .UseRates(rates?.Downlinks);
        _uplinkUse = [.. topology.Cells.Select(_ => new Occupancy(simulator))];
        _uplinks =
        [
            .. topology.Cells.Select(
                cell => new RadioChannel(simulator, CreateUplinkOptions(cell.Id), _uplinkUse[cell.Id], AddAirtime)
                {
                    FollowMovement = CreateFollower(cell.Id),
                }),
        ];
        _downlinks =
        [
            .. topology.Cells.Select(cell => new RadioChannel(simulator, downlinkOptions)
            {
                Received = AddReception,
                FollowMovement = CreateFollower(cell.Id),
            }),
        ];
        _airtimes = new SimDuration[topology.Devices.Length];
        _cellOfDevice = [.. topology.Devices.Select(device => device.Cell)];
        _uplinkPaths = new RadioPath?[_cellOfDevice.Length];
        _downlinkPaths = new RadioPath?[_cellOfDevice.Length];
        _attached = [.. topology.Cells.Select(cell => topology.DevicesOf(cell.Id))];
        Access = new AccessDelays(simulator, options.Access, topology, streams);
    }

    /// <summary>The cell number of a device that is not attached.</summary>
    public const int Nowhere = -1;

    internal ServingCells Serving { get; }

    internal AccessDelays Access { get; }

    /// <summary>The handovers of moving devices; null if no device moves.</summary>
    internal Roaming? Roaming { get; }

    /// <summary>Returns the cell to which a device is attached, or <see cref="Nowhere"/>.</summary>
    public int CellOf(int device) => _cellOfDevice[device];

    /// <summary>Returns the devices attached to a cell, in ascending order.</summary>
    public ImmutableArray<int> DevicesOf(int cell) => _attached[cell];

    /// <summary>Returns the number of a device's handovers so far.</summary>
    public int Handovers(int device)
    {
        Roaming?.CatchUp(device);
        return Serving.CountHandovers(device);
    }

    /// <summary>Returns the cell with the best mean uplink from a device; ties go to the first.</summary>
    /// <param name="cells">Cells to choose from, at least one.</param>
    public int BestCell(int device, IEnumerable<int> cells) => _budget.FindBestCell(device, cells);

    /// <summary>Attaches a device to a cell for all transfers that begin from now on.</summary>
    /// <param name="cell">The cell, or <see cref="Nowhere"/>.</param>
    public void Attach(int device, int cell)
    {
        Roaming?.Attach(device, cell);
        Serving.Set(device, cell);
        var former = _cellOfDevice[device];
        if (cell == former)
        {
            return;
        }

        _cellOfDevice[device] = cell;
        if (former != Nowhere)
        {
            _attached[former] = _attached[former].Remove(device);
        }

        if (cell != Nowhere)
        {
            _attached[cell] = [.. _attached[cell].Add(device).Order()];
            _uplinkPaths[device] = null;
            _downlinkPaths[device] = null;
        }
    }

    /// <summary>Returns the uplink of a cell. Its sender numbers are device numbers.</summary>
    public RadioChannel Uplink(int cell) => _uplinks[cell];

    /// <summary>
    /// Creates an idle channel like a cell's uplink, for simulating uploads on a separate simulator. Its transfers
    /// count towards <see cref="Airtime"/>.
    /// </summary>
    internal RadioChannel CreateSeparateUplink(int cell, Simulator simulator) =>
        new(simulator, CreateUplinkOptions(cell), sent: AddAirtime);

    /// <summary>Returns the total duration of a device's completed uplink transfers, in any cell.</summary>
    public SimDuration Airtime(int device) => _airtimes[device];

    /// <summary>The record of the time that devices spend receiving; null, the default, to keep none.</summary>
    internal ReceptionTimes? Receptions { get; init; }

    /// <summary>
    /// Returns a device's mean measured uplink between outages, in bit/s. Without measurements it assumes 1 bit/s/Hz,
    /// which suffices for timeouts and similar estimates.
    /// </summary>
    internal double EstimateUplinkRate(int device) =>
        _rates?.Uplinks.GetWorkingRate(device) ?? _options.UplinkBandwidthHz;

    /// <summary>Returns the same as <see cref="EstimateUplinkRate"/> for the downlink.</summary>
    internal double EstimateDownlinkRate(int device) =>
        _rates?.Downlinks.GetWorkingRate(device) ?? _options.DownlinkBandwidthHz;

    /// <summary>Returns the lowest estimated rate of at least one device, in either direction.</summary>
    internal double EstimateSlowestRate(IEnumerable<int> devices) =>
        devices.Min(device => Math.Min(EstimateUplinkRate(device), EstimateDownlinkRate(device)));

    /// <summary>Returns the busy time of each cell's uplink so far.</summary>
    public IEnumerable<SimDuration> UplinkTimes() => _uplinkUse.Select(use => use.BusyTime);

    /// <summary>Returns the downlink of a cell. By radio, its only sender has the number 0.</summary>
    public RadioChannel Downlink(int cell) => _downlinks[cell];

    /// <summary>
    /// Returns the path from a device's current position to the base station to which it is attached.
    /// </summary>
    public RadioPath UplinkPath(int device) => Roaming is null
        ? _uplinkPaths[device] ??= UplinkPath(device, _cellOfDevice[device])
        : UplinkPath(device, _cellOfDevice[device]);

    /// <summary>Creates a path from a device to any base station, such as a neighbouring one.</summary>
    public RadioPath UplinkPath(int device, int cell) =>
        new(_budget.Uplink(device, cell)) { IsPinned = cell != _cellOfDevice[device] };

    /// <summary>
    /// Returns the path to a device's current position from the base station to which it is attached.
    /// </summary>
    public RadioPath DownlinkPath(int device) => Roaming is null
        ? _downlinkPaths[device] ??= new RadioPath(_budget.Downlink(_cellOfDevice[device], device))
        : new RadioPath(_budget.Downlink(_cellOfDevice[device], device));

    /// <summary>Creates a path from a base station to several devices at once, at the rate of the worst link.</summary>
    /// <param name="devices">The devices, at least one.</param>
    public RadioPath MulticastPath(int cell, IReadOnlyList<int> devices)
    {
        var links = ImmutableArray.CreateBuilder<RadioLink>(devices.Count);
        for (var i = 0; i < devices.Count; i++)
        {
            var isCached = Roaming is null && _cellOfDevice[devices[i]] == cell;
            links.Add(isCached ? DownlinkPath(devices[i]).Links[0] : _budget.Downlink(cell, devices[i]));
        }

        return new RadioPath(links.MoveToImmutable());
    }

    /// <summary>Sends from a device to its base station.</summary>
    /// <param name="sizeBits">Size in bit.</param>
    /// <param name="done">Called when the base station has it.</param>
    /// <param name="token">Passed to <paramref name="done"/>.</param>
    public void Upload(int device, long sizeBits, IEventHandler done, long token) =>
        _uplinks[_cellOfDevice[device]].Start(
            device, UplinkPath(device), sizeBits, Access.Delay(device, done), token);

    /// <summary>Sends from its base station to a device.</summary>
    /// <param name="sizeBits">Size in bit.</param>
    /// <param name="done">Called when the device has it.</param>
    /// <param name="token">Passed to <paramref name="done"/>.</param>
    public void Download(int device, long sizeBits, IEventHandler done, long token) =>
        _downlinks[_cellOfDevice[device]].Start(
            GetDownlinkSender(device), DownlinkPath(device), sizeBits, Access.Delay(device, done), token);

    /// <summary>Transfers data from a device to its base station; the task completes on arrival.</summary>
    /// <param name="sizeBits">Size in bit.</param>
    public async Task Upload(int device, long sizeBits)
    {
        await _uplinks[_cellOfDevice[device]].Transfer(device, UplinkPath(device), sizeBits);
        await Access.Wait(device);
    }

    /// <summary>Transfers data from a device to any base station; the task completes on arrival.</summary>
    /// <param name="sizeBits">Size in bit.</param>
    public async Task Upload(int device, int cell, long sizeBits)
    {
        await _uplinks[cell].Transfer(device, UplinkPath(device, cell), sizeBits);
        await Access.Wait(device);
    }

    /// <summary>Transfers data to a device from its base station; the task completes on arrival.</summary>
    /// <param name="sizeBits">Size in bit.</param>
    public async Task Download(int device, long sizeBits)
    {
        await _downlinks[_cellOfDevice[device]].Transfer(GetDownlinkSender(device), DownlinkPath(device), sizeBits);
        await Access.Wait(device);
    }

    /// <summary>
    /// Sends one content to several devices of a cell: by multicast, or by one unicast each in the given order.
    /// </summary>
    /// <param name="devices">Devices of the cell, at least one.</param>
    /// <param name="sizeBits">Size in bit.</param>
    /// <param name="receiver">Notified of the arrival at each device.</param>
    /// <param name="token">Passed to <paramref name="receiver"/>.</param>
    public void Distribute(int cell, IReadOnlyList<int> devices, long sizeBits, IReceiver receiver, long token)
    {
        if (_options.Downlink == DownlinkMode.Multicast)
        {
            _downlinks[cell].Start(
                GetMulticastSender(devices), MulticastPath(cell, devices), sizeBits,
                new DownlinkArrival(Access, devices, receiver), token);
            return;
        }

        foreach (var device in devices)
        {
            // A device may have left the cell while the content was on its way to the base station.
            var path =
                _cellOfDevice[device] == cell ? DownlinkPath(device) : new RadioPath(_budget.Downlink(cell, device));
            _downlinks[cell].Start(
                GetDownlinkSender(device), path, sizeBits, new DownlinkArrival(Access, [device], receiver), token);
        }
    }

    /// <summary>Sends like <see cref="Distribute"/>, but reports only the last arrival.</summary>
    /// <param name="done">Called when all devices have the content.</param>
    public void DistributeToAll(int cell, IReadOnlyList<int> devices, long sizeBits, IEventHandler done, long token)
    {
        if (_options.Downlink == DownlinkMode.Multicast && Roaming is null && _rates is null)
        {
            _downlinks[cell].Start(
                GetMulticastSender(devices), MulticastPath(cell, devices), sizeBits,
                Access.DelayUntilLast(devices, done), token);
        }
        else
        {
            Distribute(cell, devices, sizeBits, new LastReceiver(devices.Count, done), token);
        }
    }

    /// <summary>Returns the cells to which at least one of the devices is attached.</summary>
    internal IEnumerable<int> GetCells(IEnumerable<int> devices) =>
        devices.Select(CellOf).Where(cell => cell != Nowhere).Distinct();

    /// <summary>Aborts the unfinished uploads of some devices to a cell's base station.</summary>
    /// <returns>The bits that were not sent.</returns>
    internal long AbortUploads(int cell, IReadOnlySet<int> devices) =>
        Abort(_uplinks, cell, transfer => devices.Contains(transfer.Sender));

    /// <summary>
    /// Aborts a cell's unfinished <see cref="Distribute"/> transfers that would notify one of these callbacks.
    /// </summary>
    /// <returns>The bits that were not sent.</returns>
    internal long AbortDistribution(int cell, IReadOnlySet<IReceiver> receivers) => Abort(
        _downlinks, cell, transfer => transfer.Done is DownlinkArrival arrival && receivers.Contains(arrival.Receiver));

    /// <summary>Aborts all of a cell's unfinished downloads to some devices, including multicasts.</summary>
    /// <returns>The bits that were not sent.</returns>
    internal long AbortDownloads(int cell, IReadOnlySet<int> devices) =>
        _downlinks[cell].Abort(transfer => transfer.Path.Links.Any(link => devices.Contains(link.To)));

    /// <summary>Aborts the transfers of a cell. Those of moving devices may be in any cell by now.</summary>
    private long Abort(ImmutableArray<RadioChannel> channels, int cell, Predicate<Transfer> matches) =>
        Roaming is null ? channels[cell].Abort(matches) : channels.Sum(channel => channel.Abort(matches));

    /// <remarks>Measured rates contain the effects of movement, so their transfers stay in one cell.</remarks>
    private TransmissionUpdate? CreateFollower(int cell) =>
        Roaming is null || _rates is not null ? null : (ref transmission) => Roaming.Follow(cell, ref transmission);

    /// <summary>Returns the sender number of a download, which selects its queue.</summary>
    /// <remarks>Each cable has its own queue. So has each measured link, or its outage would block the cell.</remarks>
    private int GetDownlinkSender(int device)
    {
        if (_options.IsWired || _rates is not null)
        {
            return device;
        }

        return _downlinkQueues.IsEmpty ? BaseStation : _downlinkQueues[device];
    }

    /// <summary>With measured rates, each multicast counts as one receiver, and gets a negative number.</summary>
    private int GetMulticastSender(IReadOnlyList<int> devices) =>
        _rates is not null && devices.Count > 1 ? ~_multicastCount++ : GetDownlinkSender(devices[0]);

    private void AddAirtime(int device, SimDuration airtime) => _airtimes[device] += airtime;

    private void AddReception(RadioPath path, SimDuration airtime) => Receptions?.Add(path, airtime);

    private ChannelOptions CreateUplinkOptions(int cell) =>
        _options.CreateUplink(_topology.DevicesOf(cell).Length).UseRates(_rates?.Uplinks);
}
