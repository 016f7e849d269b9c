using TwoLayerChainSim.Model.Schemes.Episodes;

namespace TwoLayerChainSim.Studies.Programs;

/// <summary>
/// A failure of a user's learning program. The message gives the program's command, the activity that failed, the
/// problem, and any last lines of the program's error output.
/// </summary>
internal sealed class ProgramException(string message) : Exception(message)
{
    /// <summary>Returns the failure of a program or rule that a simulation wrapped, or else the exception.</summary>
    public static Exception Unwrap(Exception failure) =>
        failure is SimulationException { InnerException: (ProgramException or RuleException) and var reason }
            ? reason
            : failure;
}
