using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Model.World.Backbone;
using TwoLayerChainSim.Model.World.Geometry;

namespace TwoLayerChainSim.Model.World.Traces;

/// <summary>The measurements of one device. A quantity is null if the file does not give it.</summary>
/// <param name="Line">The line of its first row in the file.</param>
/// <param name="PeriodNanoseconds">The time after which the trace repeats.</param>
internal sealed record DeviceTrace(string Id, int Line, long PeriodNanoseconds)
{
    /// <summary>The period of a trace with one row. Any other would give the same results.</summary>
    public const long ConstantPeriod = 1_000_000_000;

    /// <summary>The rate in bit/s that the device gets while it is the only sender of its cell.</summary>
    public StepCurve? Uplink { get; init; }

    /// <summary>The rate in bit/s that the device gets while it is the only receiver of its cell.</summary>
    public StepCurve? Downlink { get; init; }

    /// <summary>1 while the device is online, and otherwise 0.</summary>
    public StepCurve? Online { get; init; }

    public double? CpuHz { get; init; }
}

/// <summary>The things in another input file after which the traces are named.</summary>
internal enum TraceOwners
{
    /// <summary>Nothing, so that devices draw their traces, and follow the nodes that were recorded longest.</summary>
    None,
    ListedDevices,
    TableDevices,
    TableSites,
    NetworkSites,

    /// <summary>The nodes of a movement trace, if no other file names them.</summary>
    MovingNodes,
}

/// <summary>The traces of one file. All or none of them have rates, and all or none have online times.</summary>
/// <param name="fileName">The file's name without its folder.</param>
/// <param name="traces">At least one trace.</param>
internal sealed class DeviceTraces(string fileName, ImmutableArray<DeviceTrace> traces)
{
    public string FileName => fileName;

    public ImmutableArray<DeviceTrace> All => traces;

    public ReadReport Report { get; init; } = new(fileName);

    /// <summary>True if the first rows of the traces have different times.</summary>
    public bool StartsDiffer { get; init; }

    /// <summary>True for a file of Mahimahi, which has only one direction.</summary>
    public bool HasPacketTimes { get; init; }

    /// <summary>The traces by their lines if they stand in the list of devices, which needs no ids.</summary>
    public IReadOnlyDictionary<int, DeviceTrace>? ByLine { get; init; }

    public bool HasRates => traces[0].Uplink is not null;

    public bool HasOnlineTimes => traces[0].Online is not null;

    /// <summary>The processor speeds of the traces that have one, in ascending order.</summary>
    public ImmutableArray<double> SpeedsHz { get; } = [.. traces.Select(trace => trace.CpuHz).OfType<double>().Order()];

    public bool HasAllSpeeds => SpeedsHz.Length == traces.Length;

    public RateSummary Uplinks => field ??= Summarise(trace => trace.Uplink!);

    public RateSummary Downlinks => field ??= Summarise(trace => trace.Downlink!);

    /// <summary>The mean share of the time in which a device is online.</summary>
    public double OnlineShare => traces.Average(trace => trace.Online?.Mean ?? 1);

    public NodeNames Ids => field ??= new(traces.Select(trace => trace.Id));

    public DeviceTrace? Find(ListedDevice device) => ByLine?[device.Line] ?? (device.Id is { } id ? Find(id) : null);

    public DeviceTrace? Find(string id) => Ids.Find(id) is { } index ? traces[index] : null;

    private RateSummary Summarise(Func<DeviceTrace, StepCurve> getCurve)
    {
        double? ComputeMean(DeviceTrace trace) =>
            trace.Online is null ? getCurve(trace).Mean : getCurve(trace).ComputeMeanWhile(trace.Online);

        double[] means = [.. traces.Select(ComputeMean).OfType<double>()];
        var typical = traces.Select(trace => getCurve(trace).MeanWhilePositive).Median();
        return new RateSummary(means.Median(), Slowest: means.Min(), typical);
    }
}

/// <summary>Statistics of the traces' mean rates in one direction while they are online, in bit/s.</summary>
/// <param name="Typical">The median if the times at rate zero are left out.</param>
internal sealed record RateSummary(double Median, double Slowest, double Typical);
