#pragma warning disable CS1591 // Attributes say what choices and settings are.

namespace TwoLayerChainSim.Model.Incentives.Stackelberg;

/// <summary>How the model owner, the leader, prices the work of a client.</summary>
public enum LeaderRule
{
    [Choice("The lowest prices a device accepts: the optimum of Problem 2", "[P] closed form")]
    Exact,

    [Choice("Theorem 3.2 with its exponent corrected: exhausts both bounds", "arXiv:2202.10938")]
    PublishedComplete,

    [Choice("Theorem 3.2 as printed, whose units do not agree", "arXiv:2202.10938")]
    PublishedCompleteAsPrinted,

    [Choice("Theorem 4.1, for devices that report their work", "arXiv:2202.10938")]
    PublishedIncomplete,

    [Choice("One price that suits the largest workload, whatever devices report", "[P] incentive compatible")]
    PostedPrice,
}

/// <summary>The prices that follow from the rules of the model owner.</summary>
public static class LeaderPricing
{
    /// <summary>The prices that it offers a client.</summary>
    /// <param name="work">Work, deadline and chip of the client, as the model owner knows them.</param>
    /// <param name="bounds">The most it may pay this client.</param>
    /// <param name="margin">Share λ by which the exact prices are raised, at least 0.</param>
    /// <param name="largestGhzMinutes">Largest training work μ_max that a posted price has to win, in GHz min.</param>
    /// <returns>The prices, or null when there are none within the bounds by which the client could meet the deadline.</returns>
    public static Prices? Quote(
        this LeaderRule rule, ClientWork work, PaymentBounds bounds, double margin = 0, double largestGhzMinutes = 0) =>
        rule switch
        {
            LeaderRule.PublishedComplete => Complete(work, bounds, TrainingMinutes(work, bounds)),
            LeaderRule.PublishedCompleteAsPrinted => Complete(
                work, bounds, Math.Pow(work.ChipConstant * work.TrainingGhzMinutes, 1.5) / Math.Sqrt(bounds.Training)),
            LeaderRule.PublishedIncomplete => Incomplete(work, bounds),
            LeaderRule.PostedPrice => Posted(work, largestGhzMinutes),
            _ => Exact(work, bounds, margin),
        };

    /// <summary>
    /// The prices of <see cref="LeaderOptimum"/>, raised by a margin so that a client gains a little from taking part
    /// and does not stand on a knife's edge. Equal prices raised alike do not move the speeds; at a binding bound the
    /// price is not raised.
    /// </summary>
    private static Prices? Exact(ClientWork work, PaymentBounds bounds, double margin)
    {
        return LeaderOptimum.Of(work, bounds) is { } optimum
            ? new(
                Raise(optimum.Prices.TrainingPerMinute, optimum.TrainingMinutes, bounds.Training),
                Raise(optimum.Prices.MiningPerMinute, optimum.MiningMinutes, bounds.Mining))
            : null;

        double Raise(double price, double minutes, double bound)
        {
            var raised = price * (1 + margin);
            return raised * minutes <= bound ? raised : price;
        }
    }

    /// <summary>
    /// Theorem 3.2, for a model owner that knows the client: pm = R_m / (T - (ρ μ^3 / R_t)^(1/2)) by Eq. (16), printed
    /// as R_m / (T - (ρ μ)^(3/2) (1/R_t)^(1/2)); with the corrected exponent the bound R_m is exhausted as the proof
    /// says. Both payments are at their upper bounds, which gives the least utility of the model owner, not the
    /// greatest.
    /// </summary>
    private static Prices? Complete(ClientWork work, PaymentBounds bounds, double trainingMinutes)
    {
        var mining = bounds.Mining / (work.DeadlineMinutes - trainingMinutes);
        return TrainingPrice(work, bounds) is { } training && mining >= 0 && double.IsFinite(mining)
            ? new(training, mining)
            : null;
    }

    /// <summary>
    /// Theorem 4.1, for a client that reports its work: pm = ρ ψ^3 / (T - (ρ μ^3 / R_t)^(1/2))^3 by Eq. (20). It is
    /// right only for truthful clients, which it leaves nothing: whoever reports more work than it has gains.
    /// </summary>
    private static Prices? Incomplete(ClientWork work, PaymentBounds bounds) => TrainingPrice(work, bounds) is { } training
        ? new(training, work.PriceAtCost(work.MiningGhzMinutes, work.DeadlineMinutes - TrainingMinutes(work, bounds)))
        : null;

    /// <summary>
    /// One price for training and mining that does not depend on what a client reports: ρ ((μ_max + ψ) / T)^3. No
    /// report can change it, so it is incentive compatible; every client with μ ≤ μ_max gains from taking part, a small
    /// one most.
    /// </summary>
    private static Prices Posted(ClientWork work, double largestGhzMinutes)
    {
        var price = work.PriceAtCost(largestGhzMinutes + work.MiningGhzMinutes, work.DeadlineMinutes);
        return new(price, price);
    }

    /// <summary>
    /// pt = ρ^(-1/2) (R_t/μ)^(3/2), Eq. (15); null when there is no finite price, or when it leaves no time to mine.
    /// </summary>
    private static double? TrainingPrice(ClientWork work, PaymentBounds bounds)
    {
        var price = Math.Pow(bounds.Training / work.TrainingGhzMinutes, 1.5) / Math.Sqrt(work.ChipConstant);
        return price > 0 && double.IsFinite(price) && TrainingMinutes(work, bounds) < work.DeadlineMinutes ? price : null;
    }

    /// <summary>The time (ρ μ^3 / R_t)^(1/2) that Theorem 3.1 trains at the price of Eq. (15).</summary>
    private static double TrainingMinutes(ClientWork work, PaymentBounds bounds) =>
        Math.Sqrt(work.ChipConstant * ClientWork.Cube(work.TrainingGhzMinutes) / bounds.Training);
}
