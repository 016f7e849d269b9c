using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.Architecture;

/// <summary>The rules for the folder that each command has in the project Commands.</summary>
public class CommandFolderTests
{
    /// <summary>The files that use a command other than their own. This list may only shrink.</summary>
    private static readonly (string File, string Command)[] Exceptions =
    [
        // A run is reported as a comparison of one design.
        ("RunExperiment", "Compare"),

        // The listed studies of a comparison, and the figures of a plan's candidates, are sweeps.
        ("ComparisonReport", "Sweep"),
        ("PlanFigures", "Sweep"),

        // Stress counts the sites that break a chain as plan does.
        ("LimitPlan", "Plan"),
    ];

    /// <summary>The files that execute runs. Whatever uses one of them can simulate.</summary>
    private static readonly string[] Executors =
        ["StudyRunner", "RunBatch", "PlanSession", "PlanRuns", "VariationRuns"];

    /// <summary>The folders whose commands store no runs, and so have no separate folder for their answer.</summary>
    private static readonly string[] WithoutAnswerFolder = ["Papers", "Swarm"];

    private static readonly (string Path, string Text)[] Files =
    [
        .. SourceTree.CSharpFiles(
                "src/TwoLayerChainSim.Studies", "src/TwoLayerChainSim.Answers", "src/TwoLayerChainSim.Commands")
            .Select(file => (file.Path["src/TwoLayerChainSim.".Length..], file.Text)),
    ];

    [Fact]
    public void Only_the_listed_files_use_another_command()
    {
        // The files in Commands itself resolve the questions of all commands, and Papers repeats studies of others.
        var foreign =
            from use in FileReferences.Within("Commands")
            where use.User.Contains('/') && !use.User.StartsWith("Papers/", StringComparison.Ordinal)
            let command = FindCommand($"Commands/{use.Used}")
            where command is not null && command != FindCommand($"Commands/{use.User}")
            select (GetName(use.User), command);

        Assert.Equal(Exceptions.Order(), foreign.Distinct().Order());
    }

    [Fact]
    public void Every_command_has_a_folder_for_its_answer()
    {
        var commands = Files.Where(file => FindCommand(file.Path) is not null).GroupBy(file => FindCommand(file.Path));

        Assert.Contains(commands, command => command.Key == "Plan");
        Assert.All(
            commands.ExceptBy(WithoutAnswerFolder, command => command.Key),
            command => Assert.Contains(command, file => IsWording(file.Path)));
    }

    [Fact]
    public void No_answer_or_report_runs_a_simulation()
    {
        Assert.All(Executors, name => Assert.Contains(Files, file => GetName(file.Path) == name));
        Assert.Empty(ListWordingThatMatches($@"(?<![.""])\b({string.Join('|', Executors)})\b"));
        Assert.Empty(ListWordingThatMatches(@"\b(Explainer|SchemeRun)\b|\.Execute\("));
    }

    [Fact]
    public void No_answer_or_report_sets_a_status_or_holds_a_contest() =>
        Assert.Empty(ListWordingThatMatches(@"Status = DesignStatus\.|, DesignStatus\.\w+\)|new Contest<"));

    private static IEnumerable<string> ListWordingThatMatches(string pattern) =>
        Files.Where(file => IsWording(file.Path) && Regex.IsMatch(file.Text, pattern)).Select(file => file.Path);

    private static bool IsWording(string path) => ListFolders(path) is ["Answers", ..] or ["Commands", _, "Answer", ..];

    private static string? FindCommand(string path) =>
        ListFolders(path) is ["Commands", not "Pipeline" and var name, ..] ? name : null;

    private static string[] ListFolders(string path) => path.Split('/')[..^1];

    private static string GetName(string path) => Path.GetFileNameWithoutExtension(path);
}
