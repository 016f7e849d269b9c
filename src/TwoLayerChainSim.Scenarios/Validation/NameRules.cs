using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Validation;

/// <summary>Warnings about outdated keys, and about study names that analysis tools would misread.</summary>
/// <param name="failed">The keys whose values are invalid.</param>
internal sealed class NameRules(ResolvedScenario scenario, IReadOnlySet<string> failed, DiagnosticList diagnostics)
    : Rules(scenario, failed, diagnostics)
{
    /// <summary>
    /// The words that a study may have as its name, but that pandas or R read as a missing value by default.
    /// </summary>
    private static readonly ImmutableArray<string> MissingValues = ["NA", "N-A", "NULL", "null", "NaN", "nan", "None"];

    public override void Check()
    {
        WarnOfOldNames();
        WarnOfName();
    }

    /// <summary>Warns if the study's name would not be read as text from the CSV files.</summary>
    private void WarnOfName()
    {
        var name = Settings.Name;
        if (double.TryParse(name, NumberStyles.Float, CultureInfo.InvariantCulture, out _)
            || MissingValues.Contains(name))
        {
            var misreading = MissingValues.Contains(name) ? "a missing value" : "a number";

            Warn("name", $"found '{name}', which pandas, R and spreadsheets take for {misreading} "
                + "in the column scenario of the tables; write another name");
        }
    }

    /// <summary>Warns of renamed keys inside values such as <c>key=a,b,c</c>.</summary>
    private void WarnOfOldNames()
    {
        // The values of these study keys name other keys, which may have been renamed.
        IEnumerable<(string StudyKey, string Text)> texts =
        [
            .. Settings.Compare.Axes.Select(text => (CompareSettings.AxesKey, text)),
            .. Settings.Sweep.Axes.Select(text => ("sweep.axes", text)),
            .. Settings.Plan.Vary.Select(text => ("plan.vary", text)),
            .. Settings.Plan.Prices.Select(text => ("plan.prices", text)),
            ("map.x", Settings.Map.X), ("map.y", Settings.Map.Y), ("map.between", Settings.Map.Between),
        ];
        foreach (var (studyKey, text) in texts)
        {
            // A text has the form "key=values", or "key1+key2=values" for keys that change together.
            foreach (var key in text.Split('=')[0].Split('+', StringSplitOptions.TrimEntries))
            {
                if (RenamedWords.Find(key, ScenarioKeys.IsKey) is { } renamed)
                {
                    Diagnostics.WarnRenamed(Origin(studyKey), studyKey, renamed);
                }
            }
        }
    }
}
