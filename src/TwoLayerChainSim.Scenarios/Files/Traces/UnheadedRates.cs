using TwoLayerChainSim.Scenarios.Files.Movement;

namespace TwoLayerChainSim.Scenarios.Files.Traces;

/// <summary>The interpretation of a log of rates that has no known heading.</summary>
internal static class UnheadedRates
{
    /// <summary>Returns the reading of a log whose rows have only a rate and its unit; null for other logs.</summary>
    public static UserTable? FindRatesWithUnits(TableSource source)
    {
        static bool EndsInUnit(TableRow row) => row.Length == 2 && IsRateUnit(row[1]);

        // A first row with an invalid rate must be refused, and not skipped as a title.
        static bool BeginsLog(UserTable table) => EndsInUnit(table.FirstRow)
            && table.Sample.Prepend(table.FirstRow).Any(row => EndsInUnit(row) && CellNumbers.IsNumber(row[0]));

        // Split at its blank, the row "1,18 Mbit/s" of a time and a rate would have a decimal comma.
        return UserTable.ListReadings(source)
            .Where(table => table.Separator != RowReader.Space || !table.FirstRow[0].Contains(','))
            .FirstOrDefault(BeginsLog)?.WithHeadings(["bandwidth", "unit"]);
    }

    public static TableException CreateError(TableSource source) => new(
        $"{source.Path}:1",
        $"found '{source.FirstLine}'; expected a CSV table with headings such as "
        + $"device_id,time (s),uplink (Mbit/s),downlink (Mbit/s),cpu (GHz),available{SuggestColumns(source)}");

    /// <summary>Suggests the columns that the values allow, or a clear unit; else empty.</summary>
    private static string SuggestColumns(TableSource source)
    {
        if (source.FirstLine.Contains("BPS", StringComparison.Ordinal))
        {
            return ". In capitals, BPS may mean bits or bytes; write a unit such as Mbit/s or MB/s";
        }

        if (UserTable.FindUnheaded(source, width: 2) is not { } table)
        {
            return string.Empty;
        }

        var first = table.FirstRow;
        var time = IsRateUnit(first[1]) ? null : NameTime(table);
        int[] rates =
            [.. Enumerable.Range(0, first.Length).Skip(time is null ? 0 : 1).Where(column => IsRate(first[column]))];
        bool HasUnit(int column) => !CellNumbers.IsNumber(first[column]) || IsRateUnit(first[column + 1]);
        var hasUnits = rates.Any(HasUnit);
        rates = hasUnits ? Array.FindAll(rates, HasUnit) : rates;

        // Without times and units, nothing shows which numbers are rates.
        if (rates.Length is 0 or > 2 || (time is null && !hasUnits))
        {
            return string.Empty;
        }

        var guess = new RateGuess(table.Sample.SelectMany(row => rates.Select(column => row[column])));
        var unit = hasUnits ? "" : $" ({guess.Unit})";
        string[] directions = rates.Length == 1 ? ["bandwidth"] : ["uplink", "downlink"];
        var names = rates.Zip(directions, (column, direction) => (table.Headings[column], direction + unit)).ToList();
        if (time is not null)
        {
            names.Insert(0, (table.Headings[0], time));
        }

        var suggestion = $". Or name the columns and their units, such as {ColumnNames.Format(names)}";
        return hasUnits ? suggestion : suggestion + guess.Describe();
    }

    /// <summary>Returns a heading for the first column if it holds times that mostly ascend; else null.</summary>
    private static string? NameTime(UserTable table)
    {
        if ((TraceNode.ParseClockTime(table.FirstRow[0]) ?? TraceNode.ParseDate(table.FirstRow[0])) is not null)
        {
            return "time";
        }

        double?[] times = [.. table.Sample.Select(row => CellNumbers.ReadBelowThousand(row[0]))];
        var stepsBack = times.Zip(times.Skip(1)).Count(step => step.Second < step.First);
        if (times.Contains(null) || 4 * stepsBack >= times.Length)
        {
            return null;
        }

        return (times[^1] - times[0]) / times.Length > 100 ? "time (ms)" : "time (s)";
    }

    private static bool IsRate(string cell)
    {
        var (number, unit) = CellNumbers.SplitUnit(cell);
        return CellNumbers.IsNumber(number) && (unit.Length == 0 || IsRateUnit(unit));
    }

    private static bool IsRateUnit(string cell) => Units.ParseRate(cell) is not null;
}
