using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Papers.Games;

/// <summary>
/// A kind of game that a file can ask for, played alone without a network; its settings are the keys. A new one is a file and a
/// catalogue line.
/// </summary>
/// <param name="kind">The word of the key <c>kind</c>.</param>
/// <param name="description">What it is, in a sentence.</param>
/// <param name="source">Paper and place.</param>
internal abstract class Game(string kind, string description, string source)
{
    [GameSetting]
    public string Kind { get; init; } = kind;

    [Setting("Name of the result folder; default: the name of the file", "[P]")]
    public string Name { get; init; } = "game";

    [Setting("Seed of all random draws", "[P]", "0", "9223372036854775807")]
    public ulong Seed { get; init; } = 1;

    public string Description => description;

    public string Source => source;

    /// <summary>An item of its list <c>clients</c> with its defaults; null when it has no such list.</summary>
    public virtual ClientGroup? NewClient() => null;

    /// <summary>Plays it; null after errors, which name the feasible region, were reported.</summary>
    /// <param name="file">The file with its settings; takes the errors.</param>
    public abstract GameResult? Play(GameFile file);
}

/// <summary>What a game gives.</summary>
internal sealed record GameResult
{
    /// <summary>The answer in sentences.</summary>
    public required ImmutableArray<string> Findings { get; init; }

    /// <summary>The exact table.</summary>
    public required ResultTable Table { get; init; }

    /// <summary>The table for people. Default: the exact one.</summary>
    public ResultTable Digest
    {
        get => field ?? Table;
        init;
    }

    public required ImmutableArray<Figure> Figures { get; init; }
}
