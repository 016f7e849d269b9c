using System.Text.RegularExpressions;
using TwoLayerChainSim.Answers.Web;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Manual;

/// <summary>The pages of <c>docs/reference</c>, whose generated sections the tests write and compare.</summary>
internal static class ReferencePage
{
    private const int LineWidth = 140;

    /// <summary>Compares a page's generated section with a text; with UPDATE_GOLDEN=1 it writes the section.</summary>
    public static void AssertIsCurrent(string page, string section)
    {
        var path = GetPath(page);
        var expected = GeneratedSection.Replace(File.ReadAllText(path), section);
        Assert.True(expected is not null, $"{page} has no generated section");
        GoldenFile.AssertHasText(path, expected);
    }

    public static string GetPath(string page) => Path.Combine(SourceTree.Root, "docs", "reference", page);

    /// <summary>Returns a Markdown table, followed by an empty line; an empty text if there are no rows.</summary>
    public static string FormatTable(string[] headings, IEnumerable<string[]> rows)
    {
        var body = string.Concat(rows.Select(FormatRow));
        var rule = string.Concat(Enumerable.Repeat("|---", headings.Length));
        return body.Length == 0 ? "" : $"{FormatRow(headings)}{rule}|\n{body}\n";
    }

    /// <summary>Returns a paragraph within the manual's line width, followed by an empty line.</summary>
    public static string FormatParagraph(string text) =>
        Regex.Replace($"{text} ", $"(.{{1,{LineWidth}}}) ", "$1\n") + "\n";

    /// <summary>Returns the words as code, separated by commas.</summary>
    public static string FormatCode(params IEnumerable<string> words) =>
        string.Join(", ", words.Where(word => word.Length > 0).Select(word => $"`{word}`"));

    /// <summary>
    /// Converts a text of the program to Markdown. Options become code, and the signs that Markdown would read as a tag
    /// or as emphasis are escaped.
    /// </summary>
    public static string Escape(string? text) =>
        Regex.Replace(Regex.Replace(text ?? "", "[<*]", @"\$0"), @"(?<![\w`-])--[a-z][a-z-]*", "`$0`");

    /// <summary>Returns the anchor that GitHub and DocFX derive from a heading.</summary>
    public static string ToAnchor(string heading) =>
        Regex.Replace(heading.ToLowerInvariant(), @"[^\w -]", "").Replace(' ', '-');

    private static string FormatRow(string[] cells) =>
        $"| {string.Join(" | ", cells.Select(cell => cell.Replace("|", "\\|", StringComparison.Ordinal)))} |\n";
}
