namespace TwoLayerChainSim.Model.World.Traces;

/// <summary>The trace that a device replays in one replication.</summary>
/// <param name="Offset">The time within the trace, in nanoseconds, at which the simulation starts.</param>
internal readonly record struct TraceReplay(DeviceTrace Trace, long Offset)
{
    /// <summary>Gives each device its own trace if all have one. Otherwise each draws a trace and a start.</summary>
    /// <param name="findOwn">Returns the trace of a physical device; null if they have none of their own.</param>
    /// <param name="hasRandomStart">True to start own traces at a random time, which all devices share.</param>
    public static ImmutableArray<TraceReplay> Assign(
        DeviceTraces traces, Topology topology, Func<Device, DeviceTrace>? findOwn, RandomStreams streams,
        bool hasRandomStart)
    {
        var areOwn = findOwn is not null;
        var latestStart = areOwn && hasRandomStart ? traces.All.Max(trace => trace.PeriodNanoseconds) : 0;
        var commonStart = (long)(streams.Stream("trace-start").NextDouble() * latestStart);
        return [.. topology.Devices.Select(device => Choose(topology.GetPhysicalDevice(device.Id)))];

        TraceReplay Choose(Device device)
        {
            if (findOwn is not null)
            {
                return new TraceReplay(findOwn(device), commonStart);
            }

            var draws = streams.Stream("device-trace", device.StableId);
            var trace = traces.All[(int)(draws.NextDouble() * traces.All.Length)];
            return new TraceReplay(trace, Offset: (long)(draws.NextDouble() * trace.PeriodNanoseconds));
        }
    }

    /// <summary>Converts a simulated time to a time of the trace.</summary>
    public long ToTraceTime(SimTime time) => time.Nanoseconds + Offset;
}
