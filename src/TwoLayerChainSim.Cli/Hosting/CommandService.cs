using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace TwoLayerChainSim.Cli.Hosting;

/// <summary>The hosted service that executes the command line and then stops the host.</summary>
internal sealed class CommandService(
    string[] args, CommandLine commandLine, IHostApplicationLifetime lifetime, ILogger<CommandService> logger)
    : IHostedService
{
    /// <summary>The running or finished command, whose result is the exit code; null before the start.</summary>
    public Task<int>? Execution { get; private set; }

    public Task StartAsync(CancellationToken cancellationToken)
    {
        // A command computes for minutes without awaiting. It gets a thread of its own, so that the thread pool stays
        // free for the progress display and the shutdown.
        Execution = Task.Factory
            .StartNew(ExecuteAsync, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)
            .Unwrap();
        return Task.CompletedTask;
    }

    /// <summary>Waits for the command to end. It does not throw: the caller reads <see cref="Execution"/>.</summary>
    /// <param name="cancellationToken">The token that the host cancels when its shutdown timeout has passed.</param>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        var execution = Execution ?? Task.CompletedTask;
        await execution.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task<int> ExecuteAsync()
    {
        Log.Use(logger);
        try
        {
            return await commandLine.RunAsync(args);
        }
        finally
        {
            lifetime.StopApplication();
        }
    }
}
