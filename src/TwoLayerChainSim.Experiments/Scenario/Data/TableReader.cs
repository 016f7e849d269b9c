using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>The conversion of a user's CSV table into samples for the built-in model.</summary>
internal static class TableReader
{
    public const string PixelAdvice = "for images, name the columns pixel0, pixel1, ...";

    /// <summary>The most rows times inputs, which take 4 bytes each.</summary>
    private const long MaximumValues = 100_000_000;

    /// <summary>The rows from which the decimal sign is found.</summary>
    private const int SampledRows = 1000;

    /// <exception cref="DataFormatException">The table cannot be used.</exception>
    public static EncodedTable Read(string path, TableOptions options)
    {
        var text = Open(path);
        int[] ignored = [.. options.Ignore.Select(name => text.FindColumn(name, "--ignore"))];
        var rows = new TableRows(text, options);
        var byReason = ReadColumns(text, rows, ignored).ToLookup(column => column.FindReasonToDrop());
        InputColumn[] columns = [.. byReason[null]];
        var note = DescribeChanges(byReason);

        var (train, test) = rows.Split();
        TableFeature[] features = [.. columns.SelectMany(column => column.ListFeatures(train))];
        if (features is [] || (long)features.Length * rows.Indices.Length > MaximumValues)
        {
            throw text.CreateError(features is []
                ? $"no column is left to learn from; add measurements or categories. {note}".Trim()
                : $"{rows.Indices.Length} rows of {features.Length} inputs exceed {MaximumValues} values; keep fewer "
                    + "rows, or drop columns with many categories with --ignore");
        }

        LabelledImages Select(int[] some) => new(
            Encode(columns, features, some), Array.ConvertAll(some, row => rows.Labels[row]), features.Length,
            rows.ClassNames.Length);

        var data = new DigitData(Select(train), Select(test))
        {
            Owners = options.DeviceColumn == TableOptions.NoColumn ? [] : [.. train.Select(row => rows.Owners[row])],
            Note = note,
        };
        var samplesBySite = Enumerable.Range(0, train.Length).ToLookup(sample => rows.Sites[train[sample]]);
        var testBySite = test.ToLookup(row => rows.Sites[row]);
        var sites = rows.SiteNames.Select((name, site) => new TableSite(
            name, DeviceCount: samplesBySite[site].DistinctBy(sample => rows.Owners[train[sample]]).Count(),
            [.. samplesBySite[site]], Select([.. testBySite[site]])));
        return new EncodedTable(data, [.. rows.ClassNames], [.. features])
        {
            Sites = [.. sites],
            TestLines = [.. test.Select(row => text.Lines[rows.Indices[row]])],
            Warnings = [.. WarnOfLeaks(columns, rows), .. rows.Warnings],
        };
    }

    /// <summary>Asks for the label of a CSV file that holds no images; null if it is no table either.</summary>
    public static string? AskForLabel(string path)
    {
        try
        {
            var text = Open(path);
            var likely =
                from column in Enumerable.Range(0, text.Headings.Length)
                let cells = Enumerable.Range(0, text.Lines.Count).Select(row => text.GetCell(row, column))
                let classes = cells.Where(cell => !InputColumn.IsGap(cell)).Distinct()
                    .Take(InputColumn.MaximumCategories).Count()
                where classes is > 1 and < InputColumn.MaximumCategories
                orderby ImageCsvReader.IsLabelHeading(text.Headings[column]) descending, classes
                select text.Headings[column];
            var hasPixels = text.Headings.Count(ImageCsvReader.IsPixelHeading) > text.Headings.Length / 2;
            return hasPixels ? null : $"{path}: this is a table, not images; name the column to predict with --label. "
                + $"Likely columns: {TableText.Quote(likely.DefaultIfEmpty(text.Headings[^1]), limit: 8)}"
                + (ImageCsvReader.IsSquare(text.Headings.Length - 1) ? $"; {PixelAdvice}" : "");
        }
        catch (DataFormatException)
        {
            return null;
        }
    }

    private static TableText Open(string path)
    {
        try
        {
            return Directory.Exists(path)
                ? throw new DataFormatException($"{path}: --label needs a CSV file, not a folder")
                : new TableText(path, InputFile.ReadText(path));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new DataFormatException($"{path}: cannot be read: {failure.Message}");
        }
    }

    private static IEnumerable<InputColumn> ReadColumns(TableText text, TableRows rows, int[] ignored)
    {
        var columns = Enumerable.Range(0, text.Headings.Length).Except(rows.Columns).Except(ignored).ToList();
        var numbers = new CellNumbers(text.Separator);
        foreach (var sample in rows.Indices.Chunk(1 + (rows.Indices.Length / SampledRows)))
        {
            columns.ForEach(column => numbers.Observe(text.GetCell(sample[0], column), column));
        }

        // A column without a heading has row numbers or remarks.
        return
            from column in columns
            let heading = text.Headings[column]
            where heading.Length > 0
            select InputColumn.Read(heading, rows.ReadCells(column), numbers, (problem, index) =>
                text.CreateError($"column {TableText.Quote([heading])}: {problem}", rows.Indices[index]));
    }

    /// <summary>Returns the inputs of some rows. A gap leaves zeros: the mean, or none of the categories.</summary>
    private static float[] Encode(InputColumn[] columns, TableFeature[] features, int[] rows)
    {
        var inputs = new float[rows.Length * features.Length];
        var first = 0;
        foreach (var column in columns)
        {
            var (_, _, mean, scale) = features[first];
            foreach (var (position, row) in rows.Index().Where(row => !double.IsNaN(column.Values[row.Item])))
            {
                var value = column.Values[row];
                var (feature, input) = column.IsNumeric ? (first, (value - mean) / scale) : (first + (int)value, 1);
                inputs[(position * features.Length) + feature] = (float)input;
            }

            first += Math.Max(1, column.Categories.Length);
        }

        return inputs;
    }

    private static string DescribeChanges(ILookup<string?, InputColumn> byReason)
    {
        var dropped = string.Join("; ", byReason.Where(columns => columns.Key is not null)
            .Select(columns => $"{TableText.Quote(columns.Select(column => column.Heading))} ({columns.Key})"));
        var gaps = byReason[null].Sum(column => column.Values.Count(double.IsNaN));
        return ((dropped is "" ? "" : $"Left out: {dropped}.") + (gaps == 0 ? "" : $" Gaps filled: {gaps:N0}.")).Trim();
    }

    private static string[] WarnOfLeaks(InputColumn[] columns, TableRows rows)
    {
        var leaks = columns.Where(column => LabelLeaks.IsLeak(column, rows.Labels, rows.ClassNames.Length));
        return TableText.Quote(leaks.Select(column => column.Heading)) is [_, ..] names
            ? [$"{names} may give the label away. Drop with --ignore what is not known before the label."]
            : [];
    }
}
