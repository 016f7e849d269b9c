using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Commands.Papers;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Commands.Papers;

/// <summary>
/// Checks that docs/reproduce.md matches the program; UPDATE_GOLDEN=1 rewrites it. Slow figures are skipped here: the
/// command <c>reproduce --all</c> writes them and reports changed verdicts.
/// </summary>
public class ReproductionPageTests
{
    private static readonly string Page = Path.Combine(SourceTree.Root, ReproductionPage.FileName);

    [Fact]
    [Trait("Category", "LongFindings")]
    public void The_page_has_the_verdicts_of_the_program()
    {
        var settings = new ReproductionSettings();
        var page = File.ReadAllText(Page);
        var headers = new ConcurrentBag<string>();
        var sections = ReproductionCatalog.All.AsParallel().AsOrdered().Select(one => one.RunsScenarios
            ? Regex.Match(
                page, $@"^### {one.Id}\n.*?(?=^### |^<!-- end)", RegexOptions.Multiline | RegexOptions.Singleline).Value
            : Section(one, settings, headers)).ToArray();
        Assert.DoesNotContain("", sections);
        var expected = ReproductionPage.Replace(page, string.Concat(sections))!;
        if (GoldenFile.IsUpdating)
        {
            File.WriteAllText(Page, expected);
        }

        Assert.Equal(expected, File.ReadAllText(Page));

        // The names of curves are also CSV columns. Checking them here saves running all papers again.
        GoldenFile.AssertEqual("figures/paper-columns.txt", string.Concat(headers.Order(StringComparer.Ordinal)));
    }

    private static string Section(
        Reproduction reproduction, ReproductionSettings settings, ConcurrentBag<string> headers)
    {
        var result = reproduction.Run(settings);
        ReproductionReferenceTests.AssertIsWhole(result);
        foreach (var figure in result.Figures)
        {
            var columns = figure.ToTable().Columns.Select(column => column.Name)
                .Where(name => !name.Contains("_ci95_", StringComparison.Ordinal));
            headers.Add($"{figure.Id} {string.Join(',', columns)}\n");
        }

        return ReproductionPage.Section([new(reproduction, result)], settings);
    }

    [Fact]
    public void Text_around_the_generated_section_stays()
    {
        var page = File.ReadAllText(Page);
        var replaced = ReproductionPage.Replace(page, "new\n")!;

        Assert.StartsWith(page[..page.IndexOf("<!--", StringComparison.Ordinal)], replaced, StringComparison.Ordinal);
        Assert.EndsWith(" -->\n\nnew\n"
            + page[page.LastIndexOf("<!--", StringComparison.Ordinal)..], replaced, StringComparison.Ordinal);
    }

    [Fact]
    public void A_page_without_the_section_is_left_alone() =>
        Assert.Null(ReproductionPage.Replace("# Mine\n", "new\n"));
}
