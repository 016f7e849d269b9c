namespace TwoLayerChainSim.Engine;

/// <summary>An instant of simulated time: a whole number of nanoseconds since the start of the run.</summary>
/// <remarks>Overflow throws an exception, because the project enables checked arithmetic everywhere.</remarks>
public readonly record struct SimTime(long Nanoseconds) : IComparable<SimTime>
{
    /// <summary>The start of a run.</summary>
    public static SimTime Zero => default;

    /// <summary>The last instant that can be represented, about 292 years.</summary>
    public static SimTime MaxValue => new(long.MaxValue);

    /// <summary>Seconds since the start of the run.</summary>
    public double TotalSeconds => Nanoseconds * 1e-9;

    /// <inheritdoc/>
    public int CompareTo(SimTime other) => Nanoseconds.CompareTo(other.Nanoseconds);

    /// <summary>The instant <paramref name="duration"/> later.</summary>
    public static SimTime operator +(SimTime time, SimDuration duration) =>
        new(time.Nanoseconds + duration.Nanoseconds);

    /// <summary>The instant <paramref name="duration"/> earlier.</summary>
    public static SimTime operator -(SimTime time, SimDuration duration) =>
        new(time.Nanoseconds - duration.Nanoseconds);

    /// <summary>The time from <paramref name="earlier"/> to <paramref name="later"/>.</summary>
    public static SimDuration operator -(SimTime later, SimTime earlier) =>
        new(later.Nanoseconds - earlier.Nanoseconds);

    /// <summary>True when <paramref name="a"/> is before <paramref name="b"/>.</summary>
    public static bool operator <(SimTime a, SimTime b) => a.Nanoseconds < b.Nanoseconds;

    /// <summary>True when <paramref name="a"/> is after <paramref name="b"/>.</summary>
    public static bool operator >(SimTime a, SimTime b) => a.Nanoseconds > b.Nanoseconds;

    /// <summary>True when <paramref name="a"/> is not after <paramref name="b"/>.</summary>
    public static bool operator <=(SimTime a, SimTime b) => a.Nanoseconds <= b.Nanoseconds;

    /// <summary>True when <paramref name="a"/> is not before <paramref name="b"/>.</summary>
    public static bool operator >=(SimTime a, SimTime b) => a.Nanoseconds >= b.Nanoseconds;

    /// <summary>The later of two instants.</summary>
    public static SimTime Max(SimTime a, SimTime b) => a >= b ? a : b;

    /// <summary>The earlier of two instants.</summary>
    public static SimTime Min(SimTime a, SimTime b) => a <= b ? a : b;

    /// <inheritdoc/>
    public override string ToString() =>
        TotalSeconds.ToString("0.#########", CultureInfo.InvariantCulture) + " s";
}

/// <summary>A length of simulated time: a whole number of nanoseconds. Overflow throws an exception.</summary>
public readonly record struct SimDuration(long Nanoseconds) : IComparable<SimDuration>
{
    /// <summary>No time.</summary>
    public static SimDuration Zero => default;

    /// <summary>Length in seconds.</summary>
    public double TotalSeconds => Nanoseconds * 1e-9;

    /// <summary>Converts seconds to a duration, rounded to the nearest nanosecond.</summary>
    /// <param name="seconds">Length in seconds; finite.</param>
    /// <exception cref="InvariantException">The value is not finite or does not fit.</exception>
    public static SimDuration FromSeconds(double seconds)
    {
        var nanoseconds = Math.Round(seconds * 1e9);
        // The limit is just below long.MaxValue; the comparison also rejects NaN.
        return Math.Abs(nanoseconds) < 9.2e18 ? new(unchecked((long)nanoseconds)) : throw CreateError(seconds);

        // Without the formatting of the message, the conversion is small enough to be inlined.
        static InvariantException CreateError(double seconds) =>
            new(string.Create(CultureInfo.InvariantCulture, $"duration of {seconds} s does not fit the clock"));
    }

    /// <summary>Converts milliseconds to a duration, rounded to the nearest nanosecond.</summary>
    /// <param name="milliseconds">Length in milliseconds; finite.</param>
    public static SimDuration FromMilliseconds(double milliseconds) => FromSeconds(milliseconds * 1e-3);

    /// <inheritdoc/>
    public int CompareTo(SimDuration other) => Nanoseconds.CompareTo(other.Nanoseconds);

    /// <summary>Adds two durations.</summary>
    public static SimDuration operator +(SimDuration a, SimDuration b) => new(a.Nanoseconds + b.Nanoseconds);

    /// <summary>Subtracts a duration; the result may be negative.</summary>
    public static SimDuration operator -(SimDuration a, SimDuration b) => new(a.Nanoseconds - b.Nanoseconds);

    /// <summary>Multiplies a duration exactly by an integer.</summary>
    public static SimDuration operator *(SimDuration a, long factor) => new(a.Nanoseconds * factor);

    /// <summary>Multiplies the duration by <paramref name="factor"/> and rounds to the nearest nanosecond.</summary>
    public SimDuration Scale(double factor) => FromSeconds(Nanoseconds * factor * 1e-9);

    /// <summary>True when shorter.</summary>
    public static bool operator <(SimDuration a, SimDuration b) => a.Nanoseconds < b.Nanoseconds;

    /// <summary>True when longer.</summary>
    public static bool operator >(SimDuration a, SimDuration b) => a.Nanoseconds > b.Nanoseconds;

    /// <summary>True when not longer.</summary>
    public static bool operator <=(SimDuration a, SimDuration b) => a.Nanoseconds <= b.Nanoseconds;

    /// <summary>True when not shorter.</summary>
    public static bool operator >=(SimDuration a, SimDuration b) => a.Nanoseconds >= b.Nanoseconds;

    /// <summary>The longer of two durations.</summary>
    public static SimDuration Max(SimDuration a, SimDuration b) => a >= b ? a : b;

    /// <summary>The shorter of two durations.</summary>
    public static SimDuration Min(SimDuration a, SimDuration b) => a <= b ? a : b;

    /// <inheritdoc/>
    public override string ToString() =>
        TotalSeconds.ToString("0.#########", CultureInfo.InvariantCulture) + " s";
}
