namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>A count of the rows that a reader skips, or reads with a doubt, for one reason.</summary>
/// <param name="problem">The warning about the first row.</param>
/// <param name="advice">The way out, which begins with its punctuation.</param>
internal sealed class RowTally(string problem, string advice = "")
{
    public const string NoPosition = "skipped this row, whose position is empty or 0,0";

    private string? _firstLocation;
    private int _count;

    /// <summary>One warning for all rows; null if there are none.</summary>
    public string? Warning => _count switch
    {
        0 => null,
        1 => $"{_firstLocation}: {problem}{advice}",
        _ => $"{_firstLocation}: {problem}, and {_count - 1} more like it{advice}",
    };

    public void Add(string fileAndLine)
    {
        _firstLocation ??= fileAndLine;
        _count++;
    }
}
