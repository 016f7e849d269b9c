namespace TwoLayerChainSim.Model.Incentives;

/// <summary>
/// A task publisher's opinion of a worker (device) in subjective logic; belief, disbelief and uncertainty sum to 1.
/// </summary>
/// <remarks>
/// An interaction is one update of the worker: positive if the publisher accepted it, negative if it was rejected.
/// </remarks>
/// <param name="Belief">Share of belief, [0, 1].</param>
/// <param name="Disbelief">Share of disbelief, [0, 1].</param>
/// <param name="Uncertainty">Share of uncertainty, [0, 1].</param>
internal readonly record struct Opinion(double Belief, double Disbelief, double Uncertainty)
{
    /// <summary>The opinion without any evidence: complete uncertainty.</summary>
    public static Opinion Vacuous => new(0, 0, 1);

    /// <summary>Forms an opinion from the interactions of one time slot, Eq. (6) of Kang et al. 2019.</summary>
    /// <param name="positive">Number of positive interactions, at least 0.</param>
    /// <param name="negative">Number of negative interactions, at least 0.</param>
    /// <param name="successProbability">
    /// Probability q that a packet of the worker arrives, [0, 1]. The model takes 1 - q as the uncertainty.
    /// </param>
    /// <param name="options">Weights of positive and negative interactions.</param>
    public static Opinion FromInteractions(
        double positive, double negative, double successProbability, SubjectiveLogicOptions options)
    {
        var weighted = (options.PositiveWeight * positive) + (options.NegativeWeight * negative);
        return weighted == 0
            ? Vacuous
            : new Opinion(
                successProbability * options.PositiveWeight * positive / weighted,
                successProbability * options.NegativeWeight * negative / weighted,
                1 - successProbability);
    }

    /// <summary>Returns the reputation: belief plus weighted uncertainty, Eq. (5) of Kang et al. 2019.</summary>
    /// <param name="uncertaintyWeight">Weight a of the uncertainty, [0, 1].</param>
    public double Reputation(double uncertaintyWeight) => Belief + (uncertaintyWeight * Uncertainty);

    /// <summary>Combines a direct with a recommended opinion, Eq. (9) of Kang et al. 2019.</summary>
    /// <remarks>
    /// If both uncertainties are 0, the paper's equation gives 0/0. This method then returns the arithmetic mean.
    /// </remarks>
    /// <param name="direct">The publisher's opinion from its own interactions with the worker.</param>
    /// <param name="recommended">The opinion that other publishers report about the worker.</param>
    public static Opinion Fuse(Opinion direct, Opinion recommended)
    {
        var normaliser = direct.Uncertainty + recommended.Uncertainty - (direct.Uncertainty * recommended.Uncertainty);
        return normaliser == 0
            ? new Opinion(
                0.5 * (direct.Belief + recommended.Belief), 0.5 * (direct.Disbelief + recommended.Disbelief), 0)
            : new Opinion(
                ((direct.Belief * recommended.Uncertainty) + (recommended.Belief * direct.Uncertainty)) / normaliser,
                ((direct.Disbelief * recommended.Uncertainty)
                    + (recommended.Disbelief * direct.Uncertainty)) / normaliser,
                direct.Uncertainty * recommended.Uncertainty / normaliser);
    }

    /// <summary>Returns the weighted mean of opinions, Eq. (8) of Kang et al. 2019.</summary>
    /// <param name="opinions">Opinions with their weights, at least 0.</param>
    /// <returns>The mean, or null when all weights are 0.</returns>
    public static Opinion? WeightedMean(IEnumerable<(Opinion Opinion, double Weight)> opinions)
    {
        double belief = 0, disbelief = 0, uncertainty = 0, total = 0;
        foreach (var (opinion, weight) in opinions)
        {
            belief += weight * opinion.Belief;
            disbelief += weight * opinion.Disbelief;
            uncertainty += weight * opinion.Uncertainty;
            total += weight;
        }

        return total == 0 ? null : new Opinion(belief / total, disbelief / total, uncertainty / total);
    }

    /// <summary>
    /// Returns how similarly two publishers rate workers: the modified cosine similarity of Kang et al. 2019, Sec.
    /// IV-B. The means cover the workers that both have rated; each norm covers all workers that one publisher has
    /// rated.
    /// </summary>
    /// <param name="own">Reputation per worker, NaN where there is none.</param>
    /// <param name="other">Reputation per worker of the recommender, NaN where there is none; same length.</param>
    /// <returns>A number in [-1, 1]; 0 where it is undefined.</returns>
    public static double Similarity(double[] own, double[] other)
    {
        var both = own.Zip(other).Where(pair => !double.IsNaN(pair.First) && !double.IsNaN(pair.Second)).ToArray();
        if (both.Length == 0)
        {
            return 0;
        }

        var ownMean = both.Average(pair => pair.First);
        var otherMean = both.Average(pair => pair.Second);
        var scale = CentredNorm(own, ownMean) * CentredNorm(other, otherMean);
        return scale == 0 ? 0 : both.Sum(pair => (pair.First - ownMean) * (pair.Second - otherMean)) / scale;

        static double CentredNorm(double[] ratings, double mean)
        {
            var known = ratings.Where(rating => !double.IsNaN(rating));
            var norm = Math.Sqrt(known.Sum(rating => (rating - mean) * (rating - mean)));

            // Equal ratings can differ from their mean by rounding; such a difference counts as 0.
            return norm > 1e-12 ? norm : 0;
        }
    }
}
