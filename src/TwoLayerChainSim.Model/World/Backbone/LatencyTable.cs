using CsvHelper;

namespace TwoLayerChainSim.Model.World;

/// <summary>
/// Round trips in a table, as spreadsheets, R and pandas write it: a square with names in its first row and column, in any order, or a
/// pair a line (from, to, ms). Titles, empty rows and columns, and missing halves of a square are passed over.
/// </summary>
internal sealed class LatencyTable
{
    private const double LongestMs = 1e6;
    private static readonly string[] Missing = ["", "NA", "N/A", "NaN", "null", "-"];
    private static readonly string[] Targets = ["to", "dst", "dest", "destination", "target"];
    private readonly List<Row> _rows;
    private readonly CellNumbers _numbers;

    /// <summary>The unit that the file names for its numbers, in ms; null while it names none.</summary>
    private double? _unitMs;

    private LatencyTable(string text)
    {
        using var table = new SpreadsheetText(new StringReader(text));
        using var csv = CsvReader.Create(table, new()
        {
            HasHeader = false,
            CommentPrefix = '#',
            Separator = text.AsSpan().IndexOfAny(",;\t|") < 0 ? ' ' : null, // write.table of R
            TrackLineNumbers = true,
            TrimWhitespace = true,
            TrimInsideQuotes = true,
        });
        _rows = [];
        while (csv.Read())
        {
            _rows.Add(new((int)csv.LineNumber, [.. csv.Current.ToArray().Select(ColumnHeading.WithPlainSpaces)]));
        }

        _numbers = new([.. _rows.SelectMany(row => row.Cells)], csv.Separator);
        DropDecoration();
    }

    /// <summary>The places, in the order of the file.</summary>
    public ImmutableArray<string> Places { get; private set; }

    /// <summary>Round trips in ms by the numbers of the places; null where the file has none.</summary>
    public double?[][] RoundTripsMs { get; private set; } = [];

    /// <summary>Reads a table.</summary>
    /// <exception cref="FormatException">It is something else; the message begins with the line.</exception>
    public static LatencyTable Read(string text)
    {
        var table = new LatencyTable(text);
        Demand(table._rows.Count > 0, 1, "names of places in the first row");
        if (table.HasPairs())
        {
            table.ReadPairs();
        }
        else
        {
            table.ReadSquare();
        }

        return table;
    }

    /// <summary>Leaves the names and the numbers: no titles, units, empty rows and columns, or columns with remarks.</summary>
    private void DropDecoration()
    {
        _rows.RemoveAll(row => row.Length == 0);
        Row[] all = [.. _rows];
        _rows.RemoveRange(0, _rows.TakeWhile((row, index) => row.Filled == 1 && index + 2 < _rows.Count).Count());
        _rows.RemoveAll(row => row != _rows[0] && row.Cells[0].Length == 0 && row.Cells.All(cell => _numbers.Read(cell) is null));
        if (_rows.Count == 0)
        {
            return;
        }

        foreach (var row in all.Except(_rows))
        {
            Array.ForEach(row.Cells, cell => NoteUnit(cell, row.Line));
        }

        var width = _rows.Max(row => row.Length);
        string Cell(Row row, int column) => row.Cells.ElementAtOrDefault(column) ?? "";
        int[] kept =
        [
            .. from column in Enumerable.Range(0, width)
               let name = Cell(_rows[0], column)
               where _rows.Exists(row => Cell(row, column).Length > 0)
                   && (column < 3 || _rows.Exists(row => row.Cells[0].Equals(name, StringComparison.OrdinalIgnoreCase))
                       || _rows.Skip(1).All(row => Cell(row, column) is var cell && (IsMissing(cell) || _numbers.Read(cell) is not null)))
               select column,
        ];
        for (var index = 0; index < _rows.Count; index++)
        {
            var row = new Row(_rows[index].Line, [.. kept.Select(column => Cell(_rows[index], column))]);
            _rows[index] = new(row.Line, row.Cells[..row.Length]);
        }
    }

    /// <summary>Takes the unit that a title or heading ends with. <c>rtt_min</c> is a minimum, and US is a country.</summary>
    private void NoteUnit(string heading, int line)
    {
        if (ColumnHeading.Of(heading).Seconds is <= 1 and var seconds && heading.TrimEnd(')', ']').Split(' ', '(', '[')[^1] != "US")
        {
            Demand((_unitMs ??= seconds * 1e3) == seconds * 1e3, line, $"one unit for all round trips, found another in '{heading}'");
        }
    }

    private static bool IsMissing(string cell) => Missing.Contains(cell, StringComparer.OrdinalIgnoreCase);

    /// <summary>Whether the rows begin with two places, and not with one that stands above the columns too.</summary>
    private bool HasPairs()
    {
        Row[] below = [.. _rows.Skip(1)];
        return below.Length > 0 && (
            below.Count(row => row.Cells.Count(cell => !IsMissing(cell) && _numbers.Read(cell) is null) >= 2) > below.Length / 2
            || below.All(row => row.Length == 3 && !_rows[0].Cells.Contains(row.Cells[0]) && row.Cells[..2].All(IsNumbered)));

        static bool IsNumbered(string cell) => cell.All(char.IsAsciiDigit);
    }

    private void ReadPairs()
    {
        // The round trips may stand in any column: the last of those with the most numbers, so that a wrong cell is the one reported.
        var ms = Enumerable.Range(0, 3).Reverse().MaxBy(
            column => _rows.Skip(1).Count(row => row.Cells.ElementAtOrDefault(column) is not { } cell
                || IsMissing(cell) || _numbers.Read(cell) is not null));
        NoteUnit(_rows[0].Cells.ElementAtOrDefault(ms) ?? "", _rows[0].Line);
        Row[] pairs =
        [
            .. _rows.Skip(_numbers.Read(_rows[0].Cells.ElementAtOrDefault(ms) ?? "") is null ? 1 : 0).Select(row => new Row(
                row.Line, [.. row.Cells.Where((_, column) => column != ms), row.Cells.ElementAtOrDefault(ms) ?? ""])),
        ];
        Array.ForEach(pairs, row => Demand(row.Cells is [not "", not "", _, ..], row.Line, "two places and their round trip"));

        // Places are numbered as they appear, sources first, so the order of the columns does not move the MEC nodes.
        var isTargetFirst = Targets.Contains(_rows[0].Cells.ElementAtOrDefault(ms == 0 ? 1 : 0), StringComparer.OrdinalIgnoreCase);
        SetPlaces([.. pairs.SelectMany(row => isTargetFirst ? [row.Cells[1], row.Cells[0]] : row.Cells[..2]).Distinct()], pairs[0].Line);
        var lines = new Dictionary<(int, int), int>();
        foreach (var row in pairs)
        {
            var (from, to) = (Places.IndexOf(row.Cells[0]), Places.IndexOf(row.Cells[1]));
            Demand(row.Length <= 3, row.Line, "three columns: from, to and the round trip in ms");
            Demand(lines.TryAdd((from, to), row.Line), row.Line, $"each pair once, this one is in line {lines[(from, to)]} too");
            RoundTripsMs[from][to] = Ms(row, 2);
        }

        RequireAll(lines: []);
    }

    private void ReadSquare()
    {
        var below = _rows[1..];
        Row names = _rows[0];
        if (names.Cells[0].Length > 0 && below.Exists(row => row.Cells[0] == names.Cells[0]))
        {
            names = names with { Cells = ["", .. names.Cells] }; // write.table of R has no cell above the names of the rows
        }

        NoteUnit(names.Cells[0], names.Line);
        SetPlaces([.. names.Cells.Skip(1).Select(cell => PlaceAbove(cell, names.Line))], names.Line);
        var lines = new Dictionary<int, int>();
        foreach (var row in below)
        {
            var from = Places.IndexOf(row.Cells[0]);
            from = from >= 0 ? from : Places.IndexOf(row.Cells[0], StringComparer.OrdinalIgnoreCase);
            Demand(from >= 0, row.Line, $"the name of a place above the columns, found '{row.Cells[0]}'");
            Demand(lines.TryAdd(from, row.Line), row.Line, $"each name once; {Places[from]} is in line {lines[from]} too");
            Demand(row.Length <= Places.Length + 1, row.Line, $"{Places.Length} round trips");
            for (var to = 0; to < row.Length - 1; to++)
            {
                RoundTripsMs[from][to] = Ms(row, to + 1);
            }
        }

        RequireAll(lines);
    }

    /// <summary>The place that heads a column, without its unit.</summary>
    private string PlaceAbove(string cell, int line)
    {
        var heading = ColumnHeading.Of(cell);
        if (HasRow(cell) || !(HasRow(heading.Name) || heading.Unit == "ms") || heading.Seconds is not <= 1)
        {
            return cell;
        }

        NoteUnit(cell, line);
        return heading.Name;

        bool HasRow(string name) => _rows.Skip(1).Any(row => row.Cells[0].Equals(name, StringComparison.OrdinalIgnoreCase));
    }

    /// <param name="lines">The line of each place that has one.</param>
    private void RequireAll(Dictionary<int, int> lines)
    {
        for (var from = 0; from < Places.Length; from++)
        {
            for (var to = 0; to < from; to++)
            {
                Demand(
                    (RoundTripsMs[from][to] ?? RoundTripsMs[to][from]) is not null, lines.GetValueOrDefault(from, _rows[^1].Line),
                    $"a round trip from {Places[from]} to {Places[to]}, or back");
            }
        }
    }

    private void SetPlaces(ImmutableArray<string> places, int line)
    {
        Demand(!places.IsEmpty && places.All(place => place.Length > 0), line, "names of places in the first row");
        Demand(places.Distinct().Count() == places.Length, line, "each name once");
        (Places, RoundTripsMs) = (places, [.. places.Select(_ => new double?[places.Length])]);
    }

    private double? Ms(Row row, int column)
    {
        var cell = row.Cells.ElementAtOrDefault(column) ?? "";
        if (IsMissing(cell))
        {
            return null;
        }

        Demand(!_numbers.IsAmbiguous(cell), row.Line, $"a number without thousands separators, found '{cell}'");
        var number = _numbers.Read(cell) * (cell.EndsWith("ms", StringComparison.OrdinalIgnoreCase) ? 1 : _unitMs ?? 1);
        Demand(number is >= 0 and <= LongestMs, row.Line, $"0 to {LongestMs} ms, found '{cell}'");
        return number;
    }

    private static void Demand(bool holds, int line, string expected)
    {
        if (!holds)
        {
            throw new FormatException($"{line}: expected {expected}");
        }
    }

    /// <summary>A row without the empty cells at its end.</summary>
    private sealed record Row(int Line, string[] Cells)
    {
        public int Length { get; } = Array.FindLastIndex(Cells, cell => cell.Length > 0) + 1;

        public int Filled { get; } = Cells.Count(cell => cell.Length > 0);
    }
}
