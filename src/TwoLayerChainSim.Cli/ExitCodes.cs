using TwoLayerChainSim.Commands.Pipeline;

namespace TwoLayerChainSim.Cli;

/// <summary>The process exit codes, which all commands share.</summary>
internal static class ExitCodes
{
    /// <summary>The command succeeded.</summary>
    public const int Done = 0;

    /// <summary>A run or a check failed, for example because of a bug or a disk error.</summary>
    public const int Failed = 1;

    /// <summary>The arguments or an input file are invalid; nothing was written.</summary>
    public const int BadInput = 2;

    /// <summary>The outcome of a check, such as consensus safety, differs from the scenario's expectation.</summary>
    public const int NotAsExpected = 3;

    /// <summary>
    /// A goal was missed: <c>plan</c> found no configuration that meets the targets, <c>calibrate</c> exceeded its
    /// error limit, or <c>reproduce</c> reached a verdict on a paper's claim that differs from the expected verdict.
    /// </summary>
    public const int NotMet = 4;

    /// <summary>The command was stopped by Ctrl-C (128 + SIGINT). Finished runs are kept.</summary>
    public const int Interrupted = 130;

    /// <summary>The command was stopped by SIGTERM (128 + 15). Finished runs are kept.</summary>
    public const int Terminated = 143;

    /// <summary>Returns the exit code for the outcome of a study.</summary>
    /// <param name="ifUnexpected">The code for a study that ran without failure but had an unexpected result.</param>
    public static int FromOutcome(ExperimentOutcome outcome, int ifUnexpected) => outcome switch
    {
        { Failure: not null } => Failed,
        { IsAsExpected: true } => Done,
        _ => ifUnexpected,
    };
}
