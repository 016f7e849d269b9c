using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Scenarios.Files.Training;

/// <summary>The decision whether a column has numbers or categories.</summary>
internal sealed class ColumnReader
{
    /// <summary>The rows from which the decimal sign is found.</summary>
    private const int SampledRows = 1000;

    /// <summary>The most values that a column of numbers and words, such as 2, 4 and "more", may have.</summary>
    private const int MaximumMixedValues = 20;

    /// <summary>The fewest different codes with letters, such as "PC 17599", that are no typing errors.</summary>
    private const int MinimumCodes = 3;

    /// <summary>The fewest different texts of any kind that are no typing errors.</summary>
    private const int MinimumTexts = 10;

    /// <summary>The smallest share of the cells that such codes or texts must have.</summary>
    private const double MinimumTextShare = 0.01;

    /// <summary>The most different texts that merging their spellings might reduce to categories.</summary>
    private const int MaximumSpellings = 100 * InputColumn.MaximumCategories;

    private readonly TableText _text;
    private readonly TableRows _rows;

    /// <summary>The number format of each row. Files with the same separator are taken to share it.</summary>
    private readonly CellNumbers[] _formats;

    /// <param name="columns">The columns that will be read.</param>
    public ColumnReader(TableText text, TableRows rows, int[] columns)
    {
        (_text, _rows) = (text, rows);
        char GetSeparator(int row) => text.GetPart(row).Layout.Separator;

        var formats = rows.Indices.GroupBy(GetSeparator)
            .ToDictionary(same => same.Key, same => ObserveFormat(same.Key, [.. same], columns));
        _formats = Array.ConvertAll(rows.Indices, row => formats[GetSeparator(row)]);
    }

    /// <param name="isCategory">True if the user said that the column has categories.</param>
    /// <exception cref="DataFormatException">A column of numbers has a stray word or an ambiguous number.</exception>
    public InputColumn Read(int column, bool isCategory)
    {
        var heading = _text.Headings[column];
        var cells = _rows.ReadCells(column);
        var numbers = CellValues.ParseNumbers(cells, index => _formats[index]);
        int[] words =
        [
            .. Enumerable.Range(0, cells.Length)
                .Where(index => double.IsNaN(numbers[index]) && !CellValues.IsMissingNumber(cells[index])),
        ];
        var texts = Array.ConvertAll(words, index => cells[index]);
        if (HasCategories(heading, cells, numbers, texts) || (isCategory && texts.Length > 0))
        {
            return cells.Distinct().Skip(MaximumSpellings).Any()
                ? InputColumn.FromFreeTexts(heading, cells)
                : InputColumn.FromTexts(heading, cells, Gaps.IsGap);
        }

        if (words.Length > 0)
        {
            const string WayOut = "correct it, leave it empty, or drop the column with --ignore";
            throw Reject(column, words[0], $"most cells are numbers; {WayOut}");
        }

        for (var index = 0; index < cells.Length; index++)
        {
            if (_formats[index].IsAmbiguous(cells[index]))
            {
                throw Reject(column, index, CellNumbers.DescribeAmbiguity(cells[index]));
            }
        }

        return isCategory || IsNumberedCategory(heading, numbers)
            ? InputColumn.FromTexts(heading, Array.ConvertAll(numbers, FormatCode), Gaps.IsGap)
            : new InputColumn(heading, numbers, Categories: []);
    }

    private static bool HasCategories(string heading, string[] cells, double[] numbers, string[] words)
    {
        var isMostlyWords = words.Length >= numbers.Count(double.IsFinite);
        if (isMostlyWords || words.Length == 0)
        {
            return isMostlyWords;
        }

        var isMixedScale = words.Length > 1 && !cells.Distinct().Skip(MaximumMixedValues).Any();
        return isMixedScale || UselessColumns.NamesIdentifier(heading) || HasCodes(numbers, words);
    }

    /// <summary>Returns whether the words among numbers are too many and too varied for typing errors.</summary>
    private static bool HasCodes(double[] numbers, string[] words)
    {
        // Among fractions, a text that begins with a digit is a damaged number. A diagnosis such as V45.1 is not.
        var hasFractions = numbers.Any(number => double.IsFinite(number) && !double.IsInteger(number));
        var texts = Array.FindAll(
            words, word => !CellValues.IsQuantity(word) && (!hasFractions || char.IsLetter(word[0])));
        string[] different = [.. texts.Distinct()];
        var isVaried = different.Length >= MinimumTexts
            || different.Count(text => text.Any(char.IsAsciiDigit)) >= MinimumCodes;
        return isVaried && texts.Length >= MinimumTextShare * numbers.Length;
    }

    private static string FormatCode(double number) =>
        double.IsNaN(number) ? "" : number.ToString(CultureInfo.InvariantCulture);

    /// <summary>Returns true for a column such as "type_id", whose few whole numbers have no order.</summary>
    private static bool IsNumberedCategory(string heading, double[] numbers) =>
        UselessColumns.NamesKey(heading)
        && numbers.All(number => double.IsNaN(number) || double.IsInteger(number))
        && !UselessColumns.HasValuesOfIdentifier(numbers);

    private CellNumbers ObserveFormat(char separator, int[] rows, int[] columns)
    {
        var format = new CellNumbers(separator);
        foreach (var sample in rows.Chunk(1 + (rows.Length / SampledRows)))
        {
            Array.ForEach(columns, column => format.Observe(_text.GetCell(sample[0], column), column));
        }

        return format;
    }

    private DataFormatException Reject(int column, int index, string cause)
    {
        var row = _rows.Indices[index];
        var heading = TableText.Quote([_text.Headings[column]]);
        var cell = TableText.Quote([_text.GetCell(row, column)]);
        return _text.CreateError($"column {heading}: found {cell}, but {cause}", row);
    }
}
