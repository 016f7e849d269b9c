using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers;

/// <summary>One result in a <see cref="ValueTable"/>.</summary>
/// <param name="Row">The texts in the columns that identify its row.</param>
/// <param name="Text">The mean, or the reason why there is none.</param>
internal sealed record ValueCell(string[] Row, string Column, string Text)
{
    /// <summary>True if the cell's column comes last, and a narrow terminal omits it.</summary>
    public bool IsOptional { get; init; }

    /// <summary>The mean with its confidence interval, if it has one.</summary>
    public string FullText { get; private init; } = Text;

    /// <inheritdoc cref="ResultCell.WithInterval"/>
    public string? WithInterval { get; private init; }

    /// <summary>The mean behind the text in the metric's own unit; null for any other cell.</summary>
    public (double Mean, Metric Metric, ReadableUnit Unit)? Value { get; private init; }

    /// <summary>Formats a design's mean. A cost says if its design failed, and a stopped design has none.</summary>
    public static ValueCell Create(string[] row, string column, DesignResult? result, Metric metric, ReadableUnit unit)
    {
        if (result is null)
        {
            return new(row, column, CurveTable.Missing);
        }

        var isVoided = result.Status.HasFailed() && MetricRanking.IsVoidedByFailure(metric);
        if (isVoided && result.Status == DesignStatus.Stopped)
        {
            return new(row, column, result.Status.ToWords());
        }

        var estimate = unit.Convert(Estimate.OfMean([.. result.Values.Values]).ClipToRange(metric));
        var cell = new ValueCell(row, column, EstimateText.Significant(estimate.Mean!.Value, digits: 3))
        {
            Value = (result.Mean, metric, unit),
        };
        if (isVoided)
        {
            return new(row, column, $"{cell.Text} (failed)");
        }

        return FormatInterval(estimate) is { } full ? cell with { FullText = full, WithInterval = full } : cell;
    }

    /// <summary>Creates the cell of a mean that has its unit, and gives it its interval for table.tex.</summary>
    public static ResultCell AddInterval(string? text, DesignResult? result, Metric metric)
    {
        ResultCell cell = text;
        if (text is null || result is null || (result.Status >= DesignStatus.Untrained && metric.Unit == "s"))
        {
            return cell;
        }

        var unit = ReadableUnit.ChooseForCell(metric.Unit, result.Mean);
        var full = FormatInterval(unit.Convert(Estimate.OfMean([.. result.Values.Values]).ClipToRange(metric)));
        return full is null ? cell : cell with { WithInterval = unit.Symbol == "1" ? full : $"{full} {unit.Symbol}" };
    }

    /// <summary>Formats a mean. A time says if its design failed, and a stopped design has none.</summary>
    public static string? FormatResult(DesignResult? design, string unit) => design?.Status switch
    {
        _ when unit != "s" => ReadableUnit.Format(design?.Mean, unit),
        DesignStatus.Stopped => design.Status.ToWords(),
        >= DesignStatus.Untrained => $"{ReadableUnit.Format(design.Mean, unit)} ({design.Status.ToWords()})",
        _ => ReadableUnit.Format(design?.Mean, unit),
    };

    public ValueCell WithoutInterval() => this with { FullText = Text };

    /// <summary>Returns null for an interval far below the last digit of the mean, which only adds digits.</summary>
    private static string? FormatInterval(Estimate estimate) =>
        estimate.HalfWidth > 1e-4 * Math.Abs(estimate.Mean!.Value) ? EstimateText.Format(estimate) : null;
}

/// <summary>The table of an answer that has a row for each value that the user listed.</summary>
internal static class ValueTable
{
    /// <summary>The heading of the column that names the metric of a row.</summary>
    public const string Result = "Result";

    private const string IntervalSuffix = "; with 95 % intervals";
    private const int TerminalWidth = 80;
    private const int ColumnSpacing = 3;

    /// <summary>Lays out cells in their order. They keep their intervals if those fit a terminal.</summary>
    /// <param name="headings">The headings of the columns that identify a row.</param>
    public static ResultTable Build(string name, string title, string[] headings, IReadOnlyList<ValueCell> cells)
    {
        var full = LayOut(title + IntervalSuffix, cell => cell.FullText);
        var hasIntervals = cells.Any(cell => cell.FullText != cell.Text);
        var fits = MeasureWidth(full) <= TerminalWidth;
        return hasIntervals && fits ? full : LayOut(title, cell => cell.Text);

        ResultTable LayOut(string caption, Func<ValueCell, string> getText)
        {
            string[] columns = [.. cells.OrderBy(cell => cell.IsOptional).Select(cell => cell.Column).Distinct()];
            ResultCell ToCell(ValueCell cell) => (ResultCell)getText(cell) with { WithInterval = cell.WithInterval };
            var rows =
                from row in cells.GroupBy(cell => string.Join('\n', cell.Row))
                let texts = row.ToLookup(cell => cell.Column, ToCell)
                let values = columns.Select(column => texts[column].FirstOrDefault(CurveTable.Missing))
                select row.First().Row.Select(text => (ResultCell)text).Concat(values).ToImmutableArray();
            return new ResultTable(name, caption, [.. headings, .. columns], [.. rows])
            {
                KeyColumns = headings.Length,
                ListsAskedValues = true,
                OptionalColumns = cells.Where(cell => cell.IsOptional).DistinctBy(cell => cell.Column).Count(),
            };
        }
    }

    /// <summary>Returns any table with the intervals that its cells have, however wide that makes it.</summary>
    public static ResultTable ShowIntervals(ResultTable table)
    {
        static ResultCell Show(ResultCell cell) => cell.WithInterval is { } full ? full : cell;
        return table.Rows.All(row => row.All(cell => cell.WithInterval is null)) ? table : table with
        {
            Title = table.Title.Replace(IntervalSuffix, "", StringComparison.Ordinal) + IntervalSuffix,
            Rows = [.. table.Rows.Select(row => row.Select(Show).ToImmutableArray())],
        };
    }

    /// <summary>Lays out the same cells for a short answer: no intervals, and one format for each metric.</summary>
    public static ResultTable BuildBrief(string title, string[] headings, IReadOnlyList<ValueCell> cells)
    {
        var formats = cells.Where(cell => cell.Value is not null).Select(cell => cell.Value!.Value)
            .GroupBy(value => (value.Metric, value.Unit), value => value.Mean)
            .ToDictionary(same => same.Key, same => ColumnFormat.Choose(same.Key.Metric, same, same.Key.Unit));
        ValueCell Reformat(ValueCell cell) => cell.Value is var (mean, metric, unit)
            ? cell with { Text = formats[(metric, unit)].FormatNumber(mean) }
            : cell;
        return Build("brief", title, headings, [.. cells.Select(cell => Reformat(cell).WithoutInterval())]);
    }

    /// <summary>Measures a table whose headings wrap after each word.</summary>
    private static int MeasureWidth(ResultTable table) => table.Columns[..^table.OptionalColumns].Index().Sum(column =>
    {
        var texts = table.Rows.Select(row => $"{row[column.Index]}").Concat(column.Item.Name.Split(' '));
        return texts.Max(text => text.Length) + ColumnSpacing;
    });
}
