using System.Text;
using System.Text.Json;
using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>What the folder of a part says beside its journal.</summary>
/// <param name="Arguments">The command without what is of this machine; all parts and the collection have the same.</param>
/// <param name="Runs">Runs that it is to have.</param>
internal sealed record PartNote(ImmutableArray<string> Arguments, int Part, int Of, int Runs)
{
    public const string FileName = "part.json";
}

/// <summary>The folders of the parts of a study, and one made of all.</summary>
internal static class PartFolder
{
    /// <summary>
    /// Puts the runs of all parts into a new folder, in which the same command with <c>--resume</c> has nothing left to run.
    /// </summary>
    /// <param name="folders">Folders of parts, or folders in which these are.</param>
    /// <returns>The command.</returns>
    /// <exception cref="InputException">The parts are of different studies, or some runs are missing.</exception>
    public static ImmutableArray<string> Collect(IEnumerable<string> folders, string output)
    {
        var store = new DiskStore();
        var parts = folders.SelectMany(Parts).Select(folder => (Folder: folder, Note: Read(folder), Run: EarlierRun.In(folder, store)
            ?? throw new InputException($"{folder} has no runs"))).OrderBy(part => part.Note.Part).ToArray();
        if (parts.Length == 0)
        {
            throw new InputException($"there is no part of a study in {string.Join(", ", folders)}");
        }

        var first = parts[0];
        foreach (var (folder, note, run) in parts)
        {
            if (note.Of != first.Note.Of)
            {
                throw new InputException($"{first.Folder} is one of {first.Note.Of} parts, {folder} one of {note.Of}");
            }

            run.RequireSame(first.Run.Basis, $"{folder} does not belong to {first.Folder}");
            if (run.Build != first.Run.Build)
            {
                throw new InputException(run.Build is null || first.Run.Build is null
                    ? $"{folder} and {first.Folder} were made by different versions, whose numbers may differ"
                    : $"{folder} was made by another build ({run.Build.Beside(first.Run.Build)}) than {first.Folder} "
                        + $"({first.Run.Build.Beside(run.Build)}), and their numbers may differ");
            }
        }

        if (parts.GroupBy(part => part.Note.Part).FirstOrDefault(same => same.Count() > 1) is { } twice)
        {
            throw new InputException($"part {twice.Key} is there twice: {string.Join(", ", twice.Select(part => part.Folder))}");
        }

        var kept = parts.ToDictionary(part => part.Note.Part, part => (part.Folder, part.Run.Kept, part.Note.Runs));
        var missing = Enumerable.Range(1, first.Note.Of)
            .Where(number => !kept.TryGetValue(number, out var part) || part.Kept.Count < part.Runs).ToArray();
        if (missing.Length > 0)
        {
            throw new InputException(
                $"of {first.Note.Of} parts these are missing or not finished: {string.Join(",", missing)}; "
                + "submit them again with --resume");
        }

        if (Directory.Exists(output) && Directory.EnumerateFileSystemEntries(output).Any())
        {
            throw new InputException($"{output} is not empty; name another folder");
        }

        Directory.CreateDirectory(output);
        using var journal = new StoreStream(store, Path.Combine(output, ReplicationJournal.FileName));
        journal.Write(ReplicationJournal.Head(first.Run.Basis, first.Run.Build));
        foreach (var part in kept.Values)
        {
            ReplicationJournal.Copy(part.Kept, Path.Combine(part.Folder, ReplicationJournal.FileName), store, journal);
        }

        journal.Complete();
        return first.Note.Arguments;
    }

    private static IEnumerable<string> Parts(string folder) => File.Exists(Path.Combine(folder, PartNote.FileName)) ? [folder]
        : !Directory.Exists(folder) ? throw new InputException($"there is no folder {folder}")
        : Directory.EnumerateDirectories(folder).Where(inner => File.Exists(Path.Combine(inner, PartNote.FileName)));

    private static PartNote Read(string folder)
    {
        var file = Path.Combine(folder, PartNote.FileName);
        try
        {
            return ResultJson.Read<PartNote>(File.ReadAllText(file, Encoding.UTF8));
        }
        catch (JsonException e)
        {
            throw new InputException($"{file} cannot be read: {e.Message}");
        }
    }
}
