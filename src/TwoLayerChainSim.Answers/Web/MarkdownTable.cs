using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Answers.Web;

/// <summary>Tables in GitHub's Markdown.</summary>
internal static partial class MarkdownTable
{
    /// <summary>Returns the title and the table, in which no text acts as markup.</summary>
    public static string Write(PrintedTable table)
    {
        var title = table.Title.Length > 0 ? $"**{Escape(table.Title)}**\n\n" : string.Empty;
        var rule = string.Concat(table.Columns.Select(column => column.IsNumeric ? "---:|" : "---|"));
        return $"{title}{FormatRow(table.Columns.Select(column => column.Header))}|{rule}\n"
            + string.Concat(table.Rows.Select(FormatRow));
    }

    /// <summary>Returns cells that are Markdown already, each with the bar that ends it.</summary>
    public static string FormatCells(params IEnumerable<string> cells) =>
        string.Concat(cells.Select(cell => $" {cell.Replace("|", "\\|", StringComparison.Ordinal)} |"));

    private static string FormatRow(IEnumerable<string> texts) => $"|{FormatCells(texts.Select(Escape))}\n";

    private static string Escape(string text) => InlineMarkup().Replace(text, @"\$0");

    /// <remarks>The brackets of an interval stay, because some viewers read escaped ones as a formula.</remarks>
    [GeneratedRegex(@"[\\`*_<&~$]|\](?=\()")]
    private static partial Regex InlineMarkup();
}
