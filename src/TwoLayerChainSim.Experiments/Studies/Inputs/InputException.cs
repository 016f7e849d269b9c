using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>What the user gave cannot be used: a file, a folder, a value. No stack trace, exit code 2.</summary>
/// <param name="message">What is wrong and where, one sentence a line.</param>
internal sealed class InputException(string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>Something in a scenario cannot be used.</summary>
    /// <param name="diagnostics">What is wrong, and at which keys.</param>
    public InputException(IReadOnlyList<ScenarioDiagnostic> diagnostics, Exception? inner = null)
        : this(string.Join('\n', diagnostics), inner) => Diagnostics = diagnostics;

    /// <summary>What is wrong in the scenario; none when it is elsewhere.</summary>
    public IReadOnlyList<ScenarioDiagnostic> Diagnostics { get; } = [];
}
