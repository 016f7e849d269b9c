using System.CommandLine.Parsing;
using TwoLayerChainSim.Cli;
using TwoLayerChainSim.Cli.Commands;
using TwoLayerChainSim.Cli.Output;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>What the program's help, its list and the README promise works.</summary>
[Trait("Category", "EndToEnd")]
public class WordsTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private const string Project = "src/TwoLayerChainSim.Cli";

    [Theory]
    [InlineData("table")]
    [InlineData("csv")]
    [InlineData("json")]
    public void List_shows_every_choice(string format)
    {
        var list = InProcessCli.RunReal("list", "--format", format).Out;

        Assert.All(
            ScenarioKeys.WithFaultFields.Where(key => key.Kind == KeyKind.Choice),
            key => Assert.All(key.Choices, choice => Assert.Contains(choice.Name, list, StringComparison.Ordinal)));
    }

    [Fact]
    public void List_fits_a_screen_and_explains_the_words_of_one_key()
    {
        var output = new StringWriter { NewLine = "\n" };
        var screen = new Terminal(output, TextWriter.Null) { IsOutOnScreen = true };

        Assert.Equal(0, new ListCommand(screen).Create().Parse([]).Invoke());

        var lines = output.ToString().Split('\n');
        Assert.InRange(lines.Length, 15, 30);
        Assert.InRange(lines.Max(line => line.Length), 1, 80);
        Assert.Contains("flchain-tuned", output.ToString());
        Assert.Equal(InProcessCli.RunReal("list").Out, InProcessCli.RunReal("list", "choices").Out);
        var environments = InProcessCli.RunReal("list", "environment").Out;
        Assert.Contains("5G as an ordinary app gets it", environments);
        Assert.DoesNotContain("flchain", environments);
        Assert.Equal(ExitCodes.BadInput, InProcessCli.RunReal("list", "enviroment").ExitCode);
        Assert.Equal(ExitCodes.BadInput, InProcessCli.RunReal("list", "enviroment", "--keys").ExitCode);
        Assert.Contains("there is no list 'MHz'", InProcessCli.RunReal("list", "MHz", "--keys").Error);
    }

    [Fact]
    public void List_shows_every_key()
    {
        var words =
            InProcessCli.RunReal("list", "--keys").Out.Split('\n').Select(line => line.TrimStart().Split(' ')[0]);

        Assert.Empty(ScenarioKeys.WithFaultFields.Select(key => key.Path).Except(words));
    }

    [Theory]
    [InlineData("compare")]
    [InlineData("run")]
    [InlineData("sweep")]
    [InlineData("why")]
    [InlineData("game")]
    [InlineData("reproduce")]
    [InlineData("validate")]
    [InlineData("show-config")]
    [InlineData("list")]
    [InlineData("new")]
    [InlineData("schema")]
    [InlineData("completion")]
    public void The_example_in_the_help_of_a_command_works(string verb)
    {
        var help = InProcessCli.RunReal(verb, "--help").Out;

        Execute(help[help.LastIndexOf("twolayerchain ", StringComparison.Ordinal)..].Trim().Split(' ')[1..]);
    }

    [Theory]
    [Trait("Category", "LongManual")]
    [InlineData("stress")]
    public void The_long_example_in_the_help_of_a_command_works(string verb) =>
        The_example_in_the_help_of_a_command_works(verb);

    /// <summary>Skips the commands that have their own tests: installation, tests, the tour and stress.</summary>
    [Theory]
    [InlineData("README.md", 2, "twolayerchain stress ", "dotnet run ")]
    [InlineData("docs/guides/compare.md", 3)]
    [Trait("Category", "Soak")]
    public void The_commands_of_a_page_work(string page, int least, params string[] skipped)
    {
        string[] setUp = [.. ToolPackageTests.Commands, "dotnet test ", .. skipped];
        var commands = Commands(page).Where(command => !setUp.Any(command.StartsWith)).ToList();

        Assert.InRange(commands.Count, least, 100);
        Assert.True(File.Exists(Path.Combine(SourceTree.Root, Project, "TwoLayerChainSim.Cli.csproj")));
        foreach (var command in commands)
        {
            string[] calls = ["twolayerchain ", $"dotnet run -c Release --project {Project} -- "];
            var call = Assert.Single(calls, command.StartsWith);
            Execute([.. CommandLineParser.SplitCommandLine(command[call.Length..])]);
        }
    }

    /// <summary>
    /// The lines in blocks of shell commands; a backslash at the end continues a line, and # begins a comment.
    /// </summary>
    private static IEnumerable<string> Commands(string page) => File
        .ReadAllText(Path.Combine(SourceTree.Root, page))
        .Split("```")
        .Where((block, index) => index % 2 == 1 && block.Split('\n')[0] is "bash" or "sh")
        .SelectMany(block => block.Replace("\\\n", " ", StringComparison.Ordinal).Split('\n').Skip(1))
        .Select(line => string.Join(' ', line.Split('#')[0].Split(' ', StringSplitOptions.RemoveEmptyEntries)))
        .Where(line => line.Length > 0);

    /// <summary>
    /// Calls the program with the paths of the repository, and with small numbers where it would run for long.
    /// </summary>
    private void Execute(string[] arguments)
    {
        string[] paths =
        [
            .. arguments.Select(word => word.StartsWith("topologies/", StringComparison.Ordinal)
                ? Path.Combine(SourceTree.Root, word)
                : arguments[0] == "compare" && word.Contains("160") ? word.Replace("0", "")
                : word == "path/to/mnist" ? study.MakeImages() : word),
        ];
        string[] small = arguments[0] switch
        {
            "stress" when arguments.Contains("attack-suite") =>
            [
                .. TinyStudy.Small(arguments), "--set", "stress.attacks=[mec-nodes]",
                "--progress", "off", "--output", study.NewFolder(),
            ],
            "compare" or "run" or "stress" or "sweep" =>
                [.. TinyStudy.Small(arguments), "--progress", "off", "--output", study.NewFolder()],
            "map" => ["--dry-run"],
            "why" when arguments[^1] == "--play" => [study.PathOf("episode.html")],
            "reproduce" or "game" => ["--output", study.NewFolder()],
            _ => [],
        };

        using var elsewhere = new CliRunner();
        var result = arguments[0] == "new" ? elsewhere.Run(arguments) : InProcessCli.RunReal([.. paths, .. small]);

        Assert.True(
            result.ExitCode == ExitCodes.Done,
            $"{string.Join(' ', arguments)}: exit code {result.ExitCode}\n{result.Error}");
        Assert.NotEmpty(result.Out);
    }
}
