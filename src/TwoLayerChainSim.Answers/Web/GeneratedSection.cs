namespace TwoLayerChainSim.Answers.Web;

/// <summary>The part of a Markdown page that the program generates, delimited by two HTML comments.</summary>
internal static class GeneratedSection
{
    private const string Begin = "<!-- written by the program; a test compares -->";
    private const string End = "<!-- end of what is written by the program -->";

    /// <summary>Returns the page with its generated section replaced; null if it has no such section.</summary>
    /// <param name="section">The new section, which ends with an empty line.</param>
    public static string? Replace(string page, string section)
    {
        var from = page.IndexOf(Begin, StringComparison.Ordinal);
        var to = page.IndexOf(End, StringComparison.Ordinal);
        return from < 0 || to < from ? null : $"{page[..from]}{Begin}\n\n{section}{page[to..]}";
    }
}
