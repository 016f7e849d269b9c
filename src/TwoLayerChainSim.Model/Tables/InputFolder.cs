using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Model.Tables;

/// <summary>The files of a folder that a user gives in place of one table.</summary>
internal static partial class InputFolder
{
    public const string KnownFiles =
        "files are read if they end in .csv, .tsv, .txt, .dat, .log, .up, .down or nothing";

    /// <summary>The limit that refuses a wrong folder, such as the home folder, quickly.</summary>
    private const int MaximumFiles = 100_000;

    /// <summary>Lists the logs in a folder and its subfolders by name, or else the one file at a path.</summary>
    /// <exception cref="IOException">The folder has too many files.</exception>
    public static string[] ListFiles(string path)
    {
        if (!Directory.Exists(path))
        {
            return [path];
        }

        // Links to folders could form a loop.
        var options = new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = 8 };
        string[] files = [.. Directory.EnumerateFiles(path, "*", options).Take(MaximumFiles + 1)];
        if (files.Length > MaximumFiles)
        {
            throw new IOException($"{path}: more than {MaximumFiles} files; give the folder that has only the logs");
        }

        bool IsLog(string file) => (!Path.HasExtension(file) || Extension().IsMatch(file)) && !IsIncidental(file)
            && InputFile.FindFileWithContent(file) is not null;
        return [.. files.Where(IsLog).OrderBy(file => GetName(path, file), StringComparer.Ordinal)];
    }

    /// <summary>Returns the name of a file within a folder, the same on every system.</summary>
    public static string GetName(string path, string file) =>
        path == file ? Path.GetFileName(file) : Path.GetRelativePath(path, file).Replace('\\', '/');

    /// <summary>Returns <see cref="GetName"/> without the extension.</summary>
    public static string GetStem(string path, string file) => Extension().Replace(GetName(path, file), "");

    /// <summary>Returns true for documentation, hidden files and the lock files of office programs.</summary>
    public static bool IsIncidental(string path) => Incidental().IsMatch(Path.GetFileName(path));

    [GeneratedRegex(
        @"\.([ct]sv|txt|dat|log|up|down)(\.gz)?\z", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Extension();

    [GeneratedRegex(@"\A([.~]|readme|licen[cs]e|makefile)", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Incidental();
}
