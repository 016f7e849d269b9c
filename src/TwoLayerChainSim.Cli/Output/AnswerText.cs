using System.Text.Json.Nodes;
using TwoLayerChainSim.Experiments.Reports;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>The renderers of a <see cref="StudyAnswer"/> for the terminal and for JSON.</summary>
internal static class AnswerText
{
    private const int Width = 80;

    /// <summary>
    /// The maximum number of lines of the answer. Two of the terminal's 30 lines stay free for the path of the result
    /// folder and a possible error message, which go to standard error.
    /// </summary>
    private const int MaxLines = 28;

    // A longer text is cut, so that the table always keeps some rows.
    private const int MaxVerdictLines = 8;
    private const int MaxCaveatLines = 3;
    private const int MaxSetupLines = 5;

    /// <summary>The most rows of a table that is never cut, even if the answer then exceeds its lines.</summary>
    private const int MaxWholeRows = 12;

    /// <summary>The rows that a table of the user's own values keeps in any case.</summary>
    private const int MaxAskedRows = 20;

    /// <summary>The height of a longer table for which the later caveats give way.</summary>
    private const int PreferredTableLines = 8;

    private const string FurtherHeading = "Further studies";
    private const string Bullet = "! ";
    private const string Ellipsis = " ...";

    /// <summary>Adds the members <c>verdict</c>, <c>caveats</c> and <c>setup</c> to a command's JSON output.</summary>
    public static JsonObject AddTo(this StudyAnswer answer, JsonObject document)
    {
        document["verdict"] = string.Join(' ', answer.Explanation.Prepend(answer.Verdict));
        document["caveats"] = new JsonArray([.. answer.Caveats.Select(caveat => JsonValue.Create(caveat.Text))]);
        document["setup"] = string.Join(' ', answer.Setup);
        return document;
    }

    /// <summary>Writes the parts of the short answer without cuts, followed by the details and all tables.</summary>
    /// <param name="width">The width of sentences. By default they are wrapped only on a screen.</param>
    /// <returns>The caveats that were shown.</returns>
    public static IEnumerable<Caveat> WriteLongAnswer(
        this Terminal terminal, StudyAnswer answer, IEnumerable<ResultTable> tables, int? width = null)
    {
        foreach (var (index, block) in answer.Blocks.DefaultIfEmpty(answer).Index())
        {
            string[] heading = block == answer ? [] : [block.Question];
            terminal.Out.Write(index == 0 ? "" : terminal.Out.NewLine);
            WriteSentences([.. heading, block.Verdict, .. block.Explanation]);
            WriteBlock<ResultTable>(block.Table is null ? [] : [block.Table], WriteTables);
        }

        WriteBlock<string>(answer.Blocks.Count > 0 ? [.. answer.Explanation] : [], WriteSentences);
        WriteBlock([.. answer.Caveats.Select(caveat => Bullet + caveat.Text), .. answer.Setup], WriteSentences);
        WriteBlock([.. answer.Details], WriteSentences);
        foreach (var section in answer.Sections.Where(section => section.Sentences.Any()))
        {
            WriteBlock<string>(
                section.IsLeading ? [.. section.Sentences] : [section.Question, .. section.Sentences], WriteSentences);
            WriteBlock<ResultTable>(section.Table is null ? [] : [section.Table], WriteTables);
        }

        WriteBlock(
            [.. tables.Where(table => (table.Name, table.Title) != (answer.Table?.Name, answer.Table?.Title))],
            WriteTables);
        return answer.Caveats;

        void WriteTables(ResultTable[] block) => terminal.WriteAsText(block);

        void WriteSentences(string[] block) => Array.ForEach(
            width is null ? block : [.. block.SelectMany(text => TextTable.ToLines(text, width.Value))],
            terminal.WriteSentence);

        void WriteBlock<T>(T[] items, Action<T[]> write)
        {
            if (items.Length > 0)
            {
                terminal.Out.WriteLine();
                write(items);
            }
        }
    }

    /// <summary>Writes the answer so that it fits a terminal of 30 lines and 80 columns.</summary>
    /// <param name="report">The path of report.html; null if the command writes none.</param>
    /// <returns>The caveats that were shown.</returns>
    public static IEnumerable<Caveat> WriteShortAnswer(
        this Terminal terminal, StudyAnswer answer, string? report = null)
    {
        var (lines, caveats) = Format(answer, report);
        lines.ForEach(terminal.Out.WriteLine);
        return caveats;
    }

    /// <summary>Lays out the short answer. Only the path is never wrapped, so that it can be copied.</summary>
    /// <returns>The lines, and the caveats in them.</returns>
    public static (List<string> Lines, List<Caveat> Caveats) Format(StudyAnswer answer, string? report) =>
        answer.Blocks.Count > 0 ? FormatBlocks(answer, report) : FormatVerdict(answer, report);

    /// <summary>Lays out the blocks with the grave caveats and, if it fits, the first caveat of each.</summary>
    /// <remarks>The caveat of the opening verdict is never dropped.</remarks>
    private static (List<string>, List<Caveat>) FormatBlocks(StudyAnswer answer, string? report)
    {
        List<Caveat> shown = [.. answer.GraveCaveats.Union(answer.Blocks[0].Caveats.Take(1))];
        if (LayOut(shown).Count > MaxLines)
        {
            answer = answer.WithoutOptional();
        }

        foreach (var caveat in answer.Blocks.SelectMany(block => block.Caveats.Take(1)).Except(shown).ToList())
        {
            if (LayOut([.. shown, caveat]).Count <= MaxLines)
            {
                shown.Add(caveat);
            }
        }

        return (LayOut(shown), shown);

        List<string> LayOut(List<Caveat> caveats)
        {
            List<string> lines = [];
            foreach (var block in answer.Blocks)
            {
                lines.AddRange(lines.Count == 0 ? [] : [""]);
                lines.AddRange(FormatBlock(block, block.Caveats.Intersect(caveats).Except(answer.GraveCaveats)));
            }

            lines.AddRange(answer.Explanation.SelectMany(sentence => Wrap(sentence, Width, MaxVerdictLines)));
            lines.AddRange(answer.GraveCaveats.SelectMany(FormatCaveat));
            lines.Add(FormatHint(answer.Caveats.Except(caveats).Count(), answer.FurtherStudies.Count));
            return report is null ? lines : [.. lines, $"Report: {report}"];
        }
    }

    public static string[] FormatBlock(StudyAnswer block, IEnumerable<Caveat> caveats) =>
    [
        .. TextTable.ToLines(block.Question, Width),
        .. Wrap(string.Join(' ', block.Explanation.Prepend(block.Verdict)), Width, MaxVerdictLines),
        .. block.Table is null ? [] : FitTable(block.Table, MaxWholeRows),
        .. caveats.SelectMany(FormatCaveat),
        .. TextTable.ToLines(string.Join(' ', ListBriefSetup(block)), Width),
    ];

    private static IEnumerable<string> FormatCaveat(Caveat caveat) =>
        FormatItem(Bullet, caveat.Text, MaxCaveatLines);

    private static (List<string>, List<Caveat>) FormatVerdict(StudyAnswer answer, string? report)
    {
        var explanation =
            answer.Explanation.Count > 0 ? Wrap(string.Join(' ', answer.Explanation), Width, MaxVerdictLines) : [];
        string[] verdict = [.. Wrap(answer.Verdict, Width, MaxVerdictLines), .. explanation];

        // The table gets the room that the other parts leave, less an empty line before and after it.
        int GetRoom(List<string> closing) => MaxLines - verdict.Length - closing.Count - 2;
        var neededRoom = answer.Table is null ? -1 : FitTable(answer.Table, PreferredTableLines).Length;
        var caveats = Math.Min(StudyAnswer.MaxCaveats, answer.Caveats.Count);
        string[] setup = [.. ListBriefSetup(answer).SelectMany(paragraph => Wrap(paragraph, Width, MaxSetupLines))];
        bool IsCrowded() => GetRoom(FormatClosing(answer, caveats, setup, report)) < neededRoom;

        // The setup gives up its line breaks before any caveat is dropped.
        setup = setup.Length > 1 && IsCrowded() ? [.. TextTable.ToLines(string.Join(' ', setup), Width)] : setup;
        if (IsCrowded() && answer.Findings.Any(finding => finding.IsOptional))
        {
            return FormatVerdict(answer.WithoutOptional(), report);
        }

        while (caveats > 1 && IsCrowded())
        {
            caveats--;
        }

        var closing = FormatClosing(answer, caveats, setup, report);
        var table = answer.Table is null ? [] : FitTable(answer.Table, GetRoom(closing));

        // The further studies precede the last lines, which say where the rest is.
        var further = FormatFurtherStudies(answer.FurtherStudies, GetRoom(closing) - table.Length);
        var hint = closing.Count - (report is null ? 1 : 2);
        closing[hint] = FormatHint(answer.Caveats.Count - caveats, further is [] ? answer.FurtherStudies.Count : 0);
        closing.InsertRange(hint, further);
        string[] body = table.Length > 0 ? [.. verdict, "", .. table] : verdict;
        return ([.. body, "", .. closing], [.. answer.Caveats.Take(caveats)]);
    }

    /// <summary>Lists the paragraphs of the small print. The last defines the columns that fit the terminal.</summary>
    private static IEnumerable<string> ListBriefSetup(StudyAnswer answer)
    {
        var columns = answer.Table is null ? [] : TextTable.KeepColumnsThatFit(answer.Table, Width).Columns;
        var byColumn = answer.Findings.Where(finding => finding.Importance == Importance.Setup)
            .ToLookup(finding => finding.Column, finding => finding.Brief);
        var definitions = string.Join(' ', columns.SelectMany(column => byColumn[column.Name]));
        return byColumn[null].Append(definitions).Where(text => text.Length > 0);
    }

    /// <summary>Lays out as many of the further studies as fit into some lines.</summary>
    private static string[] FormatFurtherStudies(IReadOnlyList<string> studies, int maxLines) => (
        from count in Enumerable.Range(1, studies.Count).Reverse()
        let heading = count < studies.Count ? $"{FurtherHeading} ({count} of {studies.Count})" : FurtherHeading
        let items = studies.Take(count).SelectMany(text => FormatItem("- ", text, MaxSetupLines))
        select (string[])["", heading, .. items]).FirstOrDefault(lines => lines.Length <= maxLines, []);

    private static IEnumerable<string> FormatItem(string bullet, string text, int maxLines) =>
        Wrap(text, Width - bullet.Length, maxLines)
            .Select((line, i) => (i == 0 ? bullet : new string(' ', bullet.Length)) + line);

    private static List<string> FormatClosing(StudyAnswer answer, int caveats, string[] setup, string? report)
    {
        List<string> closing = [.. answer.Caveats.Take(caveats).SelectMany(FormatCaveat)];
        closing.AddRange(setup);
        if (Path.GetDirectoryName(report) is { } folder)
        {
            closing.AddRange(answer.FollowUps.Select(command => command.Format(folder)));
        }

        closing.Add(FormatHint(answer.Caveats.Count - caveats, omittedStudies: 0));
        return report is null ? closing : [.. closing, $"Report: {report}"];
    }

    private static string FormatHint(int omittedCaveats, int omittedStudies)
    {
        string[] caveats = omittedCaveats > 0 ? [Phrases.Count([omittedCaveats], "more caveat")] : [];
        string[] studies = omittedStudies > 0 ? ["further studies"] : [];
        return $"Add --verbose for {Phrases.Join([.. caveats, .. studies, "the details"])}.";
    }

    /// <summary>Drops the last columns, and the last rows of a long table; returns no lines if none fit.</summary>
    private static string[] FitTable(ResultTable table, int maxLines)
    {
        var narrow = TextTable.KeepColumnsThatFit(table, Width);
        string[] LayOut(int rows) => [.. TextTable.ToLines(LimitRows(narrow, rows), Width, avoidsWrappedHeaders: true)];
        if (table.ListsAskedValues)
        {
            return LayOut(MaxAskedRows);
        }

        return narrow.Rows.Length is > 0 and <= MaxWholeRows
            ? LayOut(MaxWholeRows)
            : Enumerable.Range(1, Math.Clamp(maxLines, 0, narrow.Rows.Length)).Reverse().Select(LayOut)
                .FirstOrDefault(lines => lines.Length <= maxLines, []);
    }

    /// <summary>Returns a copy of a table with only its first rows, and a title that says so.</summary>
    private static ResultTable LimitRows(ResultTable table, int maxRows)
    {
        if (table.Rows.Length <= maxRows)
        {
            return table;
        }

        var note = $"first {maxRows} of {table.Rows.Length} rows";
        if (table.ListsAskedValues)
        {
            note += $"; the other {table.Rows.Length - maxRows} are in table.csv";
        }

        return table with
        {
            Title = table.Title.Length > 0 ? $"{table.Title} ({note})" : $"The {note}",
            Rows = table.Rows[..maxRows],
        };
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
