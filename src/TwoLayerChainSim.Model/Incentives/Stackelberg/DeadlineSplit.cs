namespace TwoLayerChainSim.Model.Incentives.Stackelberg;

/// <summary>
/// The utility-maximising split of a client's deadline between training and mining in the Stackelberg game.
/// </summary>
/// <remarks>
/// The client is paid a price for each minute of training and another for each minute of mining. Its utility is this
/// payment minus the cost of energy.
/// Utility grows with both durations (more paid minutes, less energy), so the client uses the whole deadline. Utility
/// is then strictly concave in the training time, and a bisection on its slope finds the optimum.
/// </remarks>
internal static class DeadlineSplit
{
    /// <summary>
    /// The relative amount by which the two minimum durations together may exceed the deadline. At the game's optimal
    /// prices their sum equals the deadline, so a rounding error must not make them too long.
    /// </summary>
    private const double RelativeSlack = 1e-12;

    /// <summary>Returns the optimal minutes of training and of mining, given a minimum duration for each.</summary>
    /// <param name="work">The client's deadline and its work.</param>
    /// <param name="paymentSlope">
    /// Derivative of the total payment with respect to the training time; must be non-increasing.
    /// </param>
    /// <returns>The client's reply to the prices: the two durations, and the case (<c>Kind</c>) that applies.</returns>
    public static (ReplyKind Kind, double TrainingMinutes, double MiningMinutes) FindBest(
        ClientWork work, double shortestTraining, double shortestMining, Func<double, double> paymentSlope)
    {
        var (deadline, limit) = (work.DeadlineMinutes, work.TrainingLimitMinutes);

        // The negated comparison also treats NaN as not fitting.
        if (!(shortestTraining + shortestMining <= deadline * (1 + RelativeSlack))
            || shortestTraining > limit * (1 + RelativeSlack))
        {
            return (ReplyKind.OutOfTime, TrainingMinutes: 0, MiningMinutes: 0);
        }

        if (work.TrainingGhzMinutes == 0)
        {
            return (ReplyKind.OnlyMining, TrainingMinutes: 0, MiningMinutes: deadline);
        }

        if (work.MiningGhzMinutes == 0)
        {
            return (ReplyKind.OnlyTraining, TrainingMinutes: Math.Min(deadline, limit), MiningMinutes: 0);
        }

        var longestTraining = Math.Min(deadline - shortestMining, limit);
        if (longestTraining <= shortestTraining || Slope(shortestTraining) <= 0)
        {
            return (ReplyKind.ShortestTraining, shortestTraining, deadline - shortestTraining);
        }

        if (Slope(longestTraining) >= 0)
        {
            return (ReplyKind.ShortestMining, longestTraining, Math.Max(shortestMining, deadline - limit));
        }

        var (lastRising, firstFalling) = Bisection.Of(shortestTraining, longestTraining, t => Slope(t) > 0);
        var training = 0.5 * (lastRising + firstFalling);
        return (ReplyKind.Interior, training, deadline - training);

        // Derivative of the utility with respect to the training time t. The energy for work w in time t costs ρ · w³ /
        // t².
        double Slope(double t) => paymentSlope(t)
            + (2 * work.ChipConstant * ClientWork.Cube(work.TrainingGhzMinutes / t))
            - (2 * work.ChipConstant * ClientWork.Cube(work.MiningGhzMinutes / (deadline - t)));
    }
}
