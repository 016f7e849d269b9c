namespace TwoLayerChainSim.Scenarios.Files.Training;

/// <summary>The columns of a table whose files, or joined parts, may each have their own row of headings.</summary>
internal sealed class TableHeadings
{
    private readonly List<string> _names = [];
    private readonly Dictionary<string, List<int>> _columnsByKey = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The headings, in the order and the spelling of their first occurrence.</summary>
    public IReadOnlyList<string> Names => _names;

    /// <summary>Adds the unknown headings of a row, and returns the cell of each column; -1 for none.</summary>
    public int[] Add(string[] headings)
    {
        var isFirstRow = _names.Count == 0;
        var cellsByColumn = new Dictionary<int, int>();

        // An exact match comes first, because "a" and "A" may both be headings.
        foreach (var (cell, heading) in headings.Index().OrderBy(one => isFirstRow || !IsExact(one.Item)))
        {
            int[] free = [.. ListColumns(heading).Where(column => !cellsByColumn.ContainsKey(column))];
            if (free.Length > 0)
            {
                cellsByColumn[free.MaxBy(column => _names[column] == heading)] = cell;
            }
            else if (isFirstRow || heading.Length > 0)
            {
                cellsByColumn[AddColumn(heading)] = cell;
            }
        }

        return [.. Enumerable.Range(0, _names.Count).Select(column => cellsByColumn.GetValueOrDefault(column, -1))];
    }

    /// <summary>Returns whether a row repeats the headings, perhaps in another order or with some others.</summary>
    /// <param name="current">The headings above the row.</param>
    public bool AreRepeatedIn(string[] cells, string[] current, string label)
    {
        if (cells.Any(cell => CellNumbers.IsNumber(cell) && ListColumns(cell).Count == 0))
        {
            return false;
        }

        var words = cells.Index().Where(cell => cell.Item.Length > 0 && !CellNumbers.IsNumber(cell.Item)).ToList();
        var known = words.FindAll(word => ListColumns(word.Item).Count > 0);
        if (2 * known.Count <= words.Count)
        {
            return false;
        }

        var isComplete = cells.Order(StringComparer.Ordinal).SequenceEqual(current.Order(StringComparer.Ordinal));
        var areDistinct = words.DistinctBy(word => word.Item).Count() == words.Count;
        if (!isComplete && !(known.Count > 1 && areDistinct))
        {
            return false;
        }

        // In a list of purchases, the cells of the column "milk" may read "milk".
        var hasMoved = known.Any(word => !IsSame(word.Item, current.ElementAtOrDefault(word.Index)));
        return hasMoved || known.Any(word => IsSame(word.Item, label));
    }

    /// <summary>Returns the columns that an option names: by heading, in any case, or by position from 1.</summary>
    public int[] Find(string name)
    {
        var heading = ColumnHeading.NormaliseSpaces(name);
        int[] Select(Func<string, bool> matches) =>
            [.. Enumerable.Range(0, _names.Count).Where(column => matches(_names[column]))];

        // A command line loses brackets around a name, and NumPy begins its headings with a comment sign.
        int[][] candidates =
        [
            Select(known => known == heading),
            Select(known => known.Equals(heading, StringComparison.OrdinalIgnoreCase)),
            Select(known => IsSame(known.Trim('#', ' ', '[', ']'), heading)),
            TableLayout.FindPosition(heading, _names.Count) is { } position ? [position] : [],
        ];
        return candidates.FirstOrDefault(columns => columns.Length > 0, []);
    }

    private static string GetKey(string heading) => UnicodeForms.Compose(heading).Replace('_', ' ');

    private static bool IsSame(string heading, string? other) =>
        GetKey(heading).Equals(GetKey(other ?? ""), StringComparison.OrdinalIgnoreCase);

    private bool IsExact(string heading) => ListColumns(heading).Any(column => _names[column] == heading);

    private IReadOnlyList<int> ListColumns(string heading) =>
        _columnsByKey.TryGetValue(GetKey(heading), out var columns) ? columns : Array.Empty<int>();

    private int AddColumn(string heading)
    {
        _columnsByKey[GetKey(heading)] = [.. ListColumns(heading), _names.Count];
        _names.Add(heading);
        return _names.Count - 1;
    }
}
