using TwoLayerChainSim.Model.World.Backbone;
using TwoLayerChainSim.Model.World.Traces;
using static System.FormattableString;

namespace TwoLayerChainSim.Scenarios.Files.Traces;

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

    private DeviceTraceTable(UserTable table, bool areRowsSeconds) =>
        (_table, _columns) = (table, new DeviceTraceColumns(table) { AreRowsSeconds = areRowsSeconds });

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
    private static DeviceTraces ReadSource(TableSource source, string id)
    {
        if (PacketTimes.Read(source, id) is { } packets)
        {
            return packets;
        }

        if (FindHeadings(source) is { } table)
        {
            return new DeviceTraceTable(table, areRowsSeconds: false).Read(id);
        }

        var rates = UnheadedRates.FindRatesWithUnits(source) ?? throw UnheadedRates.CreateError(source);
        return new DeviceTraceTable(rates, areRowsSeconds: true).Read(id);
    }

    /// <remarks>A title may contain a word such as "phone", and a wrong separator gives rows of one cell.</remarks>
    private static UserTable? FindHeadings(TableSource source)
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

        return best.Table;
    }

    private DeviceTraces Read(string onlyId)
    {
        var (rows, repeats) = (0, 0);
        var areRowsDevices = !_columns.HasIds && !_columns.HasTime && _table.Sample.Count > 1;
        foreach (var row in _table.ObserveAhead(_table.ReadRows(new(MaximumRows, RowAdvice)), _columns.Observe))
        {
            var id = areRowsDevices ? Invariant($"{onlyId} #{rows + 1}") : _columns.ReadId(row) ?? onlyId;
            var seconds = _columns.AreRowsSeconds ? rows : _columns.ReadSeconds(row);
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

        if (_columns.AreRowsSeconds)
        {
            report = report.AddWarning(
                $"{_table.Location}: found only rates and their units, so each row is one second of one device, as in "
                + "iperf; for other times, add headings and a column 'time (s)'");
        }

        if (repeats > 0)
        {
            var text = Invariant($"{_table.Location}: {repeats:N0} of {rows:N0} rows repeat a time, and were averaged");
            report = 3 * repeats < rows
                ? report with { Notes = [text] }
                : report.AddWarning($"{text}; if they are of different devices, give those different ids under "
                    + "device_id");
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
            _spellingWarning ??= $"{_table.Locate(line)}: read '{UserText.Quote(id)}' as "
                + $"'{UserText.Quote(similar.Id)}'; if these are two devices, rename one";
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
