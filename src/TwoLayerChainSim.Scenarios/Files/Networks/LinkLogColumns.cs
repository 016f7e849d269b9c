using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Scenarios.Files.Networks;

/// <summary>The columns of a table of links that tell repeated measurements from parallel links.</summary>
/// <param name="Times">The columns of dates, times or the numbers of measurements.</param>
/// <param name="Name">The column that names each link; null for none.</param>
internal sealed partial record LinkLogColumns(int[] Times, int? Name)
{
    private const string InstantPattern =
        @"(?:\A|[ T])\d\d?:\d\d(?::\d\d)?(?:\z|[ .Z+-])|\A1[3-9]\d{8}(?:\d{3})*(?:\.\d+)?\z";

    public IEnumerable<(int? Column, string Use)> Uses =>
        Times.Select(column => ((int?)column, "time of the measurement")).Append((Name, "name of the link"));

    /// <param name="candidates">The columns that hold neither an end nor a quantity.</param>
    public static LinkLogColumns Find(UserTable table, IReadOnlyList<TableRow> rows, LinkColumns ends, int[] candidates)
    {
        string GetName(int column) => ColumnHeading.JoinWords(ColumnHeading.Parse(table.Headings[column]).Name);
        var hasCapacities = table.Headings.Any(heading => ColumnHeading.SplitWords(heading).Contains("capacity"));
        var names = Array.FindAll(candidates, IsName);
        return new LinkLogColumns([.. candidates.Except(names).Where(IsTime)], names.Length > 0 ? names[0] : null);

        // A numbered port may be that of one test's connection, and an id may number the rows of a log.
        bool IsName(int column) => GetName(column) switch
        {
            "port" => !rows.Any(row => CellNumbers.IsNumber(row[column])),
            "id" => IsRepeated(column),
            var name => NameHeading().IsMatch(name),
        };

        // A few repeated or missing rows must not change the reading.
        bool IsRepeated(int column) => 2 * rows
            .CountBy(row => (row[ends.Source.Id], row[ends.Target.Id], row[column]))
            .Count(id => id.Value == 1) < rows.Count;

        bool IsTime(int column)
        {
            var name = GetName(column);
            var isOfCable = CableHeading().IsMatch(name) || (hasCapacities && RecordHeading().IsMatch(name));
            var hasDates = 2 * rows.Count(row => Date().IsMatch(row[column])) > rows.Count;
            return TimeHeading().IsMatch(name) || (hasDates && !isOfCable);
        }
    }

    /// <summary>Returns true for a time of day. On one date, a link may be measured several times.</summary>
    public static bool IsInstant(string time) => Instant().IsMatch(time);

    public string GetTime(TableRow row) => string.Join(' ', Times.Select(column => row[column]));

    [GeneratedRegex(
        @"\A(?:(?:start|end|test|local|utc|unix|log)?"
        + "(?:time|date|stamp|ts|t|epoch|second|minute|hour|day|week|month|quarter|year|when|measured|recorded|elapsed"
        + "|interval|measurement|sample|run|trial|repetition|iteration|datum|zeit|uhrzeit)s?){1,3}"
        + @"(?:at|on|utc|unix|local|start|id|no|number|since.*)?\z")]
    private static partial Regex TimeHeading();

    /// <summary>Matches the heading of a date in a cable's life, or of a port such as 1/1/24.</summary>
    [GeneratedRegex("install|built|commission|service|since|until|expir|contract|upgrade|activat|port\\z|slot|version")]
    private static partial Regex CableHeading();

    /// <summary>Matches the date of a database's record, which may be a cable or a measurement.</summary>
    [GeneratedRegex("created|updated|modified|added")]
    private static partial Regex RecordHeading();

    [GeneratedRegex(@"\A(?:link|circuit|cable|interface)(?:id|name|no|number)?\z")]
    private static partial Regex NameHeading();

    /// <summary>Matches 2026-03-01, 3/1/26, 1 Mar 2026, 10:00 and Unix times, but no address.</summary>
    [GeneratedRegex(
        @"\A(?:(?:19|20)\d\d[-./]?[01]?\d[-./]?[0-3]?\d(?!\d)|\d\d?[-./]\w{1,3}[-./]\d\d\z"
        + @"|\w{1,9}[-./ ]\w{1,9},?[-./ ](?:19|20)\d\d\b)|" + InstantPattern)]
    private static partial Regex Date();

    [GeneratedRegex(InstantPattern)]
    private static partial Regex Instant();
}
