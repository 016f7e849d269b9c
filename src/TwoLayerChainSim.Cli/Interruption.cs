using System.Runtime.InteropServices;

namespace TwoLayerChainSim.Cli;

/// <summary>
/// The signal handler that turns Ctrl-C (SIGINT) and SIGTERM into a cancelled token and the matching exit code.
/// </summary>
/// <remarks>
/// The handler of System.CommandLine is switched off, because it would end the process 2 s after the signal and lose
/// finished replications.
/// </remarks>
internal sealed class Interruption : IDisposable
{
    /// <summary>
    /// The time from the first signal until the process exits even if runs are still going on. It is a little less than
    /// the 30 s that batch systems commonly wait after SIGTERM before they kill a job.
    /// </summary>
    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(27);

    private readonly CancellationTokenSource _source = new();
    private readonly PosixSignalRegistration _interrupt;
    private readonly PosixSignalRegistration _terminate;
    private Timer? _deadline;
    private int _exitCode;

    public Interruption()
    {
        _interrupt =
            PosixSignalRegistration.Create(PosixSignal.SIGINT, context => OnSignal(context, ExitCodes.Interrupted));
        _terminate =
            PosixSignalRegistration.Create(PosixSignal.SIGTERM, context => OnSignal(context, ExitCodes.Terminated));
    }

    /// <summary>The token that the first signal cancels.</summary>
    public CancellationToken Token => _source.Token;

    /// <summary>The exit code for the first signal (130 or 143), or null if no signal has arrived.</summary>
    public int? ExitCode => _exitCode == 0 ? null : _exitCode;

    public void Dispose()
    {
        _interrupt.Dispose();
        _terminate.Dispose();
        _deadline?.Dispose();
        _source.Dispose();
    }

    private void OnSignal(PosixSignalContext context, int exitCode)
    {
        // GNU timeout and some batch systems send the same signal twice; the repeat must not abort the shutdown. But
        // SIGTERM after SIGINT, or SIGINT after SIGTERM, ends the process at once. Setting context.Cancel suppresses
        // the signal's default action, which is to end the process.
        var earlierExitCode = Interlocked.CompareExchange(ref _exitCode, exitCode, comparand: 0);
        var isFirstSignal = earlierExitCode == 0;
        context.Cancel = isFirstSignal || earlierExitCode == exitCode;
        if (!isFirstSignal)
        {
            return;
        }

        if (!Console.IsErrorRedirected)
        {
            Console.Error.WriteLine(); // Ends the progress line.
        }

        Console.Error.WriteLine($"Stopping (up to {GracePeriod.TotalSeconds:0} s). Finished runs are saved.");
        _deadline = new Timer(_ => Environment.Exit(exitCode), null, GracePeriod, Timeout.InfiniteTimeSpan);
        _source.Cancel();
    }
}
