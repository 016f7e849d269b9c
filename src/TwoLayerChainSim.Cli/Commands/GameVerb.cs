using TwoLayerChainSim.Papers.Games;

namespace TwoLayerChainSim.Cli.Verbs;

/// <summary><c>game FILE</c>: plays an incentive game alone, without a network.</summary>
internal sealed class GameVerb : IVerb
{
    public Command Create()
    {
        var file = SharedOptions.File("Game file, see docs/games.md; kinds: " + string.Join(", ", GameDocument.Kinds), isRequired: true);
        var command = new VerbCommand(
            "game", "Plays an incentive game without a network and plots the result", "game topologies/games/stackelberg.yaml",
            file, [SharedOptions.Output, SharedOptions.Force, SharedOptions.Resume, SharedOptions.Format]);
        command.SetAction(parsed => Run(parsed.GetRequiredValue(file)!, parsed));
        return command;
    }

    private static int Run(string file, ParseResult parsed)
    {
        var (outcome, errors) = new GameRunner(TimeProvider.System).Run(file, SharedOptions.Settings(parsed));
        if (outcome is null)
        {
            ScenarioSource.Explain(errors);
            return ExitCodes.BadInput;
        }

        OutcomeWriter.Print(outcome, parsed);
        return ExitCodes.Done;
    }
}
