using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Scenarios.Resolving;

/// <summary>The paths of result files, which users pass on: without the working folder and the home folder.</summary>
internal static partial class LocalPaths
{
    // A path is a word of its own, or the value in key=value, in a list or between quotes.
    private const string Start = @"(?<![\w.~/\\-])";
    private const string End = @"(?![\w-]|\.\w)";
    private const string Separator = @"[/\\]+";

    private static string Home => Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);

    /// <summary>Makes a text's paths relative to the working folder, and writes <c>~</c> for the home folder.</summary>
    public static string Shorten(string text) => Replace(Replace(text, Environment.CurrentDirectory, "."), Home, "~");

    /// <summary>Shortens a command for config.yaml, whose program is looked for around the working folder.</summary>
    /// <param name="folder">The folder in which the command runs.</param>
    public static IEnumerable<string> Record(IEnumerable<string> words, string folder) => words.Select((word, index) =>
    {
        var working = Environment.CurrentDirectory;
        var isInFolder = Replace(word, folder, ".") != word && Contains(working, folder);
        return ShortenWord(word, isInFolder ? folder : working, isProgram: index == 0);
    });

    /// <summary>Shortens a word of a command that runs in a folder.</summary>
    /// <param name="isProgram">True for the first word, which is looked up on the PATH if it has no folder.</param>
    public static string ShortenWord(string word, string folder, bool isProgram)
    {
        var (working, shortened) = (Environment.CurrentDirectory, Replace(word, folder, "."));
        if (Contains(working, folder) || !IsInHome(working))
        {
            shortened = Replace(shortened, working, Path.GetRelativePath(folder, working));
        }

        shortened = Replace(shortened, Home, "~");
        var hasLostFolder = shortened != word && Path.GetFileName(shortened) == shortened;
        return isProgram && hasLostFolder ? $"./{shortened}" : shortened;
    }

    /// <summary>Replaces the <c>~</c> at the start of each path in a text by the home folder.</summary>
    public static string ExpandHome(string text) => Home.Length == 0 ? text : Tilde().Replace(text, _ => Home);

    /// <summary>Returns the path with which a scenario in a folder names a file or folder outside it.</summary>
    /// <remarks>A project is moved together with its results, but data elsewhere stay where they are.</remarks>
    public static string Locate(string path, string folder)
    {
        var working = Environment.CurrentDirectory;
        var isInProject = IsBelowRoot(working) && Contains(working, path);
        if (isInProject && (Contains(working, folder) || !IsInHome(path)))
        {
            return Path.GetRelativePath(folder, path).Replace(Path.DirectorySeparatorChar, '/');
        }

        return IsInHome(path) ? $"~{path[Path.TrimEndingDirectorySeparator(Home).Length..]}" : path;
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

    private static bool IsInHome(string path) => IsBelowRoot(Home) && Contains(Home, path);

    private static bool IsBelowRoot(string folder) => !string.IsNullOrEmpty(Path.GetDirectoryName(folder));

    /// <remarks>Python doubles the backslashes of a path when it quotes it.</remarks>
    private static string ToPattern(string folder) =>
        Start + string.Join(Separator, Path.TrimEndingDirectorySeparator(folder).Split('/', '\\').Select(Regex.Escape));

    [GeneratedRegex($@"{Start}~(?=[/\\]|\z)")]
    private static partial Regex Tilde();
}
