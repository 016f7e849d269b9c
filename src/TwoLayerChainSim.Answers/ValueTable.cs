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

    /// <inheritdoc cref="ResultCell.Means"/>
    public CellMeans? Means { get; private init; }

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

        var means = new CellMeans(Unit: "1", estimate);
        return cell with { FullText = FormatIntervals(means) ?? cell.Text, Means = means };
    }

    /// <summary>Creates the cell of a mean that has its unit, and gives it its interval for table.tex.</summary>
    public static ResultCell AddInterval(string? text, DesignResult? result, Metric metric)
    {
        if (text is null || result is null || (result.Status >= DesignStatus.Untrained && metric.Unit == "s"))
        {
            return text;
        }

        return AddIntervals(text, metric.Unit, Estimate.OfMean([.. result.Values.Values]).ClipToRange(metric));
    }

    /// <summary>Creates the cell of means that have one unit, and gives them their intervals for table.tex.</summary>
    public static ResultCell AddIntervals(string text, string unit, params Estimate[] estimates)
    {
        var readable = ReadableUnit.ChooseForCell(unit, estimates[0].Mean!.Value);
        return (ResultCell)text with { Means = new(readable.Symbol, [.. estimates.Select(readable.Convert)]) };
    }

    public static bool HasIntervals(CellMeans? means) => means is not null && means.Estimates.Any(HasVisibleInterval);

    /// <summary>Formats means with their intervals; null for a single mean without one, which keeps its text.</summary>
    public static string? FormatIntervals(CellMeans? means)
    {
        if (means is null || (means.Estimates.Length == 1 && !HasIntervals(means)))
        {
            return null;
        }

        static string Format(Estimate estimate) => HasVisibleInterval(estimate)
            ? EstimateText.Format(estimate)
            : EstimateText.Significant(estimate.Mean!.Value, digits: 3);
        var numbers = string.Join("; ", means.Estimates.Select(Format));
        return means.Unit == "1" ? numbers : $"{numbers} {means.Unit}";
    }

    /// <summary>Creates the cell of a design's time per episode.</summary>
    public static ResultCell CreateDelay(DesignResult? delay) =>
        AddInterval(FormatResult(delay, Metrics.Delay.Unit), delay, Metrics.Delay);

    /// <summary>Formats a mean. A time says if its design failed, and a stopped design has none.</summary>
    public static string? FormatResult(DesignResult? design, string unit) => design?.Status switch
    {
        _ when unit != "s" => ReadableUnit.Format(design?.Mean, unit),
        DesignStatus.Stopped => design.Status.ToWords(),
        >= DesignStatus.Untrained => $"{ReadableUnit.Format(design.Mean, unit)} ({design.Status.ToWords()})",
        _ => ReadableUnit.Format(design?.Mean, unit),
    };

    public ValueCell WithoutInterval() => this with { FullText = Text };

    /// <summary>Returns false for an interval far below the last digit of the mean, which only adds digits.</summary>
    private static bool HasVisibleInterval(Estimate estimate) =>
        estimate.HalfWidth > 1e-4 * Math.Abs(estimate.Mean!.Value);
}

/// <summary>The table of an answer that has a row for each value that the user listed.</summary>
internal static class ValueTable
{
    /// <summary>The heading of the column that names the metric of a row.</summary>
    public const string Result = "Result";

    private const int TerminalWidth = 80;
    private const int ColumnSpacing = 3;

    /// <summary>Lays out cells in their order. They keep their intervals if those fit a terminal.</summary>
    /// <param name="headings">The headings of the columns that identify a row.</param>
    public static ResultTable Build(string name, string title, string[] headings, IReadOnlyList<ValueCell> cells)
    {
        var full = NameIntervals(LayOut(cell => cell.FullText));
        var hasIntervals = cells.Any(cell => cell.FullText != cell.Text);
        var fits = MeasureWidth(full) <= TerminalWidth;
        return hasIntervals && fits ? full : LayOut(cell => cell.Text);

        ResultTable LayOut(Func<ValueCell, string> getText)
        {
            string[] columns = [.. cells.OrderBy(cell => cell.IsOptional).Select(cell => cell.Column).Distinct()];
            ResultCell ToCell(ValueCell cell) => (ResultCell)getText(cell) with { Means = cell.Means };
            var rows =
                from row in cells.GroupBy(cell => string.Join('\n', cell.Row))
                let texts = row.ToLookup(cell => cell.Column, ToCell)
                let values = columns.Select(column => texts[column].FirstOrDefault(CurveTable.Missing))
                select row.First().Row.Select(text => (ResultCell)text).Concat(values).ToImmutableArray();
            return new ResultTable(name, title, [.. headings, .. columns], [.. rows])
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
        if (!table.Rows.Any(row => row.Any(cell => ValueCell.HasIntervals(cell.Means))))
        {
            return table;
        }

        static ResultCell Show(ResultCell cell) => ValueCell.FormatIntervals(cell.Means) is { } full ? full : cell;
        var shown = table with { Rows = [.. table.Rows.Select(row => row.Select(Show).ToImmutableArray())] };
        return table.NamesIntervals ? shown : NameIntervals(shown);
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

    private static ResultTable NameIntervals(ResultTable table) => table with
    {
        Title = table.Title.Length == 0 ? "Means with 95 % intervals" : $"{table.Title}; with 95 % intervals",
        NamesIntervals = true,
    };

    /// <summary>Measures a table whose headings wrap after each word.</summary>
    private static int MeasureWidth(ResultTable table) => table.Columns[..^table.OptionalColumns].Index().Sum(column =>
    {
        var texts = table.Rows.Select(row => $"{row[column.Index]}").Concat(column.Item.Name.Split(' '));
        return texts.Max(text => text.Length) + ColumnSpacing;
    });
}
