namespace TwoLayerChainSim.Studies.Programs.Sources;

/// <summary>
/// Searches for the folders that may hold the source files of a user's training program, such as the Python modules
/// that it imports. The searches are limited in depth and in the number of folders.
/// </summary>
internal static class SourceFolders
{
    private const int MaximumDepth = 4;
    private const int MaximumCount = 2_000;
    private const int MaximumAncestors = 8;

    /// <summary>Lists a folder and its subfolders, breadth first and by name.</summary>
    /// <remarks>Hidden folders, links and folders with installed packages are skipped.</remarks>
    public static IReadOnlyList<string> ListTree(string root)
    {
        List<string> folders = Directory.Exists(root) ? [root] : [];
        var level = folders.ToArray();
        for (var depth = 0; depth < MaximumDepth; depth++)
        {
            level = [.. level.SelectMany(ListSubfolders).Take(MaximumCount - folders.Count)];
            folders.AddRange(level);
        }

        return folders;
    }

    /// <summary>Lists the folders above a folder, the nearest first.</summary>
    public static IEnumerable<string> ListAncestors(string folder)
    {
        var ancestor = Directory.GetParent(Path.TrimEndingDirectorySeparator(folder));
        for (var level = 0; level < MaximumAncestors && ancestor is not null; level++)
        {
            yield return ancestor.FullName;
            ancestor = ancestor.Parent;
        }
    }

    /// <summary>Returns whether a folder is a Python environment or holds installed packages.</summary>
    public static bool HoldsInstalledPackages(string folder) =>
        Path.GetFileName(folder) is "site-packages" or "dist-packages" or "node_modules"
        || File.Exists(Path.Combine(folder, "pyvenv.cfg"))
        || Directory.Exists(Path.Combine(folder, "conda-meta"));

    private static IEnumerable<string> ListSubfolders(string folder)
    {
        var options = new EnumerationOptions { AttributesToSkip = FileAttributes.Hidden | FileAttributes.ReparsePoint };
        try
        {
            return Directory.GetDirectories(folder, "*", options)
                .Where(subfolder => !HoldsInstalledPackages(subfolder))
                .Order(StringComparer.Ordinal);
        }
        catch (IOException)
        {
            // The folder was removed during the search.
            return [];
        }
    }
}
