using System.Text.RegularExpressions;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Calibrate;

/// <summary>The options of a calibration. The result's config.yaml records them in a comment.</summary>
/// <param name="Keys">The scenario keys to fit. If empty, the fit chooses the keys that affect the rows.</param>
/// <param name="Tolerance">The largest relative error that passes.</param>
internal sealed partial record CalibrationOptions(IReadOnlyList<string> Keys, double Tolerance = 0.1)
{
    private const string CommentPrefix = "# measurements: ";

    /// <summary>Returns the options that a stored scenario records, or else the defaults.</summary>
    public static CalibrationOptions FromScenario(ResolvedScenario scenario)
    {
        var comment = StoredOptions().Match(scenario.Stored?.FindComments(CommentPrefix).FirstOrDefault() ?? "");
        return comment.Success && CsvNumbers.TryParse(comment.Groups["tolerance"].Value) is > 0 and var tolerance
            ? new CalibrationOptions(SplitKeys(comment.Groups["keys"].Value), tolerance)
            : new CalibrationOptions(Keys: []);
    }

    /// <summary>Splits keys that are separated by commas.</summary>
    public static string[] SplitKeys(string text) =>
        text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Formats the comment for config.yaml.</summary>
    public string FormatComment(string measurementsSha256) => FormattableString.Invariant(
        $"{CommentPrefix}{measurementsSha256}, keys [{string.Join(", ", Keys)}], within {Tolerance}\n");

    [GeneratedRegex(@", keys \[(?<keys>[^\]]*)\], within (?<tolerance>\S+)\z")]
    private static partial Regex StoredOptions();
}
