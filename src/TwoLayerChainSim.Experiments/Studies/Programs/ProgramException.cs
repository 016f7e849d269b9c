namespace TwoLayerChainSim.Experiments.Studies.Programs;

/// <summary>
/// A failure of a user's learning program. The message names the program, the request and the program's last output.
/// </summary>
internal sealed class ProgramException(string message) : Exception(message)
{
    /// <summary>Returns the program failure that a simulation wrapped; any other exception is returned as is.</summary>
    public static Exception Unwrap(Exception failure) =>
        failure is SimulationException { InnerException: ProgramException reason } ? reason : failure;
}
