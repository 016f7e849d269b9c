namespace TwoLayerChainSim.Model.World;

/// <summary>The trace that a device replays in one replication.</summary>
/// <param name="Offset">The time within the trace, in nanoseconds, at which the simulation starts.</param>
internal readonly record struct TraceReplay(DeviceTrace Trace, long Offset)
{
    /// <summary>Gives each device its own trace if all have one. Otherwise each draws a trace and a start.</summary>
    /// <param name="list">The user's list of devices; null if they are placed at random.</param>
    public static ImmutableArray<TraceReplay> Assign(
        DeviceTraces traces, Topology topology, DeviceList? list, RandomStreams streams)
    {
        var areOwn = traces.BelongTo(list);
        return [.. topology.Devices.Select(device => Choose(topology.GetPhysicalDevice(device.Id)))];

        TraceReplay Choose(Device device)
        {
            if (areOwn)
            {
                return new TraceReplay(traces.Find(device.Listed!)!, Offset: 0);
            }

            var draws = streams.Stream("device-trace", device.StableId);
            var trace = traces.All[(int)(draws.NextDouble() * traces.All.Length)];
            return new TraceReplay(trace, Offset: (long)(draws.NextDouble() * trace.PeriodNanoseconds));
        }
    }

    /// <summary>Converts a simulated time to a time of the trace.</summary>
    public long ToTraceTime(SimTime time) => time.Nanoseconds + Offset;
}
