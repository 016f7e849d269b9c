using TwoLayerChainSim.Cli.Explore;

namespace TwoLayerChainSim.Cli.Commands;

/// <summary>The command <c>explore [FILE]</c>, which serves a page whose controls ask compare and plan.</summary>
internal sealed class ExploreCommand(Terminal terminal, Interruption interruption) : ICliCommand
{
    private static readonly Option<long?> Port =
        SharedOptions.CreateIntegerOption("--port", "Port on 127.0.0.1 (default: any free one)", 1024, 65535);

    public Command Create()
    {
        var file = SharedOptions.CreateScenarioArgument();
        var command = new CommandWithExample(
            "explore", "Opens a local page on which you move sliders and watch the curves", example: "explore", file,
            [Port, SharedOptions.Threads]);
        command.SetAction((parsed, _) => RunAsync(parsed.GetValue(file), parsed));
        return command;
    }

    private async Task<int> RunAsync(string? file, ParseResult parsed)
    {
        var form = new ExploreForm(parsed.RootCommandResult.Command, file);
        ProgramNotice.Write([form.Base]);
        var settings = new ExperimentSettings { Threads = SharedOptions.GetThreadCount(parsed) };
        using var server = new ExploreServer(form, settings, (int?)parsed.GetValue(Port));
        interruption.Message = "Stopping.";

        // Other users can read a browser's command line, so the token goes into a folder that only this user can read.
        var folder = Directory.CreateTempSubdirectory("twolayerchain-");
        try
        {
            terminal.Out.WriteLine($"Open this address in a browser; Ctrl-C stops the page.\n{server.Address}");
            terminal.Out.Flush();
            if (terminal.IsOutOnScreen)
            {
                var redirect = Path.Combine(folder.FullName, "explore.html");
                File.WriteAllText(redirect, $"<meta http-equiv=\"refresh\" content=\"0;url={server.Address}\">");
                DesktopBrowser.TryOpen(redirect);
            }

            await server.ServeAsync(interruption.Token);
            return ExitCodes.Done;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
