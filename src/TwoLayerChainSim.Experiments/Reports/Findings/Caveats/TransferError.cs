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
    private const double Share = 0.15;

    public static bool Applies(ScenarioSettings one, ScenarioSettings other) =>
        HasFlows(one) && HasFlows(other) && one.HasServer != other.HasServer;

    /// <summary>Returns the gap in seconds, given each design's time for the exchange between sites.</summary>
    public static double Bound(double? oneExchange, double? otherExchange) =>
        Share * Math.Max(oneExchange ?? 0, otherExchange ?? 0);

    /// <summary>Returns a caveat if the fastest design at some point leads another by less than the error.</summary>
    public static IEnumerable<StudyFinding> List(
        IEnumerable<PlannedRun> runs, IEnumerable<ReplicationResult> results, Legend legend)
    {
        var finished = results.Where(result => result.IsFinished).ToLookup(result => result.Run.Point);
        var places = runs.Where(run => run.Trials is null && HasFlows(run.Scenario.Settings))
            .DistinctBy(run => run.Key.Point)
            .GroupBy(run => (run.Purpose, Values: string.Join(", ", run.Key.Swept)))
            .Where(place => place.DistinctBy(run => run.Scenario.Settings.HasServer).Count() > 1)
            .ToArray();
        TimedDesign Measure(PlannedRun run)
        {
            double? Average(Metric metric) =>
                finished[run.Key.Point].Average(result => Measurement.GetFinal(result.Measurements, metric));
            return new(run, Average(Metrics.Delay), Average(DelayStage.Exchange.Metric));
        }

        var sentences =
            from place in places
            let designs = place.Select(Measure).Where(one => one.Delay is not null).OrderBy(one => one.Delay).ToArray()
            from rival in designs
            let best = designs[0]
            where Applies(best.Run.Scenario.Settings, rival.Run.Scenario.Settings)
            where rival.Delay - best.Delay < Bound(best.Exchange, rival.Exchange)
            select $"With real TCP, either {legend.Label(best.Run.Key.Scheme)} or {legend.Label(rival.Run.Key.Scheme)} "
                + $"may be faster{(places.Length > 1 ? " where they are closest" : "")}: our time between sites can be "
                + $"off by {EstimateText.Percent(Share)}.";
        return Caveat.From(CaveatKind.TransferError, sentences.Take(1));
    }

    private static bool HasFlows(ScenarioSettings settings) =>
        !settings.IsBaseline && settings.World.Backbone.Transfer == TransferModel.Flows;

    private sealed record TimedDesign(PlannedRun Run, double? Delay, double? Exchange);
}
