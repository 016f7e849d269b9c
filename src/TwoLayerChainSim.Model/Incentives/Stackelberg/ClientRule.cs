#pragma warning disable CS1591 // Attributes say what choices and settings are.

namespace TwoLayerChainSim.Model.Incentives.Stackelberg;

/// <summary>How a client, the follower, answers prices: it chooses its CPU frequencies or takes no part.</summary>
public enum ClientRule
{
    [Choice("Best frequencies, neither task at a loss: Problem 1", "[P] numerical optimum")]
    Exact,

    [Choice("Theorem 3.1", "arXiv:2202.10938")]
    Published,

    [Choice("Best frequencies, no loss in both tasks together", "[P]")]
    JointIr,

    [Choice("Best frequencies when payments are capped", "[P]")]
    Capped,
}

/// <summary>The replies that follow from the rules of clients.</summary>
public static class ClientStrategy
{
    /// <summary>Relative tolerance below which a loss is rounding: published prices leave a client exactly nothing.</summary>
    private const double RelativeTolerance = 1e-9;

    /// <summary>The reply to prices.</summary>
    /// <param name="work">Work, deadline and chip of the client.</param>
    /// <param name="bounds">The most it pays; only the rule that knows of capped payments looks at them.</param>
    public static ClientReply Reply(this ClientRule rule, ClientWork work, Prices prices, PaymentBounds bounds) => rule switch
    {
        ClientRule.Published => Published(work, prices),
        ClientRule.JointIr => Joint(work, prices),
        ClientRule.Capped => Capped(work, prices, bounds),
        _ => Exact(
            work, prices, work.ShortestPaidMinutes(work.TrainingGhzMinutes, prices.TrainingPerMinute),
            work.ShortestPaidMinutes(work.MiningGhzMinutes, prices.MiningPerMinute)),
    };

    /// <summary>
    /// The maximiser of utility (1) between shortest durations: those of (8), (9) and q ≤ q_max give that of Problem 1.
    /// </summary>
    private static ClientReply Exact(ClientWork work, Prices prices, double shortestTraining, double shortestMining)
    {
        var (kind, training, mining) = DeadlineSplit.Best(
            work, shortestTraining, shortestMining, _ => prices.TrainingPerMinute - prices.MiningPerMinute);
        return kind == ReplyKind.OutOfTime
            ? ClientReply.NoPart(kind)
            : ClientReply.Uncapped(kind, work, prices, training, mining);
    }

    /// <summary>
    /// For a client that accepts a loss in one task when the other makes up for it: only the joint rationality (17) U ≥
    /// 0 is asked for, not (8) and (9) one by one.
    /// </summary>
    private static ClientReply Joint(ClientWork work, Prices prices)
    {
        var reply = Exact(
            work, prices, work.TrainingGhzMinutes / work.FrequencyMaxGhz, work.MiningGhzMinutes / work.FrequencyMaxGhz);
        return IsLoss(reply.Utility, reply.Payment) ? ClientReply.NoPart(ReplyKind.AtALoss) : reply;
    }

    /// <summary>
    /// The maximiser of Problem 1 when the model owner pays min(p t, bound): needed wherever published prices meet rational
    /// clients, which otherwise stretch their training and overrun the budget many times over.
    /// </summary>
    private static ClientReply Capped(ClientWork work, Prices prices, PaymentBounds bounds)
    {
        // min(p t, R) ≥ cost holds when both p t and R are at least the cost.
        var (kind, training, mining) = DeadlineSplit.Best(
            work,
            Math.Max(
                work.ShortestPaidMinutes(work.TrainingGhzMinutes, prices.TrainingPerMinute),
                work.ShortestAffordableMinutes(work.TrainingGhzMinutes, bounds.Training)),
            Math.Max(
                work.ShortestPaidMinutes(work.MiningGhzMinutes, prices.MiningPerMinute),
                work.ShortestAffordableMinutes(work.MiningGhzMinutes, bounds.Mining)),
            PaymentSlope);
        return kind == ReplyKind.OutOfTime
            ? ClientReply.NoPart(kind)
            : ClientReply.Paid(
                kind, work, training, mining, Math.Min(prices.TrainingPerMinute * training, bounds.Training),
                Math.Min(prices.MiningPerMinute * mining, bounds.Mining));

        double PaymentSlope(double t) =>
            (prices.TrainingPerMinute * t < bounds.Training ? prices.TrainingPerMinute : 0)
            - (prices.MiningPerMinute * (work.DeadlineMinutes - t) < bounds.Mining ? prices.MiningPerMinute : 0);
    }

    /// <summary>
    /// Theorem 3.1: qt = (pt/ρ)^(1/3) by Eq. (11), qm = ψ / (T - μ (ρ/pt)^(1/3)) by Eq. (12). It is the corner where
    /// training pays nothing, optimal only where pm + 2ρ qm^3 ≥ 3 pt. Deviation: the theorem ignores (9) and q_max; a
    /// reply that breaks them takes no part, and its figures are shown.
    /// </summary>
    private static ClientReply Published(ClientWork work, Prices prices)
    {
        var training = work.TrainingGhzMinutes == 0
            ? 0
            : work.TrainingGhzMinutes * Math.Cbrt(work.ChipConstant / prices.TrainingPerMinute);
        var mining = work.DeadlineMinutes - training;
        if (mining < 0 || (mining == 0 && work.MiningGhzMinutes > 0))
        {
            return ClientReply.NoPart(ReplyKind.OutOfTime);
        }

        var reply = ClientReply.Uncapped(ReplyKind.ShortestTraining, work, prices, training, mining);
        var limit = work.FrequencyMaxGhz * (1 + RelativeTolerance);
        return IsLoss(reply.MiningPaid - work.MiningCost(mining), reply.MiningPaid) ? reply with { Kind = ReplyKind.AtALoss }
            : reply.TrainingGhz > limit || reply.MiningGhz > limit ? reply with { Kind = ReplyKind.TooFast }
            : reply;
    }

    private static bool IsLoss(double payoff, double payment) => payoff < -RelativeTolerance * payment;
}
