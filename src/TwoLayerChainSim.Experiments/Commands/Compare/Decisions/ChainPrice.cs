using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The robust blockchains and the server with the same protections, as far as they worked.</summary>
/// <param name="Server">The delays of the server.</param>
/// <param name="Chains">The delays of the blockchains.</param>
internal sealed record ChainPrice(PointResult Point, DesignResult Server, DesignResult[] Chains)
{
    /// <summary>Returns null unless the server and a blockchain both worked.</summary>
    public static ChainPrice? Find(PointResult point)
    {
        var working = new Contest<DesignResult>(point.Measure(Metrics.Delay).Where(one => point.Has(one.Id))).Eligible;
        var server = working.FirstOrDefault(one => point.Identify(one.Id) == BuiltInVariants.CentralRobustId);
        DesignResult[] chains =
            [.. working.Where(one => BuiltInVariants.RobustChains.Contains(point.Identify(one.Id)))];
        return server is null || chains.Length == 0 ? null : new(point, server, chains);
    }

    public bool Covers(string design) => design == Server.Id || Chains.Any(chain => chain.Id == design);
}
