using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Studies.Results;

/// <summary>One design's metric along one condition.</summary>
/// <param name="Change">From the first value to the last or, if values have no order, to the most different.</param>
/// <param name="Extreme">The change to an inner value whose result lies beyond both ends; null for none.</param>
internal sealed record Trend(GridAxis Condition, MetricChange Change, MetricChange? Extreme)
{
    /// <summary>Returns null unless the design has a valid result at two points.</summary>
    public static Trend? Find(Metric metric, GridAxis condition, string design, IEnumerable<PointResult> series)
    {
        bool IsValid(PointResult point) => point.Find(design, metric) is { } result
            && !(result.Status.HasFailed() && MetricRanking.IsVoidedByFailure(metric));

        PointResult[] points = [.. series.Where(IsValid)];
        if (points.Length < 2)
        {
            return null;
        }

        MetricChange[] changes =
        [
            .. points.Skip(1).Select(point => new MetricChange(metric, design, points[0], point, points.Length - 1))
                .OrderByDescending(change => change.Size),
        ];
        if (condition.Locate is null)
        {
            return new(condition, changes[0], Extreme: null);
        }

        bool IsBeyondEnds(MetricChange fromFirst)
        {
            var fromLast = fromFirst with { Before = points[^1] };
            return fromFirst.IsConfirmed && fromLast.Standing == fromFirst.Standing;
        }

        return new(condition, new(metric, design, points[0], points[^1]), Array.Find(changes, IsBeyondEnds));
    }
}
