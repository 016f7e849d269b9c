using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>
/// The metrics that a user's training program reports for the test set, in addition to accuracy and loss. They are not
/// declared in advance, so a prefix identifies them in result files and keeps them apart from the built-in metrics.
/// </summary>
internal static partial class ProgramMetrics
{
    private const string Prefix = "score_";

    /// <summary>Returns whether a program may give a metric this name.</summary>
    public static bool IsValidName(string name) => NamePattern().IsMatch(name);

    /// <summary>Returns the metric that has this name in result files; null if it is not a program's metric.</summary>
    public static Metric? Find(string fullName) =>
        fullName.StartsWith(Prefix, StringComparison.Ordinal) && IsValidName(fullName[Prefix.Length..])
            ? Define(fullName[Prefix.Length..])
            : null;

    /// <summary>
    /// Returns the measurements that a program reported in an episode. Non-finite values become null.
    /// </summary>
    public static IEnumerable<Measurement> Collect(EpisodeReport report)
    {
        var task = report.Task.ToString(CultureInfo.InvariantCulture);
        return (report.ProgramScores ?? []).Select(score =>
            new Measurement(Define(score.Name), double.IsFinite(score.Value) ? score.Value : null, Task: task));
    }

    /// <summary>
    /// Creates the metric for a name without the prefix. The unit "1" marks a number without dimension.
    /// </summary>
    private static Metric Define(string name) =>
        new(Prefix + name, Unit: "1", $"The value '{name}' that learning.program reports for the test set.")
        {
            Summary = RunSummary.Final,
        };

    [GeneratedRegex(@"\A[a-z0-9_]{1,40}\z", RegexOptions.CultureInvariant)]
    private static partial Regex NamePattern();
}
