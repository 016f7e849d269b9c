using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The gap between a server and a blockchain that the error of simulated flows can explain.</summary>
/// <remarks>Against Linux's TCP, flows are too fast if all sites send to all, and too slow for a server.</remarks>
internal static class TransferError
{
    /// <summary>The error as a share of the exchange between sites.</summary>
    public const double Share = 0.15;

    public static bool Applies(ScenarioSettings one, ScenarioSettings other) =>
        HasFlows(one) && HasFlows(other) && one.HasServer != other.HasServer;

    /// <summary>Returns the gap in seconds, given each design's time for the exchange between sites.</summary>
    public static double Bound(double? oneExchange, double? otherExchange) =>
        Share * Math.Max(oneExchange ?? 0, otherExchange ?? 0);

    /// <summary>Returns a caveat if the fastest working design at some point leads by less than the error.</summary>
    public static IEnumerable<StudyFinding> List(
        IEnumerable<PlannedRun> runs, IEnumerable<ReplicationResult> results, PointStatuses statuses, Legend legend)
    {
        var finished = results.Where(result => result.IsFinished).ToLookup(result => result.Run.Point);
        var places = runs.Where(run => run.Trials is null && HasFlows(run.Scenario.Settings))
            .DistinctBy(run => run.Key.Point)
            .Where(run => statuses[run.Key] == DesignStatus.Worked)
            .GroupBy(run => (run.Purpose, Values: string.Join(", ", run.Key.Swept)))
            .Where(place => place.DistinctBy(run => run.Scenario.Settings.HasServer).Count() > 1)
            .ToArray();
        TimedDesign Measure(PlannedRun run)
        {
            double? Average(Metric metric) =>
                finished[run.Key.Point].Average(result => Measurement.GetFinal(result.Measurements, metric));
            return new(run, Average(Metrics.Delay), Average(DelayStage.Exchange.Metric));
        }

        (PlannedRun Best, PlannedRun Rival)[] close =
        [
            .. from place in places
               let designs = place.Select(Measure).Where(one => one.Delay > 0).OrderBy(one => one.Delay).ToList()
               from rival in designs.Where(other => AreClose(designs[0], other)).Take(1)
               select (designs[0].Run, rival.Run),
        ];
        if (close.Length == 0)
        {
            return [];
        }

        var (best, next) = close[0];
        var location = close.Length == places.Length ? "" : Locate(best, places.Select(place => place.First()));
        return Caveat.From(
            CaveatKind.TransferError,
            $"With real TCP, either {legend.Label(best.Key.Scheme)} or {legend.Label(next.Key.Scheme)} may be faster"
                + $"{location}: our time between sites can be off by {EstimateText.Percent(Share)}.");
    }

    private static bool AreClose(TimedDesign best, TimedDesign rival) =>
        Applies(best.Run.Scenario.Settings, rival.Run.Scenario.Settings)
        && rival.Delay - best.Delay < Bound(best.Exchange, rival.Exchange);

    private static string Locate(PlannedRun run, IEnumerable<PlannedRun> places)
    {
        var hasSeveralSizes = places.DistinctBy(place => place.Scenario.Settings.World.DeviceCount).Count() > 1;
        return hasSeveralSizes
            ? $" at some sizes, such as {SizeText.Describe([run.Scenario])}"
            : " where they are closest";
    }

    public static bool HasFlows(ScenarioSettings settings) =>
        !settings.IsBaseline && settings.World.Backbone.Transfer == TransferModel.Flows;

    private sealed record TimedDesign(PlannedRun Run, double? Delay, double? Exchange);
}
