using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Commands.Calibrate;

/// <summary>The column headings that a file of measurements may have.</summary>
internal static class MeasuredColumns
{
    /// <summary>
    /// The minimum length of a heading's last part from which it may match the last part of a key despite one typing
    /// error.
    /// </summary>
    private const int MinimumLengthForTypo = 7;

    private static readonly string[] MeasurementColumns = ["metric", "value", "unit", "fit"];
    private static readonly string[] NoteColumns = ["note", "notes", "comment"];

    /// <summary>Returns whether a lower-case heading is one of the format's own columns or a scenario key.</summary>
    public static bool IsKnown(string heading) =>
        MeasurementColumns.Contains(heading) || NoteColumns.Contains(heading) || ScenarioKeys.IsKey(heading);

    /// <summary>
    /// Returns the column that an unknown heading probably means; null if it resembles none, as a column of remarks
    /// does. Ignoring a misspelt key would silently simulate another setup than the measured one.
    /// </summary>
    public static string? FindIntended(string heading)
    {
        string[] keys = [.. ScenarioKeys.All.Select(key => key.Path)];

        // Drop a unit in brackets, and join words by hyphens as keys do: "MEC nodes (count)" becomes "mec-nodes".
        var name = heading.Split('(', '[')[0].Trim().Replace('_', '-').Replace(' ', '-');
        if (Suggestion.FindClosest(name, MeasurementColumns.Concat(keys)) is { } similar)
        {
            return similar;
        }

        // The heading may lack the key's section, or have a wrong one.
        var lastPart = GetLastPart(name);
        var allowedTypos = lastPart.Length >= MinimumLengthForTypo ? 1 : 0;
        return Array.Find(
            keys,
            key => Math.Abs(GetLastPart(key).Length - lastPart.Length) <= allowedTypos
                && Suggestion.Distance(GetLastPart(key), lastPart) <= allowedTypos);
    }

    /// <summary>Returns whether a heading starts with a section of the scenario, such as <c>network.</c>.</summary>
    public static bool StartsWithSection(string heading) =>
        ScenarioKeys.All.Any(key => heading.StartsWith($"{key.Section}.", StringComparison.Ordinal));

    private static string GetLastPart(string key) => key[(key.LastIndexOf('.') + 1)..];
}
