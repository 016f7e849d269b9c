using System.Runtime.InteropServices;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace TwoLayerChainSim.Cli.Hosting;

/// <summary>
/// The component that tells the .NET generic host when to stop (its <em>lifetime</em>). It turns Ctrl-C (SIGINT) and
/// SIGTERM into a shutdown, and remembers the matching exit code.
/// </summary>
/// <remarks>
/// It replaces the host's console lifetime, which does not tell the two signals apart. The handler of
/// System.CommandLine is switched off, because it would end the process 2 s after the signal and lose finished runs.
/// </remarks>
internal sealed class Interruption(
    Terminal terminal, IHostApplicationLifetime application, ILogger<Interruption> logger)
    : IHostLifetime, IDisposable
{
    /// <summary>
    /// The time from the first signal until the process exits even if runs are still going on. It is a little less than
    /// the 30 s that batch systems commonly wait after SIGTERM before they kill a job.
    /// </summary>
    public static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(27);

    private PosixSignalRegistration? _interrupt;
    private PosixSignalRegistration? _terminate;
    private int _exitCode;

    /// <summary>The token that is cancelled when the host begins to stop, which the first signal causes.</summary>
    public CancellationToken Token => application.ApplicationStopping;

    /// <summary>The exit code for the first signal (130 or 143), or null if no signal has arrived.</summary>
    public int? ExitCode => _exitCode == 0 ? null : _exitCode;

    /// <summary>The line that answers the first signal.</summary>
    public string Message { get; set; } = $"Stopping (up to {GracePeriod.TotalSeconds:0} s). Finished runs are saved.";

    /// <summary>Registers the signal handlers. The host calls it before it starts the command.</summary>
    public Task WaitForStartAsync(CancellationToken cancellationToken)
    {
        _interrupt =
            PosixSignalRegistration.Create(PosixSignal.SIGINT, context => OnSignal(context, ExitCodes.Interrupted));
        _terminate =
            PosixSignalRegistration.Create(PosixSignal.SIGTERM, context => OnSignal(context, ExitCodes.Terminated));
        return Task.CompletedTask;
    }

    /// <summary>Does nothing: the handlers stay registered until the host is disposed.</summary>
    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose()
    {
        _interrupt?.Dispose();
        _terminate?.Dispose();
    }

    private void OnSignal(PosixSignalContext context, int exitCode)
    {
        // GNU timeout and some batch systems send the same signal twice; the repeat must not abort the shutdown. But
        // SIGTERM after SIGINT, or SIGINT after SIGTERM, ends the process at once.
        var earlierExitCode = Interlocked.CompareExchange(ref _exitCode, exitCode, comparand: 0);
        var isFirstSignal = earlierExitCode == 0;
        context.Cancel = isFirstSignal || earlierExitCode == exitCode;
        if (!isFirstSignal)
        {
            return;
        }

        if (terminal.IsErrorOnScreen)
        {
            terminal.Error.WriteLine(); // Ends the progress line.
        }

        logger.WriteLine(LogLevel.Information, Message);
        application.StopApplication();
    }
}
