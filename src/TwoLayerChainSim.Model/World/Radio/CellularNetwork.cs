using System.ComponentModel;
using System.Runtime.CompilerServices;

namespace TwoLayerChainSim.Model.World;

/// <summary>The uplinks and downlinks of all cells. Senders on an uplink are devices; a downlink has one sender.</summary>
public sealed class CellularNetwork
{
    private readonly Simulator _simulator;
    private readonly RadioOptions _options;
    private readonly Topology _topology;
    private readonly LinkBudget _budget;
    private readonly bool _areFixed;
    private readonly ImmutableArray<RadioChannel> _uplinks;
    private readonly ImmutableArray<RadioChannel> _downlinks;
    private readonly ImmutableArray<Occupancy> _uplinkUse;
    private readonly int[] _cells;
    private readonly RadioPath?[] _uplinkPaths;
    private readonly RadioPath?[] _downlinkPaths;
    private readonly SimDuration[] _airtimes;
    private readonly ImmutableArray<int>[] _attached;
    private readonly int[] _handovers;
    private readonly Func<int, RandomStream> _newAccess;
    private readonly RandomStream?[] _access;

    /// <summary>Idle cells.</summary>
    /// <param name="whereabouts">Where devices are; null for where the topology has them.</param>
    public CellularNetwork(
        Simulator simulator, Topology topology, RadioOptions options, RandomStreams streams, DevicePositions? whereabouts = null)
    {
        (_simulator, _options, _topology) = (simulator, options, topology);
        (_budget, _areFixed) = (new(topology, options, streams, whereabouts: whereabouts), whereabouts?.AreFixed ?? true);
        var downlink = options.Channel(options.DownlinkBandwidthHz, Contention.Fifo);
        _uplinkUse = [.. topology.Cells.Select(_ => new Occupancy(simulator))];
        _uplinks = [.. topology.Cells.Select(cell => new RadioChannel(simulator, UplinkOptions(cell.Id), _uplinkUse[cell.Id], Sent))];
        _downlinks = [.. topology.Cells.Select(_ => new RadioChannel(simulator, downlink))];
        _airtimes = new SimDuration[topology.Devices.Length];
        _cells = [.. topology.Devices.Select(device => device.Cell)];
        (_uplinkPaths, _downlinkPaths) = (new RadioPath?[_cells.Length], new RadioPath?[_cells.Length]);
        _attached = [.. topology.Cells.Select(cell => topology.DevicesOf(cell.Id))];
        _handovers = new int[topology.Devices.Length];
        _newAccess = device => streams.Stream("cellular-access", topology.Devices[device].StableId);
        _access = new RandomStream?[topology.Devices.Length];
    }

    /// <summary>Keeps programs running that were compiled against the first release.</summary>
    [Obsolete("Use the overload that takes DevicePositions.")]
    [EditorBrowsable(EditorBrowsableState.Never), OverloadResolutionPriority(-1)]
    public CellularNetwork(
        Simulator simulator,
        Topology topology,
        RadioOptions options,
        RandomStreams streams,
        Whereabouts? whereabouts = null)
        : this(simulator, topology, options, streams, (DevicePositions?)whereabouts)
    {
    }

    /// <summary>No cell.</summary>
    public const int Nowhere = -1;

    /// <summary>The cell to which a device is attached, its home cell unless said otherwise; or <see cref="Nowhere"/>.</summary>
    public int CellOf(int device) => _cells[device];

    /// <summary>The devices that are attached to a cell, in order of their number.</summary>
    public ImmutableArray<int> DevicesOf(int cell) => _attached[cell];

    /// <summary>How often a device went from one cell to another so far.</summary>
    public int Handovers(int device) => _handovers[device];

    /// <summary>The cell with the best mean path from a device; the first of equal ones.</summary>
    /// <param name="cells">Cells to choose from, at least one.</param>
    public int BestCell(int device, IEnumerable<int> cells) =>
        cells.MaxBy(cell => _budget.Uplink(device, cell).CarrierToNoiseHz);

    /// <summary>Attaches a device to a cell for all transfers that begin from now on.</summary>
    /// <param name="cell">The cell, or <see cref="Nowhere"/>.</param>
    public void Attach(int device, int cell)
    {
        var former = _cells[device];
        if (cell == former)
        {
            return;
        }

        _cells[device] = cell;
        _handovers[device] += former != Nowhere && cell != Nowhere ? 1 : 0;
        if (former != Nowhere)
        {
            _attached[former] = _attached[former].Remove(device);
        }

        if (cell != Nowhere)
        {
            _attached[cell] = [.. _attached[cell].Add(device).Order()];
            (_uplinkPaths[device], _downlinkPaths[device]) = (null, null);
        }
    }

    /// <summary>The uplink of a cell; a device sends on it by its number in the topology.</summary>
    public RadioChannel Uplink(int cell) => _uplinks[cell];

    /// <summary>The uplink of a cell in a run of its own.</summary>
    internal RadioChannel UplinkApart(int cell, Simulator simulator) => new(simulator, UplinkOptions(cell), sent: Sent);

    /// <summary>How long a device was on the air in uplink transfers that ended, to whatever base station.</summary>
    public SimDuration Airtime(int device) => _airtimes[device];

    /// <summary>How long the uplink of each cell was in use until now.</summary>
    public IEnumerable<SimDuration> UplinkTimes() => _uplinkUse.Select(use => use.BusyTime);

    /// <summary>The downlink of a cell; its one sender has the number 0.</summary>
    public RadioChannel Downlink(int cell) => _downlinks[cell];

    /// <summary>The path from a device to the base station to which it is attached, from where the device is now.</summary>
    public RadioPath UplinkPath(int device) => _areFixed
        ? _uplinkPaths[device] ??= UplinkPath(device, _cells[device])
        : UplinkPath(device, _cells[device]);

    /// <summary>A new path from a device to any base station, e.g. a neighbouring one.</summary>
    public RadioPath UplinkPath(int device, int cell) => new(_budget.Uplink(device, cell));

    /// <summary>The path to a device from the base station to which it is attached, to where the device is now.</summary>
    public RadioPath DownlinkPath(int device) => _areFixed
        ? _downlinkPaths[device] ??= new(_budget.Downlink(_cells[device], device))
        : new(_budget.Downlink(_cells[device], device));

    /// <summary>A new path from a base station to several devices at once, at the rate of the worst.</summary>
    /// <param name="devices">The devices, at least one.</param>
    public RadioPath MulticastPath(int cell, IReadOnlyList<int> devices) =>
        new([.. devices.Select(device => _budget.Downlink(cell, device))]);

    /// <summary>Sends from a device to its base station.</summary>
    /// <param name="sizeBits">Size in bit.</param>
    /// <param name="done">Called when the base station has it.</param>
    /// <param name="token">Passed to <paramref name="done"/>.</param>
    public void Upload(int device, long sizeBits, IEventHandler done, long token) =>
        _uplinks[_cells[device]].Start(device, UplinkPath(device), sizeBits, AfterAccess(device, done), token);

    /// <summary>Sends from its base station to a device.</summary>
    /// <param name="sizeBits">Size in bit.</param>
    /// <param name="done">Called when the device has it.</param>
    /// <param name="token">Passed to <paramref name="done"/>.</param>
    public void Download(int device, long sizeBits, IEventHandler done, long token) =>
        _downlinks[_cells[device]].Start(0, DownlinkPath(device), sizeBits, AfterAccess(device, done), token);

    /// <summary>Awaits a transfer from a device to its base station in a process.</summary>
    /// <param name="sizeBits">Size in bit.</param>
    public async Task Upload(int device, long sizeBits)
    {
        await _uplinks[_cells[device]].Transfer(device, UplinkPath(device), sizeBits);
        await Access(device);
    }

    /// <summary>Awaits a transfer from a device to any base station, e.g. a neighbouring one.</summary>
    /// <param name="sizeBits">Size in bit.</param>
    public async Task Upload(int device, int cell, long sizeBits)
    {
        await _uplinks[cell].Transfer(device, UplinkPath(device, cell), sizeBits);
        await Access(device);
    }

    /// <summary>Awaits a transfer from its base station to a device in a process.</summary>
    /// <param name="sizeBits">Size in bit.</param>
    public async Task Download(int device, long sizeBits)
    {
        await _downlinks[_cells[device]].Transfer(0, DownlinkPath(device), sizeBits);
        await Access(device);
    }

    /// <summary>Sends one content to several devices of a cell: by multicast, or by one unicast each in the given order.</summary>
    /// <param name="devices">Devices of the cell, at least one.</param>
    /// <param name="sizeBits">Size in bit.</param>
    /// <param name="receiver">Told when each device has it.</param>
    /// <param name="token">Passed to <paramref name="receiver"/>.</param>
    public void Distribute(int cell, IReadOnlyList<int> devices, long sizeBits, IReceiver receiver, long token)
    {
        if (_options.Downlink == DownlinkMode.Multicast)
        {
            _downlinks[cell].Start(0, MulticastPath(cell, devices), sizeBits, new Arrival(this, devices, receiver), token);
            return;
        }

        foreach (var device in devices)
        {
            // A device may have left the cell while the content was on its way to the base station.
            var path = _cells[device] == cell ? DownlinkPath(device) : new(_budget.Downlink(cell, device));
            _downlinks[cell].Start(0, path, sizeBits, new Arrival(this, [device], receiver), token);
        }
    }

    /// <summary>The same, told only when the last device has it.</summary>
    /// <param name="done">Called then.</param>
    public void DistributeToAll(int cell, IReadOnlyList<int> devices, long sizeBits, IEventHandler done, long token)
    {
        if (_options.Downlink == DownlinkMode.Multicast)
        {
            _downlinks[cell].Start(0, MulticastPath(cell, devices), sizeBits, new LastArrival(this, devices, done), token);
        }
        else
        {
            Distribute(cell, devices, sizeBits, new LastReceiver(devices.Count, done), token);
        }
    }

    private void Sent(int device, SimDuration airtime) => _airtimes[device] += airtime;

    private DelayAwaitable Access(int device) => _simulator.Delay(AccessDelay(device), AccessOf(device));

    private static Cause AccessOf(int device) =>
        new("a message passed the access network of device {0}", device, With: "the access network of device {0}");

    /// <summary>Draws the access delay of the next message of a device; no time where there is none.</summary>
    internal SimDuration AccessDelay(int device) =>
        _options.Access is { } delay ? delay.Sample(_access[device] ??= _newAccess(device)) : SimDuration.Zero;

    private IEventHandler AfterAccess(int device, IEventHandler done) =>
        _options.Access is null ? done : new Accessing(this, device, done);

    private ChannelOptions UplinkOptions(int cell)
    {
        var parts = _options.Contention == Contention.Dedicated ? Math.Max(1, _topology.DevicesOf(cell).Length) : 1;
        return _options.Channel(_options.UplinkBandwidthHz / parts, _options.Contention);
    }

    /// <summary>The end of a transmission, from which on a message needs its access delay.</summary>
    private sealed class Accessing(CellularNetwork network, int device, IEventHandler done) : IEventHandler
    {
        public void Handle(long token) =>
            network._simulator.After(network.AccessDelay(device), AccessOf(device), done, token);
    }

    private sealed class Arrival(CellularNetwork network, IReadOnlyList<int> devices, IReceiver receiver) : IEventHandler
    {
        public void Handle(long token)
        {
            foreach (var device in devices)
            {
                network.AfterAccess(device, new ReceiverAdapter(device, receiver)).Handle(token);
            }
        }
    }

    /// <summary>The end of a transmission to several devices, of which the last one counts.</summary>
    private sealed class LastArrival(CellularNetwork network, IReadOnlyList<int> devices, IEventHandler done) : IEventHandler
    {
        public void Handle(long token)
        {
            var (latest, causes) = (SimDuration.Zero, network._simulator.Causes);
            foreach (var device in devices)
            {
                var delay = network.AccessDelay(device);
                delay = causes?.Changed(AccessOf(device), delay) ?? delay;
                causes?.Expect(causes.Current, causes.Now + delay, AccessOf(device));
                latest = SimDuration.Max(latest, delay);
            }

            network._simulator.After(latest, done, token);
        }
    }

    private sealed class LastReceiver(int receivers, IEventHandler done) : IReceiver
    {
        private int _missing = receivers;

        public void Received(int receiver, long token)
        {
            if (--_missing == 0)
            {
                done.Handle(token);
            }
        }
    }

    private sealed class ReceiverAdapter(int device, IReceiver receiver) : IEventHandler
    {
        public void Handle(long token) => receiver.Received(device, token);
    }
}
