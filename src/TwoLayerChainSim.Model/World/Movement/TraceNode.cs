namespace TwoLayerChainSim.Model.World;

/// <summary>Waypoints of one node while a file is read.</summary>
internal sealed class TraceNode
{
    private const double Most = 1e7;

    /// <summary>Some loggers write Unix time, in seconds; in milliseconds it is later than this.</summary>
    private const double Latest = 1e10;

    /// <summary>The waypoints so far.</summary>
    public List<Waypoint> Waypoints { get; } = [];

    /// <summary>Adds a waypoint.</summary>
    /// <param name="place">File and line.</param>
    /// <exception cref="TraceException">A number is missing or wrong, or the time does not grow.</exception>
    public void Add(string place, string? time, string? x, string? y)
    {
        var seconds = SecondsOfClock(time) ?? Number(place, "time", time, "s", Latest);
        var waypoint = new Waypoint(seconds, new(Number(place, "x", x, "m"), Number(place, "y", y, "m")));
        if (Waypoints.Count > 0 && waypoint.Seconds <= Waypoints[^1].Seconds)
        {
            throw new TraceException(FormattableString.Invariant(
                $"{place}: time {waypoint.Seconds} comes after {Waypoints[^1].Seconds}; a node's times must increase"));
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

    private static double Number(string place, string name, string? text, string unit, double most = Most) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) && Math.Abs(number) <= most
            ? number
            : throw new TraceException($"{place}: {name} is {(text is null ? "missing" : $"'{text}'")}; "
                + FormattableString.Invariant($"allowed is a number from {-most} to {most} {unit}"));
}
