using System.Text.RegularExpressions;
using CsvHelper;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Scenarios.Files.Images;

/// <summary>The content of a CSV file that has the form of images.</summary>
internal sealed record CsvImages(LabelledImages Images)
{
    /// <summary>True if the images are small, and neither their headings nor their values look like pixels.</summary>
    public bool MayBeTable { get; init; }

    public bool HasWordHeadings { get; init; }
}

/// <summary>The reader for one CSV file in which a row has the label and the pixels of a square grey image.</summary>
/// <remarks>Without headings, the label comes first. A first column of row numbers is skipped.</remarks>
internal sealed partial class ImageCsvReader
{
    /// <summary>The longest row in bytes: 32 for each pixel of the largest image, enough for numpy.savetxt.</summary>
    private const int MaximumRowBytes = 32 * ImageLimits.MaximumPixels;

    /// <summary>The smallest image has 2 x 2 pixels. Shorter rows above the table are titles.</summary>
    private const int MinimumPixels = 4;

    /// <summary>The pixels of scikit-learn's digits. A table may have a smaller square of columns by chance.</summary>
    private const int SmallestUsualImage = 8 * 8;

    /// <summary>The white of scikit-learn's digits. Smaller values under numbered headings are scores.</summary>
    private const int DimmestWhite = 16;

    /// <summary>A value that shows the scale of 0 to 255, whatever the headings are.</summary>
    private const int NearlyWhite = 240;

    private const int NoColumn = -1;

    private static readonly string[] LabelHeadings = ["label", "labels", "class", "target", "digit", "y"];
    private static readonly string[] NumberHeadings = ["", "id", "index", "imageid", "unnamed: 0"];

    private readonly string _path;
    private readonly CsvReader _csv;
    private readonly int _classCount;
    private readonly List<byte> _pixels = [];
    private readonly List<byte> _labels = [];

    private ImageCsvReader(string path, CsvReader csv, int classCount) =>
        (_path, _csv, _classCount) = (path, csv, classCount);

    /// <summary>Reads the images of a file; returns null if it has pixels but no labels.</summary>
    /// <exception cref="DataFormatException">The file cannot be used.</exception>
    public static CsvImages? Read(string path, int classCount)
    {
        try
        {
            var beginning = InputFile.ReadBeginning(path, length: 1 << 16);
            var options = new CsvReaderOptions
            {
                HasHeader = false,
                MaxRecordSize = MaximumRowBytes,
                Separator = ",;\t".MaxBy(separator => beginning.AsSpan().Count(separator)),
                TrackLineNumbers = true,
                TrimWhitespace = true,
            };
            return InputFile.Read(path, content =>
            {
                using var text = new StreamReader(content);
                using var csv = CsvReader.Create(text, options);
                return new ImageCsvReader(path, csv, classCount).ReadImages();
            });
        }
        catch (CsvFormatException failure)
        {
            throw new DataFormatException(
                $"{path}:{failure.LineNumber}: the row has an open quotation mark or more than {MaximumRowBytes} "
                + "bytes; expected one image per row");
        }
    }

    public static bool IsPixelHeading(string heading) => PixelHeading().IsMatch(heading.ToLowerInvariant());

    public static bool IsLabelHeading(string heading) => LabelHeadings.Contains(heading.ToLowerInvariant());

    public static bool IsSquare(int count) => count >= MinimumPixels && double.IsInteger(Math.Sqrt(count));

    [GeneratedRegex(@"\A(pix.*|px?[ _]?[0-9]+|[0-9]+(x[0-9]+)?)\z")]
    private static partial Regex PixelHeading();

    /// <summary>Matches a heading such as "age", but neither "x12" nor a spreadsheet's "AB".</summary>
    [GeneratedRegex(@"\A[^0-9]{3,}\z")]
    private static partial Regex Word();

    private CsvImages? ReadImages()
    {
        if (!MoveToRow(minimumCells: MinimumPixels))
        {
            throw new DataFormatException(
                $"{_path}: found no row with a label and the pixels of an image; {ImageLimits.ProgramAdvice}");
        }

        var layout = FindLayout();
        if (layout.LabelColumn == NoColumn)
        {
            return null;
        }

        if (layout.PixelHeadings is [])
        {
            AddImage(layout);
        }

        while (MoveToRow(minimumCells: 1))
        {
            AddImage(layout);
        }

        // The first pixel is nearly always 0, so a label in another column would otherwise go unnoticed.
        var hasNoClasses = _labels.Count == 0 || (_labels.Count > 1 && _labels.Max() == 0);
        return hasNoClasses
            ? throw new DataFormatException(
                $"{_path}: found {(_labels.Count == 0 ? "no image" : "only the label 0")}; "
                + "expected one image per row, with its label first or under the heading 'label'")
            : new CsvImages(new LabelledImages([.. _pixels], [.. _labels], layout.PixelCount, _classCount))
            {
                MayBeTable = MayBeTable(layout),
                HasWordHeadings = layout.PixelHeadings.Any(heading => Word().IsMatch(heading)),
            };
    }

    private bool MayBeTable(Layout layout)
    {
        if (layout.PixelCount >= SmallestUsualImage || layout.PixelHeadings.All(IsPixelHeading))
        {
            return false;
        }

        var areNumbered = layout.PixelHeadings.All(heading => heading.Any(char.IsAsciiDigit));
        var white = areNumbered ? DimmestWhite : NearlyWhite;
        return _pixels.All(value => value < white);
    }

    /// <summary>Moves to the next row that has enough cells with text; returns false at the end of the file.</summary>
    private bool MoveToRow(int minimumCells)
    {
        while (_csv.Read())
        {
            if (Enumerable.Range(0, _csv.FieldCount).Where(i => !_csv.IsEmpty(i)).Skip(minimumCells - 1).Any())
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Finds the columns from the current row, the first of the table.</summary>
    private Layout FindLayout()
    {
        string[] cells = [.. _csv.Current.ToArray().Select(cell => cell.ToLowerInvariant())];
        var columnCount = Array.FindLastIndex(cells, cell => cell.Length > 0) + 1;
        var hasHeadings = cells[..columnCount].Any(LabelHeadings.Contains)
            || Enumerable.Range(0, columnCount).Count(column => ParseNumber(column) is null) > columnCount / 2;
        var firstColumn = hasHeadings && NumberHeadings.Contains(cells[0]) ? 1 : 0;
        var labelColumn = hasHeadings ? Array.FindIndex(cells, LabelHeadings.Contains) : NoColumn;
        if (labelColumn == NoColumn && !IsSquare(columnCount - firstColumn))
        {
            labelColumn = firstColumn;
        }

        var headings = cells[firstColumn..columnCount].Where((_, index) => firstColumn + index != labelColumn);
        var layout = new Layout(hasHeadings ? [.. headings] : [], firstColumn, columnCount, labelColumn);
        return IsSquare(layout.PixelCount) && layout.PixelCount <= ImageLimits.MaximumPixels
            ? layout
            : throw CreateError(
                $"found {columnCount} columns, expected a label and the pixels of a square grey image of at most "
                + $"256 x 256, such as 785 columns for MNIST; for other data, {ImageLimits.ProgramAdvice}");
    }

    private void AddImage(Layout layout)
    {
        var hasExtraCells = Enumerable.Range(0, _csv.FieldCount).Skip(layout.ColumnCount).Any(i => !_csv.IsEmpty(i));
        if (_csv.FieldCount < layout.ColumnCount || hasExtraCells)
        {
            throw CreateError($"found {_csv.FieldCount} cells, expected {layout.ColumnCount} as in the first row");
        }

        if (_pixels.Count + layout.PixelCount > ImageLimits.MaximumContentBytes)
        {
            throw CreateError($"found more than {ImageLimits.MaximumContentBytes} pixels; keep fewer images");
        }

        _labels.Add(ReadValue(layout.LabelColumn, "label", maximum: _classCount - 1));
        for (var column = layout.FirstColumn; column < layout.ColumnCount; column++)
        {
            if (column != layout.LabelColumn)
            {
                _pixels.Add(ReadValue(column, "pixel", byte.MaxValue));
            }
        }
    }

    private byte ReadValue(int column, string role, int maximum)
    {
        // Nearly all cells are plain bytes, which parse much faster than other numbers.
        var text = _csv.GetSpan(column);
        var isByte = byte.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var plain);
        var value = isByte ? plain : ParseNumber(column);
        return value is { } number && number >= 0 && number <= maximum && double.IsInteger(number)
            ? (byte)number
            : throw CreateError(
                $"column {column + 1}, {role}: found '{UserText.Quote(_csv.GetString(column))}', expected a whole "
                + $"number from 0 to {maximum}; for other data, {ImageLimits.ProgramAdvice}");
    }

    private double? ParseNumber(int column) =>
        double.TryParse(_csv.GetSpan(column), NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;

    private DataFormatException CreateError(string problem) => new($"{_path}:{_csv.LineNumber}: {problem}");

    /// <param name="PixelHeadings">Empty if the file has no headings.</param>
    /// <param name="FirstColumn">The first column with a label or a pixel.</param>
    /// <param name="LabelColumn">The column of the labels, or <see cref="NoColumn"/>.</param>
    private sealed record Layout(string[] PixelHeadings, int FirstColumn, int ColumnCount, int LabelColumn)
    {
        public int PixelCount => ColumnCount - FirstColumn - (LabelColumn == NoColumn ? 0 : 1);
    }
}
