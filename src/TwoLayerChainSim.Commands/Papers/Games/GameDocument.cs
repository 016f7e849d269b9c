using System.Text;
using TwoLayerChainSim.Answers.Web;
using TwoLayerChainSim.Scenarios.Keys;

namespace TwoLayerChainSim.Commands.Papers.Games;

/// <summary>Generates the section of docs/games.md that lists each standalone game with its keys.</summary>
internal static class GameDocument
{
    /// <summary>The page's path in the repository.</summary>
    public const string FileName = "docs/games.md";

    /// <summary>The allowed values of a game file's key <c>kind</c>, which selects the game.</summary>
    public static IReadOnlyList<string> Kinds { get; } = [.. GameCatalog.All.Select(game => game.Kind)];

    /// <summary>Returns the page with its generated section brought up to date.</summary>
    /// <param name="page">The page; text outside of the generated section stays.</param>
    /// <returns>Null when the page has no generated section.</returns>
    public static string? Replace(string page) => GeneratedSection.Replace(page, CreateTables());

    private static string CreateTables()
    {
        var text = new StringBuilder("### Every kind\n\n");
        Append(text, GameCatalog.Common);
        foreach (var game in GameCatalog.All)
        {
            text.Append($"\n### {game.Kind}\n\n{game.Description} ({game.Source}). Example: ")
                .Append($"[{game.Kind}.yaml](../topologies/games/{game.Kind}.yaml).\n\n");
            Append(text, GameCatalog.GetKeys(game));

            if (game.NewClient() is { } client)
            {
                text.Append("\nItems of its list `clients`:\n\n");
                Append(text, Setting.DiscoverKeys(client));
            }
        }

        return text.Append('\n').ToString();
    }

    private static void Append(StringBuilder text, IEnumerable<ScenarioKey> keys)
    {
        var usualSource = keys.CountBy(key => key.Source).MaxBy(source => source.Value).Key;
        text.Append($"| key | default | allowed | meaning (source: {usualSource}) |\n|---|---|---|---|\n");
        foreach (var key in keys)
        {
            // The key "kind" is required, so it has no default. Each of its choices has a section.
            var isKind = key == GameCatalog.Common[0];
            var (defaultValue, meaning) = isKind ? ("", key.Description) : ($"`{key.Default}`", Describe(key));
            var source = key.Source == usualSource ? "" : $". *{key.Source}*";
            text.Append($"| `{key.Path}` | {defaultValue} | {FormatRange(key)} | {meaning}{source} |\n");
        }
    }

    /// <summary>Leaves out what stands elsewhere: the units, and the words that the meaning explains.</summary>
    private static string FormatRange(ScenarioKey key)
    {
        if (!key.Choices.IsEmpty && key != GameCatalog.Common[0])
        {
            return "a word";
        }

        return key.Allowed.Split(" (unit: ")[0].Replace("a number from ", "", StringComparison.Ordinal);
    }

    /// <summary>Returns a key's description, followed by its allowed words and their meanings if it has any.</summary>
    private static string Describe(ScenarioKey key) => key.Choices.IsEmpty
        ? key.Description
        : $"{key.Description}: "
            + $"{string.Join("; ", key.Choices.Select(choice => $"`{choice.Name}` {choice.Description}"))}";
}
