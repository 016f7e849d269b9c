using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>The most rows of a format, and what a user with more can do.</summary>
internal sealed record RowLimit(int Rows, string Advice);

/// <summary>A user's table in any of the accepted formats. A reader only says which columns it wants.</summary>
/// <remarks>
/// It finds the separator, skips titles and repeated headings, joins a row of units to the headings, learns the decimal
/// sign, and locates errors. The rows are streamed.
/// </remarks>
internal sealed partial class UserTable
{
    public const int MaximumTitleRows = 20;

    /// <summary>The number of rows from which the content of the columns is inferred.</summary>
    public const int SampleSize = 100;

    private const string Separators = ",;\t| ";

    /// <summary>The number of rows that are read ahead to learn how the table writes numbers.</summary>
    private const int LookAhead = 1000;

    private readonly TableSource _source;

    /// <summary>The position of <see cref="FirstRow"/> among the rows that are not empty.</summary>
    private readonly int _position;

    /// <summary>The headings before <see cref="TableSource.Names"/> replaced any.</summary>
    private readonly string[] _ownHeadings;

    private readonly TableRow _paddedFirstRow;
    private readonly List<string> _unitWarnings = [];
    private DoubtfulLines? _doubts;
    private UnitCells _unitCells = UnitCells.None;
    private bool _hasRowOfUnits;
    private List<TableRow>? _sample;

    private UserTable(TableSource source, char separator, int position, TableRow first, string[]? impliedHeadings)
    {
        (_source, Separator, _position, _paddedFirstRow) = (source, separator, position, first);
        FirstRow = HasSpaces ? first.RemoveEmptyCells() : first;
        HasHeadings = impliedHeadings is null;
        var written = HasSpaces ? new SpacedColumns(first).Headings : first.Cells;
        _ownHeadings = impliedHeadings ?? [.. written.Select(UnicodeForms.MakeNarrow)];
        Headings = [.. _ownHeadings.Select(heading => source.Names.Find(heading) ?? heading)];
    }

    public string Path => _source.Path;

    public char Separator { get; }

    /// <summary>The row of headings as it is written, or else the first row of values.</summary>
    public TableRow FirstRow { get; }

    public bool HasHeadings { get; }

    public bool HasTitles => _position > 0;

    /// <summary>The headings in narrow letters. <see cref="ReadUnits"/> adds the units below them.</summary>
    public string[] Headings { get; private set; }

    /// <summary>The parser of the numbers. It must observe cells before it reads any.</summary>
    public CellNumbers Numbers => field ??= new(Separator);

    /// <summary>The first rows of values.</summary>
    public IReadOnlyList<TableRow> Sample => _sample ??= [.. ListValues().Take(SampleSize)];

    /// <summary>The file and the line of the headings.</summary>
    public string Location => Locate(FirstRow.Line);

    /// <summary>The warnings about units and lines, which are complete after <see cref="ReadRows"/>.</summary>
    public IEnumerable<string> Warnings => _unitWarnings.Concat(_doubts?.Warnings ?? []);

    /// <summary>The columns that <see cref="ReadUnitCells"/> has joined to their numbers.</summary>
    public IEnumerable<int> UnitColumns => _unitCells.Columns;

    private bool HasSpaces => Separator == RowReader.Space;

    /// <summary>Lists the readings of a text: with each separator, and each early row as the headings.</summary>
    /// <remarks>A format takes the first reading with its columns. The rows above the headings are titles.</remarks>
    public static IEnumerable<UserTable> ListReadings(TableSource source)
    {
        var readings =
            from separator in Separators
            let rows = RowReader.Split(() => new StringReader(source.Opening), separator)
            from row in rows.Take(MaximumTitleRows).Index()
            select new UserTable(source, separator, row.Index, row.Item, impliedHeadings: null);
        var width = source.Names.LastPosition;
        var unheaded = width == 0 ? null : FindUnheaded(readings, width);
        return unheaded is null ? readings : readings.Prepend(unheaded);
    }

    /// <summary>Returns the reading of a table that begins with numbers; null if it begins with words.</summary>
    /// <param name="width">The fewest columns.</param>
    public static UserTable? FindUnheaded(TableSource source, int width) => FindUnheaded(ListReadings(source), width);

    /// <summary>Returns the same table with its first row as values.</summary>
    public UserTable WithHeadings(string[] implied) => new(_source, Separator, _position, _paddedFirstRow, implied);

    /// <summary>Returns the column of the first name that occurs as a heading; null if none does.</summary>
    /// <param name="names">Lower-case names without spaces or underscores: "siteid" matches "SITE_ID".</param>
    public int? FindColumn(params string[] names)
    {
        string[] joined = [.. Headings.Select(ColumnHeading.JoinWords)];
        return Array.Find(names, joined.Contains) is { } name ? Array.IndexOf(joined, name) : null;
    }

    /// <summary>Returns the name by which <c>--columns</c> would rename a column.</summary>
    public string GetOwnHeading(int column) => _ownHeadings[column];

    /// <summary>Joins the row below the headings to them if it has their units. Call it before reading rows.</summary>
    /// <param name="nameColumns">The columns in which each row of values has a name.</param>
    /// <exception cref="TableException">A heading has another unit than the row.</exception>
    public void ReadUnits(params int[] nameColumns)
    {
        if (!HasHeadings || ListValues().FirstOrDefault() is not { Problem: null } row)
        {
            return;
        }

        string[] units =
            [.. Headings.Select((_, column) => UnicodeForms.MakeNarrow(row[column]).Trim("()[]").ToString())];
        var lacksValues = !row.Cells.Any(Number().IsMatch) && !nameColumns.Any(column => Gaps.IsName(row[column]));
        if (lacksValues && (nameColumns.Length > 0 || units.Any(Units.IsKnown)))
        {
            Headings = [.. Headings.Zip(units, (heading, unit) => AddUnit(heading, unit, row.Line))];
            (_hasRowOfUnits, _sample) = (true, null);
        }
    }

    /// <summary>Joins numbers to the units in the cells beside them. Call it before reading rows.</summary>
    /// <param name="findQuantity">Returns the quantity that a heading names; null for none.</param>
    public void ReadUnitCells(Func<string, NamedQuantity?> findQuantity)
    {
        _unitCells = UnitCells.Find(this, findQuantity);
        _sample = [.. Sample.Select(_unitCells.Join)];
    }

    /// <summary>Streams the rows of values.</summary>
    /// <param name="allowsExtraCells">True if a row may have more cells than there are headings.</param>
    /// <exception cref="TableException">A row is malformed, or beyond the limit.</exception>
    public IEnumerable<TableRow> ReadRows(RowLimit? limit = null, bool allowsExtraCells = false)
    {
        _doubts = new DoubtfulLines(Separator, Headings.Length, Locate);
        foreach (var (count, row) in ListValues(_doubts).Index())
        {
            if (row.Problem is not null)
            {
                throw CreateError(row.Problem.Line, row.Problem.Text);
            }

            if (count == limit?.Rows)
            {
                throw CreateError(row.Line, FormattableString.Invariant($"more than {count:N0} {limit.Advice}"));
            }

            if (!allowsExtraCells && row.DescribeExtraCells(Headings.Length) is { } problem)
            {
                throw CreateError(row.Line, problem);
            }

            yield return row;
        }
    }

    /// <summary>Streams rows after <see cref="Numbers"/> has observed them and some that follow.</summary>
    public IEnumerable<TableRow> ObserveAhead(IEnumerable<TableRow> rows, Action<TableRow> observe)
    {
        foreach (var chunk in rows.Chunk(LookAhead))
        {
            for (var i = 0; i < chunk.Length && !Numbers.ShowsDecimalSign; i++)
            {
                observe(chunk[i]);
            }

            foreach (var row in chunk)
            {
                yield return row;
            }
        }
    }

    /// <summary>Returns the file and a line, with which a message begins.</summary>
    public string Locate(int line) => FormattableString.Invariant($"{Path}:{line}");

    public TableException CreateError(int line, string problem) => new(Locate(line), problem);

    /// <summary>Creates an error that quotes a cell. The problem begins with its punctuation.</summary>
    public TableException CreateError(TableRow row, int column, string problem)
    {
        var cell = row[column].Length == 0 ? "empty" : $"'{UserText.Quote(row[column])}'";
        return CreateError(row.Line, $"{UserText.Quote(Headings[column])} is {cell}{problem}");
    }

    /// <summary>Reports how each column is used. A column without a use is ignored.</summary>
    public ReadReport CreateReport(params IEnumerable<(int? Column, string Use)> uses)
    {
        var byColumn = uses.Concat(UnitColumns.Select(column => (Column: (int?)column, Use: "unit")))
            .Where(use => use.Column is not null).ToLookup(use => use.Column!.Value, use => use.Use);
        return new ReadReport(Location)
        {
            Used =
            [
                .. from column in byColumn.OrderBy(column => column.Key)
                   let own = _ownHeadings[column.Key]
                   let name = _source.Names.Find(own) is { } renamed ? $"{own}={renamed}" : Headings[column.Key]
                   select new UsedField(name, string.Join(" and ", column.Distinct())),
            ],
            Ignored = [.. IgnoredColumns.List(Headings, byColumn.Contains, Sample.Select(row => row.Cells))],
            Renamed = [.. _ownHeadings.Where(heading => _source.Names.Find(heading) is not null)],
            Warnings = [.. Warnings],
        };
    }

    private static UserTable? FindUnheaded(IEnumerable<UserTable> readings, int width)
    {
        var table = readings.Where(one => !one.HasTitles && one.FirstRow.Length >= width)
            .MaxBy(one => one.FirstRow.Cells.Count(CellNumbers.IsNumber));
        var cells = table?.FirstRow.Cells ?? [];

        // A title may have a number too, but the rows below it are not like it.
        var hasValues = cells.Any(CellNumbers.IsNumber)
            && table!.Sample.Take(1).All(row => row.Cells.Length == cells.Length);
        return hasValues ? table!.WithHeadings([.. cells.Select((_, column) => $"{column + 1}")]) : null;
    }

    private string AddUnit(string heading, string unit, int line)
    {
        if (Gaps.IsMissing(unit))
        {
            return heading;
        }

        var own = ColumnHeading.FindUnit(heading);
        if (own.Length == 0)
        {
            return $"{heading} ({unit})";
        }

        var place = $"the unit {UserText.Quote(unit)} below '{UserText.Quote(heading)}'";
        var ratio = Units.FindRatio(own, unit);
        if (ratio is not (null or 1))
        {
            throw CreateError(line, $"found {place}; keep one unit");
        }

        if (ratio is null && Units.IsKnown(own) && unit.Any(char.IsLetter))
        {
            _unitWarnings.Add($"{Locate(line)}: ignored {place}; check that the heading has the right one");
        }

        return heading;
    }

    private IEnumerable<TableRow> ListValues(DoubtfulLines? doubts = null) =>
        ListRowsBelowHeadings(doubts).Skip(_hasRowOfUnits ? 1 : 0).Select(_unitCells.Join);

    private IEnumerable<TableRow> ListRowsBelowHeadings(DoubtfulLines? doubts)
    {
        var forms = new CellEncodings();
        var columns = HasSpaces ? new SpacedColumns(_paddedFirstRow, line => doubts?.AddShortRow(line)) : null;
        var rows = RowReader.Split(_source.Open, Separator, onComment: (line, text) => doubts?.AddComment(line, text));
        var opening = RowReader.Split(() => new StringReader(_source.Opening), Separator);
        var hasRowNames = HasHeadings && FirstRow.IsFirstCellQuoted && RowNames.AreNumbered(opening.Skip(_position));
        foreach (var written in rows)
        {
            doubts?.CheckQuotedCells(written);
            if (written.Line < FirstRow.Line)
            {
                doubts?.AddTitle(written);
                continue;
            }

            var row = hasRowNames && written.Cells.Length > Headings.Length ? RowNames.RemoveName(written) : written;
            row = columns?.Align(row) ?? row;

            // Headings repeat where files were concatenated.
            var isHeading = HasHeadings && (row.Line == FirstRow.Line || row.HasSameCells(FirstRow));
            var unified = forms.Unify(row);
            if (!isHeading)
            {
                yield return unified;
            }
        }
    }

    /// <summary>Matches a cell that begins with a number, other than a unit such as "1/s".</summary>
    [GeneratedRegex(@"\A[-+]?[.,]?\d(?!/)")]
    private static partial Regex Number();
}
