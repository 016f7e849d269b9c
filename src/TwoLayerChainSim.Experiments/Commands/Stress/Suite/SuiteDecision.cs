using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Experiments.Studies;

/// <param name="Status">The worst status of the design without attackers.</param>
internal sealed record SuiteDesign(string Id, DesignStatus Status, WeakestPoint Weakest) : IOption;

/// <summary>The breaking points of the attack suite, and the order of its designs.</summary>
/// <param name="Points">The breaking point of each design, partition of the data and attack.</param>
/// <param name="Designs">The strongest design first, and those that fail without attackers last.</param>
internal sealed record SuiteDecision(ImmutableArray<BreakingPoint> Points, ImmutableArray<SuiteDesign> Designs)
{
    public static SuiteDecision Create(
        SuitePlan suite, ImmutableArray<BreakingPoint> points, Func<RunKey, DesignStatus> getStatus)
    {
        var contest = new Contest<SuiteDesign>(
            from design in suite.Designs
            let own = points.Where(point => point.Case.Design == design)
            let status = own.Select(point => getStatus(point.Result.Series.Baseline.Key)).DefaultIfEmpty().Max()
            select new SuiteDesign(design, status, new WeakestPoint(own)));
        return new(points, [.. contest.OrderBy(design => -(design.Weakest.Point?.Result.Percent ?? int.MaxValue))]);
    }
}
