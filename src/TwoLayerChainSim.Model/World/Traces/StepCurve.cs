namespace TwoLayerChainSim.Model.World.Traces;

/// <summary>A quantity that is constant during each row of a trace, and repeats after the last row.</summary>
/// <remarks>
/// It stores the integral at the start of each row. A transfer therefore needs no event for each row, however long it
/// lasts. Times are nanoseconds from the first row, and may lie beyond the first period.
/// </remarks>
internal sealed class StepCurve
{
    private const double NanosecondsPerSecond = 1e9;

    /// <summary>
    /// The amount that counts as a rounding error. Without it, a transfer that ends exactly where an outage begins
    /// could wait for the end of that outage.
    /// </summary>
    private const double Tolerance = 1;

    private readonly long[] _starts;
    private readonly double[] _integrals;

    /// <param name="starts">The start of each row, from 0, and then the end of the last.</param>
    /// <param name="values">The value in each row, at least 0.</param>
    public StepCurve(long[] starts, ReadOnlySpan<double> values)
    {
        _starts = starts;
        _integrals = new double[starts.Length];
        for (var row = 0; row < values.Length; row++)
        {
            var duration = starts[row + 1] - starts[row];
            _integrals[row + 1] = _integrals[row] + (values[row] * (duration / NanosecondsPerSecond));
        }
    }

    public double Mean => Total / (Period / NanosecondsPerSecond);

    /// <summary>The mean without the rows whose value is zero.</summary>
    public double MeanWhilePositive => field > 0 ? field : field = ComputeMeanWhile(this) ?? 0;

    private long Period => _starts[^1];

    private double Total => _integrals[^1];

    /// <summary>Returns the mean over the rows in which another curve with the same rows is not zero.</summary>
    /// <returns>Null if that curve is always zero.</returns>
    public double? ComputeMeanWhile(StepCurve other)
    {
        var (integral, nanoseconds) = (0.0, 0L);
        for (var row = 0; row + 1 < _starts.Length; row++)
        {
            if (!other.IsZeroIn(row))
            {
                integral += _integrals[row + 1] - _integrals[row];
                nanoseconds += _starts[row + 1] - _starts[row];
            }
        }

        return nanoseconds == 0 ? null : integral / (nanoseconds / NanosecondsPerSecond);
    }

    /// <summary>Returns the integral between two times, in the value's unit times seconds.</summary>
    public double Integrate(long from, long to) =>
        (((to / Period) - (from / Period)) * Total) + (IntegrateFromStart(to) - IntegrateFromStart(from));

    /// <summary>Returns the nanoseconds after which the integral from a time reaches an amount.</summary>
    /// <remarks>The curve must not be always zero.</remarks>
    public double FindDuration(long from, double amount)
    {
        if (amount <= 0)
        {
            return 0;
        }

        var target = IntegrateFromStart(from) + amount;
        var sought = target - Math.Min(Tolerance, amount / 2);
        var periods = Math.Max(0, Math.Ceiling(sought / Total) - 1);
        var row = FindRowThatReaches(Math.Clamp(sought - (periods * Total), double.Epsilon, Total));
        var partOfRow = (target - (periods * Total) - _integrals[row]) / (_integrals[row + 1] - _integrals[row]);
        var inRow = Math.Clamp(partOfRow, 0, 1) * (_starts[row + 1] - _starts[row]);
        return Math.Max(0, (periods * Period) + (_starts[row] - (from % Period)) + inRow);
    }

    /// <summary>Returns the nanoseconds between two times in which the value is zero.</summary>
    public long MeasureZeroTime(long from, long to)
    {
        var total = 0L;
        for (var row = 0; row + 1 < _starts.Length; row++)
        {
            total += IsZeroIn(row) ? MeasureTimeIn(row, to) - MeasureTimeIn(row, from) : 0;
        }

        return total;
    }

    /// <summary>Returns the nanoseconds until the value is not zero; null if it always is.</summary>
    public long? FindWaitUntilPositive(long from)
    {
        var phase = from % Period;
        var row = FindRowAt(phase);
        if (!IsZeroIn(row))
        {
            return 0;
        }

        if (Total == 0)
        {
            return null;
        }

        var isInThisPeriod = _integrals[row] < Total;
        var next = FindRowThatReaches(Math.BitIncrement(isInThisPeriod ? _integrals[row] : 0));
        return _starts[next] - phase + (isInThisPeriod ? 0 : Period);
    }

    private bool IsZeroIn(int row) => _integrals[row + 1] == _integrals[row];

    private long MeasureTimeIn(int row, long until)
    {
        var duration = _starts[row + 1] - _starts[row];
        return (until / Period * duration) + Math.Clamp((until % Period) - _starts[row], 0, duration);
    }

    /// <summary>Returns the integral from the start of the current period.</summary>
    private double IntegrateFromStart(long time)
    {
        var phase = time % Period;
        var row = FindRowAt(phase);
        var partOfRow = (double)(phase - _starts[row]) / (_starts[row + 1] - _starts[row]);
        return _integrals[row] + (partOfRow * (_integrals[row + 1] - _integrals[row]));
    }

    private int FindRowAt(long phase)
    {
        var index = _starts.AsSpan().BinarySearch(phase);
        return index >= 0 ? index : ~index - 1;
    }

    /// <summary>Returns the first row at whose end the integral is at least a positive amount.</summary>
    private int FindRowThatReaches(double integral)
    {
        var (low, high) = (0, _integrals.Length - 2);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = _integrals[middle + 1] >= integral ? (low, middle) : (middle + 1, high);
        }

        return low;
    }
}
