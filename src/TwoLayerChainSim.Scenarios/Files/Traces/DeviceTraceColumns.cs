using TwoLayerChainSim.Scenarios.Files.Movement;

namespace TwoLayerChainSim.Scenarios.Files.Traces;

/// <summary>The columns of a table of device traces. It needs at least one measurement.</summary>
internal sealed class DeviceTraceColumns
{
    public const string KnownHeadings =
        "traces may have 'time (s)', 'uplink (Mbit/s)', 'downlink (Mbit/s)', 'cpu (GHz)' and 'available'";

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

    private readonly UserTable _table;
    private readonly int? _id;
    private readonly int? _time;
    private readonly int? _online;

    /// <summary>The seconds per unit of the times; null if the heading has no unit.</summary>
    private readonly double? _timeUnit;

    /// <exception cref="TableException">The columns are incomplete or ambiguous.</exception>
    public DeviceTraceColumns(UserTable table)
    {
        _table = table;
        _id = table.FindColumn(IdNames);
        table.ReadUnits(_id is { } id ? [id] : []);
        table.ReadUnitCells(DeviceColumns.FindQuantity);
        ColumnHeading[] parsed = [.. table.Headings.Select(ColumnHeading.Parse)];
        _time = FindIndex(parsed, IsTime);
        _online = FindIndex(parsed, IsOnline);
        if (_time is { } time && parsed[time].Unit is not ("" or "utc"))
        {
            _timeUnit = parsed[time].Seconds ?? throw table.CreateError(
                table.FirstRow.Line,
                $"{UserText.Quote(table.Headings[time])} has an unknown unit; allowed: ns, us, ms, s, min, h, d");
        }

        Rates = RateColumns.Find(table);
        Cpu = MeasuredColumn.Find(table, DeviceColumns.Cpu);

        // Without a unit, only these names certainly mean the processor's speed.
        if (Cpu?.HasUnit() == false
            && !ColumnHeading.JoinWords(Cpu.Heading).StartsWith("cpu", StringComparison.Ordinal))
        {
            Cpu = null;
        }

        Measured = [.. Rates?.All ?? [], .. Cpu is null ? [] : new[] { Cpu }];
        if (table.Sample is [var first, ..])
        {
            RequireMeasurements(first);
            RefuseDayNumbers();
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

    /// <summary>True if the table has no times, but one row per second.</summary>
    public bool AreRowsSeconds { get; init; }

    public bool HasTime => _time is not null || AreRowsSeconds;

    public bool HasIds => _id is not null;

    public bool HasOnlineTimes => _online is not null;

    private MeasuredColumn[] Measured { get; }

    /// <summary>Counts the headings that a table of traces could have.</summary>
    public static int CountKnown(UserTable table)
    {
        bool IsKnown(string heading) => IsTime(ColumnHeading.Parse(heading)) || IsOnline(ColumnHeading.Parse(heading))
            || DeviceColumns.FindQuantity(heading) is not null;
        return table.Headings.Count(IsKnown) + (table.FindColumn(IdNames) is null ? 0 : 1);
    }

    public ReadReport CreateReport() => _table.CreateReport(
        [(_id, "device"), (_time, "time"), (_online, "online times"), .. Measured.Select(column => column.Use)]);

    /// <summary>Lets the table learn its decimal sign from a row.</summary>
    public void Observe(TableRow row)
    {
        Array.ForEach(Measured, column => column.Observe(row));
        _table.Numbers.Observe(CellNumbers.SplitUnit(row[_time]).Number, _time ?? -1);
    }

    /// <summary>Returns a row's id; null if the table has none.</summary>
    public string? ReadId(TableRow row) => _id switch
    {
        null => null,
        { } column when row[column].Length == 0 =>
            throw _table.CreateError(row, column, "; every row needs its device's id"),
        _ => row[_id],
    };

    /// <summary>Returns a row's time in seconds; 0 if the table has no times.</summary>
    public double ReadSeconds(TableRow row)
    {
        if (_time is not { } column)
        {
            return 0;
        }

        var (cell, unit) = CellNumbers.SplitUnit(row[column]);
        var factor = unit.Length == 0 ? _timeUnit ?? 1 : Units.ParseTime(unit);
        if (factor is null || _table.Numbers.Read(cell) is not { } number)
        {
            return TraceNode.ParseClockTime(row[column]) ?? TraceNode.ParseDate(row[column])
                ?? throw _table.CreateError(row, column, "; expected a number, 07:30:00 or 2024-01-31 07:30:00");
        }

        var seconds = number * factor.Value;
        return seconds switch
        {
            _ when _table.Numbers.IsAmbiguous(cell) =>
                throw _table.CreateError(row, column, $", and {CellNumbers.DescribeAmbiguity(cell)}"),
            < 0 => throw _table.CreateError(row, column, "; times must not be negative, so shift them to start at 0"),
            <= MaximumPlainSeconds => seconds,
            _ => throw _table.CreateError(row, column, ", which is too large; check the unit, as in 'time (ms)'"),
        };
    }

    public bool ReadOnline(TableRow row) => _table.Numbers.Read(row[_online]) switch
    {
        0 => false,
        1 => true,
        _ when Flags.TryGetValue(row[_online], out var isOnline) => isOnline,
        _ => throw _table.CreateError(row, _online!.Value, "; write 1 while the device is online, and otherwise 0"),
    };

    private static bool IsTime(ColumnHeading heading) =>
        TraceColumns.IsTime(heading) || heading is { Name: "", Seconds: > 0 };

    private static bool IsOnline(ColumnHeading heading) => OnlineNames.Contains(ColumnHeading.JoinWords(heading.Name));

    private static int? FindIndex(ColumnHeading[] headings, Predicate<ColumnHeading> matches)
    {
        var index = Array.FindIndex(headings, matches);
        return index < 0 ? null : index;
    }

    /// <summary>Refuses a table that would change nothing, or whose rates lack their unit, with the way out.</summary>
    private void RequireMeasurements(TableRow first)
    {
        bool IsNumber(int column) => CellNumbers.ReadBelowThousand(first[column]) is >= 0;
        string Suggest(params (int Column, string Name)[] rates)
        {
            var guess = new RateGuess(_table.Sample.SelectMany(row => rates.Select(one => row[one.Column])));
            var pairs = rates.Select(one => (_table.GetOwnHeading(one.Column), $"{one.Name} ({guess.Unit})"));
            return $". Or, if it has rates in {guess.Unit}, add {ColumnNames.Format(pairs)}{guess.Describe()}";
        }

        if (Rates is { Uplink: var uplink } && !uplink.HasUnit() && IsNumber(uplink.Index))
        {
            (int, string)[] rates = Rates.AreOne
                ? [(uplink.Index, "bandwidth")]
                : [(uplink.Index, "uplink"), (Rates.Downlink.Index, "downlink")];
            throw uplink.CreateUnitError(first, Suggest(rates));
        }

        if (Measured is [] && !HasOnlineTimes)
        {
            var numbers = Enumerable.Range(0, _table.Headings.Length).Where(one => one != _id && one != _time)
                .Where(IsNumber);
            var wayOut = numbers.ToArray() is [.., var last] ? Suggest((last, "bandwidth")) : "";
            throw _table.CreateError(
                _table.FirstRow.Line, $"no column is a known measurement; {KnownHeadings}{wayOut}");
        }
    }

    /// <summary>Refuses times that a spreadsheet may have written as days since 1900, from 1968 to 2091.</summary>
    private void RefuseDayNumbers()
    {
        double?[] times = [.. _table.Sample.Select(row => CellNumbers.ReadBelowThousand(row[_time]))];
        var hasShortSteps = times.Zip(times.Skip(1), (one, next) => next - one).Any(step => step is > 0 and < 1);
        if (_time is { } column && _timeUnit is null && hasShortSteps && times.All(time => time is > 25e3 and < 70e3))
        {
            var name = UserText.Quote(_table.Headings[column]);
            var option = ColumnNames.Format([(_table.GetOwnHeading(column), "time (d)")]);
            throw _table.CreateError(
                _table.FirstRow.Line,
                $"{name} looks like days, as spreadsheets count them; call the column '{name} (d)' if so, or "
                + $"'{name} (s)' for seconds. Or add {option}");
        }
    }
}
