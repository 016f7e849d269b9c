using TwoLayerChainSim.Experiments.Scenario.Reading;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>A scenario or game of the folder topologies, built into the program so that its name works in any folder.</summary>
/// <param name="FileName">Its path in a clone, such as <c>topologies/feng2022.yaml</c>.</param>
internal sealed record ShippedScenario(string FileName)
{
    private const string Folder = "topologies/";
    private const string GameFolder = "games/";

    /// <summary>Verbs that have a section of their own in a scenario.</summary>
    private static readonly string[] Sections = ["plan", "map", "sweep", "stress", "compare"];

    /// <summary>The scenarios by name, then the games.</summary>
    public static ImmutableArray<ShippedScenario> All { get; } =
    [
        .. typeof(ShippedScenario).Assembly.GetManifestResourceNames().Where(name => name.StartsWith(Folder, StringComparison.Ordinal))
            .Select(name => new ShippedScenario(name)).OrderBy(one => one.IsGame).ThenBy(one => one.Name, StringComparer.Ordinal),
    ];

    /// <summary>Such as <c>feng2022</c> or <c>games/contract</c>.</summary>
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

    /// <summary>The verb that it was written for.</summary>
    public string Verb => IsGame ? "game" : Array.Find(Sections, section => After($"{section}:") is not null) ?? "run";

    /// <summary>What it answers: the description of a scenario, the first comment of a game.</summary>
    public string Question => After(IsGame ? "#" : "description:")!.Trim(' ', '"');

    /// <summary>
    /// What a word of the command line stands for; null for a file of the user's. A path of the manual works where there is no folder
    /// topologies. <c>feng2022.yaml</c> never does: it means a changed copy, which the original must not silently replace.
    /// </summary>
    /// <param name="isGame">Whether a game is wanted, whose name then needs no folder.</param>
    public static ShippedScenario? For(string word, bool isGame) => File.Exists(word) ? null : All.FirstOrDefault(one =>
        one.IsGame == isGame && (one.Name == word || one.Name == GameFolder + word || (one.FileName == word && !Directory.Exists(Folder))));

    /// <summary>The name that was probably meant; null when none is close.</summary>
    public static string? Closest(string word, bool isGame) => Suggestion.For(
        Path.GetFileNameWithoutExtension(word), All.Where(one => one.IsGame == isGame).Select(one => Path.GetFileName(one.Name)));

    /// <summary>The text of a copy in the current folder.</summary>
    public string CopyNamed(string name) => Text
        .Replace($"\nname: {Name}\n", $"\nname: {name}\n", StringComparison.Ordinal)
        .Replace(FileName, $"{name}.yaml", StringComparison.Ordinal)
        .Replace($"twolayerchain {Verb} {Name}\n", $"twolayerchain {Verb} {name}.yaml\n", StringComparison.Ordinal)
        .Replace("README.md in this folder", "`twolayerchain list --keys`", StringComparison.Ordinal);

    private string? After(string start) =>
        Array.Find(Text.Split('\n'), line => line.StartsWith(start, StringComparison.Ordinal))?[start.Length..];
}
