using TwoLayerChainSim.Model.Incentives.Stackelberg;

namespace TwoLayerChainSim.Commands.Papers.Wang2022;

/// <summary>
/// Helpers for the Stackelberg game of Wang et al. 2022, in which a client responds to prices per minute of training
/// and mining by choosing its CPU frequencies. These helpers ignore the game's upper bounds on a client's payments.
/// </summary>
internal static class ClientReplies
{
    private static readonly PaymentBounds Unbounded = new(double.PositiveInfinity, double.PositiveInfinity);

    /// <summary>
    /// Returns the client's replies along a figure's x axis under two readings: first by the paper's formula, Theorem
    /// 3.1, then by exact maximisation of its utility.
    /// </summary>
    /// <param name="getPrices">Returns the prices at a position of the figure's x axis.</param>
    public static Reading<ClientReply>[] Replies(
        this ClientWork client, IEnumerable<double> positions, Func<double, Prices> getPrices) =>
        [
            new Reading<ClientReply>(
                Finding.AsPublished, positions, x => ClientRule.Published.Reply(client, getPrices(x), Unbounded)),
            new Reading<ClientReply>(
                Finding.Exact, positions, x => ClientRule.Exact.Reply(client, getPrices(x), Unbounded)),
        ];

    /// <summary>Returns the CPU frequency of training; null if the client takes no part.</summary>
    public static double? TrainingGhz(ClientReply reply) => reply.TakesPart ? reply.TrainingGhz : null;

    /// <summary>Returns the CPU frequency of mining; null if the client takes no part.</summary>
    public static double? MiningGhz(ClientReply reply) => reply.TakesPart ? reply.MiningGhz : null;
}
