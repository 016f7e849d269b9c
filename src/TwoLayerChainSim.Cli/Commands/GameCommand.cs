using TwoLayerChainSim.Papers.Games;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>The command <c>game FILE</c>, which plays an incentive game without simulating a network.</summary>
internal sealed class GameCommand(Terminal terminal) : ICliCommand
{
    public Command Create()
    {
        var file = SharedOptions.CreateFileArgument(
            "Game file, see docs/games.md; kinds: " + string.Join(", ", GameDocument.Kinds), isRequired: true);
        var command = new CommandWithExample(
            "game", "Plays an incentive game without a network and plots the result",
            "game topologies/games/stackelberg.yaml",
            file,
            [
                SharedOptions.Output, SharedOptions.Force, SharedOptions.Resume, SharedOptions.Format,
                SharedOptions.Verbose,
            ]);
        command.SetAction(parsed => Run(parsed.GetRequiredValue(file)!, parsed));
        return command;
    }

    private int Run(string file, ParseResult parsed)
    {
        var (outcome, errors) = new GameRunner(TimeProvider.System).Run(file, SharedOptions.GetSettings(parsed));
        if (outcome is null)
        {
            ScenarioSource.PrintDiagnostics(errors);
            return ExitCodes.BadInput;
        }

        terminal.WriteOutcome(outcome, parsed);
        return ExitCodes.Done;
    }
}
