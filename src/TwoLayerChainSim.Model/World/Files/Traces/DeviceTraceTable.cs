using TwoLayerChainSim.Model.Tables;
using static System.FormattableString;

namespace TwoLayerChainSim.Model.World;

/// <summary>The reader for tables of devices' rates, processor speeds and online times.</summary>
internal sealed class DeviceTraceTable
{
    /// <summary>The maximum number of rows, without the headings.</summary>
    public const int MaximumRows = 10_000_000;

    private const string RowAdvice = "rows; keep fewer devices, or average over longer times";

    private readonly UserTable _table;
    private readonly DeviceTraceColumns _columns;
    private readonly List<DeviceTraceBuilder?> _builders = [];

    /// <summary>The builders by id, and by <see cref="NodeNames.Identify"/> of the id if that differs.</summary>
    private readonly Dictionary<string, DeviceTraceBuilder> _byId = [];
    private readonly Dictionary<string, DeviceTraceBuilder> _byOtherSpelling = [];

    private string? _spellingWarning;

    private DeviceTraceTable(UserTable table) => (_table, _columns) = (table, new DeviceTraceColumns(table));

    /// <summary>Reads a plain or gzipped file, or a folder of them, without holding the text in memory.</summary>
    /// <exception cref="FormatException">A table is invalid. The message names the file and the line.</exception>
    /// <exception cref="IOException">A file cannot be read.</exception>
    public static DeviceTraces ReadFile(string path, ColumnNames? names = null)
    {
        var files = InputFolder.ListFiles(path);
        var allowance = MaximumRows + (long)UserTable.MaximumTitleRows;
        foreach (var file in files)
        {
            allowance -= InputFile.CountLinesUpTo(file, allowance);
            if (allowance < 0)
            {
                throw new FormatException(Invariant($"{path}: more than {MaximumRows:N0} {RowAdvice}"));
            }
        }

        DeviceTraces Read(string file, string id) =>
            TableSource.Read(file, names, source => ReadSource(source, id), maximumBytes: long.MaxValue);
        return TraceFolder.Join(path, files, Read);
    }

    /// <param name="id">The id of the trace in a file without ids.</param>
    private static DeviceTraces ReadSource(TableSource source, string id) =>
        PacketTimes.Read(source, id) ?? new DeviceTraceTable(FindHeadings(source)).Read(id);

    /// <remarks>A title may contain a word such as "phone", and a wrong separator gives rows of one cell.</remarks>
    private static UserTable FindHeadings(TableSource source)
    {
        (UserTable? Table, (int Known, bool IsDivided) Rank) best = default;
        foreach (var table in UserTable.ListReadings(source))
        {
            var rank = (Known: DeviceTraceColumns.CountKnown(table), IsDivided: table.Headings.Length > 1);
            if (rank.Known > 1 && table.Separator != RowReader.Space)
            {
                return table;
            }

            best = rank.Known > 0 && rank.CompareTo(best.Rank) > 0 ? (table, rank) : best;
        }

        return best.Table ?? throw new TableException(
            $"{source.Path}:1",
            $"found '{source.FirstLine}'; expected a CSV table with headings such as "
            + $"device_id,time (s),uplink (Mbit/s),downlink (Mbit/s),cpu (GHz),available{SuggestColumns(source)}");
    }

    /// <summary>Suggests the usual columns of a log without headings, or a clear unit; else empty.</summary>
    private static string SuggestColumns(TableSource source)
    {
        if (source.FirstLine.Contains("BPS", StringComparison.Ordinal))
        {
            return ". In capitals, BPS may mean bits or bytes; write a unit such as Mbit/s or MB/s";
        }

        if (UserTable.FindUnheaded(source, width: 2) is not { Headings.Length: <= 3 } table)
        {
            return string.Empty;
        }

        double?[] times = [.. table.Sample.Select(row => CellNumbers.ReadBelowThousand(row[0]))];
        var time = (times[^1] - times[0]) / times.Length > 100 ? "time (ms)" : "time (s)";
        var guess = new RateGuess(table.Sample.SelectMany(row => row.Cells.Skip(1)));
        string[] names = table.Headings.Length == 2
            ? [time, $"bandwidth ({guess.Unit})"]
            : [time, $"uplink ({guess.Unit})", $"downlink ({guess.Unit})"];
        return $". Or name the columns and their units, such as {ColumnNames.Format(table.Headings.Zip(names))}"
            + guess.Describe();
    }

    private DeviceTraces Read(string onlyId)
    {
        var (rows, repeats) = (0, 0);
        var areRowsDevices = !_columns.HasIds && !_columns.HasTime && _table.Sample.Count > 1;
        foreach (var row in _table.ObserveAhead(_table.ReadRows(new(MaximumRows, RowAdvice)), _columns.Observe))
        {
            var id = areRowsDevices ? Invariant($"{onlyId} #{rows + 1}") : _columns.ReadId(row) ?? onlyId;
            var seconds = _columns.ReadSeconds(row);
            var builder = _byId.GetValueOrDefault(id) ?? AddId(id, row.Line, seconds);
            repeats += builder.Add(row, seconds) ? 0 : 1;
            rows++;
        }

        var startsDiffer = _builders.DistinctBy(builder => builder!.FirstSeconds).Skip(1).Any();
        var report = _columns.CreateReport().AddWarning(_spellingWarning);
        if (areRowsDevices)
        {
            report = report.AddWarning(Invariant(
                $"{_table.Location}: found no ids and no times, so each of the {rows:N0} rows is one device; for the ")
                + $"log of one device, add a column 'time (s)', or name it with {ColumnNames.Option}");
        }

        if (3 * repeats >= rows && repeats > 0)
        {
            report = report.AddWarning(Invariant(
                $"{_table.Location}: {repeats:N0} of {rows:N0} rows repeat a time, and were averaged; if they are of ")
                + "different devices, give those different ids under device_id");
        }

        var name = Path.GetFileName(_table.Path);
        return new DeviceTraces(name, Build()) { Report = report, StartsDiffer = startsDiffer };
    }

    /// <summary>Begins a trace, unless the row continues one whose id is only spelt differently.</summary>
    /// <remarks>Codes such as K and k stay apart, because each of their traces starts anew.</remarks>
    private DeviceTraceBuilder AddId(string id, int line, double seconds)
    {
        var name = _columns.HasTime ? NodeNames.Identify(id) : id;
        var similar = _byId.GetValueOrDefault(name) ?? _byOtherSpelling.GetValueOrDefault(name);
        if (similar?.IsContinuedAt(seconds) == true)
        {
            _spellingWarning ??= $"{_table.Locate(line)}: read '{InputFile.Quote(id)}' as "
                + $"'{InputFile.Quote(similar.Id)}'; if these are two devices, rename one";
            return _byId[id] = similar;
        }

        var builder = _byId[id] = new DeviceTraceBuilder(id, line, _table, _columns);
        _builders.Add(builder);
        if (name != id)
        {
            _byOtherSpelling.TryAdd(name, builder);
        }

        return builder;
    }

    /// <remarks>Each builder is freed at once, so that the rows and the traces never both fill the memory.</remarks>
    private ImmutableArray<DeviceTrace> Build()
    {
        if (_builders.Count == 0)
        {
            throw _table.CreateError(
                _table.FirstRow.Line, "there is no row below these headings; add one for each device");
        }

        foreach (var index in new[] { _byId, _byOtherSpelling })
        {
            index.Clear();
            index.TrimExcess();
        }

        var traces = ImmutableArray.CreateBuilder<DeviceTrace>(_builders.Count);
        for (var i = 0; i < _builders.Count; i++)
        {
            traces.Add(_builders[i]!.Build());
            _builders[i] = null;
        }

        return traces.MoveToImmutable();
    }
}
