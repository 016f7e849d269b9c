using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Scenarios.Keys;

namespace TwoLayerChainSim.Commands.Papers.Games;

/// <summary>The list of standalone games and of the keys that their YAML files accept.</summary>
internal static class GameCatalog
{
    /// <summary>A new game of each kind with its defaults, in the order of <c>docs/games.md</c>.</summary>
    public static ImmutableArray<Game> All =>
    [
        new StackelbergRound(), new ShapleyShares(), new DataSubmission(), new ZeroDeterminantPayment(),
        new ContractMenu(),
        new PbftLatency(), new PrivacyNoiseLevels(),
    ];

    /// <summary>The keys that all games share; the first one, <c>kind</c>, selects the game.</summary>
    /// <remarks>Every game inherits them from <c>Game</c>, so reading them from the first game suffices.</remarks>
    public static ImmutableArray<ScenarioKey> Common { get; } = Keys(All[0], isCommon: true);

    /// <summary>Returns the keys that are specific to a game.</summary>
    public static ImmutableArray<ScenarioKey> GetKeys(Game game) => Keys(game, isCommon: false);

    private static ImmutableArray<ScenarioKey> Keys(Game game, bool isCommon) =>
    [
        .. from setting in Setting.Discover(game)
           let isDeclaredInBase = setting.Property.DeclaringType == typeof(Game)
           where isDeclaredInBase == isCommon
           select setting.Key,
    ];
}

/// <summary>The attribute of the setting <c>kind</c>. Its allowed words are the games of the catalogue.</summary>
internal sealed class GameSettingAttribute() : SettingAttribute("Which game is played", "[P]")
{
    public override ImmutableArray<KeyChoice> Choices { get; } =
        [.. GameCatalog.All.Select(game => new KeyChoice(game.Kind, game.Description, game.Source))];
}
