using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>
/// The extra episode delay that malfunctioning MEC nodes cause, from paired runs with and without them.
/// </summary>
internal static class MalfunctionCost
{
    /// <summary>
    /// Returns a sentence that lists the schemes with a significant extra delay; empty if there are none.
    /// </summary>
    public static string Describe(MetricTable table, Legend? legend = null)
    {
        legend ??= Legend.OfSchemes;
        var schemes = table.GetRows(Metrics.Delay)
            .Where(row => row.Measurement is { Episode: null, Value: not null }
                && row.Run.GetSweptValue(Study.PurposeColumn) == Comparison.Malfunctions)
            .GroupBy(row => row.Run.Scheme).OrderBy(scheme => legend.Rank(scheme.Key)).ToArray();
        string[] costs =
        [
            .. from scheme in schemes
               let faulty = GetDelays(scheme, hasMalfunctions: true)
               let healthy = GetDelays(scheme, hasMalfunctions: false)
               let difference = PairedComparison.Compute(faulty, healthy, schemes.Length).Difference
               where difference.Low > 0
               select $"{legend.Label(scheme.Key)} {EstimateText.Significant(difference.Mean!.Value, 2)} s",
        ];
        return costs.Length == 0
            ? string.Empty
            : $"These malfunctions also add delay per episode: {string.Join(", ", costs)}.";
    }

    private static Dictionary<(int Replication, string Task), double> GetDelays(
        IEnumerable<MetricRow> rows, bool hasMalfunctions) => rows
        .Where(row => (row.Run.GetSweptValue(Comparison.MalfunctioningNodes) != "0") == hasMalfunctions)
        .ToDictionary(row => (row.Run.Replication, row.Measurement.Task), row => row.Measurement.Value!.Value);
}
