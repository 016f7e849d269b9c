using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Scenarios.Deriving;

/// <summary>The update checks that follow from <c>compare.defence</c>.</summary>
internal static class DefenceValues
{
    public const string CommonCheckKey = "aggregation.check";
    public const string TwoLayerCheckKey = "two-layer.quality-check";

    public static void Derive(DerivedValues values)
    {
        switch (values.Scenario.Settings.Compare.Defence)
        {
            case CompareDefence.Same:
                values.Fill(CommonCheckKey, values[TwoLayerCheckKey].Value.Text);
                break;
            case CompareDefence.None:
                values.Fill(TwoLayerCheckKey, "none");
                break;
        }
    }
}
