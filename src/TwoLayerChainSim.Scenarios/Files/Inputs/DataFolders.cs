namespace TwoLayerChainSim.Scenarios.Files.Inputs;

/// <summary>The places on this machine where a copy of a <see cref="NamedDataSet"/> may be.</summary>
/// <param name="Working">The working folder.</param>
/// <param name="Home">The user's home folder.</param>
/// <param name="SystemDataSets">The folder into which Debian's packages install data sets.</param>
/// <param name="UserCache">The folder in which programs keep their caches for this user.</param>
internal sealed record DataFolders(string Working, string Home, string SystemDataSets, string UserCache)
{
    /// <summary>torchvision has no default root folder. These are the ones that its tutorials commonly use.</summary>
    private static readonly string[] TorchvisionRoots =
        [".", "data", "datasets", "dataset", ".pytorch", Path.Combine(".cache", "torch", "datasets")];

    /// <summary>Returns the folders of the current user and process.</summary>
    public static DataFolders FromEnvironment()
    {
        var home = GetFolder(Environment.SpecialFolder.UserProfile);
        var defaultCache = OperatingSystem.IsWindows()
            ? GetFolder(Environment.SpecialFolder.LocalApplicationData)
            : Path.Combine(home, ".cache");
        var chosenCache = Environment.GetEnvironmentVariable("XDG_CACHE_HOME");
        return new DataFolders(
            Working: Environment.CurrentDirectory,
            Home: home,
            SystemDataSets: "/usr/share/datasets",
            UserCache: string.IsNullOrEmpty(chosenCache) ? defaultCache : chosenCache);

        static string GetFolder(Environment.SpecialFolder folder) =>
            Environment.GetFolderPath(folder, Environment.SpecialFolderOption.DoNotVerify);
    }

    /// <summary>Returns the folder into which a data set is downloaded.</summary>
    public string GetCacheFolder(NamedDataSet dataSet) =>
        Path.GetFullPath(Path.Combine(UserCache, "twolayerchain", "datasets", dataSet.Name));

    /// <summary>Returns the first folder that has all files of a data set; null if there is none.</summary>
    public string? FindCopy(NamedDataSet dataSet)
    {
        var torchvisionFolders =
            from parent in new[] { Working, Path.Combine(Working, ".."), Home }
            from root in TorchvisionRoots
            select Path.Combine(parent, root, dataSet.TorchvisionName, "raw");
        string[] candidates =
            [GetCacheFolder(dataSet), .. torchvisionFolders, Path.Combine(SystemDataSets, dataSet.Name)];
        return candidates.Select(Path.GetFullPath).FirstOrDefault(HasAllFiles);
    }

    /// <summary>
    /// Returns whether a folder has all four files of a data set: the images and the labels, for training and for
    /// testing. Their names end in .gz. An unpacked file, without that extension, also counts.
    /// </summary>
    private static bool HasAllFiles(string folder) => NamedDataSet.FileNames
        .Select(name => Path.Combine(folder, name))
        .All(path => File.Exists(path) || File.Exists(Path.ChangeExtension(path, extension: null)));
}
