using TwoLayerChainSim.Model.Incentives.Stackelberg;

namespace TwoLayerChainSim.Commands.Papers.Wang2022;

/// <summary>Utilities of one pair of strategies: of all clients together, and of the model owner.</summary>
internal readonly record struct PairUtility(Estimate Clients, Estimate Owner);

/// <summary>
/// The utilities in Fig. 2 of Wang et al. 2022 for a number of identical clients, under each pair of a client strategy
/// and a pricing strategy of the model owner.
/// </summary>
/// <remarks>
/// Theorem 3.1 is the paper's client strategy, and Theorem 3.2 its pricing strategy. Each client's share of the
/// budget bounds its payments; "cut at the bounds" means that a higher payment is reduced to that bound.
/// Each parameter is described as "the clients' strategy against the owner's strategy".
/// </remarks>
/// <param name="Published">Theorem 3.1 against Theorem 3.2.</param>
/// <param name="ExactClient">Utility-maximising clients against Theorem 3.2, payments cut at the bounds.</param>
/// <param name="Exact">Utility-maximising clients against the owner's optimal prices.</param>
/// <param name="RandomClient">Random clients against Theorem 3.2.</param>
/// <param name="RandomClientUncapped">Random clients against Theorem 3.2, payments not cut at the bounds.</param>
/// <param name="RandomOwner">Theorem 3.1 against random prices.</param>
/// <param name="ExactAgainstRandom">
/// Utility-maximising clients against random prices, payments cut at the bounds.
/// </param>
/// <param name="BothRandom">Random clients against random prices.</param>
internal sealed record StrategyPairs(
    PairUtility Published, PairUtility ExactClient, PairUtility Exact, PairUtility RandomClient,
    PairUtility RandomClientUncapped, PairUtility RandomOwner, PairUtility ExactAgainstRandom, PairUtility BothRandom)
{
    /// <summary>Computes the utilities of all pairs.</summary>
    public static StrategyPairs Compute(WangSetting setting, int clients, ReproductionSettings settings)
    {
        var work = setting.Client;
        var bounds = setting.EqualBounds(clients);

        // The published prices are those of Theorem 3.2, after correcting a misprinted exponent of the chip's energy
        // constant. They also serve as the upper limits of random prices. The exact prices are the owner's optimum.
        var published = LeaderRule.PublishedComplete.Quote(work, bounds)!.Value;
        var exact = LeaderOptimum.Of(work, bounds)!.Value.Prices;

        PairUtility PlayOnce(ClientRule strategy, Prices prices)
        {
            var reply = strategy.Reply(work, prices, bounds);

            return new PairUtility(
                ToExactEstimate(clients * WangSetting.ClientUtility(reply)),
                ToExactEstimate(clients * setting.OwnerUtility(work, reply)));
        }

        // Pairs that use the same stream name get the same random draws.
        PairUtility PlayRandomly(string streamName, Func<RandomStream, ClientReply> play) =>
            EstimateUtilities(setting, work, clients, settings, streamName, play);

        ClientReply AgainstRandom(ClientRule strategy, RandomStream draws) =>
            RandomPlay.DrawPrices(work, published, bounds, strategy, draws).Reply;

        return new StrategyPairs(
            Published: PlayOnce(ClientRule.Published, published),
            ExactClient: PlayOnce(ClientRule.Capped, published),
            Exact: PlayOnce(ClientRule.Exact, exact),
            RandomClient: PlayRandomly(
                "random-client", draws => RandomPlay.DrawReply(work, published, bounds, isCapped: true, draws)),
            RandomClientUncapped: PlayRandomly(
                "random-client", draws => RandomPlay.DrawReply(work, published, bounds, isCapped: false, draws)),
            RandomOwner: PlayRandomly("random-owner", draws => AgainstRandom(ClientRule.Published, draws)),
            ExactAgainstRandom: PlayRandomly("random-owner", draws => AgainstRandom(ClientRule.Capped, draws)),
            BothRandom: PlayRandomly("both-random", draws =>
            {
                // Draw prices that a client of Theorem 3.1 would accept; the client then replies at random.
                var prices = RandomPlay.DrawPrices(work, published, bounds, ClientRule.Published, draws).Prices;
                return RandomPlay.DrawReply(work, prices, bounds, isCapped: true, draws);
            }));
    }

    private static PairUtility EstimateUtilities(
        WangSetting setting, ClientWork work, int clients, ReproductionSettings settings, string streamName,
        Func<RandomStream, ClientReply> play)
    {
        var clientUtilities = new double[settings.Replications];
        var ownerUtilities = new double[settings.Replications];
        for (var replication = 0; replication < settings.Replications; replication++)
        {
            var streams = settings.Streams(replication);
            for (var client = 0; client < clients; client++)
            {
                var reply = play(streams.Stream(streamName, client));
                clientUtilities[replication] += reply.Utility;
                ownerUtilities[replication] += setting.OwnerUtility(work, reply);
            }
        }

        return new PairUtility(Estimate.OfMean(clientUtilities), Estimate.OfMean(ownerUtilities));
    }

    private static Estimate ToExactEstimate(double value) =>
        new(Count: 1, value, StandardDeviation: null, Low: null, High: null);
}
