using TwoLayerChainSim.Model.World.Traces;

namespace TwoLayerChainSim.Scenarios.Files.Traces;

/// <summary>The rows of one device's trace while a table is being read.</summary>
/// <remarks>A file may have millions of short traces, so a builder has only one array.</remarks>
/// <param name="firstLine">The line of the device's first row.</param>
internal sealed class DeviceTraceBuilder(string id, int firstLine, UserTable table, DeviceTraceColumns columns)
{
    /// <summary>About 32 years, so that times in nanoseconds cannot overflow.</summary>
    private const double MaximumSeconds = 1e9;

    private static readonly long[] ConstantStarts = [0, DeviceTrace.ConstantPeriod];

    private Step[] _steps = new Step[1];
    private int _count;
    private double _cpuHz;
    private int _cpuLine;
    private int _lastLine;

    public string Id => id;

    public double FirstSeconds { get; private set; }

    private string Name => columns.HasIds ? $"device {UserText.Quote(id)}" : "the device";

    /// <summary>Returns true if a time is later than the device's last row.</summary>
    public bool IsContinuedAt(double seconds) => ToNanoseconds(seconds) > _steps[_count - 1].Start;

    /// <summary>Adds a row. The rates of rows with the same time are averaged.</summary>
    /// <returns>False if the row repeats the time of the one before.</returns>
    /// <exception cref="TableException">The row is invalid, or contradicts an earlier one.</exception>
    public bool Add(TableRow row, double seconds)
    {
        var start = ReadStart(row.Line, seconds);
        var uplink = columns.Rates?.Uplink.Read(row) ?? 0;
        var downlink = columns.Rates is { AreOne: false } rates ? rates.Downlink.Read(row) : uplink;
        var isOnline = columns.HasOnlineTimes && columns.ReadOnline(row);
        if (columns.Cpu is { } cpu && !cpu.IsMissingIn(row))
        {
            SetCpu(cpu.Read(row), row.Line);
        }

        _lastLine = row.Line;
        if (_count > 0 && _steps[_count - 1] is var last && last.Start == start)
        {
            _steps[_count - 1] =
                new(start, last.UplinkSum + uplink, last.DownlinkSum + downlink, last.Rows + 1, isOnline);
            return false;
        }

        if (_count == _steps.Length)
        {
            Array.Resize(ref _steps, 2 * _count);
        }

        _steps[_count++] = new(start, uplink, downlink, Rows: 1, isOnline);
        return true;
    }

    /// <exception cref="TableException">A rate is always zero.</exception>
    public DeviceTrace Build()
    {
        var steps = _steps[.._count];

        // The last row lasts as long as the one before it.
        var starts = steps is [.., var previous, var last]
            ? [.. steps.Select(step => step.Start), (2 * last.Start) - previous.Start]
            : ConstantStarts;
        StepCurve CreateCurve(Converter<Step, double> read) => new(starts, Array.ConvertAll(steps, read));

        var uplink = columns.Rates is null ? null : CreateCurve(step => step.UplinkSum / step.Rows);
        var downlink = columns.Rates is { AreOne: false } ? CreateCurve(step => step.DownlinkSum / step.Rows) : uplink;
        if (uplink?.Mean == 0 || downlink?.Mean == 0)
        {
            var column = uplink!.Mean == 0 ? columns.Rates!.Uplink : columns.Rates!.Downlink;
            throw table.CreateError(
                firstLine,
                $"{UserText.Quote(column.Heading)} is always 0 for {Name}, so no transfer would end; delete its rows, "
                + "or give it a rate and set 'available' to 0");
        }

        return new DeviceTrace(id, firstLine, PeriodNanoseconds: starts[^1])
        {
            Uplink = uplink,
            Downlink = downlink,
            Online = columns.HasOnlineTimes ? CreateCurve(step => step.IsOnline ? 1 : 0) : null,
            CpuHz = _cpuHz > 0 ? _cpuHz : null,
        };
    }

    private long ToNanoseconds(double seconds) =>
        (long)Math.Round(Math.Clamp(seconds - FirstSeconds, -1, MaximumSeconds) * 1e9);

    private long ReadStart(int line, double seconds)
    {
        if (_count == 0)
        {
            FirstSeconds = seconds;
            return 0;
        }

        var ids = columns.HasIds ? "" : ", or add a column device_id if these are several devices";
        var problem = ToNanoseconds(seconds) switch
        {
            _ when !columns.HasTime =>
                $"{Name} is already in line {_lastLine}; keep one row for each device, or add a column 'time (s)'",
            _ when seconds - FirstSeconds > MaximumSeconds =>
                $"the trace of {Name} is longer than 30 years; check the unit of the times",
            var start when start < _steps[_count - 1].Start =>
                $"the time of {Name} is earlier than in line {_lastLine}; sort its rows by time{ids}",
            _ => null,
        };
        return problem is null ? ToNanoseconds(seconds) : throw table.CreateError(line, problem);
    }

    private void SetCpu(double hertz, int line)
    {
        if (_cpuHz == 0)
        {
            (_cpuHz, _cpuLine) = (hertz, line);
        }
        else if (Math.Abs(hertz - _cpuHz) > 1e-9 * hertz)
        {
            throw table.CreateError(
                line,
                $"the cpu of {Name} differs from that in line {_cpuLine}; a processor's speed is constant, so write "
                + "its mean in every row");
        }
    }

    /// <param name="Start">Nanoseconds since the first row.</param>
    /// <param name="Rows">The number of rows with this time.</param>
    private readonly record struct Step(long Start, double UplinkSum, double DownlinkSum, int Rows, bool IsOnline);
}
