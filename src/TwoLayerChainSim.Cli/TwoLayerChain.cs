using TwoLayerChainSim.Cli;
using TwoLayerChainSim.Commands.Pipeline;

namespace TwoLayerChainSim;

/// <summary>
/// The entry point of the simulator's command line. A user's program calls it to add its own schemes, aggregation
/// rules, attacks, protocols, metrics or Sim# processes.
/// </summary>
public static class TwoLayerChain
{
    /// <summary>
    /// Registers the user's extensions beside the built-in ones, then runs the command that the arguments name.
    /// </summary>
    /// <param name="args">The command-line arguments, such as <c>compare study.yaml</c>.</param>
    /// <param name="own">The user's schemes, aggregation rules, attacks, protocols, metrics and processes.</param>
    /// <returns>The exit code.</returns>
    public static async Task<int> RunAsync(string[] args, params IEnumerable<ICatalogueEntry> own)
    {
        OwnEntries.Add(own);
        if (UserExtensions.FindNameError() is { } problem)
        {
            Log.Error(problem);
            return ExitCodes.BadInput;
        }

        CultureInfo.CurrentCulture = CultureInfo.DefaultThreadCurrentCulture = CultureInfo.InvariantCulture;
        return await CommandHost.RunAsync(args, new StudyPipeline(TimeProvider.System), Terminal.OfProcess);
    }
}
