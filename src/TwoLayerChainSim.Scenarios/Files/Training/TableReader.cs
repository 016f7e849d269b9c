using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Scenarios.Files.Images;

namespace TwoLayerChainSim.Scenarios.Files.Training;

/// <summary>The conversion of a user's table into samples for the built-in model.</summary>
internal static class TableReader
{
    public const string PixelAdvice = "for images, name the columns pixel0, pixel1, ...";

    /// <summary>The fewest columns without headings that are taken for pixels if they form a square.</summary>
    private const int MinimumPixels = 64;

    /// <summary>The most characters of the name of a site or device, which results repeat in many rows.</summary>
    private const int MaximumNameLength = 200;

    /// <exception cref="DataFormatException">The table cannot be used.</exception>
    public static EncodedTable Read(string path, TableOptions options)
    {
        var text = Open(path, options);
        var ignored = text.FindColumns(options.Ignore, "--ignore");
        var rows = new TableRows(text, options);
        var columns = ReadColumns(text, rows, ignored, options);
        var report = new TableReport(text, rows, columns);
        var inputs = report.Inputs;

        var (train, test) = rows.Split();
        TableFeature[] features = [.. inputs.SelectMany(column => column.ListFeatures(train))];
        var problem = features.Length == 0
            ? $"no column is left to learn from; add measurements or categories. {report.DescribeChanges()}".Trim()
            : TableLimits.CheckInputs(rows.Indices.Length, features.Length);
        if (problem is not null)
        {
            throw text.CreateError(problem);
        }

        LabelledImages Select(int[] some) => new(
            Encode(inputs, features, some), Array.ConvertAll(some, row => rows.Labels[row]), features.Length,
            rows.Classes.Categories.Length);

        var data = new DigitData(Select(train), Select(test))
        {
            Owners = rows.DeviceColumn is null ? [] : [.. train.Select(row => rows.Owners[row])],
            Note = report.DescribeChanges(),
        };
        var samplesBySite = Enumerable.Range(0, train.Length).ToLookup(sample => rows.Sites.Values[train[sample]]);
        var testBySite = test.ToLookup(row => rows.Sites.Values[row]);
        var sites = rows.Sites.Categories.Select((name, site) => new TableSite(
            UserText.QuoteUpTo(name, MaximumNameLength),
            DeviceCount: samplesBySite[site].DistinctBy(sample => rows.Owners[train[sample]]).Count(),
            [.. samplesBySite[site]], Select([.. testBySite[site]])));
        var testRows = Array.ConvertAll(test, row => rows.Indices[row]);
        return new EncodedTable(data, [.. rows.Classes.Categories], [.. features])
        {
            Sites = [.. sites],
            HasFileSites = rows.AreFilesSites,
            DeviceNames = [.. rows.DeviceNames.Select(name => UserText.QuoteUpTo(name, MaximumNameLength))],
            TestLines = [.. testRows.Select(text.GetLine)],
            TestPaths = text.Files.Paths.Length > 1 ? [.. testRows.Select(row => text.GetPart(row).Path)] : [],
            Columns = [.. Enumerable.Range(0, text.Headings.Count).Select(report.DescribeUse)],
            Warnings = [.. report.ListWarnings()],
            LeakWarning = report.WarnOfLeaks(),
        };
    }

    /// <summary>Asks for the label of a file or folder that holds no images; null if it is no table either.</summary>
    public static string? AskForLabel(string path)
    {
        try
        {
            var text = Open(path, new TableOptions());
            var width = text.Headings.Count;
            var hasPixels = text.HasHeadings
                ? text.Headings.Count(ImageCsvReader.IsPixelHeading) > width / 2
                : width >= MinimumPixels && (ImageCsvReader.IsSquare(width - 1) || ImageCsvReader.IsSquare(width));
            if (hasPixels)
            {
                return null;
            }

            var request = text.HasHeadings
                ? "this is a table, not images; name the column to predict with --label"
                : $"this is a table without headings; give --label the position of the column to predict, 1 to {width}";
            return $"{path}: {request}. Likely columns: {TableText.Quote(ListLikelyLabels(text), limit: 8)}"
                + (ImageCsvReader.IsSquare(width - 1) ? $"; {PixelAdvice}" : "");
        }
        catch (DataFormatException)
        {
            return null;
        }
    }

    private static IEnumerable<string> ListLikelyLabels(TableText text)
    {
        var likely =
            from column in Enumerable.Range(0, text.Headings.Count)
            let cells = Enumerable.Range(0, text.RowCount).Select(row => text.GetCell(row, column))
            let classes = cells.Where(cell => !Gaps.IsGap(cell)).Distinct()
                .Take(InputColumn.MaximumCategories).Count()
            where classes is > 1 and < InputColumn.MaximumCategories
            orderby ImageCsvReader.IsLabelHeading(text.Headings[column]) descending, classes
            select text.Headings[column];
        return likely.DefaultIfEmpty(text.Headings[^1]);
    }

    private static TableText Open(string path, TableOptions options)
    {
        try
        {
            return new TableText(new TableFiles(path), options);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new DataFormatException($"{path}: cannot be read: {failure.Message}");
        }
    }

    private static SortedDictionary<int, (InputColumn Column, Omission? Omission)> ReadColumns(
        TableText text, TableRows rows, int[] ignored, TableOptions options)
    {
        var categories = text.FindColumns(options.Categories, "--categories");
        int[] positions = [.. Enumerable.Range(0, text.Headings.Count).Except(rows.Columns).Except(ignored)];
        var reader = new ColumnReader(text, rows, positions);
        var columns = new SortedDictionary<int, (InputColumn, Omission?)>();

        // A column without a heading has row numbers or remarks.
        foreach (var position in positions.Where(position => text.Headings[position].Length > 0))
        {
            var column = reader.Read(position, isCategory: categories.Contains(position));
            var omission = UselessColumns.FindOmission(column, rows);
            columns[position] = (omission is null ? column : new InputColumn(column.Heading, [], []), omission);
        }

        return columns;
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
}
