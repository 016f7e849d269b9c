using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Architecture;

namespace TwoLayerChainSim.Tests.Manual;

/// <summary>A reader can reach every page of the manual, both in the site and on GitHub.</summary>
public class NavigationTests
{
    private static readonly string Folder = Path.Combine(SourceTree.Root, "docs");

    [Theory]
    [InlineData("toc.yml", @"(?m)^[ -]*href: (\S+)")]
    [InlineData("README.md", @"\]\(([^)#]+)")]
    public void Every_page_is_listed_in(string list, string linkPattern)
    {
        var listed = Regex.Matches(File.ReadAllText(Path.Combine(Folder, list)), linkPattern)
            .Select(link => link.Groups[1].Value);
        string[] pages =
        [
            .. Directory.EnumerateFiles(Folder, "*.md", SearchOption.AllDirectories)
                .Select(path => Path.GetRelativePath(Folder, path).Replace('\\', '/'))
                .Where(page => page != list && !Regex.IsMatch(page, "^(site|code)/")),
        ];

        var missing = pages.Append("../topologies/README.md").Except(listed).ToArray();

        Assert.Contains("reference/commands.md", pages);
        Assert.True(missing.Length == 0, $"docs/{list} lacks {string.Join(", ", missing)}");
    }
}
