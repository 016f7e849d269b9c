using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Incentives.Stackelberg;

/// <summary>
/// The rule by which a client, the follower of the Stackelberg game, responds to prices: it chooses its CPU frequencies
/// or takes no part.
/// </summary>
/// <remarks>
/// A client's two tasks are training and mining. Problem 1 and Theorem 3.1 are those of Wang et al. 2022; see
/// <c>ClientStrategy</c>.
/// </remarks>
internal enum ClientRule
{
    [Choice("Best frequencies, neither task at a loss: Problem 1", "[P] numerical optimum")]
    Exact,

    [Choice("Theorem 3.1", "arXiv:2202.10938")]
    Published,

    // "Ir" stands for individual rationality: a client takes part only if it makes no loss.
    [Choice("Best frequencies, no loss in both tasks together", "[P]")]
    JointIr,

    [Choice("Best frequencies when payments are capped", "[P]")]
    Capped,
}

/// <summary>Computes a client's response to prices under each <see cref="ClientRule"/>.</summary>
/// <remarks>
/// Equations refer to Wang et al. 2022 (arXiv:2202.10938). A client trains and then mines within a deadline. It is paid
/// per minute of each task and pays for its energy, which costs more at higher frequencies. Problem 1 is to maximise
/// its utility, Eq. (1), with no loss in training, Eq. (8), or in mining, Eq. (9).
/// Work is measured in GHz minutes, the product of a frequency and a duration.
/// </remarks>
internal static class ClientStrategy
{
    /// <summary>
    /// The relative tolerance within which a loss counts as a rounding error. It is needed because the paper's prices
    /// leave a client with a profit of exactly 0.
    /// </summary>
    private const double RelativeTolerance = 1e-9;

    /// <summary>Returns the client's response to the prices.</summary>
    /// <param name="work">Work, deadline and chip of the client.</param>
    /// <param name="bounds">Upper bounds on the payments; only <see cref="ClientRule.Capped"/> uses them.</param>
    public static ClientReply Reply(this ClientRule rule, ClientWork work, Prices prices, PaymentBounds bounds) =>
        rule switch
        {
            ClientRule.Published => ReplyByTheorem(work, prices),
            ClientRule.JointIr => ReplyWithJointRationality(work, prices),
            ClientRule.Capped => ReplyToCappedPayments(work, prices, bounds),
            // Exact: each task must last at least long enough for its payment to cover its energy.
            _ => MaximiseUtility(
                work, prices, work.ShortestPaidMinutes(work.TrainingGhzMinutes, prices.TrainingPerMinute),
                work.ShortestPaidMinutes(work.MiningGhzMinutes, prices.MiningPerMinute)),
        };

    /// <summary>Maximises the client's utility, given a minimum duration for each task.</summary>
    private static ClientReply MaximiseUtility(
        ClientWork work, Prices prices, double shortestTraining, double shortestMining)
    {
        // A minute moved from mining to training changes the payment by the price difference.
        var priceDifference = prices.TrainingPerMinute - prices.MiningPerMinute;
        var (kind, training, mining) = DeadlineSplit.FindBest(
            work, shortestTraining, shortestMining, paymentSlope: _ => priceDifference);
        return kind == ReplyKind.OutOfTime
            ? ClientReply.Decline(kind)
            : ClientReply.Uncapped(kind, work, prices, training, mining);
    }

    /// <summary>
    /// Responds as a client that accepts a loss in one task if the other makes up for it: only the total utility must
    /// be at least 0 (joint individual rationality, Eq. (17)).
    /// </summary>
    private static ClientReply ReplyWithJointRationality(ClientWork work, Prices prices)
    {
        // Only the maximum frequency limits how short each task can be.
        var shortestTraining = work.TrainingGhzMinutes / work.FrequencyMaxGhz;
        var shortestMining = work.MiningGhzMinutes / work.FrequencyMaxGhz;
        var reply = MaximiseUtility(work, prices, shortestTraining, shortestMining);
        return IsLoss(reply.Utility, reply.Payment) ? ClientReply.Decline(ReplyKind.AtALoss) : reply;
    }

    /// <summary>
    /// Solves Problem 1 when each payment is capped at its bound. Without a cap, rational clients respond to the
    /// paper's prices by stretching their training, which exceeds the budget many times over.
    /// </summary>
    private static ClientReply ReplyToCappedPayments(ClientWork work, Prices prices, PaymentBounds bounds)
    {
        // A capped payment covers the energy only if both the uncapped payment and the bound do.
        var shortestTraining = Math.Max(
            work.ShortestPaidMinutes(work.TrainingGhzMinutes, prices.TrainingPerMinute),
            work.ShortestAffordableMinutes(work.TrainingGhzMinutes, bounds.Training));
        var shortestMining = Math.Max(
            work.ShortestPaidMinutes(work.MiningGhzMinutes, prices.MiningPerMinute),
            work.ShortestAffordableMinutes(work.MiningGhzMinutes, bounds.Mining));
        var (kind, training, mining) = DeadlineSplit.FindBest(work, shortestTraining, shortestMining, PaymentSlope);
        return kind == ReplyKind.OutOfTime
            ? ClientReply.Decline(kind)
            : ClientReply.Paid(
                kind, work, training, mining, Math.Min(prices.TrainingPerMinute * training, bounds.Training),
                Math.Min(prices.MiningPerMinute * mining, bounds.Mining));

        // Derivative of the total payment with respect to the training time t; mining takes the rest of the deadline.
        double PaymentSlope(double t) =>
            (prices.TrainingPerMinute * t < bounds.Training ? prices.TrainingPerMinute : 0)
            - (prices.MiningPerMinute * (work.DeadlineMinutes - t) < bounds.Mining ? prices.MiningPerMinute : 0);
    }

    /// <summary>
    /// Responds by Theorem 3.1, Eqs. (11) and (12): train at the speed at which the payment just covers the energy, and
    /// mine for the rest of the deadline. This is optimal only if moving a minute from mining to training would not
    /// raise the utility.
    /// </summary>
    /// <remarks>
    /// The theorem ignores Eq. (9) and the maximum frequency, but this method checks both. If one is violated, the
    /// reply's kind says that the client takes no part. The reply still holds the values that the theorem gives.
    /// </remarks>
    private static ClientReply ReplyByTheorem(ClientWork work, Prices prices)
    {
        // A minute at q GHz costs ChipConstant × q³ in energy. The client trains at the q where this equals the price.
        var training = work.TrainingGhzMinutes == 0
            ? 0
            : work.TrainingGhzMinutes * Math.Cbrt(work.ChipConstant / prices.TrainingPerMinute);
        var mining = work.DeadlineMinutes - training;
        var trainsTooLong = training > work.TrainingLimitMinutes * (1 + RelativeTolerance);
        if (trainsTooLong || mining < 0 || (mining == 0 && work.MiningGhzMinutes > 0))
        {
            return ClientReply.Decline(ReplyKind.OutOfTime);
        }

        var reply = ClientReply.Uncapped(ReplyKind.ShortestTraining, work, prices, training, mining);
        if (IsLoss(reply.MiningPaid - work.MiningCost(mining), reply.MiningPaid))
        {
            return reply with { Kind = ReplyKind.AtALoss };
        }

        var limit = work.FrequencyMaxGhz * (1 + RelativeTolerance);
        return reply.TrainingGhz > limit || reply.MiningGhz > limit ? reply with { Kind = ReplyKind.TooFast } : reply;
    }

    private static bool IsLoss(double payoff, double payment) => payoff < -RelativeTolerance * payment;
}
