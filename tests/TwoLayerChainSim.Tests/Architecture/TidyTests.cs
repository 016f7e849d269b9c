using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.Architecture;

/// <summary>Limits of size and form that keep the sources readable.</summary>
public class TidyTests
{
    private const int LongestFile = 400;
    private const int LongestLine = 120;

    /// <summary>The files that have one responsibility, which a split or a trimmed comment would only hide.</summary>
    private static readonly Dictionary<string, int> LongerFiles = new()
    {
        ["Episode.cs"] = 450,
        ["ModelChain.cs"] = 450,
    };

    [Fact]
    public void Source_files_are_short()
    {
        var wrong = SourceTree.CSharpFiles("src", "tests")
            .Select(file => (file.Path, Lines: file.Text.Count(character => character == '\n')))
            .Where(file => file.Lines > LongerFiles.GetValueOrDefault(Path.GetFileName(file.Path), LongestFile))
            .Select(file => $"{file.Path}: {file.Lines} lines");
        Assert.True(!wrong.Any(), string.Join('\n', wrong));
    }

    [Fact]
    public void Lines_are_short_and_free_of_tabs()
    {
        var wrong =
            from file in SourceTree.CSharpFiles("src", "tests")
            from line in file.Text.Split('\n').Select((text, index) => (text, number: index + 1))
            let isTooLong = line.text.Length > LongestLine && !IsInRawString(file.Text, line.number)
            where isTooLong || line.text.Contains('\t', StringComparison.Ordinal)
            select $"{file.Path}:{line.number}";
        Assert.True(!wrong.Any(), string.Join('\n', wrong));
    }

    [Fact]
    public void No_work_is_left_as_a_note_in_the_sources()
    {
        string[] marks = ["TO" + "DO", "FIX" + "ME", "NotImplemented" + "Exception"];
        var wrong =
            from file in SourceTree.CSharpFiles("src", "tests")
            where marks.Any(mark => file.Text.Contains(mark, StringComparison.Ordinal))
            select file.Path;
        Assert.True(!wrong.Any(), string.Join('\n', wrong));
    }

    [Fact]
    public void Only_the_terminal_uses_the_console()
    {
        var users = SourceTree.CSharpFiles("src").Where(file => Regex.IsMatch(file.Text, @"(?<![\w.])Console\."));

        Assert.Equal("Terminal.cs", Path.GetFileName(Assert.Single(users).Path));
    }

    [Fact]
    public void The_editor_configuration_has_the_same_line_limit() => Assert.Contains(
        $"max_line_length = {LongestLine}", File.ReadAllLines(Path.Combine(SourceTree.Root, ".editorconfig")));

    /// <summary>Only <c>dotnet format style</c> checks this otherwise, and it compiles every project again.</summary>
    [Fact]
    public void Using_directives_are_sorted()
    {
        var wrong =
            from file in SourceTree.CSharpFiles("src", "tests")
            let names = Regex.Matches(file.Text, @"(?m)^using ([\w.]+);").Select(match => match.Groups[1].Value)
            where !names.SequenceEqual(
                names.OrderBy(name => name.Split('.')[0] != "System").ThenBy(name => name.ToUpperInvariant()))
            select file.Path;
        Assert.Empty(wrong);
    }

    [Fact]
    public void Test_classes_have_the_end_to_end_trait_exactly_when_they_are_in_that_folder()
    {
        var wrong =
            from file in SourceTree.CSharpFiles("tests/TwoLayerChainSim.Tests")
            where Regex.IsMatch(file.Text, @"^public (sealed )?class \w+Tests\b", RegexOptions.Multiline)
            let hasTrait = file.Text.Contains("[Trait(\"Category\", \"EndToEnd\")]", StringComparison.Ordinal)
            where hasTrait != file.Path.Contains("/EndToEnd/", StringComparison.Ordinal)
            select file.Path;
        Assert.True(!wrong.Any(), string.Join('\n', wrong));
    }

    /// <summary>Tells whether a line lies in a raw string literal, where a line break would change the text.</summary>
    private static bool IsInRawString(string source, int lineNumber) =>
        source.Split('\n').Take(lineNumber - 1).Sum(line => Regex.Count(line, "\"{3}")) % 2 == 1;
}
