namespace TwoLayerChainSim.Model.World;

/// <summary>The columns of a table of device traces. Only the id is required.</summary>
/// <remarks>The messages of its exceptions lack the file and the line.</remarks>
internal sealed class DeviceTraceColumns
{
    /// <summary>Seconds since 1970 stay below this until the year 5138, and milliseconds passed it in 1973.</summary>
    private const double MaximumPlainSeconds = 1e11;

    private static readonly string[] Owners =
        ["device", "phone", "client", "user", "ue", "node", "trace", "participant"];

    private static readonly string[] OnlineNames =
        ["available", "availability", "online", "active", "isavailable", "isonline", "isactive", "connected"];

    private static readonly Dictionary<string, bool> Flags = new(StringComparer.OrdinalIgnoreCase)
    {
        ["true"] = true,
        ["false"] = false,
        ["yes"] = true,
        ["no"] = false,
        ["on"] = true,
        ["off"] = false,
        ["online"] = true,
        ["offline"] = false,
    };

    private readonly string[] _headings;
    private readonly int _id;
    private readonly int? _time;
    private readonly int? _online;

    /// <summary>The seconds per unit of the times.</summary>
    private readonly double _timeUnit = 1;

    /// <param name="headings">A row for which <see cref="FindId"/> finds a column.</param>
    /// <param name="firstRow">The first row of values.</param>
    /// <exception cref="FormatException">The columns are incomplete or ambiguous.</exception>
    public DeviceTraceColumns(string[] headings, string[] firstRow)
    {
        _headings = headings;
        _id = FindId(headings)!.Value;
        ColumnHeading[] parsed = [.. headings.Select(ColumnHeading.Parse)];
        _time = FindIndex(parsed, heading => TraceColumns.IsTime(heading) || heading is { Name: "", Seconds: > 0 });
        _online = FindIndex(parsed, heading => OnlineNames.Contains(JoinWords(heading.Name)));
        if (_time is { } time && parsed[time].Unit is not ("" or "utc"))
        {
            _timeUnit = parsed[time].Seconds ?? throw new FormatException(
                $"{InputFile.Quote(headings[time])} has an unknown unit; allowed: ns, us, ms, s, min, h, d");
        }

        Rates = RateColumns.Find(headings, firstRow);
        Cpu = MeasuredColumn.Find(NamedQuantity.Frequency, headings, firstRow);

        // Without a unit, only these names certainly mean the processor's speed.
        if (Cpu?.HasUnit(firstRow) == false && !JoinWords(Cpu.Heading).StartsWith("cpu", StringComparison.Ordinal))
        {
            Cpu = null;
        }
    }

    /// <summary>The possible headings of the id, best first, in lower case and without spaces or underscores.</summary>
    public static string[] IdNames { get; } =
    [
        .. Owners.Select(owner => $"{owner}id"), "id", .. Owners, .. Owners.Select(owner => $"{owner}name"), "guid",
        "name",
    ];

    public RateColumns? Rates { get; }

    public MeasuredColumn? Cpu { get; }

    public bool HasTime => _time is not null;

    public bool HasOnlineTimes => _online is not null;

    /// <summary>Returns the column of the ids; null if a row has no such heading.</summary>
    public static int? FindId(string[] headings)
    {
        string[] names = [.. headings.Select(JoinWords)];
        return Array.Find(IdNames, names.Contains) is { } name ? Array.IndexOf(names, name) : null;
    }

    public bool IsUsed(int column) => column == _id || column == _time || column == _online || column == Cpu?.Index
        || column == Rates?.Uplink.Index || column == Rates?.Downlink.Index;

    /// <summary>Lets a parser learn the decimal sign from a row.</summary>
    public void Observe(string[] cells, CellNumbers numbers)
    {
        Rates?.Observe(cells, numbers);
        Cpu?.Observe(cells, numbers);
        numbers.Observe(CellNumbers.SplitUnit(GetCell(cells, _time)).Number, _time ?? -1);
    }

    public string ReadId(string[] cells) => GetCell(cells, _id) is { Length: > 0 } id
        ? id
        : throw new FormatException($"{InputFile.Quote(_headings[_id])} is empty; every row needs its device's id");

    /// <summary>Returns a row's time in seconds; 0 if the table has no times.</summary>
    public double ReadSeconds(string[] cells, CellNumbers numbers)
    {
        if (_time is not { } column)
        {
            return 0;
        }

        var (cell, unit) = CellNumbers.SplitUnit(GetCell(cells, column));
        var factor = unit.Length == 0 ? _timeUnit : new ColumnHeading(Name: "", unit.ToLowerInvariant()).Seconds;
        if (factor is null || numbers.Read(cell) is not { } number)
        {
            return TraceNode.ParseClockTime(GetCell(cells, column)) ?? TraceNode.ParseDate(GetCell(cells, column))
                ?? throw CreateError(cells, column, "; expected a number, 07:30:00 or 2024-01-31 07:30:00");
        }

        var seconds = number * factor.Value;
        return seconds switch
        {
            _ when numbers.IsAmbiguous(cell) =>
                throw CreateError(cells, column, $", and {CellNumbers.DescribeAmbiguity(cell)}"),
            < 0 => throw CreateError(cells, column, "; times must not be negative, so shift them to start at 0"),
            <= MaximumPlainSeconds => seconds,
            _ => throw CreateError(cells, column, ", which is too large; check the unit, as in 'time (ms)'"),
        };
    }

    public bool ReadOnline(string[] cells, CellNumbers numbers)
    {
        var cell = GetCell(cells, _online);
        return numbers.Read(cell) switch
        {
            0 => false,
            1 => true,
            _ when Flags.TryGetValue(cell, out var isOnline) => isOnline,
            _ => throw CreateError(cells, _online!.Value, "; write 1 while the device is online, and otherwise 0"),
        };
    }

    private static int? FindIndex(ColumnHeading[] headings, Predicate<ColumnHeading> matches)
    {
        var index = Array.FindIndex(headings, matches);
        return index < 0 ? null : index;
    }

    private static string JoinWords(string heading) =>
        string.Concat(PositionColumns.SplitWords(ColumnHeading.MakeNarrow(InputFile.Quote(heading))));

    private static string GetCell(string[] cells, int? column) => column < cells.Length ? cells[column.Value] : "";

    private FormatException CreateError(string[] cells, int column, string problem) =>
        MeasuredColumn.CreateError(_headings[column], GetCell(cells, column), problem);
}
