using TwoLayerChainSim.Scenarios.Environments;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Deriving;

/// <summary>The one place that derives what is auto. It reads only values, never who set them.</summary>
internal static class AutoValues
{
    /// <remarks>Each step needs the values of those before it.</remarks>
    public static ResolvedScenario Derive(
        ImmutableArray<ResolvedValue> parsed, DiagnosticList diagnostics, HashSet<string> failed)
    {
        var values = new DerivedValues(parsed, diagnostics, failed);
        ApplyEnvironment(values);
        NetworkValues.Derive(values);
        SizeValues.Derive(values);
        ApplyLoad(values);
        AttackValues.Derive(values);
        DefenceValues.Derive(values);
        FittedValues.Derive(values);
        return values.Scenario;
    }

    private static void ApplyEnvironment(DerivedValues values)
    {
        bool IsReplaced(string key) => values[key] is { IsSet: true, Value.Yaml: not "[]" };
        var environment = EnvironmentCatalog.Find(values[Flag.Environment.Key].Value.Text);
        foreach (var preset in environment.Values.Where(preset => !preset.Unless.Any(IsReplaced)))
        {
            values.Fill(preset.Key, preset.Value, preset);
        }

        if (values["radio.rate-model"].Value.Text == "practical")
        {
            values.Fill("radio.fading", "none");
        }
    }

    private static void ApplyLoad(DerivedValues values)
    {
        if (values[Flag.Transactions.Key].Value.Number > 0)
        {
            foreach (var (key, value) in LoadAssumptions.Chain)
            {
                values.Fill(key, value);
            }

            // Some of the usual designs cannot carry a load.
            values.Fill(CompareSettings.DesignsKey, "[two-layer]");
        }
    }
}
