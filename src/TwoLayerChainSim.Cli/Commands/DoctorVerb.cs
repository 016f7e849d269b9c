using System.Runtime.InteropServices;
using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Cli.Verbs;

/// <summary><c>doctor [DIR]</c>: whether this machine can do all, or whether results are as they were written.</summary>
internal sealed class DoctorVerb : IVerb
{
    public Command Create()
    {
        var folder = new Argument<string?>("folder")
        {
            Description = "Result folder to verify against its manifest; omit it to check this machine",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var command = new VerbCommand("doctor", "Checks this machine, or the files of a result folder", "doctor", folder, []);
        command.SetAction(parsed => parsed.GetValue(folder) is { } results ? OfResults(results) : OfMachine());
        return command;
    }

    private static int OfResults(string folder)
    {
        var problems = FolderCheck.Problems(folder, out var files);
        foreach (var problem in problems)
        {
            Console.Error.WriteLine($"error: {problem}");
        }

        Console.Out.WriteLine(problems.Count == 0
            ? $"{folder}: all {files} files are intact"
            : $"{folder}: {problems.Count} of {files} files are changed or missing");
        return problems.Count == 0 ? ExitCodes.Done : ExitCodes.Failed;
    }

    private static int OfMachine()
    {
        var memory = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / (double)(1L << 30);
        Say(true, FormattableString.Invariant(
            $"{RuntimeInformation.FrameworkDescription}, {Environment.ProcessorCount} processors, {memory:0.#} GB of memory"));
        var isWritable = CanWriteHere();
        Say(isWritable, isWritable ? "results can be written into this folder" : "nothing can be written into this folder: use --output");
        var hasPng = PngCanvas.Works;
        Say(hasPng, hasPng
            ? "figures have PNG files"
            : "figures have no PNG files, since a library or a font is missing: SVG, LaTeX and the report have all");
        return isWritable ? ExitCodes.Done : ExitCodes.Failed;
    }

    private static void Say(bool isWell, string what) => Console.Out.WriteLine($"{(isWell ? "ok  " : "note")}  {what}");

    private static bool CanWriteHere()
    {
        try
        {
            File.Create(Path.GetRandomFileName(), 1, FileOptions.DeleteOnClose).Dispose();
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
