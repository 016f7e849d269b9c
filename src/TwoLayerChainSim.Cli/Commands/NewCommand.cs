using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Programs.Sources;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>new NAME</c>, which writes a commented scenario file and the JSON schema for editors.
/// </summary>
/// <remarks>
/// With <c>--python</c> or <c>--csharp</c>, it adds an example model or an example scheme. With <c>--from</c>, it
/// copies a built-in scenario instead, or an example with its second file.
/// </remarks>
internal sealed class NewCommand(Terminal terminal) : ICliCommand
{
    private const string ExampleScheme = "peer-fl";

    /// <summary>The examples that consist of a scenario and a file that it names, and the command for each.</summary>
    private static readonly Dictionary<string, (string File, string Command)> Examples = new()
    {
        ["my-rules"] = ("my_rules.py", "compare"),
        ["my-attack"] = ("my_attack.py", "stress"),
        ["my-controller"] = ("my_controller.py", "compare"),
        ["my-table"] = ("sensors.csv", "compare"),
        ["my-clocks"] = ("my_clocks.py", "compare"),
        ["my-backhaul"] = ("links.csv", "plan"),
        ["my-phones"] = ("phones.csv", "compare"),
        ["road"] = ("sites.csv", "sweep"),
    };

    private static readonly Option<bool> Python =
        new("--python") { Description = "Add a PyTorch model for the scenario to train" };

    private static readonly Option<bool> CSharp =
        new("--csharp") { Description = "Add a C# design for the scenario to compare" };

    private static readonly Option<string?> From = SharedOptions.CreateTextOption(
        "--from",
        "Copies a scenario (see list scenarios), or the example my-table, my-backhaul, my-phones, my-rules, "
            + "my-attack, my-controller, my-clocks or road",
        placeholder: "scenario");

    public Command Create()
    {
        var name = new Argument<string?>("name")
        {
            Description = "Name of the study; the file is <name>.yaml in this folder",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var command = new CommandWithExample(
            "new", "Writes a commented scenario to start from", example: "new my-study", name,
            [.. QuestionOptions.All, SharedOptions.Scheme, SharedOptions.Seed, SharedOptions.Replications,
                From, Python, CSharp]);
        command.SetAction(parsed => Run(parsed.GetValue(name), parsed));
        return command;
    }

    private int Run(string? name, ParseResult parsed)
    {
        var python = parsed.GetValue(Python);
        var csharp = parsed.GetValue(CSharp);
        if (parsed.GetValue(From) is { } from)
        {
            return python || csharp || QuestionOptions.Read(file: null, parsed).ToArguments() is [_, ..]
                ? throw new InputException(
                    "--python, --csharp and options such as --sites write a scenario of their own; leave out --from")
                : Path.GetFileNameWithoutExtension(from).Replace('_', '-') is var example
                    && Examples.ContainsKey(example) ? CopyExample(example, name ?? example)
                : CopyBuiltInScenario(from, name);
        }

        return name is null
            ? throw new InputException("new needs a name: new my-study, or new --from feng2022")
            : WriteTemplate(name, python, csharp, parsed);
    }

    private int CopyExample(string example, string name)
    {
        // The second file gets a suffix, because a name such as select.py would hide a module of Python.
        var (file, (second, command)) = ($"{name}.yaml", Examples[example]);
        var copy = name == example ? second : $"{name}_{second[(second.IndexOf('_') + 1)..]}";
        string Adapt(string resource) => ReadExample(resource)
            .Replace($"{example}.yaml", file, StringComparison.Ordinal).Replace(second, copy, StringComparison.Ordinal);
        return ValidateName(name)
            ? Save([(file, Adapt($"{example}.yaml")), (copy, Adapt(second))], $"twolayerchain {command} {file}")
            : ExitCodes.BadInput;
    }

    private int CopyBuiltInScenario(string from, string? name)
    {
        var shipped = ShippedScenario.All.FirstOrDefault(scenario => scenario.Name == from || scenario.FileName == from)
            ?? ShippedScenario.All.FirstOrDefault(scenario => Path.GetFileName(scenario.Name) == from);
        if (shipped is null)
        {
            // Suggest a scenario of a simulation, not an input file of the command "game".
            var closest = ShippedScenario.FindClosestName(from, isGame: false)
                ?? Examples.Keys.FirstOrDefault(example => example.Contains(from, StringComparison.OrdinalIgnoreCase));
            var advice = closest is null ? "see list scenarios" : $"did you mean '{closest}'?";
            throw new InputException($"--from: no built-in scenario is called '{from}'; {advice}");
        }

        name ??= Path.GetFileName(shipped.Name);

        return ValidateName(name)
            ? Save([($"{name}.yaml", shipped.CopyNamed(name))], $"twolayerchain {shipped.Command} {name}.yaml")
            : ExitCodes.BadInput;
    }

    /// <summary>Returns whether the name is a valid study name, and prints the errors if it is not.</summary>
    private static bool ValidateName(string name)
    {
        var read = ScenarioReader.ReadText($"name: {name}", $"{name}.yaml");
        ScenarioSource.PrintDiagnostics(read.Scenario is null ? read.Diagnostics : []);
        return read.Scenario is not null;
    }

    private int WriteTemplate(string name, bool python, bool csharp, ParseResult parsed)
    {
        var scenarioFile = $"{name}.yaml";
        if (!ValidateName(name))
        {
            return ExitCodes.BadInput;
        }

        // The C# example is a program of its own that includes the simulator, so it replaces "twolayerchain".
        var command = csharp ? $"dotnet run {name}.cs --" : "twolayerchain";

        var question = QuestionOptions.Read(file: null, parsed).With(new("name", name));
        if (!question.Variants.IsEmpty && question.NamedDesigns is [_, ..] rivals)
        {
            // The file keeps them in their own line, where they are easy to change.
            question = question.With(new(Flag.Designs.Key, $"[{string.Join(", ", rivals)}]", Flag.Designs.Option));
        }

        var read = QuestionResolver.Resolve(question, CommandTerms.Compare);
        ScenarioSource.PrintDiagnostics([.. read.Diagnostics.Where(diagnostic => !diagnostic.IsOnlyForFaults)]);
        if (read.Scenario is not { } scenario)
        {
            return ExitCodes.BadInput;
        }

        if (question.Designs is [var only] && !question.Sets(DesignNames.Key))
        {
            scenario = scenario.Changed(new ScenarioOverride(DesignNames.Key, only));
        }

        // The examples do not exist yet, so no scenario that names them can be resolved.
        List<(string File, string Text)> files = [];
        var values = ScenarioTemplate.AddStarters(SampleShares.Fit(scenario, [scenario]));
        void AddExample(string file, string example, string key, ImmutableArray<string> items)
        {
            files.Add((file, ReadExample(example)));
            var list = new ScenarioValue($"[{string.Join(", ", items)}]", Text: "", Number: 0, items);
            var added = ResolvedValue.State(ScenarioKeys.Get(key), list, new(file));
            values = values.SetItem(ScenarioKeys.IndexOf(key), added);
        }

        if (python)
        {
            AddExample($"{name}.py", "my_model.py", ProgramRecord.ProgramKey, ["python", $"{name}.py"]);
        }

        if (csharp)
        {
            var designs = scenario.Settings.Compare.Designs.Union([ExampleScheme]);
            AddExample($"{name}.cs", "my-scheme.cs", CompareSettings.DesignsKey, [.. designs]);
        }

        // A relative path must not leave the folder of its scenario.
        static string Locate(ScenarioKey key, string path) =>
            Path.GetRelativePath(".", path) is not ['.', '.', ..] and var relative ? relative : path;
        var keys = ScenarioWriter.Format(values, Locate, ScenarioTemplate.GetComment);
        files.Insert(0, (scenarioFile, ScenarioTemplate.WriteHead(name, command) + keys));
        return Save(files, $"{command} compare {scenarioFile}");
    }

    /// <summary>Writes the files and the schema, unless one of the files exists.</summary>
    /// <param name="nextCommand">The command to suggest to the user.</param>
    private int Save(List<(string File, string Text)> files, string nextCommand)
    {
        static InputException Refuse(string file) => new($"{file} exists; give another name");
        foreach (var (file, _) in files)
        {
            if (!FileOwnership.MayReplace(file, FileOwnership.Never))
            {
                throw Refuse(file);
            }
        }

        foreach (var (file, text) in files)
        {
            if (!FileOwnership.TryWrite(file, FileOwnership.Never, text))
            {
                throw Refuse(file);
            }
        }

        if (!SchemaFile.TryWrite())
        {
            Log.Note($"your {ScenarioSchema.FileName} was kept, so editors check {files[0].File} against it; for this "
                + "program's schema, rename yours or use new in another folder");
        }

        var written = string.Join(" and ", files.Select(file => file.File));
        terminal.Out.WriteLine($"{written} written; try: {nextCommand}");
        return ExitCodes.Done;
    }

    /// <summary>Reads a file of the folder <c>examples</c> from the assembly's resources.</summary>
    private static string ReadExample(string name)
    {
        using var reader = new StreamReader(typeof(NewCommand).Assembly.GetManifestResourceStream(name)!);
        return reader.ReadToEnd();
    }
}
