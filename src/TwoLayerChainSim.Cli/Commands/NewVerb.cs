namespace TwoLayerChainSim.Cli.Verbs;

/// <summary>
/// <c>new NAME</c>: a commented scenario to change, and the schema by which editors help with it; if wanted with a model or a scheme
/// of one's own.
/// </summary>
internal sealed class NewVerb : IVerb
{
    /// <summary>The scheme of the example in C#.</summary>
    private const string OwnScheme = "peer-fl";

    private static readonly Option<bool> Python = new("--python") { Description = "Add a PyTorch model for the scenario to train" };

    private static readonly Option<bool> CSharp = new("--csharp") { Description = "Add a C# scheme for the scenario to compare" };

    private static readonly Option<string?> From =
        SharedOptions.Text("--from", "Copies a built-in scenario; see list scenarios", "scenario");

    public Command Create()
    {
        var name = new Argument<string?>("name")
        {
            Description = "Name of the study; the file is <name>.yaml in this folder",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var command = new VerbCommand("new", "Writes a commented scenario to start from", "new my-study", name, [From, Python, CSharp]);
        command.SetAction(parsed => (parsed.GetValue(name), parsed.GetValue(From), parsed.GetValue(Python), parsed.GetValue(CSharp)) switch
        {
            (null, null, _, _) => throw new InputException("new needs a name: new my-study, or new --from feng2022"),
            ({ } own, null, var python, var csharp) => Write(own, python, csharp),
            (var own, { } from, false, false) => Copy(from, own),
            _ => throw new InputException("--python and --csharp write a scenario of their own; leave out --from"),
        });
        return command;
    }

    private static int Copy(string from, string? name)
    {
        var shipped = ShippedScenario.All.FirstOrDefault(one => one.Name == from || one.FileName == from)
            ?? ShippedScenario.All.FirstOrDefault(one => Path.GetFileName(one.Name) == from)
            ?? throw new InputException($"--from: no built-in scenario is called '{from}'; "
                + (ShippedScenario.Closest(from, isGame: false) is { } close ? $"did you mean '{close}'?" : "see list scenarios"));
        name ??= Path.GetFileName(shipped.Name);
        return IsAllowed(name)
            ? Save([($"{name}.yaml", shipped.CopyNamed(name))], $"twolayerchain {shipped.Verb} {name}.yaml")
            : ExitCodes.BadInput;
    }

    /// <summary>Whether a study may have this name; says why not.</summary>
    private static bool IsAllowed(string name)
    {
        var read = ScenarioReader.ReadText(ScenarioTemplate.Write(name), $"{name}.yaml");
        ScenarioSource.Explain(read.Scenario is null ? read.Diagnostics : []);
        return read.Scenario is not null;
    }

    private static int Write(string name, bool python, bool csharp)
    {
        var scenario = $"{name}.yaml";
        if (!IsAllowed(name))
        {
            return ExitCodes.BadInput;
        }

        var command = csharp ? $"dotnet run {name}.cs --" : "twolayerchain";
        List<(string File, string Text)> files =
            [(scenario, ScenarioTemplate.Write(name, command, python ? $"[python, {name}.py]" : null, csharp ? OwnScheme : null))];
        if (python)
        {
            files.Add(($"{name}.py", Example("my_model.py")));
        }

        if (csharp)
        {
            files.Add(($"{name}.cs", Example("my-scheme.cs")));
        }

        return Save(files, $"{command} compare {scenario} --quick");
    }

    /// <param name="next">The command to try then.</param>
    private static int Save(List<(string File, string Text)> files, string next)
    {
        if (files.Find(file => File.Exists(file.File)) is { File: { } taken })
        {
            throw new InputException($"{taken} exists; give another name");
        }

        files.ForEach(file => File.WriteAllText(file.File, file.Text));
        File.WriteAllText(ScenarioSchema.FileName, ScenarioSchema.ToJson());
        var written = string.Join(" and ", files.Select(file => file.File));
        Console.Out.WriteLine($"{written} written; try: {next}");
        return ExitCodes.Done;
    }

    /// <summary>A file of the folder examples.</summary>
    private static string Example(string name)
    {
        using var reader = new StreamReader(typeof(NewVerb).Assembly.GetManifestResourceStream(name)!);
        return reader.ReadToEnd();
    }
}
