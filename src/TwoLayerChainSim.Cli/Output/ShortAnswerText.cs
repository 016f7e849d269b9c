using TwoLayerChainSim.Experiments.Reports;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>The layout of a <see cref="ShortAnswer"/> on a terminal of 30 lines and 80 columns.</summary>
/// <remarks>The parts are the verdict, one table, the caveats, the setup and where to find the details.</remarks>
internal static class ShortAnswerText
{
    private const int Width = 80;

    /// <summary>
    /// The maximum number of lines of the answer. Two of the terminal's 30 lines stay free for the path of the result
    /// folder and a possible error message, which go to standard error.
    /// </summary>
    private const int MaxLines = 28;

    // A longer text is cut, so that the table always keeps some rows.
    private const int MaxVerdictLines = 5;
    private const int MaxCaveatLines = 3;
    private const int MaxSetupLines = 3;

    private const string Bullet = "! ";
    private const string Ellipsis = " ...";

    /// <summary>Writes the answer to standard output.</summary>
    /// <param name="report">The path of report.html; null if the command writes none.</param>
    public static void WriteShortAnswer(this Terminal terminal, ShortAnswer answer, string? report = null)
    {
        foreach (var line in Format(answer, report))
        {
            terminal.Out.WriteLine(line);
        }
    }

    /// <summary>Returns the lines of the answer. Only the path is never wrapped, so that it can be copied.</summary>
    public static List<string> Format(ShortAnswer answer, string? report)
    {
        var explanation = answer.Explanation.Length > 0 ? Wrap(answer.Explanation, Width, MaxVerdictLines) : [];
        string[] verdict = [.. Wrap(answer.Verdict, Width, MaxVerdictLines), .. explanation];

        // The lines below the table are laid out first, because the table gets the room that remains.
        var closing = new List<string>();
        foreach (var caveat in answer.Caveats.Take(ShortAnswer.MaxCaveats))
        {
            var lines = Wrap(caveat.Text, Width - Bullet.Length, MaxCaveatLines);
            var indent = new string(' ', Bullet.Length);
            closing.AddRange(lines.Select((line, i) => (i == 0 ? Bullet : indent) + line));
        }

        closing.AddRange(Wrap(answer.Setup, Width, MaxSetupLines));
        var omitted = answer.Caveats.Count - ShortAnswer.MaxCaveats;
        var more =
            omitted > 0 ? $"{omitted} more {(omitted == 1 ? "caveat" : "caveats")} and the details" : "the details";
        closing.Add($"Add --verbose for {more}.");
        if (report is not null)
        {
            closing.Add($"Report: {report}");
        }

        // An empty line precedes and follows the table.
        var room = MaxLines - verdict.Length - closing.Count - 2;
        var table = answer.Table is null ? [] : FitTable(answer.Table, room);
        return table.Length > 0 ? [.. verdict, "", .. table, "", .. closing] : [.. verdict, "", .. closing];
    }

    /// <summary>Drops the last columns and rows of a table until it fits; returns no lines if it cannot.</summary>
    private static string[] FitTable(ResultTable table, int maxLines)
    {
        var narrow = TextTable.KeepColumnsThatFit(table, Width);
        for (var rows = Math.Min(narrow.Rows.Length, maxLines); rows > 0; rows--)
        {
            var shortened = ShortAnswer.LimitRows(narrow, rows);
            string[] lines = [.. TextTable.ToLines(shortened, Width, avoidsWrappedHeaders: true)];
            if (lines.Length <= maxLines)
            {
                return lines;
            }
        }

        return [];
    }

    /// <summary>Breaks a text into lines, and ends it with an ellipsis if it needs too many.</summary>
    private static string[] Wrap(string text, int width, int maxLines)
    {
        string[] lines = [.. TextTable.ToLines(text, width)];
        if (lines.Length <= maxLines)
        {
            return lines;
        }

        var last = TextTable.ToLines(lines[maxLines - 1], width - Ellipsis.Length).First();
        return [.. lines[..(maxLines - 1)], last + Ellipsis];
    }
}
