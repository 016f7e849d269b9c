using TwoLayerChainSim.Answers.Figures.Formats;

namespace TwoLayerChainSim.Answers.Web;

/// <summary>A table as a LaTeX <c>tabular</c>, which needs no package. The document supplies any float.</summary>
internal static class LatexTable
{
    /// <summary>The characters of the longest cell that stays on one line.</summary>
    private const int MaxCellLength = 30;

    /// <summary>The characters that a line of a header may have, even above shorter cells.</summary>
    private const int MinHeaderLength = 10;

    public static string Write(PrintedTable table)
    {
        string[] lines =
        [
            @"% For \input. With \usepackage{graphicx}, a table that is too wide shrinks to the line.",
            $@"% \caption{{{Escape(table.Title)}}}",
            @"\noindent\begingroup\sbox0{%",
            $@"\begin{{tabular}}{{{string.Concat(table.Columns.Select(Align))}}}",
            @"\hline",
            FormatRow(table.Columns.Select(FormatHeader)),
            @"\hline",
            .. table.Rows.Select(row => FormatRow(row.Zip(table.Columns, FormatCell))),
            @"\hline",
            @"\end{tabular}}%",
            @"\ifdefined\resizebox\ifdim\wd0>\linewidth\sbox0{\resizebox{\linewidth}{!}{\usebox0}}\fi\fi",
            @"\usebox0\endgroup",
        ];
        return string.Join('\n', lines) + "\n";
    }

    private static char Align(PrintedColumn column) => column.IsNumeric ? 'r' : 'l';

    private static string FormatRow(IEnumerable<string> cells) => $@"{string.Join(" & ", cells)} \\";

    private static string FormatHeader(PrintedColumn column)
    {
        var longest = column.Cells.Select(cell => cell.Length).DefaultIfEmpty().Max();
        var length = Math.Clamp(longest, MinHeaderLength, MaxCellLength);
        return Stack(Phrases.Wrap(column.Header, length), column, anchor: 'b');
    }

    private static string FormatCell(string text, PrintedColumn column) =>
        Stack(Phrases.Wrap(text, MaxCellLength), column, anchor: 't');

    private static string Stack(List<string> lines, PrintedColumn column, char anchor)
    {
        var text = string.Join(@"\\", lines.Select(Escape));
        return lines.Count == 1
            ? text
            : $@"\begin{{tabular}}[{anchor}]{{@{{}}{Align(column)}@{{}}}}{text}\end{{tabular}}";
    }

    private static string Escape(string text)
    {
        // The two hyphens of an option would become a dash.
        var source = LatexText.Escape(text).Replace("--", "-{}-", StringComparison.Ordinal);

        // The end of the previous line would take these as its arguments.
        return source.StartsWith('[') || source.StartsWith('*') ? $"{{}}{source}" : source;
    }
}
