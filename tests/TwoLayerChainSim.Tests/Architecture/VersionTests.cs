using System.Text.RegularExpressions;
using System.Xml.Linq;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Architecture;

/// <summary>Directory.Build.props states the version, and everything else follows it.</summary>
public class VersionTests
{
    public static string Version { get; } =
        XDocument.Parse(Read("Directory.Build.props")).Descendants("Version").Single().Value;

    /// <summary>The changelog's sections, the newest first.</summary>
    private static (string Version, string Date)[] Releases =>
    [
        .. Regex.Matches(Read("CHANGELOG.md"), @"^## (\S+) ?\(?([^)\n]*)", RegexOptions.Multiline)
            .Select(heading => (heading.Groups[1].Value, heading.Groups[2].Value)),
    ];

    [Fact]
    public void The_program_reports_it()
    {
        using var cli = new CliRunner();

        Assert.Equal(Version, cli.Run("--version").Out.Trim().Split('+')[0]);
    }

    [Fact]
    public void The_Python_package_has_it() =>
        AssertLines("python/pyproject.toml", "^version = .*\n", $"version = \"{Version}\"\n");

    /// <summary>If no package matches the pattern, NuGet takes the oldest later one, and ignores a new pack.</summary>
    [Theory]
    [InlineData("examples/my-scheme.cs")]
    [InlineData("examples/my-process.cs")]
    [InlineData("examples/my-rules.cs")]
    public void The_examples_ask_for_its_latest_package(string example) => AssertLines(
        example, "^#:package .*\n", $"#:package TwoLayerChainSim@{System.Version.Parse(Version).ToString(2)}.*\n");

    [Fact]
    public void The_citation_has_it_with_the_date_of_its_release()
    {
        var date = Releases[0].Date == "unreleased" ? "" : $"date-released: {Releases[0].Date}\n";

        AssertLines("CITATION.cff", "^version: .*\n(date-released: .*\n)?", $"version: {Version}\n{date}");
    }

    [Fact]
    public void The_changelog_begins_with_it_and_dates_each_lower_version()
    {
        var versions = Releases.Select(release => System.Version.Parse(release.Version)).ToArray();

        Assert.Equal(Version, Releases[0].Version);
        Assert.Equal(versions.Distinct().OrderDescending(), versions);
        Assert.All(Releases[1..], release => Assert.Matches(@"^\d{4}-\d\d-\d\d$", release.Date));
    }

    private static void AssertLines(string file, string pattern, string expected)
    {
        var lines = new Regex(pattern, RegexOptions.Multiline);
        if (GoldenFile.IsUpdating)
        {
            File.WriteAllText(Path.Combine(SourceTree.Root, file), lines.Replace(Read(file), expected));
        }

        Assert.Equal(expected, Assert.Single(lines.Matches(Read(file))).Value);
    }

    private static string Read(string file) => File.ReadAllText(Path.Combine(SourceTree.Root, file));
}
