namespace TwoLayerChainSim.Model.Incentives.Stackelberg;

/// <summary>
/// The cheapest prices at which a client works, in closed form: the optimum of the model owner, who leads the
/// Stackelberg game.
/// </summary>
/// <remarks>
/// A rational client always uses its whole deadline, so the model owner only minimises the payment. The payment must
/// cover the energy, which is lowest when training and mining run at the same frequency. The optimal prices cover
/// exactly this energy. At these prices, any other frequencies would make the client lose money or miss its deadline.
/// Clients that follow Theorem 3.1 of Wang et al. 2022 (arXiv:2202.10938) choose the same frequencies.
/// </remarks>
/// <param name="Prices">The prices per minute of training and of mining that exactly cover their energy.</param>
internal readonly record struct LeaderOptimum(double TrainingMinutes, double MiningMinutes, Prices Prices)
{
    /// <summary>Computes the optimal durations and prices for a client.</summary>
    /// <param name="bounds">Upper bounds on the payments to the client.</param>
    /// <returns>Null if payments within the bounds cannot cover the energy needed to meet the deadline.</returns>
    public static LeaderOptimum? Of(ClientWork work, PaymentBounds bounds)
    {
        var training = work.TrainingGhzMinutes;
        var mining = work.MiningGhzMinutes;
        var deadline = work.DeadlineMinutes;
        var shortestTraining = work.ShortestAffordableMinutes(training, bounds.Training);
        var shortestMining = work.ShortestAffordableMinutes(mining, bounds.Mining);
        var fitsDeadline = shortestTraining + shortestMining <= deadline
            && shortestTraining <= work.TrainingLimitMinutes;
        if (!fitsDeadline)
        {
            return null;
        }

        // Split the deadline in proportion to the work, which gives training and mining the same frequency. If the
        // energy of either would then exceed its payment bound, that one gets more time.
        var proportionalMinutes = deadline * training / (training + mining);
        var longestTraining = Math.Min(deadline - shortestMining, work.TrainingLimitMinutes);
        var trainingMinutes = Math.Min(Math.Max(proportionalMinutes, shortestTraining), longestTraining);
        var miningMinutes = deadline - trainingMinutes;
        return new LeaderOptimum(
            trainingMinutes,
            miningMinutes,
            new Prices(work.PriceAtCost(training, trainingMinutes), work.PriceAtCost(mining, miningMinutes)));
    }

    /// <summary>
    /// Returns the work with its training cut to the largest share that fits the bounds and the deadline. A cut stands
    /// for fewer local iterations or samples.
    /// </summary>
    /// <param name="bounds">Upper bounds on the payments to the client.</param>
    /// <param name="shareMin">Minimum acceptable share, (0, 1].</param>
    /// <returns>Null if even the minimum share is infeasible.</returns>
    public static ClientWork? LargestWork(ClientWork work, PaymentBounds bounds, double shareMin)
    {
        if (IsFeasible(1))
        {
            return work;
        }

        // The shortest durations grow with the share, so the feasible shares are an interval.
        return IsFeasible(shareMin) ? Cut(Bisection.Of(shareMin, 1, IsFeasible).Last) : null;

        ClientWork Cut(double share) => work with { TrainingGhzMinutes = share * work.TrainingGhzMinutes };

        bool IsFeasible(double share) => Of(Cut(share), bounds) is not null;
    }

    /// <summary>Returns a message that explains why <see cref="Of"/> found no optimum.</summary>
    /// <param name="bounds">Upper bounds on the payments to the client.</param>
    public static string WhyNone(ClientWork work, PaymentBounds bounds)
    {
        var training = work.ShortestAffordableMinutes(work.TrainingGhzMinutes, bounds.Training);
        var mining = work.ShortestAffordableMinutes(work.MiningGhzMinutes, bounds.Mining);

        return string.Create(
            CultureInfo.InvariantCulture,
            $"training {work.TrainingGhzMinutes:g6} GHz min for at most {bounds.Training:g6} takes {training:g6} min "
                + $"or more, mining {work.MiningGhzMinutes:g6} GHz min for at most {bounds.Mining:g6} takes "
                + $"{mining:g6} min or more (highest frequency {work.FrequencyMaxGhz:g6} GHz); together they must end "
                + $"within the deadline of {work.DeadlineMinutes:g6} min");
    }
}
