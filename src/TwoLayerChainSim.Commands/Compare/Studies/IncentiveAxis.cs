using TwoLayerChainSim.Model.Incentives;

namespace TwoLayerChainSim.Commands.Compare.Studies;

/// <summary>The axis of a comparison of incentives.</summary>
internal static class IncentiveAxis
{
    /// <summary>
    /// Creates the axis from <c>compare.incentives</c>, and adds the incentive <c>PlainDeadline</c> as a baseline.
    /// </summary>
    /// <remarks>
    /// The baseline pays nobody and only drops the devices that miss a deadline. Its <c>Share</c> is the fraction of
    /// devices that meet the deadline. With a share of 1 it would drop nobody, so it is not added.
    /// </remarks>
    public static Axis Create(ResolvedScenario scenario)
    {
        var axis = Axis.FromList("incentive", scenario, "compare.incentives");
        var baseline = PlainDeadline.Entry.Name;
        var needsBaseline = scenario.Settings.Incentives.PlainDeadline.Share < 1 && !axis.Values.Contains(baseline);
        return needsBaseline ? axis with { Values = axis.Values.Add(baseline) } : axis;
    }
}
