using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>The values of one column of a table: numbers, or the indices of categories. NaN is a gap.</summary>
/// <param name="Categories">The texts in sorted order; empty for numbers.</param>
internal sealed partial record InputColumn(string Heading, double[] Values, string[] Categories)
{
    public const int MaximumCategories = 100;

    /// <summary>The most values that a column of numbers and words, such as 2, 4 and "more", may have.</summary>
    private const int MaximumMixedValues = 20;

    /// <summary>The seconds since 1970 in September 2001. Larger times are taken for a clock's.</summary>
    private const double EarliestUnixTime = 1e9;

    /// <summary>The largest ratio of a row counter's range to its rows, a few of which may be gone.</summary>
    private const double MaxCounterSpread = 1.1;

    private static readonly StringComparer AnyCase = StringComparer.OrdinalIgnoreCase;

    private static readonly HashSet<string> Gaps =
        new(["", "?", "NA", "N/A", "n.a.", "#N/A", "<NA>", "NaN", "null", @"\N"], AnyCase);

    public bool IsNumeric => Categories is [];

    public static bool IsGap(string cell) => Gaps.Contains(cell);

    /// <summary>Reads a column as numbers if most cells are numbers, and otherwise as categories.</summary>
    /// <param name="reject">Creates the error for a problem in the cell with an index.</param>
    public static InputColumn Read(
        string heading, string[] cells, CellNumbers numbers, Func<string, int, Exception> reject)
    {
        var values = ParseNumbers(cells, numbers);
        bool IsWord(int i) => double.IsNaN(values[i]) && !IsGap(cells[i]) && !NoNumber().IsMatch(cells[i]);
        int[] words = [.. Enumerable.Range(0, cells.Length).Where(IsWord)];
        var isMixed = words.Length > 1 && !cells.Distinct().Skip(MaximumMixedValues).Any();
        var isMostlyWords = words.Length >= values.Count(double.IsFinite);
        var isTextualId = words.Length > 0 && IsNameOfId(heading);
        if (isMixed || isMostlyWords || isTextualId)
        {
            return ReadCategories(heading, cells, IsGap);
        }

        if (words.Length > 0)
        {
            throw RejectCell(words[0], "most cells are numbers; correct it, leave it empty, or drop the column with "
                + "--ignore");
        }

        var ambiguous = Array.FindIndex(cells, numbers.IsAmbiguous);
        if (ambiguous >= 0)
        {
            throw RejectCell(ambiguous, CellNumbers.DescribeAmbiguity(cells[ambiguous]));
        }

        return new InputColumn(heading, values, Categories: []);

        Exception RejectCell(int i, string cause) => reject($"found {TableText.Quote([cells[i]])}, but {cause}", i);
    }

    /// <summary>Reads names. Their case does not matter, and those that are numbers are in numerical order.</summary>
    public static InputColumn ReadCategories(string heading, string[] cells, Predicate<string> isGap)
    {
        string[] names =
        [
            .. cells.Distinct(AnyCase).Where(cell => !isGap(cell))
                .OrderBy(CellNumbers.ReadBelowThousand).ThenBy(name => name, AnyCase),
        ];
        var codes = names.Index().ToDictionary(name => name.Item, name => (double)name.Index, AnyCase);
        return new(heading, Array.ConvertAll(cells, cell => codes.GetValueOrDefault(cell, double.NaN)), names);
    }

    /// <summary>Says what the column is if nothing general can be learned from it; otherwise null.</summary>
    public string? FindReasonToDrop()
    {
        var known = Array.FindAll(Values, double.IsFinite);
        if (known.Length == 0)
        {
            return "constant";
        }

        // A single category still tells its rows from the gaps.
        var hasOneValue = known.Min() == known.Max();
        if (hasOneValue && (IsNumeric || known.Length == Values.Length))
        {
            return "constant";
        }

        if (IsNumeric ? IsNumericTime(known) : IsTextualTime())
        {
            return "timestamp";
        }

        if (IsNameOfId(Heading) || (IsNumeric && IsCounter(known)))
        {
            return "identifier";
        }

        return Categories.Length > Math.Min(MaximumCategories, Values.Length / 2) ? "too many different texts" : null;
    }

    /// <summary>Lists the inputs of the model. Only the training rows decide their scaling.</summary>
    public TableFeature[] ListFeatures(int[] trainingRows)
    {
        if (!IsNumeric)
        {
            return Array.ConvertAll(Categories, category => new TableFeature(Heading, category));
        }

        double[] known = [.. trainingRows.Select(row => Values[row]).Where(double.IsFinite).DefaultIfEmpty()];
        var mean = known.Average();
        var deviation = Math.Sqrt(known.Average(value => (value - mean) * (value - mean)));
        return [new TableFeature(Heading, Category: "", mean, known.Min() < known.Max() ? deviation : 1)];
    }

    private bool IsTextualTime() => 2 * Categories.Count(DateOrTime().IsMatch) > Categories.Length;

    private bool IsNumericTime(double[] known)
    {
        var words = PositionColumns.SplitWords(Heading);
        if (words.Any(word => word is "timestamp" or "date" or "datetime"))
        {
            return true;
        }

        // "Time" may also be a duration, which neither grows from row to row nor counts the seconds since 1970.
        var grows = known.Zip(known.Skip(1)).All(pair => pair.First <= pair.Second);
        var isClock = grows || known.Min() > EarliestUnixTime;
        return isClock && words.Any(word => word is "time" or "ts");
    }

    private bool IsCounter(double[] known) =>
        known.All(double.IsInteger)
        && known.Max() - known.Min() < MaxCounterSpread * known.Length
        && known.Distinct().Count() == Values.Length;

    /// <summary>Parses cells without their common unit and any sign of a currency or a percentage.</summary>
    private static double[] ParseNumbers(string[] cells, CellNumbers numbers)
    {
        var first = cells.FirstOrDefault(cell => !IsGap(cell), "");
        var unit = Unit().Match(first).Value;
        return Array.ConvertAll(cells, cell =>
        {
            var number = unit.Length == 0 ? cell : cell.Replace(unit, "");
            return ParseNumber(number.Trim(' ', '%', '$', '€', '£'), numbers);
        });
    }

    private static bool IsNameOfId(string heading) => PositionColumns.SplitWords(heading)
        is [.., "id" or "uid" or "uuid"] or ["index"] or ["unnamed" or "serial" or "id", ..];

    private static double ParseNumber(string cell, CellNumbers numbers)
    {
        // Nearly all cells are plain numbers, which parse much faster.
        var isPlain = double.TryParse(cell, NumberStyles.Float, CultureInfo.InvariantCulture, out var value);
        if (!isPlain || CellNumbers.HasTwoReadings(cell))
        {
            value = numbers.Read(cell) ?? double.NaN;
        }

        return float.IsFinite((float)value) ? value : double.NaN;
    }

    /// <summary>Matches what is a gap among numbers, but may be a category among words.</summary>
    [GeneratedRegex(
        @"\A([-–—.]+|none|missing|[-+]?inf(inity)?|#\D.*)\z", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex NoNumber();

    [GeneratedRegex(@"(?<=\A[-+0-9.,]+ )[^0-9]{1,6}\z")]
    private static partial Regex Unit();

    [GeneratedRegex(@"[0-9][-/. ]([0-9]{1,2}|\p{L}{3,9})[-/. ][0-9]|[0-9]:[0-9]{2}|[0-9], [0-9]{4}")]
    private static partial Regex DateOrTime();
}
