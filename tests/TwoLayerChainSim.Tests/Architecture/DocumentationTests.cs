using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Tests.Manual;

namespace TwoLayerChainSim.Tests.Architecture;

/// <summary>What documents name must exist.</summary>
public class DocumentationTests
{
    public static TheoryData<string> Documents => [.. Paths];

    private static IEnumerable<string> Paths => Directory
        .EnumerateFiles(SourceTree.Root, "*.md", SearchOption.AllDirectories)
        .Select(path => Path.GetRelativePath(SourceTree.Root, path).Replace('\\', '/'))
        .Where(path => !Regex.IsMatch(path, @"(^|/)(bin|obj|output|\.ci)/"))
        .Order(StringComparer.Ordinal);

    [Theory]
    [MemberData(nameof(Documents))]
    public void Relative_links_lead_to_files(string document)
    {
        var folder = Path.GetDirectoryName(Path.Combine(SourceTree.Root, document))!;
        var broken = Regex.Matches(Read(document), @"\]\(([^)#:]+)\)")
            .Select(match => match.Groups[1].Value)
            .Where(target => !Path.Exists(Path.Combine(folder, target)));
        Assert.True(!broken.Any(), string.Join('\n', broken));
    }

    [Theory]
    [MemberData(nameof(Documents))]
    public void Scenario_files_that_are_named_exist(string document)
    {
        var missing = Regex.Matches(Read(document), @"topologies/[\w.-]+\.(yaml|graphml)")
            .Select(match => match.Value)
            .Where(path => !File.Exists(Path.Combine(SourceTree.Root, path)));
        Assert.True(!missing.Any(), string.Join('\n', missing));
    }

    [Theory]
    [MemberData(nameof(Documents))]
    public void Keys_in_backticks_exist(string document)
    {
        var sections = ScenarioKeys.All.Select(key => key.Section).Where(section => section.Length > 0).Distinct();
        var unknown = Regex.Matches(Read(document), $@"(?:`|--set )((?:{string.Join('|', sections)})\.[a-z][a-z0-9-]*)")
            .Select(match => match.Groups[1].Value)
            .Where(key => !key.EndsWith(".csv")) // A result file.
            .Where(key => document != "CHANGELOG.md" || RemovedWords.Find(key) is null) // Its upgrade step.
            .Where(key => ScenarioKeys.IndexOf(key) < 0);
        Assert.True(!unknown.Any(), string.Join('\n', unknown));
    }

    /// <remarks>PowerShell reads braces as code, splits -p:x, and continues no line after a backslash.</remarks>
    [Theory]
    [InlineData("README.md")]
    [InlineData("docs/recipes.md")]
    [InlineData("docs/install.md")]
    [InlineData("docs/tutorial.md")]
    public void Commands_have_only_words_that_Bash_and_PowerShell_read_alike(string document)
    {
        const string Plain = @"(?!-\w+[:.]|,)[\w.,/=%+-]+(?<!,)";
        const string Quoted = """ "[^"$`\\!]+" | '[^'"]+' """;
        var portable = new Regex($@"^\w+ (\ ({Plain}|{Quoted}))* (\ +\#.*)? $", RegexOptions.IgnorePatternWhitespace);

        var commands = Regex.Matches(Read(document), @"(?m)(?<=^|^\$ |`)(twolayerchain|dotnet|pip) [^`\n]+");

        Assert.NotEmpty(commands);
        Assert.All(commands, command => Assert.Matches(portable, command.Value));
    }

    [Fact]
    public void Each_documented_step_of_a_run_is_in_the_linked_file()
    {
        var section = Read("docs/reference/architecture.md").Split("\n## ")
            .Single(text => text.StartsWith("The path of one run", StringComparison.Ordinal));
        var steps = Regex.Split(section, @"^\d+\. ", RegexOptions.Multiline)[1..];
        var missing =
            from step in steps
            let file = Regex.Match(step, @"^\[`\w+`\]\(\.\./\.\./(src/[^)]+\.cs)\)").Groups[1].Value
            let source = Read(file)
            from name in Regex.Matches(step, @"`([A-Z]\w+)`").Select(match => match.Groups[1].Value)
            where !source.Contains(name, StringComparison.Ordinal)
            select $"{file}: {name}";
        Assert.InRange(steps.Length, 10, 20);
        Assert.True(!missing.Any(), string.Join('\n', missing));
    }

    [Fact]
    public void Every_scheme_has_a_page_and_is_listed_among_the_designs()
    {
        var pages = string.Concat(Directory.EnumerateFiles(Path.Combine(SourceTree.Root, "docs/model/designs")).Select(
            page => File.ReadLines(page).First()));
        var designs = Read("docs/model/designs.md");
        var missing = SchemeCatalog.Entries
            .Where(entry => !pages.Contains(entry.Name, StringComparison.Ordinal)
                || !designs.Contains($"`{entry.Name}`", StringComparison.Ordinal))
            .Select(entry => entry.Name);
        Assert.True(!missing.Any(), string.Join('\n', missing));
    }

    [Theory]
    [MemberData(nameof(Documents))]
    public void Links_to_sections_lead_to_headings(string document)
    {
        var folder = Path.GetDirectoryName(document)!;
        var broken =
            from Match link in Regex.Matches(Read(document), @"\]\(([^)#:]*)#([^)]+)\)")
            let page = link.Groups[1].Length == 0 ? document : Path.Combine(folder, link.Groups[1].Value)
            where !ListAnchors(page).Contains(link.Groups[2].Value)
            select link.Value;
        Assert.True(!broken.Any(), string.Join('\n', broken));
    }

    [Fact]
    public void CI_runs_the_test_command_of_the_README_and_then_the_soak_tests()
    {
        var command = Regex.Match(Read("README.md"), "^dotnet test[^#\n]*", RegexOptions.Multiline).Value.Trim();

        Assert.NotEmpty(command);
        Assert.Equal(
            [$"time_step {command}", $"time_step {command} -p:NativeCode=true -s tests/soak.runsettings"],
            Read(".ci/run").Split('\n').Where(line => line.Contains("dotnet test")));
    }

    [Fact]
    public void The_GitHub_workflow_runs_the_first_commands_of_the_README()
    {
        var commands = Regex.Matches(Read("README.md").Split("```")[1], "^dotnet[^#\n]*", RegexOptions.Multiline);

        Assert.Equal(2, commands.Count);
        Assert.All(
            commands.Select(command => command.Value.Trim()).Append(".ci/run"),
            command => Assert.Contains($"- run: {command}\n", Read(".github/workflows/ci.yml")));
    }

    [Fact]
    public void Comments_refer_to_documents_of_the_repository()
    {
        var known = Paths.Select(path => Path.GetFileName(path)).ToHashSet();
        var wrong =
            from file in SourceTree.CSharpFiles("src", "tests")
            from line in file.Text.Split('\n').Select((text, index) => (Text: text.Trim(), Number: index + 1))
            where line.Text.StartsWith("//", StringComparison.Ordinal)
                && (line.Text.Contains('\u00a7', StringComparison.Ordinal)
                    || Regex.Matches(line.Text, @"[\w-]+\.md\b").Any(match => !known.Contains(match.Value)))
            select $"{file.Path}:{line.Number}: {line.Text}";
        Assert.True(!wrong.Any(), string.Join('\n', wrong));
    }

    /// <summary>Returns the anchors that GitHub derives from the headings of a page.</summary>
    private static IEnumerable<string> ListAnchors(string page) =>
        from Match heading in Regex.Matches(Read(page), "^#+ (.*)$", RegexOptions.Multiline)
        select ReferencePage.ToAnchor(heading.Groups[1].Value);

    private static string Read(string document) => File.ReadAllText(Path.Combine(SourceTree.Root, document));
}
