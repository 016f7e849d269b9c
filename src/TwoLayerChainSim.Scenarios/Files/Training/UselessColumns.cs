namespace TwoLayerChainSim.Scenarios.Files.Training;

/// <summary>The reason why a column is left out.</summary>
/// <param name="Kind">A few words for the answer.</param>
/// <param name="Evidence">What the column's heading and values show.</param>
internal sealed record Omission(string Kind, string Evidence);

/// <summary>The recognition of columns from which nothing general can be learned.</summary>
/// <remarks>The values must confirm what a heading suggests.</remarks>
internal static class UselessColumns
{
    /// <summary>The seconds since 1970 in September 2001. Larger times are taken for a clock's.</summary>
    private const double EarliestUnixTime = 1e9;

    /// <summary>A spreadsheet's number of a day in 1927. Dates as numbers are larger.</summary>
    private const double EarliestDayNumber = 10_000;

    /// <summary>The most values of a column that is a scale or a flag, whatever its heading says.</summary>
    private const int MaximumLevels = 20;

    /// <summary>The fewest rows per value, on average, from which a value names a kind and not a thing.</summary>
    private const int MinimumRowsPerKind = 5;

    /// <summary>The most values of an id that decides the label and is still taken for a list of kinds.</summary>
    private const int MaximumTellingKinds = 10;

    /// <summary>The largest ratio of a row counter's range to its rows, a few of which may be gone.</summary>
    private const double MaximumCounterSpread = 1.1;

    /// <summary>The share of the rows in which a counter that starts again in each file must rise by 1.</summary>
    private const double MinimumCountingShare = 0.96;

    /// <summary>Returns why a column is left out; null if it is kept.</summary>
    public static Omission? FindOmission(InputColumn column, TableRows rows)
    {
        var known = Array.FindAll(column.Values, double.IsFinite);
        if (known.Length == 0)
        {
            return new Omission("empty", "no row with a label has a value");
        }

        // A single category still tells its rows from the gaps.
        if (known.Min() == known.Max() && (column.IsNumeric || column.GapCount == 0))
        {
            return new Omission("constant", "it has a single value");
        }

        if (IsTime(column, known))
        {
            return new Omission("timestamp", "dates or times of day");
        }

        if (column.IsNumeric && IsCounter(column, known))
        {
            return new Omission("identifier", "it counts the rows");
        }

        if (NamesIdentifier(column.Heading) && IsIdentifier(column, known))
        {
            return new Omission("identifier", $"an id with {known.Distinct().Count():N0} values");
        }

        // A model would learn each patient's class by heart, because the test rows are of the same patients.
        if (NamesIdentifier(column.Heading) && known.Distinct().Skip(MaximumTellingKinds).Any()
            && LabelLeaks.IsLeak(column, rows.Labels, rows.Classes.Categories.Length))
        {
            return new Omission("identifier", $"an id whose {known.Distinct().Count():N0} values give the label away");
        }

        var limit = Math.Min(InputColumn.MaximumCategories, column.Values.Length / 2);
        return column.Categories.Length > limit
            ? new Omission("too many different texts", $"{column.Categories.Length:N0}, above the limit of {limit}")
            : null;
    }

    /// <summary>Returns true for a heading that ends in "id", whose numbers have no order.</summary>
    public static bool NamesKey(string heading) =>
        ColumnHeading.SplitWords(heading).LastOrDefault() is "id" or "uid" or "uuid";

    public static bool NamesIdentifier(string heading)
    {
        var words = ColumnHeading.SplitWords(heading);
        return NamesKey(heading)
            || words.SequenceEqual(["index"])
            || words.FirstOrDefault() is "unnamed" or "serial" or "id";
    }

    /// <summary>Returns whether values are too many to name kinds, or count the rows of each file.</summary>
    public static bool HasValuesOfIdentifier(double[] values)
    {
        var limit = Math.Min(InputColumn.MaximumCategories, values.Length / MinimumRowsPerKind);
        var steps = values.Zip(values.Skip(1)).Count(pair => pair.Second == pair.First + 1);
        return values.Distinct().Skip(limit).Any() || steps >= MinimumCountingShare * values.Length;
    }

    private static bool IsIdentifier(InputColumn column, double[] known) =>
        known.All(double.IsInteger) && HasValuesOfIdentifier(column.Values);

    private static bool IsCounter(InputColumn column, double[] known) =>
        known.All(double.IsInteger)
        && known.Max() - known.Min() < MaximumCounterSpread * known.Length
        && known.Distinct().Count() == column.Values.Length;

    private static bool IsTime(InputColumn column, double[] known)
    {
        if (!column.IsNumeric)
        {
            return 2 * column.Categories.Count(CellValues.IsDateOrTime) > column.Categories.Length;
        }

        var words = ColumnHeading.SplitWords(column.Heading);
        var namesStamp = words.Contains("timestamp") || words.Contains("datetime");
        var namesDate = words.Contains("date");
        var namesTime = words.Contains("time") || words.Contains("ts");
        if (!namesStamp && !namesDate && !namesTime)
        {
            return false;
        }

        // "Time" may also be a duration, which neither grows from row to row nor counts the seconds since 1970.
        if (known.Min() > EarliestUnixTime)
        {
            return true;
        }

        var grows = known.Zip(known.Skip(1)).All(pair => pair.First <= pair.Second);
        var isCalendar = (namesStamp || namesDate) && known.Min() >= EarliestDayNumber;
        var hasManyValues = known.Distinct().Skip(MaximumLevels).Any();
        return isCalendar || (hasManyValues && (grows || namesStamp));
    }
}
