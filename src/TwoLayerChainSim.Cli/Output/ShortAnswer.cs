using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>The layout of an answer without <c>--verbose</c>: headline, table, warnings, setting and report.</summary>
internal static class ShortAnswer
{
    public const string Bullet = "! ";

    /// <summary>The most rows of a table, unless they are values that the user listed.</summary>
    private const int MaxRows = 12;

    private const int MaxAskedRows = 20;

    /// <param name="report">The path of report.html; null if the command writes none.</param>
    public static void WriteShortAnswer(this Terminal terminal, StudyAnswer answer, string? report = null)
    {
        // An explanation follows all blocks that were shown early, so it needs its question again.
        var explained = answer.Blocks.Where(block => block.ShowsExplanation);
        terminal.ShownEarly.ExceptWith(explained.Select(block => Paragraph.Wrap(block.Question).Text));
        terminal.WriteParagraphs(LayOut(answer, report));
    }

    /// <summary>Lays out the answer. Paths and commands are never wrapped, so that they can be copied.</summary>
    public static List<Paragraph> LayOut(StudyAnswer answer, string? report)
    {
        List<Paragraph> paragraphs = [.. LayOutResult(answer), Paragraph.Blank];
        paragraphs.Add(Paragraph.Wrap($"{answer.Setting} {FormatHint(answer)}".TrimStart()));
        if (Path.GetDirectoryName(report) is { } folder)
        {
            paragraphs.Add(new([.. answer.FollowUps.Select(command => command.Format(folder))], Emphasis.Command));
            paragraphs.Add(new([$"Report: {report}"]));
        }

        return paragraphs;
    }

    /// <summary>Lays out the headline and the table of the answer or of each block, and then the warnings.</summary>
    public static IEnumerable<Paragraph> LayOutResult(StudyAnswer answer)
    {
        List<Paragraph> paragraphs = [];
        foreach (var block in answer.Blocks.DefaultIfEmpty(answer))
        {
            paragraphs.AddRange(paragraphs.Count == 0 ? [] : [Paragraph.Blank]);
            paragraphs.Add(Paragraph.Wrap(block.Question));
            paragraphs.Add(Paragraph.Wrap(block.Headline, Emphasis.Headline));
            if (block.ShowsExplanation)
            {
                paragraphs.Add(Paragraph.Wrap(string.Join(' ', block.AfterHeadline)));
            }

            if (block.ShownTable is { Rows.Length: > 0 } table)
            {
                paragraphs.AddRange(block == answer ? [Paragraph.Blank] : []);
                paragraphs.Add(FormatTable(table));
            }
        }

        var warnings = answer.Warnings;
        return warnings.Count == 0 ? paragraphs : [.. paragraphs, Paragraph.Blank, .. warnings.Select(FormatWarning)];
    }

    /// <summary>Drops the columns that do not fit, and the last rows of a long table.</summary>
    public static Paragraph FormatTable(ResultTable table)
    {
        var narrow = TextTable.KeepColumnsThatFit(table, Paragraph.Width);
        var limited = LimitRows(narrow, table.ListsAskedValues ? MaxAskedRows : MaxRows);
        var lines = TextTable.ToLines(limited, Paragraph.Width, avoidsWrappedHeaders: true);
        return new([.. lines, .. TextTable.ToLines(table.Note, Paragraph.Width)]);
    }

    private static Paragraph FormatWarning(Caveat caveat)
    {
        var lines = TextTable.ToLines(caveat.Text, Paragraph.Width - Bullet.Length);
        var indent = new string(' ', Bullet.Length);
        return new([.. lines.Select((line, index) => (index == 0 ? Bullet : indent) + line)], Emphasis.Warning);
    }

    private static string FormatHint(StudyAnswer answer)
    {
        List<string> omitted = [];
        if (answer.Caveats.Count > answer.Warnings.Count)
        {
            omitted.Add(Phrases.Count([answer.Caveats.Count - answer.Warnings.Count], "more warning"));
        }

        var studies = answer.Sections.Count(section => section.IsLeading);
        if (studies > 0)
        {
            omitted.Add(studies == 1 ? "1 further study" : $"{studies} further studies");
        }

        return $"--verbose has {Phrases.Join(omitted.DefaultIfEmpty("the rest"))}.";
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
}
