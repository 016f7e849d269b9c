using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Commands.Collect;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>The command <c>collect DIR...</c>, which turns the journals of a study into one result folder.</summary>
/// <remarks>
/// For parts of this release, it merges the journals and repeats their command with <c>--resume</c> and their settings.
/// That command finds every run finished, and only writes the tables and the report. Other journals give only tables.
/// </remarks>
internal sealed class CollectCommand(Terminal terminal) : ICliCommand
{
    private readonly Argument<string[]> _folders = new("folders")
    {
        Description = "The parts' folders, their parent folder, or an unfinished study",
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
            "Merges the parts of a study (--part), or opens an unfinished study",
            "collect parts --output results",
            _folders,
            [_output, _data, SharedOptions.Format, SharedOptions.Verbose, SharedOptions.Progress]);
        command.SetAction(CollectAsync);
        return command;
    }

    private async Task<int> CollectAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var (folders, output) = (parsed.GetRequiredValue(_folders), parsed.GetRequiredValue(_output));
        var parts = PartFolder.ReadStudy(folders);
        if (Directory.Exists(output) && Directory.EnumerateFileSystemEntries(output).Any())
        {
            throw new InputException($"{output} is not empty; name another folder");
        }

        if (parts.IsEmpty)
        {
            return WriteTables(new([ReadUnfinished(folders)], gap: "it stopped before its end"), output, parsed);
        }

        var missing = PartFolder.DescribeMissing(parts);
        var canResume = parts[0].Journal.Build == ToolVersion.Build;
        if (!parts[0].Journal.IsOfThisRelease || (missing is not null && !canResume))
        {
            return WriteTables(new([.. parts.Select(part => (part.Folder, part.Journal))], missing), output, parsed);
        }

        return missing is null
            ? await MergeAsync(parts, output, parsed, cancellation)
            : throw new InputException($"{missing}; submit them again with --resume");
    }

    private static (string Folder, EarlierStudy Journal) ReadUnfinished(string[] folders)
    {
        var study = folders.Length == 1 ? EarlierStudy.Read(folders[0], new DiskStore()) : null;
        if (study is null)
        {
            throw new InputException($"there is no part of a study in {string.Join(", ", folders)}; name the folders "
                + $"of parts, or one folder with a readable {ReplicationJournal.FileName}");
        }

        return study.Finished is null
            ? (folders[0], study)
            : throw new InputException($"{folders[0]} has no journal to collect; its tables are written already");
    }

    private int WriteTables(JournalTables tables, string output, ParseResult parsed)
    {
        if (parsed.GetValue(_data) is not null)
        {
            Log.Warning("--data has no effect, because the tables come from the journal alone");
        }

        var outcome = tables.Write(output);
        terminal.WriteOutcome(outcome, parsed);
        return ExitCodes.FromOutcome(outcome, ifUnexpected: ExitCodes.NotAsExpected);
    }

    private async Task<int> MergeAsync(
        ImmutableArray<PartFolder> parts, string output, ParseResult parsed, CancellationToken cancellation)
    {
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
