using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>The output of <c>--dry-run</c>.</summary>
internal static class WorkWriter
{
    private const int MaxRows = 12;

    /// <summary>Writes the expected work. A long table gets one row per design, unless a program reads it.</summary>
    /// <param name="work">A table of points that begins with the design, and ends with the runs and seconds.</param>
    /// <param name="words">The words that only the text has in place of headings and cells.</param>
    public static void WriteWork(
        this Terminal terminal, ResultTable work, string format, bool isVerbose,
        IReadOnlyDictionary<string, string> words)
    {
        var shown = work.MapTexts(text => words.GetValueOrDefault(text, text));
        if (isVerbose || work.Rows.Length <= MaxRows)
        {
            terminal.Write(work, format, textTables: [shown]);
            return;
        }

        var byDesign = ResultTable.Of(
            work.Name, work.Title,
            [
                new(shown.Columns[0].Name, design => design.Key),
                new(work.Columns[^2].Name, design => design.Sum(row => row[^2].Number)),
                new(work.Columns[^1].Name, design => design.Select(row => row[^1].Number).Aggregate((a, b) => a + b)),
            ],
            shown.Rows.GroupBy(row => row[0].Text));
        terminal.Write(format, TableWriter.ToJson(work), work, () =>
        {
            terminal.WriteAsText([byDesign]);
            terminal.WriteSentence($"Add --verbose for all {work.Rows.Length} rows.");
        });
    }
}
