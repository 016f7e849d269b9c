using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Scenarios.Resolving;

/// <summary>Keeps local paths, which usually have the user's name, out of the files that users pass on.</summary>
internal static partial class LocalPaths
{
    // A path is a word of its own, or the value in key=value, in a list or between quotes.
    private const string Start = @"(?<![\w.~/\\-])";
    private const string End = @"(?![\w-]|\.\w)";
    private const string Separator = @"[/\\]+";

    private static string Home => Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);

    /// <summary>The home folder is often a link, while the working folder is always known by its real path.</summary>
    private static readonly string[] HomePaths =
    [
        .. new[] { Home, ResolveLinks(Home) }.Where(IsBelowRoot).Select(path => Path.TrimEndingDirectorySeparator(path))
            .Distinct(),
    ];

    /// <summary>Shortens the paths in a text for people: from the working folder on, or from <c>~</c>.</summary>
    public static string Shorten(string text) =>
        HomePaths.Aggregate(Replace(text, Environment.CurrentDirectory, "."), (own, home) => Replace(own, home, "~"));

    /// <summary>Writes <c>~</c> for the home folder in a text that the program reads again.</summary>
    /// <remarks>The working folder stays, because the text must mean the same wherever a command starts.</remarks>
    public static string Record(string text) => HomePaths.Aggregate(text, (own, home) =>
        own.Contains(Path.GetFileName(home), StringComparison.Ordinal)
            ? Regex.Replace(own, ToPattern(home) + $"(?={Separator})", "~")
            : own);

    /// <summary>Replaces the <c>~</c> at the start of each path in a text by the home folder.</summary>
    public static string ExpandHome(string text) => Home.Length == 0 ? text : Tilde().Replace(text, _ => Home);

    /// <summary>Returns the path with which a scenario in a folder names a file or folder outside it.</summary>
    /// <remarks>A project is moved together with its results, but data elsewhere stay where they are.</remarks>
    public static string Locate(string path, string folder)
    {
        var working = Environment.CurrentDirectory;
        var isInProject = IsBelowRoot(working) && Contains(working, path);
        var home = HomePaths.FirstOrDefault(home => Contains(home, path));
        if (isInProject && (Contains(working, folder) || home is null))
        {
            return Path.GetRelativePath(folder, path).Replace(Path.DirectorySeparatorChar, '/');
        }

        return home is null ? path : $"~{path[home.Length..]}";
    }

    public static bool Contains(string folder, string path) =>
        Path.GetRelativePath(folder, path) is var relative
        && !Path.IsPathRooted(relative) && relative.Split(Path.DirectorySeparatorChar)[0] != "..";

    /// <summary>Gives a folder another name in all paths of a text. The name "." is left out before a file.</summary>
    private static string Replace(string text, string folder, string name)
    {
        if (!IsBelowRoot(folder) || !text.AsSpan().ContainsAny('/', '\\'))
        {
            return text;
        }

        text = name == "." ? Regex.Replace(text, ToPattern(folder) + Separator + @"(?=[\w.])", string.Empty) : text;
        return Regex.Replace(text, ToPattern(folder) + End, _ => name);
    }

    private static string ResolveLinks(string folder)
    {
        if (!IsBelowRoot(folder) || !Directory.Exists(folder))
        {
            return folder;
        }

        var path = Path.Combine(ResolveLinks(Path.GetDirectoryName(folder)!), Path.GetFileName(folder));
        return Directory.ResolveLinkTarget(path, returnFinalTarget: true) is { } target
            ? ResolveLinks(target.FullName)
            : path;
    }

    private static bool IsBelowRoot(string folder) => !string.IsNullOrEmpty(Path.GetDirectoryName(folder));

    /// <remarks>Python doubles the backslashes of a path when it quotes it.</remarks>
    private static string ToPattern(string folder) =>
        Start + string.Join(Separator, Path.TrimEndingDirectorySeparator(folder).Split('/', '\\').Select(Regex.Escape));

    [GeneratedRegex($@"{Start}~(?=[/\\]|\z)")]
    private static partial Regex Tilde();
}
