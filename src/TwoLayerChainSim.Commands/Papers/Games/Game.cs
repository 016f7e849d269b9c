using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Papers.Games;

/// <summary>Base class of the standalone games, which the command <c>game</c> plays without a network.</summary>
/// <remarks>
/// The properties marked as settings are the keys of the game's YAML file. A setting's source gives the paper's value
/// in parentheses. To add a game, derive a class and list it in <see cref="GameCatalog"/>.
/// </remarks>
/// <param name="kind">The value of the key <c>kind</c> that selects this game.</param>
/// <param name="description">A one-sentence description for users.</param>
/// <param name="source">The paper and section that the game comes from.</param>
internal abstract class Game(string kind, string description, string source)
{
    /// <summary>The value of the key <c>kind</c>, which selects the game.</summary>
    [GameSetting]
    public string Kind { get; init; } = kind;

    [Setting("Name of the result folder; default: the name of the file", "[P]")]
    public string Name { get; init; } = "game";

    [Setting("Seed of all random draws", "[P]", "0", "9223372036854775807")]
    public ulong Seed { get; init; } = 1;

    public string Description => description;

    public string Source => source;

    /// <summary>
    /// Creates an item, with default values, of the game file's optional list <c>clients</c>, which describes the
    /// players. Returns null if this kind of game has no such list.
    /// </summary>
    public virtual ClientGroup? NewClient() => null;

    /// <summary>Plays the game. If settings are invalid, it reports them to the file and returns null.</summary>
    /// <param name="file">The parsed game file, which also collects the errors.</param>
    public abstract GameResult? Play(GameFile file);
}

/// <summary>The output of a game.</summary>
internal sealed record GameResult
{
    /// <summary>The results as sentences for the user.</summary>
    public required ImmutableArray<string> Findings { get; init; }

    /// <summary>The complete result table, written to CSV.</summary>
    public required ResultTable Table { get; init; }

    /// <summary>
    /// A short table for display. Default: <see cref="Table"/>.
    /// </summary>
    public ResultTable Rounded
    {
        get => field ?? Table;
        init;
    }

    public required ImmutableArray<Figure> Figures { get; init; }
}
