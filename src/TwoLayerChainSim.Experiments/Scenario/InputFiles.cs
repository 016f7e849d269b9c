using System.Security.Cryptography;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>
/// How a scenario names the content of the files that its runs read: an item of <see cref="Key"/> is the SHA-256 of a file and its name.
/// A name is relative to the scenario, so that a study and its results can be moved together.
/// </summary>
internal static class InputFiles
{
    public const string Key = "input-files";

    /// <summary>The subfolder in which a result folder keeps copies of input files, as <c>KEY/FILE</c>.</summary>
    public const string CopyFolder = "inputs";

    /// <summary>How far above a result folder its study may lie.</summary>
    private const int MostLevels = 8;

    private const int LongestName = 130;

    /// <summary>The item for a file.</summary>
    public static string Item(string name, string path) => $"{HashOfFile(path)} {Short(name)}";

    /// <summary>The recorded hash of a name; null where none is recorded.</summary>
    public static string? HashOf(string name, IEnumerable<string> items) =>
        items.Select(item => item.Split(' ', 2)).FirstOrDefault(item => item[^1] == Short(name))?[0];

    /// <summary>Returns the path of a file with the recorded content; null if there is none.</summary>
    /// <remarks>It looks in the folder, in the folders above it, and among the folder's own copies.</remarks>
    public static string? Find(string folder, string name, string sha256) =>
        Candidates(folder, name).Concat(ListCopies(folder, name)).FirstOrDefault(path => HashOfFile(path) == sha256);

    /// <summary>Whether files of this name are there, but none with the recorded content.</summary>
    public static bool IsChanged(string folder, string item) =>
        item.Split(' ', 2) is [var sha256, var name]
        && Candidates(folder, name).Any()
        && Candidates(folder, name).All(path => HashOfFile(path) != sha256);

    private static IEnumerable<string> ListCopies(string folder, string name)
    {
        var copies = Path.GetFullPath(Path.Combine(folder, CopyFolder));
        var keyFolders = Directory.Exists(copies) ? Directory.GetDirectories(copies, "*", new EnumerationOptions()) : [];
        return keyFolders.Order(StringComparer.Ordinal)
            .Select(keyFolder => Path.Combine(keyFolder, Path.GetFileName(name)))
            .Where(File.Exists);
    }

    private static IEnumerable<string> Candidates(string folder, string name)
    {
        var above = Path.GetFullPath(folder);
        for (var level = 0; level < MostLevels && above is not null; level++)
        {
            var path = Path.GetFullPath(name, above);
            if (File.Exists(path))
            {
                yield return path;
            }

            above = Path.GetDirectoryName(above);
        }
    }

    private static string HashOfFile(string path)
    {
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        return Convert.ToHexStringLower(SHA256.HashData(file));
    }

    private static string Short(string name) => name.Length <= LongestName ? name : name[^LongestName..];
}
