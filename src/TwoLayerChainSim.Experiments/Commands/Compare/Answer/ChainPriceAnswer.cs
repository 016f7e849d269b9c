using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Schemes.Vanilla;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The sentences on what a robust blockchain costs and buys against an equally protected server.</summary>
internal sealed class ChainPriceAnswer(ChainPrice price, Legend legend)
{
    private string Subject => price.Chains.Length == 1 ? legend.Label(price.Chains[0].Id) : "A robust blockchain";

    /// <summary>Returns a caveat if a robust blockchain is set against a server without its protections.</summary>
    public static IEnumerable<StudyFinding> ListCaveats(PointResult point, Legend legend)
    {
        var byKind = point.Designs.Select(run => run.Key.Scheme).ToLookup(point.Identify, legend.Label);
        var chain = BuiltInVariants.RobustChains.SelectMany(id => byKind[id]).FirstOrDefault();
        var server = byKind[VanillaFl.Plain.Name].FirstOrDefault();
        if (chain is null || server is null || byKind.Contains(BuiltInVariants.CentralRobustId))
        {
            return [];
        }

        var text = $"Not like for like: {server} lacks protections of {chain} that change its delay, traffic and "
            + $"accuracy. The design {BuiltInVariants.CentralRobustId} has them.";
        return StudyFinding.From("unequal-checks", Importance.Caveat, text);
    }

    /// <param name="place">A phrase such as " with 100 sites"; may be empty.</param>
    public string DescribeCost(string place = "")
    {
        var delays = FormatRange(chain => chain.Mean, seconds => EstimateText.WithUnit(seconds, "s"));
        var traffic = FormatRange(MeasureTraffic, FormatBytes);
        return $"{Subject} takes {delays} per episode{place}, and a server with the same protections "
            + $"{EstimateText.WithUnit(price.Server.Mean, "s")}. The blockchain sends {traffic} between sites "
            + $"instead of {FormatBytes(MeasureTraffic(price.Server))}.";
    }

    /// <param name="atServer">The training runs in which the site of the server is compromised.</param>
    /// <param name="elsewhere">Those in which another site is; null if there are none.</param>
    public string DescribeGain(StudyResult atServer, StudyResult? elsewhere)
    {
        static double Measure(StudyResult column, DesignResult design) =>
            column.Points[0].FindMean(design.Id, column.Metric) ?? 0;
        var kept = FormatRange(chain => Measure(atServer, chain), value => $"{value:0.00}");
        var other = elsewhere is null ? "" : $" ({Measure(elsewhere, price.Server):0.00} if another site is)";
        return $"If the server's site is compromised, the blockchain reaches {atServer.Table.Score.WithArticle} of "
            + $"{kept}, and the server {Measure(atServer, price.Server):0.00}{other}.";
    }

    private static string FormatBytes(double bytes) => ReadableUnit.Format(bytes, "B", digits: 2)!;

    private double MeasureTraffic(DesignResult design) =>
        price.Point.MeasureLastEpisode(design.Id, ComparisonTable.Backbone);

    private string FormatRange(Func<DesignResult, double> measure, Func<double, string> format) =>
        string.Join(" to ", new[] { price.Chains.Min(measure), price.Chains.Max(measure) }.Select(format).Distinct());
}
