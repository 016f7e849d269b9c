namespace TwoLayerChainSim.Model.World;

/// <summary>Waypoints of one node while a file is read.</summary>
internal sealed class TraceNode
{
    private const double Most = 1e7;

    /// <summary>Some loggers write Unix time, in seconds; in milliseconds it is later than this.</summary>
    private const double Latest = 1e10;

    /// <summary>The waypoints so far.</summary>
    public List<Waypoint> Waypoints { get; } = [];

    /// <summary>What the file's 1 stands for in each column.</summary>
    public (double Seconds, double XMetres, double YMetres) Units { get; init; } = (1, 1, 1);

    /// <summary>Adds a waypoint.</summary>
    /// <param name="place">File and line.</param>
    /// <exception cref="TraceException">A number is missing or wrong, or the time does not grow.</exception>
    public void Add(string place, string? time, string? x, string? y)
    {
        var seconds = SecondsOfClock(time) ?? SecondsOfDate(time) ?? Number(place, "time", time, Units.Seconds, "s", Latest);
        var waypoint = new Waypoint(seconds, new(Number(place, "x", x, Units.XMetres, "m"), Number(place, "y", y, Units.YMetres, "m")));
        if (Waypoints.Count > 0 && waypoint.Seconds <= Waypoints[^1].Seconds)
        {
            throw new TraceException(FormattableString.Invariant(
                $"{place}: time {waypoint.Seconds} comes after {Waypoints[^1].Seconds}; a node's times must increase")
                + ", so sort the records by time and remove duplicates");
        }

        Waypoints.Add(waypoint);
    }

    /// <summary>SUMO writes 07:30:00.00 with --human-readable-time, and days before it.</summary>
    private static double? SecondsOfClock(string? text)
    {
        if (text?.Split(':') is not { Length: 3 or 4 } parts)
        {
            return null;
        }

        var seconds = 0.0;
        foreach (var (part, length) in parts.Zip(parts.Length == 4 ? [1, 24, 60, 60] : (int[])[1, 60, 60]))
        {
            if (!double.TryParse(part, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number))
            {
                return null;
            }

            seconds = (seconds * length) + number;
        }

        return seconds;
    }

    /// <summary>Only dates that begin with the year: 01/02/2024 is another day in each country.</summary>
    private static double? SecondsOfDate(string? text) => text is [_, _, _, _, '-' or '/', _, _, '-' or '/', ..]
        && DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var date)
            ? (date - DateTimeOffset.UnixEpoch).TotalSeconds
            : null;

    private static double Number(string place, string name, string? text, double factor, string unit, double most = Most) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) && Math.Abs(number * factor) <= most
            ? number * factor
            : throw new TraceException($"{place}: {name} is {(text is null ? "missing" : $"'{text}'")}; "
                + FormattableString.Invariant($"allowed is a number from {-most} to {most} {unit}")
                + (name == "time" ? ", 07:30:00 or 2024-01-31 07:30:00; a table may name another unit, as in 'time (ms)'"
                    : ", without thousands separators"));
}
