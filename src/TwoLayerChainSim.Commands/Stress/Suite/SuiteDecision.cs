namespace TwoLayerChainSim.Commands.Stress.Suite;

/// <param name="Status">The worst status of the design without attackers.</param>
internal sealed record SuiteDesign(string Id, DesignStatus Status, WeakestPoint Weakest) : IOption;

/// <summary>The breaking points of the attack suite, and the order of its designs.</summary>
/// <param name="Points">The breaking point of each design, partition of the data and attack.</param>
internal sealed record SuiteDecision(ImmutableArray<BreakingPoint> Points, Contest<SuiteDesign> Designs)
{
    /// <summary>The strongest design first, and those that cannot be ranked last.</summary>
    public IEnumerable<SuiteDesign> Order =>
        Designs.OrderBy(design => -(design.Weakest.Point?.Result.Percent ?? int.MaxValue));

    /// <summary>The breaking points of the designs that attackers reach.</summary>
    public BreakingPoint[] AttackedPoints => field ??= [.. Points.Where(point => IsAttacked(point.Case.Design))];

    public static SuiteDecision Create(
        SuitePlan suite, ImmutableArray<BreakingPoint> points, Func<RunKey, DesignStatus> getStatus) => new(
        points,
        new Contest<SuiteDesign>(
            from design in suite.Designs
            let own = points.Where(point => point.Case.Design == design)
            let baselines = own.Select(point => point.Result.Series.Baseline)
            let status = baselines.Select(run => StressStatus.Judge(run, getStatus(run.Key))).DefaultIfEmpty().Max()
            select new SuiteDesign(design, status, new WeakestPoint(own))));

    public SuiteDesign Find(string design) => Designs.All.First(one => one.Id == design);

    public bool IsAttacked(string design) => Find(design).Status != DesignStatus.Unattacked;
}
