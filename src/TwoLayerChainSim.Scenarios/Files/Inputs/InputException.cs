namespace TwoLayerChainSim.Scenarios.Files.Inputs;

/// <summary>
/// The error for an unusable file, folder or value from the user. It gives exit code 2 and no stack trace.
/// </summary>
/// <param name="message">The problems and their locations, one per line.</param>
internal sealed class InputException(string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>Creates the error for an invalid scenario.</summary>
    /// <param name="diagnostics">The problems, each with the scenario key that it concerns.</param>
    public InputException(IReadOnlyList<ScenarioDiagnostic> diagnostics, Exception? inner = null)
        : this(string.Join('\n', diagnostics), inner) => Diagnostics = diagnostics;

    /// <summary>The problems in the scenario; empty if the cause is elsewhere.</summary>
    public IReadOnlyList<ScenarioDiagnostic> Diagnostics { get; } = [];
}
