namespace TwoLayerChainSim.Commands.Sweep.Answer;

/// <summary>
/// An axis of a winner map. A place is a position on the axis; <c>Places</c> has the display text of each, in order.
/// </summary>
internal sealed record MapAxis(string Name, ImmutableArray<string> Places);

/// <summary>The description in words of a region of a winner map, which is a grid over two settings.</summary>
internal static class Region
{
    /// <summary>
    /// The maximum number of phrases that a description may join with "or". More would be hard to read.
    /// </summary>
    private const int MaxAlternatives = 3;

    private const string Or = " or ";

    /// <summary>
    /// Describes cells with a phrase such as <c>where devices is at least 10 and nodes is 4</c>, in which "devices" and
    /// "nodes" are the names of the axes.
    /// </summary>
    /// <remarks>
    /// The cells are described row by row and also column by column, and the description with fewer alternatives is
    /// used. If even that has too many, the phrase only gives the number of cells.
    /// </remarks>
    /// <param name="cells">The column and row of each cell; at least one.</param>
    public static string Describe(IReadOnlyCollection<(int Column, int Row)> cells, MapAxis x, MapAxis y)
    {
        var byRow = DescribeBands([.. cells.Select(cell => (cell.Row, cell.Column))], lines: y, places: x);
        var byColumn = DescribeBands(cells, lines: x, places: y);
        var conditions = CountAlternatives(byRow) <= CountAlternatives(byColumn) ? byRow : byColumn;

        // A single empty condition means that the cells cover both axes completely.
        if (conditions is [""])
        {
            return "everywhere";
        }

        return CountAlternatives(conditions) <= MaxAlternatives
            ? "where " + string.Join(", or ", conditions)
            : FormattableString.Invariant($"at {cells.Count} of {x.Places.Length * y.Places.Length} points");
    }

    private static int CountAlternatives(string[] conditions) => conditions.Sum(text => text.Split(Or).Length);

    /// <summary>
    /// Returns one condition for each band of cells. A line is a row or a column, and a place is a position along it.
    /// Adjacent lines form a band if they contain the same places.
    /// </summary>
    /// <param name="lines">The axis whose values select a line.</param>
    /// <param name="places">The axis that runs along each line.</param>
    private static string[] DescribeBands(
        IReadOnlyCollection<(int Line, int Place)> cells, MapAxis lines, MapAxis places)
    {
        var bands = new List<(List<int> Lines, string PlacesText)>();
        foreach (var line in cells.GroupBy(cell => cell.Line, cell => cell.Place).OrderBy(line => line.Key))
        {
            var placesText = DescribePlaces(line, places);

            if (bands is [.., var last] && last.PlacesText == placesText && last.Lines[^1] == line.Key - 1)
            {
                last.Lines.Add(line.Key);
            }
            else
            {
                bands.Add(([line.Key], placesText));
            }
        }

        return
        [
            .. from band in bands
               let conditions = new[] { band.PlacesText, DescribePlaces(band.Lines, lines) }
               select string.Join(" and ", conditions.Where(condition => condition.Length > 0)),
        ];
    }

    /// <summary>
    /// Describes places on one axis, such as <c>devices is 5 to 10 or 50</c>; empty for the whole axis.
    /// </summary>
    private static string DescribePlaces(IEnumerable<int> places, MapAxis axis)
    {
        var spans = new List<(int First, int Last)>();
        foreach (var place in places.Order())
        {
            if (spans is [.., var (first, last)] && last == place - 1)
            {
                spans[^1] = (first, place);
            }
            else
            {
                spans.Add((place, place));
            }
        }

        var end = axis.Places.Length - 1;
        return spans[0] == (0, end) ? "" : $"{axis.Name} is " + string.Join(Or, spans.Select(DescribeSpan));

        string DescribeSpan((int First, int Last) span) => span switch
        {
            _ when span.First == span.Last => axis.Places[span.First],
            _ when span.First == 0 => $"at most {axis.Places[span.Last]}",
            _ when span.Last == end => $"at least {axis.Places[span.First]}",
            _ => $"{axis.Places[span.First]} to {axis.Places[span.Last]}",
        };
    }
}
