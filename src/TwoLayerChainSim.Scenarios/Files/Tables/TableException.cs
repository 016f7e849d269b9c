namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>An error in a user's table.</summary>
/// <param name="location">The file and the line.</param>
internal sealed class TableException(string location, string problem) : FormatException($"{location}: {problem}")
{
    public string Location => location;

    public string Problem => problem;
}
