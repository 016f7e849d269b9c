namespace TwoLayerChainSim.Cli;

/// <summary>Exit codes of every verb.</summary>
internal static class ExitCodes
{
    /// <summary>Everything was done.</summary>
    public const int Done = 0;

    /// <summary>A run failed: a bug or a failing disk.</summary>
    public const int Failed = 1;

    /// <summary>What the user gave cannot be used; nothing was written.</summary>
    public const int BadInput = 2;

    /// <summary>A verdict is not what the scenario expects.</summary>
    public const int NotAsExpected = 3;

    /// <summary>No configuration meets the targets, a calibration misses, or a paper's claim gets another verdict than recorded.</summary>
    public const int NotMet = 4;

    /// <summary>Stopped by Ctrl-C (128 + SIGINT); finished work is kept.</summary>
    public const int Interrupted = 130;

    /// <summary>Stopped by SIGTERM (128 + 15); finished work is kept.</summary>
    public const int Terminated = 143;
}
