using TwoLayerChainSim.Model.Incentives.Stackelberg;

namespace TwoLayerChainSim.Commands.Papers.Wang2022;

/// <summary>
/// The random strategies in Fig. 2 of Wang et al. 2022, where a model owner prices the training and mining of clients.
/// The paper does not define them; here they are uniform over the feasible choices.
/// </summary>
/// <remarks>
/// A client draws one CPU frequency for training and one for mining. Each lies between the slowest that meets the
/// deadline and the fastest whose energy cost the price covers. The model owner draws a price for training and one for
/// mining, up to given maxima, until the client accepts.
/// </remarks>
internal static class RandomPlay
{
    private const int MaxDraws = 100_000;

    /// <summary>Draws a client's CPU frequencies until training and mining together fit the deadline.</summary>
    /// <param name="bounds">The upper bounds on the payments for training and for mining.</param>
    /// <param name="isCapped">True to limit the payments to these bounds.</param>
    public static ClientReply DrawReply(
        ClientWork work, Prices prices, PaymentBounds bounds, bool isCapped, RandomStream draws)
    {
        for (var draw = 0; draw < MaxDraws; draw++)
        {
            // The durations in minutes: work in GHz min divided by a frequency in GHz.
            var training =
                work.TrainingGhzMinutes / DrawFrequency(work, work.TrainingGhzMinutes, prices.TrainingPerMinute, draws);
            var mining =
                work.MiningGhzMinutes / DrawFrequency(work, work.MiningGhzMinutes, prices.MiningPerMinute, draws);
            if (training + mining <= work.DeadlineMinutes)
            {
                var forTraining = prices.TrainingPerMinute * training;
                var forMining = prices.MiningPerMinute * mining;
                // A random reply is no optimum, so the kind Interior only says that the client takes part.
                return ClientReply.Paid(
                    ReplyKind.Interior,
                    work,
                    training,
                    mining,
                    isCapped ? Math.Min(forTraining, bounds.Training) : forTraining,
                    isCapped ? Math.Min(forMining, bounds.Mining) : forMining);
            }
        }

        throw new InvalidOperationException("no frequencies meet the deadline");
    }

    /// <summary>
    /// Draws prices until a client with the given rule accepts them; returns the prices and the reply.
    /// </summary>
    public static (Prices Prices, ClientReply Reply) DrawPrices(
        ClientWork work, Prices maxPrices, PaymentBounds bounds, ClientRule client, RandomStream draws)
    {
        for (var draw = 0; draw < MaxDraws; draw++)
        {
            var prices = new Prices(
                maxPrices.TrainingPerMinute * draws.NextOpenDouble(),
                maxPrices.MiningPerMinute * draws.NextOpenDouble());
            var reply = client.Reply(work, prices, bounds);
            if (reply.TakesPart)
            {
                return (prices, reply);
            }
        }

        throw new InvalidOperationException("no prices suit a client");
    }

    private static double DrawFrequency(ClientWork work, double ghzMinutes, double price, RandomStream draws)
    {
        var slowest = ghzMinutes / work.DeadlineMinutes;
        // A minute at frequency q costs ChipConstant × q³ in energy, which must not exceed the price per minute.
        var fastest = Math.Cbrt(price / work.ChipConstant);
        return slowest + (draws.NextOpenDouble() * (fastest - slowest));
    }
}
