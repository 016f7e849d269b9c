namespace TwoLayerChainSim.Studies.Storage;

/// <summary>The file with what the user's rules printed, in the order of the runs.</summary>
internal static class RuleLogFile
{
    public const string FileName = "rules.log";

    private const int MaxRuns = 200;

    /// <summary>Writes the file, unless nothing was printed. If runs must be left out, the failed ones stay.</summary>
    public static void WriteTo(ResultFolder folder)
    {
        ReplicationResult[] runs = [.. folder.Results().Where(result => result.Printed is not null)];
        var texts = runs.Intersect(runs.OrderBy(result => result.IsFinished).Take(MaxRuns)).Select(result =>
            $"== {result.Run.Scheme}, {string.Concat(result.Run.Swept.Select(value => $"{value}, "))}"
                + $"replication {result.Run.Replication}\n{result.Printed}");
        if (runs.Length > 0)
        {
            var rest = runs.Length > MaxRuns ? $"== {runs.Length - MaxRuns} more runs left out\n" : "";
            folder.Write(FileName, string.Concat(texts) + rest);
        }
    }
}
