using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Scenarios;

/// <summary>
/// A scenario or game file from the repository's folder <c>topologies</c>. It is embedded in the program, so that users
/// can name it in any working directory.
/// </summary>
/// <param name="FileName">Its path in the repository, such as <c>topologies/feng2022.yaml</c>.</param>
internal sealed record ShippedScenario(string FileName)
{
    private const string Folder = "topologies/";
    private const string GameFolder = "games/";

    /// <summary>
    /// The commands whose settings are in a scenario section with the command's name, such as <c>sweep:</c>. If a file
    /// has several of these sections, it is meant for the command that comes first in this list.
    /// </summary>
    private static readonly string[] CommandSections = ["plan", "map", "sweep", "stress", "compare"];

    /// <summary>All built-in files: first the scenarios and then the games, each sorted by name.</summary>
    public static ImmutableArray<ShippedScenario> All { get; } =
    [
        .. typeof(ShippedScenario).Assembly.GetManifestResourceNames()
            .Where(name => name.StartsWith(Folder, StringComparison.Ordinal))
            .Select(name => new ShippedScenario(name)).OrderBy(shipped => shipped.IsGame)
            .ThenBy(shipped => shipped.Name, StringComparer.Ordinal),
    ];

    /// <summary>The name without extension, such as <c>feng2022</c> or <c>games/contract</c>.</summary>
    public string Name => Path.ChangeExtension(FileName[Folder.Length..], null);

    public bool IsGame => Name.StartsWith(GameFolder, StringComparison.Ordinal);

    public string Text
    {
        get
        {
            using var reader = new StreamReader(typeof(ShippedScenario).Assembly.GetManifestResourceStream(FileName)!);
            return reader.ReadToEnd().ReplaceLineEndings("\n");
        }
    }

    /// <summary>The command that the file was written for.</summary>
    public string Command =>
        IsGame ? "game" : Array.Find(CommandSections, section => FindRestOfLine($"{section}:") is not null) ?? "run";

    /// <summary>
    /// The question that the file answers: the description of a scenario, or the first comment of a game.
    /// </summary>
    public string Question => FindRestOfLine(IsGame ? "#" : "description:")!.Trim(' ', '"');

    /// <summary>Returns the built-in file that a command-line argument names; null for a file of the user's.</summary>
    /// <remarks>
    /// An existing file always wins. Otherwise <c>feng2022</c> names the built-in file, and so does
    /// <c>topologies/feng2022.yaml</c> if the working directory has no folder <c>topologies</c>. A plain
    /// <c>feng2022.yaml</c> always means the user's own copy, so it is an error if that copy is missing.
    /// </remarks>
    /// <param name="word">The command-line argument.</param>
    /// <param name="isGame">Whether to look for a game, whose name may then omit <c>games/</c>.</param>
    public static ShippedScenario? Find(string word, bool isGame)
    {
        return File.Exists(word) ? null : All.FirstOrDefault(shipped => shipped.IsGame == isGame && Matches(shipped));

        bool Matches(ShippedScenario shipped) =>
            shipped.Name == word || shipped.Name == GameFolder + word
                || (shipped.FileName == word && !Directory.Exists(Folder));
    }

    /// <summary>Returns the built-in name that is closest to a misspelt name; null if none is close.</summary>
    public static string? FindClosestName(string word, bool isGame) => Suggestion.FindClosest(
        Path.GetFileNameWithoutExtension(word),
        All.Where(shipped => shipped.IsGame == isGame).Select(shipped => Path.GetFileName(shipped.Name)));

    /// <summary>Returns the text for a copy in the current folder, with its name and usage comments adapted.</summary>
    /// <remarks>
    /// The copy has no README.md beside it, so a comment that refers to that file names a command instead.
    /// </remarks>
    public string CopyNamed(string name) => Text
        .Replace($"\nname: {Name}\n", $"\nname: {name}\n", StringComparison.Ordinal)
        .Replace(FileName, $"{name}.yaml", StringComparison.Ordinal)
        .Replace(
            $"twolayerchain {Command} {Name}\n", $"twolayerchain {Command} {name}.yaml\n", StringComparison.Ordinal)
        .Replace("README.md in this folder", "`twolayerchain list --keys`", StringComparison.Ordinal);

    /// <summary>Returns the rest of the first line that begins with this text; null if no line does.</summary>
    private string? FindRestOfLine(string start) =>
        Array.Find(Text.Split('\n'), line => line.StartsWith(start, StringComparison.Ordinal))?[start.Length..];
}
