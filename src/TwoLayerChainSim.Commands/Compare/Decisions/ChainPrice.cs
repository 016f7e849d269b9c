using TwoLayerChainSim.Studies.Results;

namespace TwoLayerChainSim.Commands.Compare.Decisions;

/// <summary>Blockchains, and the design without one against which their cost is stated.</summary>
/// <param name="Server">The delays of the design without a blockchain.</param>
/// <param name="Chains">The delays of the blockchains.</param>
/// <param name="HasEqualTerms">True for robust blockchains and a server with the same protections and settings.</param>
internal sealed record ChainPrice(PointResult Point, DesignResult Server, DesignResult[] Chains, bool HasEqualTerms)
{
    /// <summary>True if the only blockchain is confirmed to be slower than the server.</summary>
    public bool AddsTime =>
        Chains is [var chain] && Point.Rank(Metrics.Delay, [Server.Id, chain.Id]).IsBetter(Server.Id, chain.Id);

    /// <summary>Returns null unless a robust blockchain and a server with its settings both worked.</summary>
    public static ChainPrice? FindRobust(PointResult point)
    {
        var working = new Contest<DesignResult>(point.Measure(Metrics.Delay).Where(one => point.Has(one.Id)))
            .Eligible.ToDictionary(design => design.Id);
        var prices =
            from pair in ServerPairing.List(point)
            where pair.IsEqual && working.ContainsKey(pair.Chain) && working.ContainsKey(pair.Server)
            group working[pair.Chain] by pair.Server into chains
            select new ChainPrice(point, working[chains.Key], [.. chains], HasEqualTerms: true);
        return prices.MaxBy(price => price.Chains.Length);
    }

    /// <summary>Returns null unless the only blockchain is slower than the fastest design, and sends more.</summary>
    public static ChainPrice? FindOnlyChain(PointResult point, Ranking ranking, IReadOnlySet<string> blockchains)
    {
        DesignResult[] chains = [.. ranking.Contenders.Where(design => blockchains.Contains(design.Id))];
        if (chains is not [var chain] || chain == ranking.Contenders[0])
        {
            return null;
        }

        var price = new ChainPrice(point, ranking.Contenders[0], chains, HasEqualTerms: false);
        var addsTraffic =
            point.FindMean(chain.Id, Metrics.BytesTotal) > point.FindMean(price.Server.Id, Metrics.BytesTotal);
        return addsTraffic && price.AddsTime ? price : null;
    }

    public bool Covers(string design) => design == Server.Id || Chains.Any(chain => chain.Id == design);
}
