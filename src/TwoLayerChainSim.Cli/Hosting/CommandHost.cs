using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using TwoLayerChainSim.Cli.Commands;
using TwoLayerChainSim.Commands.Pipeline;

namespace TwoLayerChainSim.Cli.Hosting;

/// <summary>The .NET generic host that runs one command. It owns the start, the logging and the shutdown.</summary>
/// <remarks>
/// The host stops when the command ends or a signal arrives. After a signal, it waits for the command to save its
/// finished runs, but no longer than <see cref="Interruption.GracePeriod"/>.
/// </remarks>
internal static class CommandHost
{
    /// <summary>Runs the command that the arguments name, and returns its exit code.</summary>
    /// <param name="runner">The runner of the experiments; tests pass a scripted one.</param>
    public static async Task<int> RunAsync(string[] args, IExperimentRunner runner, Terminal terminal)
    {
        using var host = Build(args, runner, terminal);
        var interruption = host.Services.GetRequiredService<Interruption>();
        var command = host.Services.GetRequiredService<CommandService>();
        try
        {
            await host.StartAsync().ConfigureAwait(continueOnCapturedContext: false);
        }
        catch (OperationCanceledException) when (interruption.ExitCode is not null)
        {
            // A signal arrived during the start. The shutdown below waits for the command if it has begun.
        }

        await host.WaitForShutdownAsync().ConfigureAwait(continueOnCapturedContext: false);
        if (command.Execution is { IsCompleted: true } execution)
        {
            return await execution.ConfigureAwait(continueOnCapturedContext: false);
        }

        // Only a signal stops the host before the command has ended. The command's threads would keep the process
        // alive, so it is ended here.
        var signalExitCode = interruption.ExitCode ?? ExitCodes.Failed;
        Environment.Exit(signalExitCode);
        return signalExitCode; // Never reached, but the compiler requires it.
    }

    private static IHost Build(string[] args, IExperimentRunner runner, Terminal terminal)
    {
        // The builder is empty, so that no configuration file or environment variable can change a run.
        var builder = Host.CreateEmptyApplicationBuilder(settings: null);
        var standardError = new StandardErrorLogger(terminal);
        builder.Logging.AddProvider(standardError);

        // The host's own log lines, such as "Hosting started", mean nothing to the user of a command.
        builder.Logging.AddFilter(category: "Microsoft", LogLevel.None);

        var services = builder.Services;
        services.Configure<HostOptions>(options => options.ShutdownTimeout = Interruption.GracePeriod);
        services.AddSingleton(terminal);
        services.AddSingleton<Interruption>();
        services.AddSingleton<IHostLifetime>(provider => provider.GetRequiredService<Interruption>());
        services.AddSingleton(provider =>
        {
            var interruption = provider.GetRequiredService<Interruption>();
            var commands = CommandCatalog.Create(terminal, interruption, runner);
            return new CommandLine(commands, terminal, interruption, standardError);
        });

        // The brackets pass args as one constructor argument. The other arguments come from the services.
        services.AddSingleton(provider => ActivatorUtilities.CreateInstance<CommandService>(provider, [args]));
        services.AddHostedService(provider => provider.GetRequiredService<CommandService>());
        return builder.Build();
    }
}
