using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Incentives.Stackelberg;

/// <summary>
/// The rule by which the model owner, the leader of the Stackelberg game, prices the work of a client (a device).
/// </summary>
/// <remarks>
/// The owner pays for training and for mining, and each payment has an upper bound. Theorems refer to Wang et al. 2022
/// (arXiv:2202.10938), whose Problem 2 is the owner's optimisation.
/// </remarks>
internal enum LeaderRule
{
    [Choice("The lowest prices a device accepts: the optimum of Problem 2", "[P] closed form")]
    Exact,

    // The owner knows the client's work (complete information). It pays the upper bound for training and for mining.
    [Choice("Theorem 3.2 with its exponent corrected: exhausts both bounds", "arXiv:2202.10938")]
    PublishedComplete,

    [Choice("Theorem 3.2 as printed, whose units do not agree", "arXiv:2202.10938")]
    PublishedCompleteAsPrinted,

    // The owner knows only the work that the client reports (incomplete information).
    [Choice("Theorem 4.1, for devices that report their work", "arXiv:2202.10938")]
    PublishedIncomplete,

    [Choice("One price that suits the largest workload, whatever devices report", "[P] incentive compatible")]
    PostedPrice,
}

/// <summary>Computes the prices per minute of training and mining under each <see cref="LeaderRule"/>.</summary>
/// <remarks>
/// Theorems and equations refer to Wang et al. 2022 (arXiv:2202.10938).
/// Symbols: μ and ψ are the client's training and mining work, T its deadline, ρ its chip's energy constant, R_t and
/// R_m the bounds on the two payments, and pt and pm the two prices.
/// </remarks>
internal static class LeaderPricing
{
    /// <summary>Returns the prices that the model owner offers a client.</summary>
    /// <param name="work">Work, deadline and chip of the client, as the model owner knows them.</param>
    /// <param name="bounds">Upper bounds on the payments to this client.</param>
    /// <param name="margin">The fraction by which the rule <c>Exact</c> raises its prices, at least 0.</param>
    /// <param name="largestGhzMinutes">Largest training work μ_max that a posted price must cover, in GHz min.</param>
    /// <returns>
    /// The prices, or null when there are none within the bounds by which the client could meet the deadline.
    /// </returns>
    public static Prices? Quote(
        this LeaderRule rule, ClientWork work, PaymentBounds bounds, double margin = 0, double largestGhzMinutes = 0) =>
        rule switch
        {
            LeaderRule.PublishedComplete => QuoteWithCompleteInformation(work, bounds, TrainingMinutes(work, bounds)),
            // The paper prints the training time as (ρ μ)^(3/2) / R_t^(1/2) instead of (ρ μ^3 / R_t)^(1/2).
            LeaderRule.PublishedCompleteAsPrinted => QuoteWithCompleteInformation(
                work, bounds, Math.Pow(work.ChipConstant * work.TrainingGhzMinutes, 1.5) / Math.Sqrt(bounds.Training)),
            LeaderRule.PublishedIncomplete => QuoteWithIncompleteInformation(work, bounds),
            LeaderRule.PostedPrice => QuotePostedPrice(work, largestGhzMinutes),
            _ => QuoteOptimum(work, bounds, margin), // LeaderRule.Exact
        };

    /// <summary>
    /// Returns the prices of <see cref="LeaderOptimum"/>, which just cover the client's energy, plus a margin, so that
    /// the client strictly gains by taking part. A price gets no margin if its payment would then exceed its bound.
    /// </summary>
    private static Prices? QuoteOptimum(ClientWork work, PaymentBounds bounds, double margin)
    {
        return LeaderOptimum.Of(work, bounds) is { } optimum
            ? new Prices(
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
    /// Returns the prices of Theorem 3.2, for a model owner that knows the client's work. The mining price spreads the
    /// whole mining bound over the time left after training: pm = R_m / (T - training time), Eq. (16).
    /// </summary>
    /// <remarks>
    /// Erratum: these prices spend both bounds in full, so they give the model owner its lowest utility, although the
    /// paper presents them as optimal.
    /// </remarks>
    private static Prices? QuoteWithCompleteInformation(ClientWork work, PaymentBounds bounds, double trainingMinutes)
    {
        var mining = bounds.Mining / (work.DeadlineMinutes - trainingMinutes);
        return TrainingPrice(work, bounds) is { } training && mining >= 0 && double.IsFinite(mining)
            ? new Prices(training, mining)
            : null;
    }

    /// <summary>
    /// Returns the prices of Theorem 4.1, for a client that reports its own work: pm just covers the energy of mining,
    /// Eq. (20). A truthful client gains nothing, and one that overstates its work gains.
    /// </summary>
    private static Prices? QuoteWithIncompleteInformation(ClientWork work, PaymentBounds bounds) =>
        TrainingPrice(work, bounds) is { } training
            ? new Prices(
                training, work.PriceAtCost(work.MiningGhzMinutes, work.DeadlineMinutes - TrainingMinutes(work, bounds)))
            : null;

    /// <summary>
    /// Returns one price for both training and mining, ρ ((μ_max + ψ) / T)^3. A client's report cannot change it, so it
    /// is incentive compatible. Every client with μ ≤ μ_max gains by taking part; smaller workloads gain more.
    /// </summary>
    private static Prices QuotePostedPrice(ClientWork work, double largestGhzMinutes)
    {
        var price = work.PriceAtCost(largestGhzMinutes + work.MiningGhzMinutes, work.DeadlineMinutes);
        return new Prices(price, price);
    }

    /// <summary>
    /// Returns pt = ρ^(-1/2) (R_t/μ)^(3/2), Eq. (15); null if it is not positive and finite or leaves no time to mine.
    /// </summary>
    private static double? TrainingPrice(ClientWork work, PaymentBounds bounds)
    {
        var price = Math.Pow(bounds.Training / work.TrainingGhzMinutes, 1.5) / Math.Sqrt(work.ChipConstant);
        return price > 0 && double.IsFinite(price) && TrainingMinutes(work, bounds) < work.DeadlineMinutes
            ? price
            : null;
    }

    /// <summary>
    /// Returns the training time (ρ μ^3 / R_t)^(1/2) that Theorem 3.1 gives at the price of Eq. (15).
    /// </summary>
    private static double TrainingMinutes(ClientWork work, PaymentBounds bounds) =>
        Math.Sqrt(work.ChipConstant * ClientWork.Cube(work.TrainingGhzMinutes) / bounds.Training);
}
