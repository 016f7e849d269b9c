using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Movement;

namespace TwoLayerChainSim.Scenarios.Files.Movement;

/// <summary>A builder that parses and validates the waypoints of one node of a movement trace.</summary>
internal sealed class TraceNode
{
    private const double MaximumMetres = 1e7;

    /// <summary>The maximum time. It admits Unix time in seconds, but not in milliseconds.</summary>
    private const double MaximumSeconds = 1e10;

    /// <summary>The smallest time that is taken as a date: a Unix time in 1973.</summary>
    private const double MinimumDateSeconds = 1e8;

    /// <summary>The distance within which two GPS fixes with the same time count as one.</summary>
    private const double SameFixMetres = 100;

    /// <summary>The time of the most recent waypoint, as the file writes it.</summary>
    private string? _previousTime;

    /// <summary>The waypoints so far, by their time in seconds.</summary>
    private readonly Dictionary<double, Position> _positions = [];

    private double _latestSeconds = double.NegativeInfinity;
    private string? _rangeWarning;

    /// <summary>The factors that convert the file's time, x and y values to seconds and metres.</summary>
    public (double Seconds, double XMetres, double YMetres) Units { get; init; } = (1, 1, 1);

    /// <summary>The count of fixes without a signal; null unless x is a longitude and y a latitude.</summary>
    public RowTally? LostFixes { get; init; }

    /// <summary>Returns a warning about a GPS fix that is no place on the Earth; null if there is none.</summary>
    public static string? FindRangeWarning(IEnumerable<TraceNode> nodes) =>
        nodes.Select(node => node._rangeWarning).FirstOrDefault(warning => warning is not null);

    /// <summary>Returns the waypoints in order of time.</summary>
    public List<Waypoint> GetWaypoints() =>
        [.. _positions.OrderBy(entry => entry.Key).Select(entry => new Waypoint(entry.Key, entry.Value))];

    /// <summary>
    /// Adds a waypoint. A repeated waypoint and a GPS fix at 0,0, which means "no signal", are skipped.
    /// </summary>
    /// <param name="fileAndLine">The waypoint's location in the file, with which error messages begin.</param>
    /// <exception cref="TraceException">A number is missing or invalid, or the time contradicts another.</exception>
    public void Add(string fileAndLine, string? time, string? x, string? y)
    {
        var seconds = ParseClockTime(time)
            ?? ParseDate(time)
            ?? ParseNumber(fileAndLine, "time", time, Units.Seconds, "s", MaximumSeconds);
        var position = new Position(
            ParseNumber(fileAndLine, "x", x, Units.XMetres, "m"), ParseNumber(fileAndLine, "y", y, Units.YMetres, "m"));
        if (LostFixes is not null && position == default)
        {
            LostFixes.Add(fileAndLine);
            return;
        }

        if (LostFixes is not null && !ToLocation(position).IsValid)
        {
            _rangeWarning ??= $"{fileAndLine}: this position cannot be in degrees, so all positions are "
                + "read as metres; correct this row, or call the columns x and y";
        }

        if (_positions.TryGetValue(seconds, out var earlier))
        {
            if (!IsSameFix(earlier, position))
            {
                throw new TraceException(
                    $"{fileAndLine}: this node already has another position at time {time}; delete one of the two "
                    + "records, or give them different ids");
            }

            return;
        }

        // Dates may come in any order. Times without a date must increase: a smaller time could belong to the next day
        // or to a new recording, so its place in the order is unknown.
        var isDate = seconds >= MinimumDateSeconds;
        if (seconds < _latestSeconds && !isDate)
        {
            throw new TraceException(
                $"{fileAndLine}: time {time} comes after {_previousTime}; a node's times must increase, so sort the "
                + "records by time, or write the times with their dates");
        }

        _positions.Add(seconds, position);
        _latestSeconds = Math.Max(_latestSeconds, seconds);
        _previousTime = time;
    }

    /// <summary>Converts a position of a GPS log, which still holds degrees.</summary>
    private static GeoLocation ToLocation(Position at) =>
        new(LatitudeDegrees: at.YMetres, LongitudeDegrees: at.XMetres);

    /// <summary>Returns true for equal positions, and for two GPS fixes that differ only by a small error.</summary>
    private bool IsSameFix(Position one, Position other)
    {
        var isGps = LostFixes is not null;
        return one == other || (isGps && ToLocation(one).DistanceMetres(ToLocation(other)) <= SameFixMetres);
    }

    /// <summary>
    /// Parses [days:]hours:minutes:seconds to seconds, as the traffic simulator SUMO writes times with
    /// --human-readable-time. Returns null for other text.
    /// </summary>
    public static double? ParseClockTime(string? text)
    {
        var parts = text?.Split(':') ?? [];
        if (parts.Length != 3 && parts.Length != 4)
        {
            return null;
        }

        // Each radix converts the total so far to the unit of the next part: 24 hours per day, 60 minutes per hour and
        // 60 seconds per minute. The leading 1 has no effect, because the total starts at 0.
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
    public static double? ParseDate(string? text)
    {
        // The app G-NetTrack writes 2024.01.31_07.30.00.
        if (text is { Length: 19 } and [_, _, _, _, '.', _, _, '.', _, _, '_', ..])
        {
            text = $"{text[..10].Replace('.', '-')} {text[11..].Replace('.', ':')}";
        }

        var beginsWithYear = text is { Length: >= 8 } && (text[4] is '-' or '/') && (text[7] is '-' or '/');
        return beginsWithYear
            && DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var date)
                ? (date - DateTimeOffset.UnixEpoch).TotalSeconds
                : null;
    }

    private static double ParseNumber(
        string fileAndLine, string name, string? text, double factor, string unit, double maximum = MaximumMetres)
    {
        if (CellNumbers.ReadWithPoint(text) is { } number && Math.Abs(number * factor) <= maximum)
        {
            return number * factor;
        }

        var shortenedText = text is null ? null : UserText.Quote(text);
        var found = shortenedText is null ? "missing" : $"'{shortenedText}'";
        var range = FormattableString.Invariant($"a number from {-maximum} to {maximum} {unit}");
        var allowed = name == "time"
            ? $"{range}, 07:30:00 or 2024-01-31 07:30:00; a table may name another unit, as in 'time (ms)'"
            : $"{range}, without thousands separators";
        throw new TraceException($"{fileAndLine}: {name} is {found}; allowed is {allowed}");
    }
}
