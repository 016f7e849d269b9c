using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Studies.Results;

/// <summary>A lead in delay that comes from the rate of a site's port, which the user has not set.</summary>
/// <param name="Rate">The assumed rate, with its unit.</param>
internal sealed record PortDependence(string Winner, string Rate)
{
    /// <summary>Returns null unless the exchange between the sites gives the winner most of its lead.</summary>
    public static PortDependence? Find(PointResult point, Ranking ranking)
    {
        if (ranking.Contenders.Length < 2 || ranking.ComputeLead(ranking.Contenders[0].Id) < Ranking.SimilarLead)
        {
            return null;
        }

        var (winner, rival) = (ranking.Contenders[0], ranking.Contenders[1]);
        var scenario = point.GetScenario(rival.Id);
        var isAssumed = !scenario.IsSet(Flag.Backhaul.Key) && scenario.HasDefault(Flag.Network.Key)
            && scenario["backbone.port"].Value.Text == "shared";
        var saving = point.FindMean(rival.Id, DelayStage.Exchange.Metric)
            - (point.FindMean(winner.Id, DelayStage.Exchange.Metric) ?? 0);
        return isAssumed && point.SendsFarLess(winner.Id, rival.Id) && 2 * saving > rival.Mean - winner.Mean
            ? new(winner.Id, scenario[Flag.Backhaul.Key].Value.Yaml)
            : null;
    }
}
