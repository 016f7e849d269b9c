using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>What malfunctions of MEC nodes cost in time.</summary>
internal static class MalfunctionCost
{
    /// <summary>A sentence with the schemes whose episodes are shown to take longer; empty without any.</summary>
    public static string Of(MetricTable table, Legend? legend = null)
    {
        legend ??= Legend.OfSchemes;
        var schemes = table.Of(Metrics.Delay)
            .Where(row => row.Measurement is { Episode: null, Value: not null }
                && row.Run.ValueOf(Study.PurposeColumn) == Comparison.Malfunctions)
            .GroupBy(row => row.Run.Scheme).OrderBy(scheme => legend.Rank(scheme.Key)).ToArray();
        string[] costs =
        [
            .. from scheme in schemes
               let difference = PairedComparison.Of(Delays(scheme, areMet: true), Delays(scheme, areMet: false), schemes.Length).Difference
               where difference.Low > 0
               select $"{legend.Label(scheme.Key)} {EstimateText.Significant(difference.Mean!.Value, 2)} s",
        ];
        return costs.Length == 0 ? string.Empty : $"These malfunctions also add delay per episode: {string.Join(", ", costs)}.";
    }

    private static Dictionary<(int Replication, string Task), double> Delays(IEnumerable<MetricRow> rows, bool areMet) => rows
        .Where(row => row.Run.ValueOf(Comparison.MalfunctioningNodes) != "0" == areMet)
        .ToDictionary(row => (row.Run.Replication, row.Measurement.Task), row => row.Measurement.Value!.Value);
}
