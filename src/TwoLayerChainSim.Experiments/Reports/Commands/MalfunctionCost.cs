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
    /// <param name="legend">The labels and the order of the schemes; null for the standard ones.</param>
    public static string Describe(MetricTable table, Legend? legend = null)
    {
        legend ??= Legend.OfSchemes;

        // A comparison consists of several sub-studies, which the purpose column names. Take the rows of the sub-study
        // on malfunctions that summarise a whole run (those without an episode number).
        var schemes = table.GetRows(Metrics.Delay)
            .Where(row => row.Measurement is { Episode: null, Value: not null }
                && row.Run.GetSweptValue(Study.PurposeColumn) == Comparison.Malfunctions)
            .GroupBy(row => row.Run.Scheme).OrderBy(scheme => legend.Rank(scheme.Key)).ToArray();

        // An extra delay is significant if its whole confidence interval lies above 0. The intervals are widened by the
        // number of comparisons, one per scheme (Bonferroni correction).
        string[] costs =
        [
            .. from scheme in schemes
               let faulty = GetDelays(scheme, hasMalfunctions: true)
               let healthy = GetDelays(scheme, hasMalfunctions: false)
               let difference = PairedComparison.Compute(faulty, healthy, comparisons: schemes.Length).Difference
               where difference.Low > 0
               select $"{legend.Label(scheme.Key)} {EstimateText.Significant(difference.Mean!.Value, digits: 2)} s",
        ];

        // The report prints this sentence after one that describes the malfunctions.
        return costs.Length == 0
            ? string.Empty
            : $"These malfunctions also add delay per episode: {string.Join(", ", costs)}.";
    }

    /// <summary>Returns the delays of the runs with, or of those without, malfunctioning MEC nodes.</summary>
    private static Dictionary<(int Replication, string Task), double> GetDelays(
        IEnumerable<MetricRow> rows, bool hasMalfunctions) => rows
        .Where(row => (row.Run.GetSweptValue(Comparison.MalfunctioningNodes) != "0") == hasMalfunctions)
        .ToDictionary(row => (row.Run.Replication, row.Measurement.Task), row => row.Measurement.Value!.Value);
}
