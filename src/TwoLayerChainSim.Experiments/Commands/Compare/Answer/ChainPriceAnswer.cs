using TwoLayerChainSim.Experiments.Commands.Compare.Decisions;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Compare.Answer;

/// <summary>The sentences on what a blockchain costs and buys against a server.</summary>
/// <param name="isOfLastEpisode">True if the answer's table has the traffic of the last episode, not the mean.</param>
internal sealed class ChainPriceAnswer(ChainPrice price, Legend legend, bool isOfLastEpisode)
{
    /// <summary>The share of one kind of added traffic from which the other kind is named too.</summary>
    private const double MinGrowthShare = 0.5;

    private static readonly Metric[] Between = [Metrics.BytesBetweenSites];
    private static readonly Metric[] Within = TrafficMetrics.WithinSites;

    private bool GrowsWithinSites => MeasureGrowth(Within) > MinGrowthShare * MeasureGrowth(Between);

    private string MediumWithinSites =>
        price.Point.GetSettings(price.Server.Id).World.IsWired ? " on local cables" : " by radio";

    private string Subject => price.Chains.Length == 1 ? legend.Label(price.Chains[0].Id) : "A robust blockchain";

    /// <param name="place">A phrase such as " with 100 sites"; may be empty.</param>
    public string DescribeCost(string place = "") =>
        $"{DescribeTimes(place)} The blockchain {DescribeAddedTime(subject: "")}sends {DescribeTraffic()}.";

    /// <summary>Gives the same cost, with the validators that cause the traffic between sites.</summary>
    public string DescribeCostOfValidators()
    {
        var counts = price.Chains.Select(chain => price.Point.GetSettings(chain.Id).World).SelectMany(
            world => ShardLayout.ListSites(world), (world, sites) => world.Gmuc.CountValidators(sites.Length));
        var within = GrowsWithinSites ? $" The chain sends {CompareTraffic(Within, MediumWithinSites)}." : "";
        return $"{DescribeTimes(place: "")} With {Phrases.Count(counts, "validator")}, "
            + $"{DescribeAddedTime(subject: "it ")}sites exchange {CompareTraffic(Between, place: "")}.{within}";
    }

    private string DescribeAddedTime(string subject) => price.AddsTime
        ? $"{subject}adds {EstimateText.WithUnit(price.Chains[0].Mean - price.Server.Mean, "s", digits: 2)}, and "
        : "";

    private string DescribeTimes(string place)
    {
        var delays = FormatRange(chain => chain.Mean, seconds => EstimateText.WithUnit(seconds, "s"));
        var server = price.HasEqualTerms ? "a server with the same protections" : legend.Label(price.Server.Id);
        return $"{Subject} takes {delays} per episode{place}, and {server} "
            + $"{EstimateText.WithUnit(price.Server.Mean, "s")}.";
    }

    private static string FormatBytes(double bytes) => ReadableUnit.Format(bytes, "B", digits: 2)!;

    /// <summary>Describes the traffic between the sites, within them, or both if they grow about equally.</summary>
    private string DescribeTraffic()
    {
        List<string> clauses = [];
        if (MeasureGrowth(Between) >= MinGrowthShare * MeasureGrowth(Within))
        {
            clauses.Add(CompareTraffic(Between, " between sites"));
        }

        if (GrowsWithinSites)
        {
            clauses.Add(CompareTraffic(Within, MediumWithinSites));
        }

        return string.Join(", and ", clauses);
    }

    private string CompareTraffic(Metric[] metrics, string place) =>
        $"{FormatRange(chain => MeasureTraffic(chain, metrics), FormatBytes)}{place} instead of "
        + FormatBytes(MeasureTraffic(price.Server, metrics));

    private double MeasureGrowth(Metric[] metrics) =>
        Math.Max(0, price.Chains.Max(one => MeasureTraffic(one, metrics)) - MeasureTraffic(price.Server, metrics));

    private double MeasureTraffic(DesignResult design, Metric[] metrics) => metrics.Sum(metric => isOfLastEpisode
        ? price.Point.MeasureLastEpisode(design.Id, metric)
        : price.Point.FindMean(design.Id, metric) ?? 0);

    private string FormatRange(Func<DesignResult, double> measure, Func<double, string> format) =>
        string.Join(" to ", new[] { price.Chains.Min(measure), price.Chains.Max(measure) }.Select(format).Distinct());
}
