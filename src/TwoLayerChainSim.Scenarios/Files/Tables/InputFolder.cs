using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>The files of a folder that a user gives in place of one table.</summary>
internal static partial class InputFolder
{
    public const string KnownFiles =
        "files are read if they end in .csv, .tsv, .txt, .dat, .log, .up, .down or nothing, unless they are empty or "
        + "named like a README or a licence";

    /// <summary>The most skipped files that a message names. It counts the others.</summary>
    public const int MaximumNames = 20;

    /// <summary>The levels of subfolders. Links to folders could form a loop.</summary>
    private const int MaximumDepth = 8;

    /// <summary>The limit that refuses a wrong folder, such as the home folder, quickly.</summary>
    private const int MaximumFiles = 100_000;

    /// <summary>Lists the logs in a folder and its subfolders by name, or else the one file at a path.</summary>
    /// <exception cref="IOException">The folder has too many files.</exception>
    public static string[] ListFiles(string path) =>
        Directory.Exists(path) ? [.. ListEntries(path).Where(IsLog)] : [path];

    /// <summary>Names what <see cref="ListFiles"/> leaves out and may have data; null if there is none.</summary>
    public static string? DescribeSkipped(string path)
    {
        var entries = Directory.Exists(path) ? ListEntries(path) : [];
        string[] names =
            [.. entries.Where(entry => !IsLog(entry) && MayHaveData(entry)).Select(entry => GetName(path, entry))];
        return names.Length == 0 ? null : $"skipped {UserText.QuoteFirst(names, MaximumNames)}";
    }

    /// <summary>Returns false for a file that is certainly incidental, unlike "licence_plate_7.csv".</summary>
    public static bool MayHaveData(string path) => !CertainlyIncidental().IsMatch(Path.GetFileName(path));

    /// <summary>Returns the name of a file within a folder, the same on every system.</summary>
    public static string GetName(string path, string file) =>
        path == file ? Path.GetFileName(file) : Path.GetRelativePath(path, file).Replace('\\', '/');

    /// <summary>Returns <see cref="GetName"/> without the extension.</summary>
    public static string GetStem(string path, string file) => Extension().Replace(GetName(path, file), "");

    /// <summary>Returns true for documentation, hidden files and the lock files of office programs.</summary>
    public static bool IsIncidental(string path) => Incidental().IsMatch(Path.GetFileName(path));

    private static bool IsLog(string file) => (!Path.HasExtension(file) || Extension().IsMatch(file))
        && !IsIncidental(file) && InputFile.FindFileWithContent(file) is not null;

    /// <summary>Lists the files by name, with the folders that are too deep to be entered.</summary>
    private static IEnumerable<string> ListEntries(string folder)
    {
        bool IsLeaf(string entry) =>
            !Directory.Exists(entry) || GetName(folder, entry).AsSpan().Count('/') == MaximumDepth;
        var options = new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = MaximumDepth };
        string[] entries =
            [.. Directory.EnumerateFileSystemEntries(folder, "*", options).Where(IsLeaf).Take(MaximumFiles + 1)];
        if (entries.Length > MaximumFiles)
        {
            throw new IOException($"{folder}: more than {MaximumFiles} files; give the folder that has only the logs");
        }

        return entries.OrderBy(entry => GetName(folder, entry), StringComparer.Ordinal);
    }

    [GeneratedRegex(
        @"\A(\.|~\$|(readme|licen[cs]e|makefile)(\.\w+)?\z)", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex CertainlyIncidental();

    [GeneratedRegex(
        @"\.([ct]sv|txt|dat|log|up|down)(\.gz)?\z", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Extension();

    [GeneratedRegex(@"\A([.~]|readme|licen[cs]e|makefile)", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Incidental();
}
