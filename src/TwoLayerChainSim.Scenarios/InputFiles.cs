using System.Security.Cryptography;
using System.Text;

namespace TwoLayerChainSim.Scenarios;

/// <summary>
/// The record of the files that a scenario's runs read. It is a list under the scenario key <c>input-files</c>. Each
/// item consists of a file's SHA-256, a space and the file's name.
/// </summary>
/// <remarks>Names are relative to the scenario, so that a study and its results can be moved together.</remarks>
internal static class InputFiles
{
    public const string Key = "input-files";

    /// <summary>
    /// The subfolder in which a result folder keeps copies of input files. Each copy is in a further subfolder, named
    /// after the scenario key that refers to the file.
    /// </summary>
    public const string CopyFolder = "inputs";

    /// <summary>The number of folders to search, from the result folder upwards.</summary>
    private const int MaxLevels = 8;

    /// <summary>
    /// The maximum length of a name in an item. Of a longer path, only the end is kept, because the end holds the file
    /// name.
    /// </summary>
    private const int MaxNameLength = 130;

    /// <summary>Hashes the file at a path and returns its list item.</summary>
    public static string CreateItem(string name, string path) => $"{HashFile(path)} {Truncate(name)}";

    /// <summary>Returns the hash of the item with this file name; null if there is no such item.</summary>
    public static string? FindHash(string name, IEnumerable<string> items) => items
        .Select(item => item.Split(' ', 2))
        .Select(parts => (Hash: parts[0], Name: parts[^1]))
        .Where(item => item.Name == Truncate(name))
        .Select(item => item.Hash)
        .FirstOrDefault();

    /// <summary>Returns the path of a file with the recorded content; null if there is none.</summary>
    /// <remarks>It looks in the folder, in the folders above it, and in its <see cref="CopyFolder"/>.</remarks>
    public static string? Find(string folder, string name, string sha256) =>
        ListCandidates(folder, name).Concat(ListCopies(folder, name)).FirstOrDefault(path => HashFile(path) == sha256);

    /// <summary>Returns whether files with the item's name exist, but none has the recorded content.</summary>
    public static bool IsChanged(string folder, string item) =>
        item.Split(' ', 2) is [var sha256, var name]
        && ListCandidates(folder, name).Any()
        && ListCandidates(folder, name).All(path => HashFile(path) != sha256);

    private static IEnumerable<string> ListCopies(string folder, string name)
    {
        var copies = Path.GetFullPath(Path.Combine(folder, CopyFolder));

        // The default EnumerationOptions skip inaccessible folders instead of throwing an exception.
        var keyFolders =
            Directory.Exists(copies) ? Directory.GetDirectories(copies, "*", new EnumerationOptions()) : [];
        return keyFolders.Order(StringComparer.Ordinal)
            .Select(keyFolder => Path.Combine(keyFolder, Path.GetFileName(name)))
            .Where(Path.Exists);
    }

    /// <summary>Lists the existing files with this name in the folder and in the folders above it.</summary>
    private static IEnumerable<string> ListCandidates(string folder, string name)
    {
        var above = Path.GetFullPath(folder);
        for (var level = 0; level < MaxLevels && above is not null; level++)
        {
            var path = Path.GetFullPath(name, above);
            if (Path.Exists(path))
            {
                yield return path;
            }

            above = Path.GetDirectoryName(above);
        }
    }

    /// <summary>Hashes a file, or the names and contents of the logs in a folder.</summary>
    public static string HashFile(string path)
    {
        if (Directory.Exists(path))
        {
            var logs = InputFolder.ListFiles(path).Select(log => $"{HashFile(log)} {InputFolder.GetName(path, log)}\n");
            return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Concat(logs))));
        }

        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        return Convert.ToHexStringLower(SHA256.HashData(file));
    }

    private static string Truncate(string name) => name.Length <= MaxNameLength ? name : name[^MaxNameLength..];
}
