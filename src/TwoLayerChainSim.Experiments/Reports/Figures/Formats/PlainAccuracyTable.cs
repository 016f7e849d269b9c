using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>The addition of plain accuracy to the table of a figure that draws balanced accuracy.</summary>
/// <remarks>Scripts of release 0.6.0 read the one score and those of 0.7.0 the other, so additions come last.</remarks>
internal static class PlainAccuracyTable
{
    private static readonly string Accuracy = LearningScore.Plain.Metric.Name;

    /// <param name="plain">The table that the figure would have if plain accuracy judged.</param>
    public static ResultTable Join(ResultTable table, ResultTable plain) =>
        FindColumn(table, GridSource.QuantityColumn) >= 0 ? AppendRows(table, plain) : AppendColumns(table, plain);

    /// <summary>Extends the table of a figure with panels, which has one row per point.</summary>
    private static ResultTable AppendRows(ResultTable table, ResultTable plain)
    {
        var quantity = FindColumn(table, GridSource.QuantityColumn);
        var series = FindColumn(table, GridSource.SeriesColumn);
        if (table.Rows.Any(row => row[quantity].Text == Accuracy))
        {
            return table;
        }

        // The LaTeX source selects each curve by its number, so the added curves need numbers of their own.
        var drawn = table.Rows.Max(row => row[series].Number);
        ImmutableArray<ImmutableArray<ResultCell>> added =
        [
            .. from row in plain.Rows
               where row[quantity].Text == Accuracy
               select row.SetItem(series, drawn + row[series].Number),
        ];
        return added.IsEmpty
            ? table
            : table with { Rows = [.. table.Rows, .. added], KeyColumns = Math.Max(table.KeyColumns, quantity + 1) };
    }

    private static ResultTable AppendColumns(ResultTable table, ResultTable plain)
    {
        var added = ListNewColumns(table, plain).ToArray();
        string GetKey(ImmutableArray<ResultCell> row) => string.Join('\n', row.Take(table.KeyColumns));
        var plainRows = plain.Rows.ToLookup(GetKey);
        IEnumerable<ResultCell> ListCells(ImmutableArray<ResultCell> row) =>
            added.Select(one => plainRows[GetKey(row)].Select(cells => cells[one.Index]).FirstOrDefault());
        return table with
        {
            Columns = [.. table.Columns, .. added.Select(one => one.Column)],
            Rows = [.. table.Rows.Select(row => row.AddRange(ListCells(row)))],
        };
    }

    private static IEnumerable<(int Index, Column Column)> ListNewColumns(ResultTable table, ResultTable plain)
    {
        // A heat map has one quantity, whose name its interval columns lack.
        var isHeatMap = FindColumn(plain, Accuracy) >= 0 && FindColumn(table, Accuracy) < 0;
        foreach (var (index, (name, type, description)) in plain.Columns.Index())
        {
            if (FindColumn(table, name) < 0 && name.Contains(Accuracy, StringComparison.Ordinal))
            {
                yield return (index, plain.Columns[index]);
            }
            else if (isHeatMap && name.StartsWith("ci95_", StringComparison.Ordinal))
            {
                yield return (index, new Column($"{Accuracy}_{name}", type, $"{Accuracy}: {description}"));
            }
        }
    }

    private static int FindColumn(ResultTable table, string name) =>
        table.Columns.Select(column => column.Name).ToList().IndexOf(name);
}
