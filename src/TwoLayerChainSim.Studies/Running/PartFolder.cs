using System.Text;
using System.Text.Json;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The content of part.json, which says which part of which study a folder holds.</summary>
/// <param name="Arguments">The command line without the options that concern one machine, such as --threads.</param>
/// <param name="Part">Number of this part, from 1.</param>
/// <param name="Of">Number of parts.</param>
/// <param name="Runs">The runs of the finished part; <see cref="int.MaxValue"/> until it is finished.</param>
internal sealed record PartNote(ImmutableArray<string> Arguments, int Part, int Of, int Runs)
{
    public const string FileName = "part.json";

    /// <summary>Writes the note, unless this process executes the whole study.</summary>
    public static void Write(ResultFolder folder, ExperimentSettings settings, bool isFinished)
    {
        if (settings.Share is var (part, command))
        {
            var runs = isFinished ? folder.Results().Count(result => result.HasEnded) : int.MaxValue;
            var note = new PartNote([.. command.Select(LocalPaths.Record)], part.Number, part.Count, runs);
            folder.Write(FileName, ResultJson.Write(note));
        }
    }
}

/// <summary>The folder that one machine wrote for its part (<c>--part k/n</c>) of a study.</summary>
internal sealed record PartFolder(string Folder, PartNote Note, EarlierStudy Journal)
{
    private static readonly DiskStore Store = new();

    /// <summary>Reads all parts of one study, in the order of their numbers.</summary>
    /// <param name="folders">Folders of parts, or folders that contain them.</param>
    /// <returns>An empty array if there is no part.</returns>
    /// <exception cref="InputException">The parts belong to different studies or builds, or repeat.</exception>
    public static ImmutableArray<PartFolder> ReadStudy(IReadOnlyList<string> folders)
    {
        ImmutableArray<PartFolder> parts =
            [.. folders.SelectMany(FindParts).Select(Read).OrderBy(part => part.Note.Part)];
        foreach (var part in parts)
        {
            part.RequireSameStudy(parts[0]);
        }

        if (parts.GroupBy(part => part.Note.Part).FirstOrDefault(same => same.Count() > 1) is { } repeated)
        {
            var places = string.Join(", ", repeated.Select(part => part.Folder));
            throw new InputException($"part {repeated.Key} is there twice: {places}");
        }

        return parts;
    }

    /// <summary>Says which parts of a study are missing or not finished; null if there are none.</summary>
    public static string? DescribeMissing(ImmutableArray<PartFolder> parts)
    {
        var count = parts[0].Note.Of;
        var finished = parts.Where(part => part.Journal.Kept.Count >= part.Note.Runs).Select(part => part.Note.Part);
        var missing = string.Join(",", Enumerable.Range(1, count).Except(finished));
        return missing.Length > 0 ? $"of {count} parts these are missing or not finished: {missing}" : null;
    }

    /// <summary>
    /// Writes the runs of all parts into one journal. Resuming the study from it then produces the tables and the
    /// report without simulating anything.
    /// </summary>
    /// <param name="output">A new or empty folder.</param>
    public static void MergeJournals(ImmutableArray<PartFolder> parts, string output)
    {
        Directory.CreateDirectory(output);
        using var merged = new StoreStream(Store, Path.Combine(output, ReplicationJournal.FileName));
        merged.Write(ReplicationJournal.EncodeHead(parts[0].Journal.Basis, ToolVersion.Build));
        foreach (var part in parts)
        {
            ReplicationJournal.Copy(
                part.Journal.Kept, Path.Combine(part.Folder, ReplicationJournal.FileName), Store, merged);
        }

        merged.Complete();
    }

    private static IEnumerable<string> FindParts(string folder)
    {
        if (!Directory.Exists(folder))
        {
            throw new InputException($"there is no folder {folder}");
        }

        return IsPart(folder) ? [folder] : Directory.EnumerateDirectories(folder).Where(IsPart);

        static bool IsPart(string folder) => File.Exists(Path.Combine(folder, PartNote.FileName));
    }

    private static PartFolder Read(string folder)
    {
        var file = Path.Combine(folder, PartNote.FileName);
        PartNote note;
        try
        {
            note = ResultJson.Read<PartNote>(File.ReadAllText(file, Encoding.UTF8));
        }
        catch (JsonException exception)
        {
            throw new InputException($"{file} cannot be read: {exception.Message}");
        }

        if (note.Arguments.IsDefaultOrEmpty || note.Part < 1 || note.Part > note.Of)
        {
            throw new InputException($"{file} lacks the command or the number of the part; copy the part again");
        }

        var journal = EarlierStudy.Read(folder, Store) ?? throw new InputException($"{folder} has no runs");
        note = note with { Arguments = [.. note.Arguments.Select(LocalPaths.ExpandHome)] };
        return new PartFolder(folder, note, journal);
    }

    /// <summary>Throws unless this part has the same number of parts, settings and build as the first part.</summary>
    private void RequireSameStudy(PartFolder first)
    {
        if (Note.Of != first.Note.Of)
        {
            throw new InputException($"{first.Folder} is one of {first.Note.Of} parts, {Folder} one of {Note.Of}");
        }

        // Two builds may differ in defaults that the user never set, so their settings are not compared.
        if (Journal.Build == first.Journal.Build)
        {
            Journal.RequireSame(
                first.Journal.Basis, $"{Folder} does not belong to {first.Folder}, which was begun differently");
            return;
        }

        if (Journal.Build is not { } build || first.Journal.Build is not { } firstBuild)
        {
            throw new InputException(
                $"{Folder} and {first.Folder} were made by different versions, whose numbers may differ");
        }

        throw new InputException(
            $"{Folder} was made by another build ({build.DescribeAgainst(firstBuild)}) than {first.Folder} "
            + $"({firstBuild.DescribeAgainst(build)}), and their numbers may differ");
    }
}
