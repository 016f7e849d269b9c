using TwoLayerChainSim.Commands.Papers.Games;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>The command <c>game FILE</c>, which plays an incentive game without simulating a network.</summary>
internal sealed class GameCommand(Terminal terminal) : ICliCommand
{
    private readonly Option<string[]> _set =
        SharedOptions.CreateKeyValueOption("--set", "Set a key of the game file; repeatable", "key=value");

    public Command Create()
    {
        _set.CompletionSources.Clear(); // The keys of scenarios do not apply to games.
        var file = SharedOptions.CreateFileArgument(
            "Game file, see docs/games.md; kinds: " + string.Join(", ", GameDocument.Kinds), isRequired: true);
        var command = new CommandWithExample(
            "game", "Plays an incentive game without a network and plots the result",
            "game topologies/games/stackelberg.yaml",
            file,
            [
                _set, SharedOptions.Output, SharedOptions.Force, SharedOptions.Resume, SharedOptions.Format,
                SharedOptions.Verbose,
            ]);
        command.SetAction(parsed => Run(parsed.GetRequiredValue(file)!, parsed));
        return command;
    }

    private int Run(string file, ParseResult parsed)
    {
        var runner = new GameRunner(TimeProvider.System)
        {
            Overrides = [.. parsed.GetValue(_set)!.Select(ScenarioOverride.Parse)],
        };
        var (outcome, errors) = runner.Run(file, SharedOptions.GetSettings(parsed));
        if (outcome is null)
        {
            ScenarioSource.PrintDiagnostics(errors);
            return ExitCodes.BadInput;
        }

        terminal.WriteOutcome(outcome, parsed);
        return ExitCodes.Done;
    }
}
