using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Studies.Results;

/// <summary>The results of compare or sweep, however their runs were planned.</summary>
/// <remarks>
/// A user picks among <em>choices</em>, such as designs and protocols, so they compete within each point.
/// <em>Conditions</em>, such as attackers and sizes, tell the points apart. A combination of conditions may be missing.
/// </remarks>
/// <param name="NameDesign">Returns the name of a run's design without its further choices.</param>
internal sealed record ResultGrid(Func<PlannedRun, string> NameDesign)
{
    private readonly ILookup<string, (PointResult Point, string Id)> _designs = Index([]);

    /// <summary>The deployments with a result, in the order of their conditions.</summary>
    public required PointResult[] Points
    {
        get;
        init => (field, _designs) = (value, Index(value));
    }

    public GridAxis[] Conditions { get; init; } = [];

    /// <summary>The choices besides the design.</summary>
    public GridAxis[] Choices { get; init; } = [];

    /// <summary>The ids of the schemes and variants that kept a ledger.</summary>
    public IReadOnlySet<string> Blockchains { get; init; } = new HashSet<string>();

    /// <summary>Returns a text that is equal for points with the same conditions.</summary>
    /// <param name="ignored">A condition in which they may differ.</param>
    public string Identify(PointResult point, GridAxis? ignored = null) =>
        string.Join('\n', Conditions.Where(axis => axis != ignored).Select(axis => axis.GetValue(point)));

    public string[] ListValues(GridAxis condition) =>
        [.. Points.OrderBy(point => condition.Locate?.Invoke(point.Designs[0])).Select(condition.GetValue).Distinct()];

    /// <summary>Returns the values of all replications of a run; null if none has a value.</summary>
    public DesignResult? Collect(RunKey run, Metric metric) =>
        _designs[run.Point].Select(design => design.Point.Find(design.Id, metric)).FirstOrDefault();

    public bool HasWorked(RunKey run) => Collect(run, Metrics.Delay)?.Status.HasTrained() == true;

    private static ILookup<string, (PointResult, string)> Index(PointResult[] points) => points
        .SelectMany(point => point.Designs, (point, run) => (Point: point, Run: run))
        .ToLookup(design => design.Run.Key.Point, design => (design.Point, design.Point.GetId(design.Run)));
}
