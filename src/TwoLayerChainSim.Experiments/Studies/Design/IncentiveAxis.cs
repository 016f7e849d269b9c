using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Incentives;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>The axis of a comparison of incentives.</summary>
internal static class IncentiveAxis
{
    /// <summary>
    /// Creates the axis from <c>compare.incentives</c>, and adds the plain deadline as the unpaid baseline. A deadline
    /// that every device meets is not added, because it changes nothing.
    /// </summary>
    public static Axis Create(ResolvedScenario scenario)
    {
        var axis = Axis.FromList("incentive", scenario, "compare.incentives");
        var baseline = PlainDeadline.Entry.Name;
        var needsBaseline = scenario.Settings.Incentives.PlainDeadline.Share < 1 && !axis.Values.Contains(baseline);
        return needsBaseline ? axis with { Values = axis.Values.Add(baseline) } : axis;
    }
}
