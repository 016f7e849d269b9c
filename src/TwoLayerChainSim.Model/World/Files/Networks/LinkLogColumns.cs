using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Tables;

namespace TwoLayerChainSim.Model.World;

/// <summary>The columns of a table of links that tell repeated measurements from parallel links.</summary>
/// <param name="Times">The columns of dates, times or the numbers of measurements.</param>
/// <param name="Name">The column that names each link; null for none.</param>
internal sealed partial record LinkLogColumns(int[] Times, int? Name)
{
    public IEnumerable<(int? Column, string Use)> Uses =>
        Times.Select(column => ((int?)column, "time of the measurement")).Append((Name, "name of the link"));

    /// <param name="candidates">The columns that hold neither an end nor a quantity.</param>
    public static LinkLogColumns Find(UserTable table, int[] candidates)
    {
        string GetName(int column) => ColumnHeading.JoinWords(ColumnHeading.Parse(table.Headings[column]).Name);
        bool HasDates(int column) => 2 * table.Sample.Count(row => Date().IsMatch(row[column])) > table.Sample.Count;
        bool IsTime(int column) =>
            TimeHeading().IsMatch(GetName(column)) || (HasDates(column) && !ServiceHeading().IsMatch(GetName(column)));

        var names = Array.FindAll(candidates, column => NameHeading().IsMatch(GetName(column)));
        return new LinkLogColumns(Array.FindAll(candidates, IsTime), names.Length > 0 ? names[0] : null);
    }

    public string GetTime(TableRow row) => string.Join(' ', Times.Select(column => row[column]));

    [GeneratedRegex(
        @"\A(?:(?:start|end|test|local|utc|unix|log)?"
        + "(?:time|date|stamp|ts|t|epoch|second|minute|hour|day|week|month|quarter|year|when|measured|recorded|elapsed"
        + "|interval|measurement|sample|run|trial|repetition|iteration|datum|zeit|uhrzeit)s?){1,3}"
        + @"(?:at|on|utc|unix|local|start|id|no|number)?\z")]
    private static partial Regex TimeHeading();

    /// <summary>Matches the heading of a date in the life of a cable, which parallel cables need not share.</summary>
    [GeneratedRegex("install|built|commission|service|since|until|expir|contract|upgrade")]
    private static partial Regex ServiceHeading();

    [GeneratedRegex(@"\A(?:link|circuit|cable|interface)(?:id|name|no|number)?\z")]
    private static partial Regex NameHeading();

    /// <summary>Matches 2026-03-01, 1.3.2026, 1 Mar 2026 and 10:00, but neither a port nor an address.</summary>
    [GeneratedRegex(
        @"\A(?:(?:19|20)\d\d[-./]\d\d?[-./]\d|\w{1,9}[-./ ]\w{1,9},?[-./ ](?:19|20)\d\d\b)"
        + @"|(?:\A| )\d\d?:\d\d(?::\d\d)?(?:\z|[ .Z+])")]
    private static partial Regex Date();
}
