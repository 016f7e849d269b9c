namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The words for the runs without the update check that a comparison adds.</summary>
internal static class AddedCheckText
{
    /// <summary>Names the row or column of these runs, given that of the score.</summary>
    public static string NameScore(string heading) => $"{heading} without update check";

    /// <summary>Pairs that name with its released form in table.csv.</summary>
    public static (string Shown, string Stored) GetCsvWord(string heading) =>
        (NameScore(heading), $"{heading}, unchecked");
}
