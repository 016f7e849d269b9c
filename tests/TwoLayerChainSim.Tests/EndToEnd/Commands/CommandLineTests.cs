using System.Text.RegularExpressions;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Tests.Architecture;

namespace TwoLayerChainSim.Tests.Cli;

/// <summary>The command line itself: help, misspelt words, completion.</summary>
[Trait("Category", "EndToEnd")]
public class CommandLineTests
{
    [Fact]
    public void The_verbose_help_explains_the_options_that_the_short_one_only_names()
    {
        Assert.Contains("--threads,", InProcessCli.RunAsTyped("compare", "--help").Out);
        Assert.Matches("--threads <n> +Parallel runs", InProcessCli.RunAsTyped("compare", "--help", "--verbose").Out);
    }

    [Theory]
    [InlineData("compare")]
    [InlineData("sweep")]
    [InlineData("map")]
    [InlineData("run")]
    [InlineData("why")]
    [InlineData("plan")]
    [InlineData("stress")]
    public void The_short_help_names_every_option(string verb)
    {
        var verbose = InProcessCli.RunAsTyped(verb, "--help", "--verbose").Out;
        var options = Regex.Matches(verbose, @"(?m)(?<=^  )--[\w-]+").Select(option => option.Value).ToArray();

        var brief = InProcessCli.RunAsTyped(verb, "--help").Out.Split("Example:")[0];

        Assert.Contains("--budget", options);
        Assert.Empty(options.Except(Regex.Matches(brief, @"--[\w-]+").Select(option => option.Value)));
    }

    [Fact]
    public void The_help_promises_no_default_of_another_command()
    {
        var explore = Regex.Replace(InProcessCli.RunAsTyped("explore", "--help").Out, @"\s+", " ");

        Assert.DoesNotContain("metro-5g", explore);
        Assert.Matches("--quick .* 1 in stress", InProcessCli.RunAsTyped("stress", "--help").Out);
    }

    [Theory]
    [InlineData("compare")]
    [InlineData("run")]
    [InlineData("why")]
    [InlineData("calibrate")]
    [InlineData("validate")]
    [InlineData("show-config")]
    [InlineData("list")]
    [InlineData("campaign")]
    [InlineData("reproduce")]
    [InlineData("game")]
    public void Every_command_has_short_help_with_an_example(string verb)
    {
        var result = InProcessCli.RunAsTyped(verb, "--help");

        Assert.Equal(0, result.ExitCode);
        Assert.Contains($"Example:\n  twolayerchain {verb}", result.Out, StringComparison.Ordinal);
        Assert.True(result.Out.Split('\n').Length <= 48);
        Assert.Empty(result.Error);
    }

    [Theory]
    [InlineData("did you mean 'validate'?", "validte", "x.yaml")]
    [InlineData("did you mean '--scheme'?", "run", "--schem", "flchain")]
    [InlineData("did you mean '--quick'?", "run", "--quik")]
    [InlineData("did you mean '--help'?", "compare", "--hlep")]
    [InlineData("Must be one of: 'table' 'json' 'csv'", "list", "--format", "yaml")]
    [InlineData("allowed: a whole number from 1 to 1024", "run", "--threads", "1,5")]
    [InlineData("write --set key=value", "run", "--set", "seed")]
    [InlineData("Required argument 'folders' missing", "collect")]
    [InlineData("validate needs a scenario file, or a table", "validate")]
    [InlineData("give one of them", "run", "--resume", "--force", "--output", "results")]
    [InlineData("--resume needs --output DIR", "run", "--resume")]
    [InlineData("No command given. Available commands: tour, compare, explore, ")]
    [InlineData("seed: found '1,5'", "run", "--seed", "1,5")]
    [InlineData("unknown key; did you mean 'network.mec-nodes'?", "run", "--set", "network.mec-node=3")]
    [InlineData("scheme: found 'twolayer'", "run", "--scheme", "twolayer")]
    [InlineData("@args: no such file", "validate", "@args")]
    public void An_invalid_argument_is_reported_on_standard_error_only(string message, params string[] arguments)
    {
        var result = InProcessCli.Run(arguments);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
        Assert.Empty(result.Out);
    }

    [Theory]
    [InlineData("[suggest:9]", "run --sch", "--scheme")]
    [InlineData("[suggest:13]", "run --scheme ", "flchain")]
    [InlineData("[suggest:13]", "run --set net", "network.mec-nodes=")]
    [InlineData("[suggest:3]", "val", "validate")]
    public void Shell_completion_suggests_matching_arguments(string directive, string line, string expected)
    {
        var result = InProcessCli.Run(directive, line);

        Assert.Equal(0, result.ExitCode);
        Assert.Contains(expected, result.Out.Split('\n'));
    }

    [Fact]
    [Trait("Category", "LongManual")]
    public void The_example_of_every_command_parses()
    {
        foreach (var verb in (string[])["compare", "run", "validate", "show-config", "list", "campaign"])
        {
            var help = InProcessCli.Run(verb, "--help").Out;
            var example = help[help.LastIndexOf("twolayerchain ", StringComparison.Ordinal)..].Trim().Split(' ')[1..];
            var arguments = example.Select(word =>
                word.StartsWith("topologies/", StringComparison.Ordinal) ? Path.Combine(SourceTree.Root, word) : word);

            Assert.Equal(0, InProcessCli.Run([.. arguments]).ExitCode);
        }
    }

    /// <summary>A Latin-1 locale makes .NET choose a one-byte encoding, as a Windows code page does.</summary>
    [Fact]
    [Trait("Category", "Soak")]
    public void Pipes_get_UTF_8_in_any_locale()
    {
        using var cli = new CliRunner { Environment = { ["LC_ALL"] = "en_US.ISO-8859-1" } };

        var config = cli.Run("show-config", cli.Write("s.yaml", "description: Łódź"), "--format", "json");

        Assert.Contains("Łódź", config.Out, StringComparison.Ordinal);
        Assert.Contains("Łódź", cli.Run("Łódź").Error, StringComparison.Ordinal);
    }

    [Fact]
    public void The_version_is_that_of_the_assembly()
    {
        var version =
            typeof(ScenarioKeys).Assembly.GetName().Version!.ToString(3);

        using var cli = new CliRunner();
        Assert.StartsWith(version, cli.Run("--version").Out, StringComparison.Ordinal);
    }
}
