using static System.FormattableString;

namespace TwoLayerChainSim.Model.World;

/// <summary>The reader for CSV tables of devices' rates, processor speeds and online times.</summary>
internal static class DeviceTraceTable
{
    /// <summary>The maximum number of rows, without the headings.</summary>
    public const int MaximumRows = 10_000_000;

    /// <summary>The number of characters in which the headings are sought.</summary>
    private const int HeadLength = 1 << 16;

    /// <summary>The number of rows that are read ahead to learn how the table writes numbers.</summary>
    private const int LookAhead = 1000;

    /// <summary>Reads a plain or gzipped file, without holding its text in memory.</summary>
    /// <exception cref="FormatException">The table is invalid. The message names the file and the line.</exception>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static DeviceTraces ReadFile(string path)
    {
        var (separator, index, headings) = FindHeadings(InputFile.ReadBeginning(path, HeadLength), path);
        if (InputFile.HasMoreLinesThan(path, headings.Line + MaximumRows))
        {
            throw new FormatException(Invariant(
                $"{path}: more than {MaximumRows:N0} rows; keep fewer devices, or average over longer times"));
        }

        return InputFile.ReadAsText(
            path, text => Read(SpreadsheetText.ReadRows(() => text, separator).Skip(index), separator, path));
    }

    private static (char Separator, int Index, (int Line, string[] Cells) Row) FindHeadings(string head, string path)
    {
        // The rows of a table with other separators have only one cell, and a title may contain a word such as "phone".
        var candidates = SpreadsheetText.ListPossibleHeadings(head)
            .Where(one => DeviceTraceColumns.FindId(one.Row.Cells) is not null)
            .OrderBy(one => one.Row.Cells.Length == 1);
        foreach (var candidate in candidates)
        {
            return candidate;
        }

        if (head.StartsWith("PK\u0003\u0004", StringComparison.Ordinal))
        {
            throw new FormatException($"{path}: {InputFile.ArchiveProblem}");
        }

        var firstLine = head.AsSpan().TrimStart().ToString().Split('\r', '\n')[0];
        throw new FormatException(
            $"{path}:1: found '{InputFile.Quote(firstLine)}'; expected a CSV table with a column device_id, such as "
            + "device_id,time (s),uplink (Mbit/s),downlink (Mbit/s),cpu (GHz),available");
    }

    /// <param name="rows">The headings, and then the values.</param>
    private static DeviceTraces Read(IEnumerable<(int Line, string[] Cells)> rows, char separator, string path)
    {
        using var enumerator = rows.GetEnumerator();
        enumerator.MoveNext();
        var headings = enumerator.Current;
        var names = Array.ConvertAll(headings.Cells, ColumnHeading.MakeNarrow);
        var line = headings.Line;
        try
        {
            var numbers = new CellNumbers(separator);
            var builders = new OrderedDictionary<string, DeviceTraceBuilder>();
            DeviceTraceColumns? columns = null;
            ImmutableArray<IgnoredField> ignored = [];

            foreach (var chunk in ListValues().Chunk(LookAhead))
            {
                if (columns is null)
                {
                    columns = new DeviceTraceColumns(names, chunk[0].Cells);
                    var sample = chunk.Select(row => row.Cells);
                    ignored = [.. IgnoredField.ListColumns(names, columns.IsUsed, sample)];
                }

                for (var i = 0; i < chunk.Length && !numbers.ShowsDecimalSign; i++)
                {
                    columns.Observe(chunk[i].Cells, numbers);
                }

                foreach (var row in chunk)
                {
                    line = row.Line;
                    if (SpreadsheetText.DescribeExtraCells(row.Cells, headings.Cells.Length) is { } problem)
                    {
                        throw new FormatException(problem);
                    }

                    var id = columns.ReadId(row.Cells);
                    if (!builders.TryGetValue(id, out var builder))
                    {
                        builders.Add(id, builder = new DeviceTraceBuilder(id, line, columns));
                    }

                    builder.Add(line, row.Cells, numbers);
                }
            }

            var traces = ImmutableArray.CreateBuilder<DeviceTrace>(builders.Count);
            var startsDiffer = builders.Values.DistinctBy(builder => builder.FirstSeconds).Skip(1).Any();
            for (var i = 0; i < builders.Count; i++)
            {
                line = builders.GetAt(i).Value.FirstLine;
                traces.Add(builders.GetAt(i).Value.Build());
                builders.SetAt(i, null!); // Frees the rows, so that they and the traces never both fill the memory.
            }

            line = headings.Line;
            return new DeviceTraces(Path.GetFileName(path), Validate(traces.MoveToImmutable()))
            {
                Report = new ReadReport(Invariant($"{path}:{line}")) { Ignored = ignored },
                StartsDiffer = startsDiffer,
            };
        }
        catch (FormatException exception)
        {
            throw new FormatException(Invariant($"{path}:{line}: {exception.Message}"), exception);
        }

        IEnumerable<(int Line, string[] Cells)> ListValues()
        {
            for (var isFirst = true; enumerator.MoveNext(); isFirst = false)
            {
                var (rowLine, cells) = enumerator.Current;
                if (isFirst && IsRowOfUnits(names, cells))
                {
                    names = [.. names.Select((name, i) => AddUnit(name, cells.ElementAtOrDefault(i) ?? ""))];
                }
                else if (!cells.SequenceEqual(headings.Cells)) // Headings repeat where files were concatenated.
                {
                    yield return (rowLine, cells);
                }
            }
        }
    }

    private static bool IsRowOfUnits(string[] headings, string[] cells) =>
        cells.ElementAtOrDefault(DeviceTraceColumns.FindId(headings)!.Value) is null or ""
        && !cells.Any(cell => cell.Any(char.IsDigit));

    private static string AddUnit(string heading, string unit) =>
        unit.Length == 0 || heading.EndsWith(')') ? heading : $"{heading} ({unit.Trim('(', ')', '[', ']')})";

    private static ImmutableArray<DeviceTrace> Validate(ImmutableArray<DeviceTrace> traces)
    {
        if (traces.IsEmpty)
        {
            throw new FormatException("there is no row below these headings; add one for each device");
        }

        return traces.All(trace => trace.Online?.Mean == 0)
            ? throw new FormatException("no device is ever online; write 1 under 'available' while a device is")
            : traces;
    }
}
