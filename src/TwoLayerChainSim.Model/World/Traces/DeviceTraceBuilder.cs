using System.Runtime.InteropServices;

namespace TwoLayerChainSim.Model.World;

/// <summary>The rows of one device's trace while a table is being read.</summary>
/// <remarks>The messages of its exceptions lack the file and the line.</remarks>
/// <param name="firstLine">The line of the device's first row.</param>
internal sealed class DeviceTraceBuilder(string id, int firstLine, DeviceTraceColumns columns)
{
    /// <summary>About 32 years, so that times in nanoseconds cannot overflow.</summary>
    private const double MaximumSeconds = 1e9;

    private readonly List<long> _starts = [];
    private readonly List<double> _uplinks = [];
    private readonly List<double> _downlinks = [];
    private readonly List<double> _online = [];
    private double? _cpuHz;
    private int _cpuLine;
    private int _lastLine;

    public int FirstLine => firstLine;

    public double FirstSeconds { get; private set; }

    private string Name => $"device {InputFile.Quote(id)}";

    /// <exception cref="FormatException">The row is invalid, or contradicts an earlier one.</exception>
    public void Add(int line, string[] cells, CellNumbers numbers)
    {
        AddTime(columns.ReadSeconds(cells, numbers));
        _lastLine = line;
        if (columns.Rates is { } rates)
        {
            _uplinks.Add(rates.Uplink.Read(cells, numbers));
            if (!rates.AreOne)
            {
                _downlinks.Add(rates.Downlink.Read(cells, numbers));
            }
        }

        if (columns.HasOnlineTimes)
        {
            _online.Add(columns.ReadOnline(cells, numbers) ? 1 : 0);
        }

        if (columns.Cpu is { } cpu && !cpu.IsMissingIn(cells))
        {
            SetCpu(cpu.Read(cells, numbers), line);
        }
    }

    /// <exception cref="FormatException">A rate is always zero.</exception>
    public DeviceTrace Build()
    {
        // The last row lasts as long as the one before it.
        long[] starts = [.. _starts, _starts.Count == 1 ? DeviceTrace.ConstantPeriod : (2 * _starts[^1]) - _starts[^2]];
        StepCurve? CreateCurve(List<double> values) =>
            values.Count == 0 ? null : new StepCurve(starts, CollectionsMarshal.AsSpan(values));

        var uplink = CreateCurve(_uplinks);
        var downlink = CreateCurve(_downlinks) ?? uplink;
        if (uplink?.Mean == 0 || downlink?.Mean == 0)
        {
            var column = uplink!.Mean == 0 ? columns.Rates!.Uplink : columns.Rates!.Downlink;
            throw new FormatException(
                $"{InputFile.Quote(column.Heading)} is always 0 for {Name}, so no transfer would end; delete its rows, "
                + "or give it a rate and set 'available' to 0");
        }

        return new DeviceTrace(id, firstLine, PeriodNanoseconds: starts[^1])
        {
            Uplink = uplink,
            Downlink = downlink,
            Online = CreateCurve(_online),
            CpuHz = _cpuHz,
        };
    }

    private void AddTime(double seconds)
    {
        FirstSeconds = _starts.Count == 0 ? seconds : FirstSeconds;
        if (seconds - FirstSeconds > MaximumSeconds)
        {
            throw new FormatException($"the trace of {Name} is longer than 30 years; check the unit of the times");
        }

        var start = (long)Math.Round(Math.Max(0, seconds - FirstSeconds) * 1e9);
        if (_starts.Count > 0 && start <= _starts[^1])
        {
            throw new FormatException(columns.HasTime
                ? $"the time of {Name} is not later than in line {_lastLine}; sort its rows by time, and keep one row "
                    + "for each time"
                : $"{Name} is already in line {_lastLine}; keep one row for each device, or add a column 'time (s)'");
        }

        _starts.Add(start);
    }

    private void SetCpu(double hertz, int line)
    {
        if (_cpuHz is null)
        {
            (_cpuHz, _cpuLine) = (hertz, line);
        }
        else if (Math.Abs(hertz - _cpuHz.Value) > 1e-9 * hertz)
        {
            throw new FormatException(
                $"the cpu of {Name} differs from that in line {_cpuLine}; a processor's speed is constant, so write "
                + "its mean in every row");
        }
    }
}
