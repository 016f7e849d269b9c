using TwoLayerChainSim.Experiments.Commands;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>The command <c>collect DIR...</c>, which merges the parts of a study into one result folder.</summary>
/// <remarks>
/// It merges the parts' journals and then repeats their command with <c>--resume</c> and their settings. That command
/// finds every run finished, and only writes the tables and the report.
/// </remarks>
internal sealed class CollectCommand(Terminal terminal) : ICliCommand
{
    private readonly Argument<string[]> _folders = new("folders")
    {
        Description = "The parts' folders, or their parent folder",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string> _output = new("--output")
    {
        Description = "New folder for the results",
        HelpName = "dir",
        Required = true,
    };

    private readonly Option<string?> _data =
        SharedOptions.CreateTextOption("--data", "Folder of the data set that the parts used, if it has moved", "dir");

    public Command Create()
    {
        var command = new CommandWithExample(
            "collect",
            "Merges the parts of a study (--part) into one result folder",
            "collect parts --output results",
            _folders,
            [_output, _data, SharedOptions.Format, SharedOptions.Verbose, SharedOptions.Progress]);
        command.SetAction(CollectAsync);
        return command;
    }

    private async Task<int> CollectAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var parts = PartFolder.ReadStudy(parsed.GetRequiredValue(_folders));
        var output = parsed.GetRequiredValue(_output);
        var resume = ParseResumeCommand(parts[0], output, parsed);
        var dataFolder = DataOption.GetFolder(parsed.GetValue(_data));
        if (dataFolder is null)
        {
            await DataOption.DownloadIfMissingAsync(terminal, resume, cancellation);
        }

        PartFolder.MergeJournals(parts, output);
        try
        {
            return await PublishAsync(parts[0], resume, dataFolder);
        }
        catch (Exception failure) when (failure is InputException or ResultFolderException { IsBadInput: true })
        {
            // The parts still have every run. Leave the folder empty, so that the same command can be repeated.
            File.Delete(Path.Combine(output, ReplicationJournal.FileName));
            throw new InputException($"{failure.Message}\n{PartScenario.InputAdvice}", failure);
        }
    }

    /// <summary>Parses the command that made a part, with <c>--resume</c> and the output options of collect.</summary>
    private static ParseResult ParseResumeCommand(PartFolder part, string output, ParseResult parsed)
    {
        string[] arguments =
        [
            .. part.Note.Arguments, // The command line that the part stored in part.json.
            "--resume",
            "--output", output,
            "--format", parsed.GetValue(SharedOptions.Format)!,
            "--progress", parsed.GetValue(SharedOptions.Progress)!,
            .. parsed.GetValue(SharedOptions.Verbose) ? [SharedOptions.Verbose.Name] : Array.Empty<string>(),
        ];
        var resume = parsed.RootCommandResult.Command.Parse(arguments, parsed.Configuration);
        return resume.Errors is [var error, ..]
            ? throw new InputException($"{Path.Combine(part.Folder, PartNote.FileName)}: {error.Message}")
            : resume;
    }

    /// <summary>Repeats the command with the settings that a part stored, whatever its file says now.</summary>
    /// <param name="dataFolder">The folder to which the data set has moved; null if it has not.</param>
    private static Task<int> PublishAsync(PartFolder part, ParseResult resume, string? dataFolder)
    {
        if (resume.CommandResult.Command is not CommandWithExample { Study: { } study, Arguments: [var file] })
        {
            throw new InputException($"{Path.Combine(part.Folder, PartNote.FileName)}: its command has no parts");
        }

        var question = QuestionOptions.Read(resume.GetValue((Argument<string?>)file), resume);
        question = dataFolder is null ? question : question.With(new("learning.data-directory", dataFolder, "--data"));
        var local = QuestionResolver.Resolve(question, study.Terms).Scenario;
        var stored = PartScenario.Recover(part, local, question.File, question.LiteralKeys);
        return study.CollectAsync(stored, question, resume);
    }
}
