using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The learning curves of a study's points, from its rows of summary.csv.</summary>
internal sealed class LearningCurves(IEnumerable<PlannedRun> runs, IEnumerable<SummaryRow> summary, LearningScore score)
{
    private readonly Dictionary<string, PlannedRun> _points =
        runs.DistinctBy(run => Locate(run.Key)).ToDictionary(run => Locate(run.Key));

    private readonly ILookup<string, SummaryRow> _rows = summary
        .Where(row => row.Episode is not null && row.Estimate.Mean is not null)
        .Where(row => LearningScore.IsScore(row.Metric) || SiteMetrics.IsMeanScore(row.Metric))
        .ToLookup(row => PointStatuses.Locate(row.Scheme, row.Swept));

    /// <summary>Returns the curves of the points of some runs. A point that has no score is left out.</summary>
    /// <param name="metric">A score; by default the one that judges learning.</param>
    public LearningCurve[] Read(IEnumerable<RunKey> keys, Metric? metric = null) =>
        [.. keys.DistinctBy(Locate).Select(key => Find(key, metric ?? score.Metric)).OfType<LearningCurve>()];

    public LearningCurve[] Read(IEnumerable<PlannedRun> some, Metric? metric = null) =>
        Read(some.Select(run => run.Key), metric);

    private static string Locate(RunKey run) => PointStatuses.Locate(run.Scheme, run.Swept);

    private LearningCurve? Find(RunKey key, Metric metric)
    {
        SummaryRow[] rows = [.. _rows[Locate(key)].Where(row => row.Metric.Name == metric.Name)];
        var tasks = rows.DistinctBy(row => row.Task).Count();

        // A task with a small model runs more episodes than the others.
        ImmutableArray<double> means =
        [
            .. from row in rows
               group row.Estimate.Mean!.Value by row.Episode into episode
               where episode.Count() == tasks
               orderby episode.Key
               select episode.Average(),
        ];
        if (means.IsEmpty)
        {
            return null;
        }

        var settings = _points[Locate(key)].Scenario.Settings;
        return new LearningCurve(key, means, rows[0].Status)
        {
            TestError = score.EstimateTestError(Math.Clamp(means[^1], 0, 1), settings.World.Learning.Profile),
            IsBaseline = settings.IsBaseline,
            IsAttacked =
                settings.World.Attacks is not { MaliciousFraction: 0, MaliciousMecNodes: 0, MalfunctioningMecNodes: 0 },
            IsOfOwnRows = SiteMetrics.IsMeanScore(metric),
        };
    }
}
