using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Scenarios.Files.Movement;

/// <summary>
/// The recognition of the columns of a GPS log without headings, such as the T-Drive taxi data:
/// <c>1,2008-02-02 15:36:08,116.51172,39.92123</c>.
/// </summary>
internal static partial class UnheadedLog
{
    /// <summary>
    /// Returns the headings that a row implies if it begins with an id and a date, in either order, and two
    /// coordinates. Returns null for any other row.
    /// </summary>
    /// <param name="fileAndLine">The row's location, with which an error message begins.</param>
    /// <exception cref="TraceException">Either coordinate could be the latitude.</exception>
    public static string[]? InferHeadings(string[] cells, string fileAndLine)
    {
        if (cells is not [var first, var second, var third, var fourth, ..])
        {
            return null;
        }

        var hasExactlyOneDate = IsDate(first) != IsDate(second);
        if (!hasExactlyOneDate
            || ParseDegrees(third) is not { } firstDegrees
            || ParseDegrees(fourth) is not { } secondDegrees)
        {
            return null;
        }

        // Only a longitude can lie beyond ±90.
        var idAndTime = IsDate(first) ? "time,id" : "id,time";
        var coordinates = (Math.Abs(firstDegrees) > 90, Math.Abs(secondDegrees) > 90) switch
        {
            (true, false) => "lon,lat",
            (false, true) => "lat,lon",
            _ => throw new TraceException(
                $"{fileAndLine}: the table has no headings, and either of {third} and {fourth} could be the latitude; "
                + $"add a first row with the headings {idAndTime},lon,lat or {idAndTime},lat,lon"),
        };
        return $"{idAndTime},{coordinates}".Split(',');
    }

    private static bool IsDate(string cell) => TraceNode.ParseDate(cell) is not null;

    /// <summary>
    /// Parses a number from -180 to 180 that has decimal places; returns null for any other text. A whole number does
    /// not count, because GPS coordinates have decimal places.
    /// </summary>
    private static double? ParseDegrees(string cell)
    {
        var degrees = DecimalFraction().IsMatch(cell) ? CellNumbers.ReadBelowThousand(cell) : null;
        return degrees >= -180 && degrees <= 180 ? degrees : null;
    }

    [GeneratedRegex(@"\A-?[0-9]+[.,][0-9]+\z")]
    private static partial Regex DecimalFraction();
}
