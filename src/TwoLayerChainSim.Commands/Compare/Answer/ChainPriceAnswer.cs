using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Studies.Results;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The sentence on what a blockchain costs against a server.</summary>
/// <param name="isOfLastEpisode">True if the answer's table has the traffic of the last episode, not the mean.</param>
internal sealed class ChainPriceAnswer(ChainPrice price, Legend legend, bool isOfLastEpisode)
{
    private static readonly Metric[] Between = [Metrics.BytesBetweenSites];
    private static readonly Metric[] Within = TrafficMetrics.WithinSites;

    private string MediumWithinSites =>
        price.Point.GetSettings(price.Server.Id).World.IsWired ? "on local cables" : "by radio";

    private string Subject => price.Chains.Length == 1 ? legend.Label(price.Chains[0].Id) : "A robust blockchain";

    /// <summary>Gives the added time and traffic of the slowest of the chains.</summary>
    /// <param name="place">A phrase such as " with 100 sites"; may be empty.</param>
    public string DescribeCost(string place = "")
    {
        var server = price.HasEqualTerms ? "a server with the same protections" : legend.Label(price.Server.Id);
        var (metrics, medium) = MeasureGrowth(Within) > MeasureGrowth(Between)
            ? (Within, MediumWithinSites)
            : (Between, "between sites");
        var ofChain = price.Chains.Max(chain => MeasureTraffic(chain, metrics));
        var ofServer = MeasureTraffic(price.Server, metrics);
        var traffic = ofServer > 0
            ? RatioText.Compare(ofChain / ofServer, ("as much", "more", "less"))
            : ReadableUnit.Format(ofChain, "B", digits: 2);
        return $"{Subject} {CompareTimes()} {server}{place}, and sends {traffic} {medium}.";
    }

    private string CompareTimes()
    {
        var ratio = price.Chains.Max(chain => chain.Mean) / price.Server.Mean;
        if (!price.AddsTime && 100 * Math.Abs(ratio - 1) < Ranking.SimilarLead)
        {
            return "is about as fast as";
        }

        var bound = price.Chains.Length > 1 ? "up to " : string.Empty;
        return $"takes {bound}{RatioText.Compare(ratio, ("as long as", "longer than", "less time than"))}";
    }

    private double MeasureGrowth(Metric[] metrics) =>
        Math.Max(0, price.Chains.Max(one => MeasureTraffic(one, metrics)) - MeasureTraffic(price.Server, metrics));

    private double MeasureTraffic(DesignResult design, Metric[] metrics) => metrics.Sum(metric => isOfLastEpisode
        ? price.Point.MeasureLastEpisode(design.Id, metric)
        : price.Point.FindMean(design.Id, metric) ?? 0);
}
