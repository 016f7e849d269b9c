using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The setup and its warnings reach the terminal and the page, also from runs that a journal kept.</summary>
[Trait("Category", "EndToEnd")]
public class WarningTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private const string Warning = "The label attack (flip) never acted in FLchain";

    [Fact]
    public void An_inactive_attack_is_reported_on_standard_error_and_as_the_first_caveat()
    {
        var folder = study.NewFolder();

        var result = Run(folder);

        Assert.Equal(0, result.ExitCode);
        Assert.StartsWith($"warning: {Warning}", result.Error, StringComparison.Ordinal);
        Assert.Matches($"<ul class=\"caveats\".*\n<li>{Regex.Escape(Warning)}", ReadPage(folder));
        Assert.Contains(Warning, File.ReadAllText(Path.Combine(folder, "manifest.json")), StringComparison.Ordinal);
    }

    [Fact]
    public void Collected_parts_give_the_same_setup_and_warnings_as_one_command()
    {
        var whole = study.NewFolder();
        Run(whole);

        var page = ReadPage(RunAsPartAndCollect());

        Assert.Contains("no device tampers with its labels; 1 of 4 sites", page, StringComparison.Ordinal);
        Assert.Equal(ReadPage(whole), page);
    }

    private static string ReadPage(string folder) => File.ReadAllText(Path.Combine(folder, "report.html"));

    private string RunAsPartAndCollect()
    {
        var parts = study.NewFolder();
        var collected = study.NewFolder();
        Assert.Equal(0, Run(parts, "--part", "1/1").ExitCode);
        var result = InProcessCli.RunReal("collect", parts, "--output", collected);
        Assert.True(result.ExitCode == 0, result.Error);
        return collected;
    }

    /// <summary>Runs a study in which the malicious share of the 12 devices rounds to none.</summary>
    private CliResult Run(string output, params string[] options) => InProcessCli.RunReal(
    [
        "run", study.Scenario, "--output", output, "--scheme", "flchain", "--set", "attacks.malicious-fraction=0.01",
        "--environment", "feng2022", "--progress", "off", .. options,
    ]);
}
