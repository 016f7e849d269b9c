using System.Runtime.InteropServices;
using TwoLayerChainSim.Answers.Figures.Formats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Tour;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>doctor [DIR]</c>, which checks that this machine can write results and PNG figures. Given a result
/// folder, it instead verifies the folder's files against its manifest, and any ledger against its digests.
/// </summary>
internal sealed class DoctorCommand(Terminal terminal) : ICliCommand
{
    public Command Create()
    {
        var folder = new Argument<string?>("folder")
        {
            Description = "Result folder to verify against its manifest; omit it to check this machine",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var command = new CommandWithExample(
            "doctor", "Checks this machine, or the files and the ledger of a result folder", example: "doctor", folder,
            options: []);
        command.SetAction(parsed => parsed.GetValue(folder) is { } results
            ? CheckResults(results)
            : CheckMachine());
        return command;
    }

    private int CheckResults(string folder)
    {
        var store = new DiskStore();
        if (!EarlierStudy.IsTour(folder, store))
        {
            return CheckResultFolder(folder);
        }

        var listed = TourStep.All.Where(step => EarlierStudy.TourLists(folder, step.Command, store))
            .Select(step => Path.Combine(folder, step.Folder));
        var present = store.ListEntries(folder).Select(name => Path.Combine(folder, name))
            .Where(path => File.Exists(Path.Combine(path, Manifest.FileName)));
        string[] studies = [.. listed.Union(present)];
        var exitCode = studies.Select(CheckResultFolder).DefaultIfEmpty(ExitCodes.Done).Max();

        var commands = File.ReadLines(Path.Combine(folder, EarlierStudy.TourFileName))
            .Count(line => line.Length > 0 && !line.StartsWith('#'));
        return studies.Length >= commands
            ? exitCode
            : throw new InputException(
                $"{folder} has finished results for only {studies.Length} of the {commands} commands in "
                + EarlierStudy.TourFileName);
    }

    private int CheckResultFolder(string folder)
    {
        var (fileCount, problems, ledger) = FolderCheck.Run(folder);
        foreach (var problem in problems)
        {
            Log.Error(problem);
        }

        terminal.Out.WriteLine(problems.Count == 0
            ? $"{folder}: all {fileCount} files are intact"
            : $"{folder}: {problems.Count} of {fileCount} files are changed or missing");
        if (ledger?.Problem is { } alteration)
        {
            Log.Error(alteration);
            terminal.Out.WriteLine("ledger: the check failed");
            return ExitCodes.Failed;
        }

        if (ledger is { Blocks: > 0 })
        {
            var blocks = Phrases.Count([ledger.Blocks], "block");
            terminal.Out.WriteLine($"ledger: all digests, Merkle roots, links and anchors match ({blocks})");
        }

        return problems.Count == 0 ? ExitCodes.Done : ExitCodes.Failed;
    }

    private int CheckMachine()
    {
        var runtime = RuntimeInformation.FrameworkDescription;
        var memoryGiB = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / (double)(1L << 30);
        PrintStatus(isOk: true, FormattableString.Invariant(
            $"{runtime}, {Environment.ProcessorCount} processors, {memoryGiB:0.#} GB of memory"));
        var isWritable = CanWriteToWorkingDirectory();
        PrintStatus(isWritable, isWritable
            ? "results can be written into this folder"
            : "nothing can be written into this folder: use --output");

        // Missing PNG support is no failure: the SVG files, the LaTeX files and the report still have every figure.
        var hasPng = PngCanvas.IsAvailable;
        PrintStatus(hasPng, hasPng
            ? "figures have PNG files"
            : $"figures have no PNG files, since this build cannot draw on {RuntimeInformation.RuntimeIdentifier}");
        return isWritable ? ExitCodes.Done : ExitCodes.Failed;
    }

    private void PrintStatus(bool isOk, string message) =>
        terminal.Out.WriteLine($"{(isOk ? "ok  " : "note")}  {message}");

    private static bool CanWriteToWorkingDirectory()
    {
        try
        {
            File.Create(Path.GetRandomFileName(), bufferSize: 1, FileOptions.DeleteOnClose).Dispose();
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
