using TwoLayerChainSim.Model.Incentives.Stackelberg;

namespace TwoLayerChainSim.Papers.Wang2022;

/// <summary>
/// Helpers that compute a client's responses to a range of prices in the Stackelberg game of Wang et al. 2022, without
/// bounds on the payments. A frequency is null if the client takes no part.
/// </summary>
internal static class ClientReplies
{
    private static readonly PaymentBounds Unbounded = new(double.PositiveInfinity, double.PositiveInfinity);

    /// <summary>Returns two series of replies: by the paper's Theorem 3.1, then the utility-maximising ones.</summary>
    /// <param name="getPrices">Returns the prices at a position of the figure's x axis.</param>
    public static Reading<ClientReply>[] Replies(
        this ClientWork client, IEnumerable<double> positions, Func<double, Prices> getPrices) =>
        [
            new Reading<ClientReply>(
                Finding.AsPublished, positions, x => ClientRule.Published.Reply(client, getPrices(x), Unbounded)),
            new Reading<ClientReply>(
                Finding.Exact, positions, x => ClientRule.Exact.Reply(client, getPrices(x), Unbounded)),
        ];

    public static double? TrainingGhz(ClientReply reply) => reply.TakesPart ? reply.TrainingGhz : null;

    public static double? MiningGhz(ClientReply reply) => reply.TakesPart ? reply.MiningGhz : null;
}
