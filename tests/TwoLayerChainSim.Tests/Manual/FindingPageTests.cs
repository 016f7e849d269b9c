using System.CommandLine.Parsing;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Answers.Web;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.EndToEnd;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Manual;

/// <summary>The findings show what their commands compute. UPDATE_GOLDEN=1 writes their tables and figures.</summary>
public class FindingPageTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string GeneratedTable = "(?s)<!-- written .*?<!-- end [^>]*>";

    private static readonly string Folder = Path.Combine(SourceTree.Root, "docs", "evidence", "findings");

    /// <summary>The pictures whose names differ from those in a result folder.</summary>
    private static readonly Dictionary<string, string> FigureNames = new()
    {
        ["map-backbone.svg"] = "map-delay.svg",
        ["stress-failure.svg"] = "failure-silent.svg",
    };

    public static TheoryData<string, string> Generated => ListSections(HasTable);

    public static TheoryData<string, string> WrittenByHand => ListSections(section => !HasTable(section));

    [Theory]
    [MemberData(nameof(Generated))]
    [Trait("Category", "LongFindings")]
    public void A_finding_has_the_table_the_figure_and_the_numbers_of_its_command(string page, string heading)
    {
        var (section, results) = (Read(page, heading), scratch.NewFolder());
        var command = Assert.Single(ListCommands(section));

        var answer = InProcessCli.RunReal([.. command, "--output", results, "--progress", "off"]);

        Assert.True(answer.ExitCode is 0 or 4, answer.Error);
        var table = File.ReadAllText(Path.Combine(results, "table.md"));
        var path = Path.Combine(Folder, page);
        var current = GeneratedSection.Replace(section, $"{table.TrimEnd()}\n\n")!;
        GoldenFile.AssertHasText(path, File.ReadAllText(path).Replace(section, current));
        foreach (var name in Regex.Matches(section, @"\.\./\.\./images/([\w-]+\.svg)").Select(link => link.Groups[1]))
        {
            var figure = Path.Combine(results, "figures", FigureNames.GetValueOrDefault(name.Value, name.Value));
            GoldenFile.AssertHasText(Path.Combine(Folder, "..", "..", "images", name.Value), File.ReadAllText(figure));
        }

        var printed = Regex.Matches($"{string.Join(' ', command)} {answer.Out} {table}", @"\d+([.,]\d+)*");
        Assert.Empty(ListMeasuredNumbers(section).Except(printed.Select(number => number.Value)));
    }

    [Theory]
    [MemberData(nameof(WrittenByHand))]
    public void Any_other_finding_with_numbers_names_its_command_and_version(string page, string heading)
    {
        var section = Read(page, heading);

        var isRepeatable = section.Contains("```bash") && Regex.IsMatch(section, @"version \d+\.\d+\.\d+");
        Assert.Empty(isRepeatable ? [] : ListMeasuredNumbers(section));
    }

    [Fact]
    public void Numbers_count_as_measured_in_prose_but_not_in_commands_or_links() => Assert.Equal(
        ["0.88", "1,200", "30"],
        ListMeasuredNumbers("0.88 after 1,200 s if 30 % of 7 [attack](a.md#1.5) (`x=0.5`).\n```\n2.5\n```"));

    private static bool HasTable(string section) => Regex.IsMatch(section, GeneratedTable);

    private static string[] SplitSections(string page) =>
        Regex.Split(File.ReadAllText(Path.Combine(Folder, page)), "(?m)^(?=#+ )")[1..];

    private static string GetHeading(string section) => section.Split('\n')[0].TrimStart('#', ' ');

    private static string Read(string page, string heading) =>
        SplitSections(page).Single(section => GetHeading(section) == heading);

    private static TheoryData<string, string> ListSections(Func<string, bool> isWanted)
    {
        TheoryData<string, string> sections = [];
        foreach (var page in Directory.GetFiles(Folder, "*.md").Select(path => Path.GetFileName(path)).Order())
        {
            foreach (var section in SplitSections(page).Where(isWanted))
            {
                sections.Add(page, GetHeading(section));
            }
        }

        return sections;
    }

    private static IEnumerable<string[]> ListCommands(string section) =>
        from command in Regex.Matches(Regex.Replace(section, @" \\\n +", " "), "(?m)^twolayerchain (.+)")
        select CommandLineParser.SplitCommandLine(command.Groups[1].Value)
            .Select(word => word.StartsWith("examples/") ? Path.Combine(SourceTree.Root, word) : word).ToArray();

    /// <summary>Lists the decimal numbers of the prose, and those with a unit.</summary>
    private static IEnumerable<string> ListMeasuredNumbers(string section)
    {
        var prose = Regex.Replace(section, $@"{GeneratedTable}|```.*?```|`[^`]*`|\]\([^)]*\)", "");
        return Regex.Matches(prose, @"\d+\.\d+|[\d,]*\d(?=\s(s|h|%|[kMG]B)(\W|$))").Select(number => number.Value);
    }
}
