using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using TwoLayerChainSim.Cli;
using TwoLayerChainSim.Cli.Commands;

namespace TwoLayerChainSim;

/// <summary>
/// The entry point of the simulator's command line. A user's program calls it to add its own schemes, aggregation
/// rules, attacks, protocols or metrics.
/// </summary>
public static class TwoLayerChain
{
    /// <summary>
    /// Registers the user's extensions beside the built-in ones, then runs the command that the arguments name.
    /// </summary>
    /// <param name="args">The command-line arguments, such as <c>compare study.yaml</c>.</param>
    /// <param name="own">The user's schemes, aggregation rules, attacks, consensus protocols and metrics.</param>
    /// <returns>The exit code.</returns>
    public static async Task<int> RunAsync(string[] args, params IEnumerable<ICatalogueEntry> own)
    {
        // The catalogues, which list all schemes, rules and so on, read the user's entries from this registry.
        OwnEntries.Add(own);

        // Reject an entry whose name is invalid or already taken.
        if (OwnParts.FindNameError() is { } problem)
        {
            Console.Error.WriteLine($"error: {problem}");
            return ExitCodes.BadInput;
        }

        CultureInfo.CurrentCulture = CultureInfo.DefaultThreadCurrentCulture = CultureInfo.InvariantCulture;

        // An empty builder, so that no configuration file or environment variable can change a run.
        var builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Services.AddSingleton<Interruption>();
        builder.Services.AddSingleton<IExperimentRunner>(new ExperimentRunner(TimeProvider.System));
        builder.Services.AddSingleton(services =>
        {
            var interruption = services.GetRequiredService<Interruption>();
            var runner = services.GetRequiredService<IExperimentRunner>();
            return new CommandLine(CommandCatalog.Create(interruption, runner), interruption);
        });

        using var host = builder.Build();
        return await host.Services.GetRequiredService<CommandLine>().RunAsync(args);
    }
}
