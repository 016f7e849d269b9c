using TwoLayerChainSim.Cli.Explore;
using TwoLayerChainSim.Studies.Programs.Sources;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>The command <c>explore [FILE]</c>, which serves a page whose controls ask compare and plan.</summary>
internal sealed class ExploreCommand(Terminal terminal, Interruption interruption) : ICliCommand
{
    private static readonly Option<long?> Port =
        SharedOptions.CreateIntegerOption("--port", "Port on 127.0.0.1 (default: any free one)", 1024, 65535);

    public Command Create()
    {
        var file = SharedOptions.CreateFileArgument(
            "Scenario file or built-in name; without it or any option for the deployment, the page opens with an "
                + "example city",
            isRequired: false);
        var command = new CommandWithExample(
            "explore", "Opens a local page on which you move sliders and watch the curves", example: "explore", file,
            [.. QuestionOptions.All, SharedOptions.Seed, SharedOptions.Replications, Port, SharedOptions.Threads]);
        command.SetAction((parsed, _) => RunAsync(parsed.GetValue(file), parsed));
        return command;
    }

    /// <remarks>A control may make an invalid variant valid, so such a variant is listed with its program.</remarks>
    private static IEnumerable<ResolvedScenario> ListVariants(ResolvedScenario scenario) =>
        from variant in scenario.Settings.Compare.Variants
        let program = variant.Changes.Where(change => change.Key.Path == ProgramRecord.ProgramKey)
        let changed = scenario.WithChanges(variant.Changes, overrides: []).Scenario
            ?? scenario.WithChanges(program, overrides: []).Scenario
        where changed is not null
        select changed;

    private async Task<int> RunAsync(string? file, ParseResult parsed)
    {
        var form = new ExploreForm(QuestionOptions.Read(file, parsed));
        ProgramNotice.Write([form.Base, .. ListVariants(form.Base)]);
        var settings = new ExperimentSettings { Threads = SharedOptions.GetThreadCount(parsed) };
        using var server = new ExploreServer(form, settings, (int?)parsed.GetValue(Port));
        interruption.Message = "Stopping.";

        terminal.Out.WriteLine($"Open this address in a browser; Ctrl-C stops the page.\n{server.Address}");
        terminal.Out.Flush();
        if (terminal.IsOutOnScreen)
        {
            // Other users can read a browser's command line, so the token stays out of it.
            DesktopBrowser.TryOpen(server.CreateSingleUseAddress());
        }

        await server.ServeAsync(interruption.Token);
        return ExitCodes.Done;
    }
}
