using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Traces;

namespace TwoLayerChainSim.Model.Schemes.World.Devices;

/// <summary>The measured rates, processor speeds and online times of one replication's devices.</summary>
internal sealed class MeasuredDevices
{
    /// <summary>Each device's trace of <c>devices.trace-file</c>; empty without that file.</summary>
    private readonly ImmutableArray<TraceReplay> _replays = [];

    /// <summary>For each device that the deadline cut off from a download, the episode that it misses.</summary>
    private readonly Dictionary<int, int> _missedEpisodes = [];

    private readonly bool _hasOnlineTimes;

    private MeasuredDevices(WorldOptions options, Topology topology, RandomStreams streams)
    {
        ImmutableArray<TraceReplay> Assign(DeviceTraces traces) =>
            TraceReplay.Assign(
                traces, topology, MatchTraces(traces, options, topology, streams), streams, options.HasRandomStart);
        if (options.DeviceTraces is { } traces)
        {
            _replays = Assign(traces);
            _hasOnlineTimes = traces.HasOnlineTimes;
        }

        if (options.MeasuredRates is { } rates)
        {
            var replays = rates == options.DeviceTraces ? _replays : Assign(rates);
            var (devices, radio) = (options.Devices, options.Radio);
            Rates = new CellularRates(
                new MeasuredLinks(rates, replays, isUplink: true, devices.UplinkFactor, radio.UplinkBandwidthHz),
                new MeasuredLinks(rates, replays, isUplink: false, devices.DownlinkFactor, radio.DownlinkBandwidthHz));
            CutsOffDownloads = options.Collection.Deadline > SimDuration.Zero;
        }

        Waits = new TraceWaitMeter(Rates);
    }

    /// <summary>The links between devices and sites; null if the radio model gives their rates.</summary>
    public CellularRates? Rates { get; }

    public TraceWaitMeter Waits { get; }

    /// <summary>True if <c>collection.deadline</c> also ends downloads, which an outage prolongs.</summary>
    public bool CutsOffDownloads { get; }

    /// <summary>True if a device can be absent from an episode.</summary>
    public bool HasAbsences => _hasOnlineTimes || CutsOffDownloads;

    /// <returns>Null if the scenario has no measurements.</returns>
    public static MeasuredDevices? Create(WorldOptions options, Topology topology, RandomStreams streams) =>
        options is { DeviceTraces: null, MeasuredRates: null } ? null : new(options, topology, streams);

    /// <summary>Returns the speed of a device's processor; null if its trace has none.</summary>
    public double? FindCpuHz(int device) => _replays.IsEmpty ? null : _replays[device].Trace.CpuHz;

    /// <summary>Returns true if a device is offline, or lacks the model of an episode.</summary>
    public bool IsAbsent(int device, int episode, SimTime now) =>
        (_hasOnlineTimes && FindWait(device, now) != 0) || IsExcluded(device, episode);

    public bool IsExcluded(int device, int episode) => _missedEpisodes.GetValueOrDefault(device, -1) == episode;

    /// <summary>Keeps a device out of an episode.</summary>
    public void Exclude(int device, int episode) => _missedEpisodes[device] = episode;

    /// <summary>Returns the time until one of some devices is online; null if none ever is.</summary>
    public SimDuration? FindWaitForAny(IEnumerable<int> devices, SimTime now) =>
        (_hasOnlineTimes ? devices.Min(device => FindWait(device, now)) : 0) is { } wait ? new SimDuration(wait) : null;

    /// <summary>Returns the way to a device's own trace; null if the traces are not named after anything.</summary>
    private static Func<Device, DeviceTrace>? MatchTraces(
        DeviceTraces traces, WorldOptions options, Topology topology, RandomStreams streams)
    {
        var owners = options.GetOwnersOf(traces);
        if (owners == TraceOwners.ListedDevices)
        {
            // Rates in the list itself need no ids.
            return device => traces.Find(device.Listed!)!;
        }

        var getId = OwnTraces.FindIds(owners, options, topology, streams);
        return getId is null ? null : device => traces.Find(getId(device))!;
    }

    private long? FindWait(int device, SimTime now) =>
        _replays[device].Trace.Online!.FindWaitUntilPositive(_replays[device].ToTraceTime(now));
}
