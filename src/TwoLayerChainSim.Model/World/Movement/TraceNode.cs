namespace TwoLayerChainSim.Model.World;

/// <summary>
/// A builder that parses and validates the waypoints of one node of a movement trace. A node is a moving object, such
/// as a vehicle, and a waypoint is its position at one time.
/// </summary>
internal sealed class TraceNode
{
    private const double MaximumMetres = 1e7;

    /// <summary>The maximum time. It admits Unix time in seconds, but not in milliseconds.</summary>
    private const double MaximumSeconds = 1e10;

    /// <summary>The waypoints so far.</summary>
    public List<Waypoint> Waypoints { get; } = [];

    /// <summary>The factors that convert the file's time, x and y values to seconds and metres.</summary>
    public (double Seconds, double XMetres, double YMetres) Units { get; init; } = (1, 1, 1);

    /// <summary>Adds a waypoint.</summary>
    /// <param name="fileAndLine">The waypoint's location in the file, with which error messages begin.</param>
    /// <exception cref="TraceException">A number is missing or invalid, or the time does not increase.</exception>
    public void Add(string fileAndLine, string? time, string? x, string? y)
    {
        var seconds = ParseClockTime(time)
            ?? ParseDate(time)
            ?? ParseNumber(fileAndLine, "time", time, Units.Seconds, "s", MaximumSeconds);
        var position = new Position(
            ParseNumber(fileAndLine, "x", x, Units.XMetres, "m"), ParseNumber(fileAndLine, "y", y, Units.YMetres, "m"));
        var waypoint = new Waypoint(seconds, position);
        if (Waypoints.Count > 0 && waypoint.Seconds <= Waypoints[^1].Seconds)
        {
            throw new TraceException(FormattableString.Invariant(
                $"{fileAndLine}: time {waypoint.Seconds} comes after {Waypoints[^1].Seconds}; ")
                + "a node's times must increase, so sort the records by time and remove duplicates");
        }

        Waypoints.Add(waypoint);
    }

    /// <summary>
    /// Parses [days:]hours:minutes:seconds to seconds, as the traffic simulator SUMO writes times with
    /// --human-readable-time. Returns null for other text.
    /// </summary>
    private static double? ParseClockTime(string? text)
    {
        if (text?.Split(':') is not { Length: 3 or 4 } parts)
        {
            return null;
        }

        // Each radix converts the total so far to the unit of the next part: days to hours, hours to minutes, and so
        // on.
        int[] radices = parts.Length == 4 ? [1, 24, 60, 60] : [1, 60, 60];
        var seconds = 0.0;
        foreach (var (part, radix) in parts.Zip(radices))
        {
            if (!double.TryParse(part, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number))
            {
                return null;
            }

            seconds = (seconds * radix) + number;
        }

        return seconds;
    }

    /// <summary>
    /// Parses a date that begins with the year, such as 2024-01-31 or 2024/01/31, to Unix seconds. Returns null for any
    /// other text, because the order of day and month in 01/02/2024 is ambiguous.
    /// </summary>
    private static double? ParseDate(string? text) => text is [_, _, _, _, '-' or '/', _, _, '-' or '/', ..]
        && DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var date)
            ? (date - DateTimeOffset.UnixEpoch).TotalSeconds
            : null;

    private static double ParseNumber(
        string fileAndLine, string name, string? text, double factor, string unit, double maximum = MaximumMetres)
    {
        if (double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            && Math.Abs(number * factor) <= maximum)
        {
            return number * factor;
        }

        // For example: "a.csv:7: time is 'noon'; allowed is a number from <min> to <max> s, 07:30:00 or 2024-01-31
        // 07:30:00; a table may ...". For x and y, the range is followed by ", without thousands separators".
        var found = text is null ? "missing" : $"'{text}'";
        var hint = name == "time"
            ? ", 07:30:00 or 2024-01-31 07:30:00; a table may name another unit, as in 'time (ms)'"
            : ", without thousands separators";
        throw new TraceException(FormattableString.Invariant(
            $"{fileAndLine}: {name} is {found}; allowed is a number from {-maximum} to {maximum} {unit}{hint}"));
    }
}
