namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>An axis of a map with the names of its places.</summary>
internal sealed record MapAxis(string Name, ImmutableArray<string> Places);

/// <summary>Some cells of a map in words.</summary>
internal static class Region
{
    /// <summary>More ranges than a sentence can hold.</summary>
    private const int MostRanges = 3;

    private const string Or = " or ";

    /// <summary>
    /// E.g. <c>where devices is at least 10 and nodes is 4</c>: adjacent rows, or columns, with the same cells are told together.
    /// What needs too many words is counted.
    /// </summary>
    /// <param name="cells">Column and row of each, at least one.</param>
    public static string Of(IReadOnlyCollection<(int Column, int Row)> cells, MapAxis x, MapAxis y)
    {
        var byRow = Parts([.. cells.Select(cell => (cell.Row, cell.Column))], y, x);
        var byColumn = Parts(cells, x, y);
        var parts = Ranges(byRow) <= Ranges(byColumn) ? byRow : byColumn;
        return parts is [""] ? "everywhere"
            : Ranges(parts) <= MostRanges ? "where " + string.Join(", or ", parts)
            : FormattableString.Invariant($"at {cells.Count} of {x.Places.Length * y.Places.Length} points");
    }

    private static int Ranges(string[] parts) => parts.Sum(part => part.Split(Or).Length);

    private static string[] Parts(IReadOnlyCollection<(int Line, int Place)> cells, MapAxis lines, MapAxis places)
    {
        var found = cells.GroupBy(cell => cell.Line, cell => cell.Place).OrderBy(line => line.Key)
            .Select(line => (Line: line.Key, Places: Range(line, places)));
        var parts = new List<(List<int> Lines, string Places)>();
        foreach (var (line, range) in found)
        {
            if (parts is [.., var last] && last.Places == range && last.Lines[^1] == line - 1)
            {
                last.Lines.Add(line);
            }
            else
            {
                parts.Add(([line], range));
            }
        }

        return
        [
            .. from part in parts
               let ranges = new[] { part.Places, Range(part.Lines, lines) }
               select string.Join(" and ", ranges.Where(range => range.Length > 0)),
        ];
    }

    /// <summary>E.g. <c>devices is 5 to 10 or 50</c>; empty for the whole axis.</summary>
    private static string Range(IEnumerable<int> places, MapAxis axis)
    {
        var runs = new List<(int First, int Last)>();
        foreach (var place in places.Order())
        {
            if (runs is [.., var (first, last)] && last == place - 1)
            {
                runs[^1] = (first, place);
            }
            else
            {
                runs.Add((place, place));
            }
        }

        var end = axis.Places.Length - 1;
        return runs[0] == (0, end) ? "" : $"{axis.Name} is " + string.Join(Or, runs.Select(run =>
            run.First == run.Last ? axis.Places[run.First]
            : run.First == 0 ? $"at most {axis.Places[run.Last]}"
            : run.Last == end ? $"at least {axis.Places[run.First]}"
            : $"{axis.Places[run.First]} to {axis.Places[run.Last]}"));
    }
}
