namespace TwoLayerChainSim.Model.Incentives.ZeroDeterminant;

/// <summary>The stationary distribution and mean payoffs of the repeated payment game, in closed form.</summary>
/// <remarks>
/// The game is played by the leader, which finalises a model, and the requestor, which pays for it (Hu et al. 2021).
/// In each round the leader cooperates (c) or defects (d), and then the requestor does; outcome cd is a cooperating
/// leader and a defecting requestor. The leader's strategy p gives its probability of cooperating after each outcome.
/// The requestor's mix gives its probability of cooperating after the leader's c (q1) and after its d (q2).
/// </remarks>
/// <param name="Law">The stationary distribution of the four outcomes.</param>
/// <param name="Leader">Expected payoff E_b of the leader per round.</param>
/// <param name="Requestor">Expected payoff E_r of the requestor per round.</param>
internal readonly record struct LongRunPayoffs(PerOutcome Law, double Leader, double Requestor)
{
    /// <summary>Computes the stationary distribution and the payoffs.</summary>
    /// <param name="game">The payoffs of both players for each outcome.</param>
    /// <param name="leader">The leader's strategy p.</param>
    /// <param name="mix">The requestor's probabilities q1 and q2.</param>
    /// <returns>
    /// Null if cc and dd are both absorbing, so that the result depends on the first move. For example, this happens if
    /// the requestor copies the leader's move (q1 = 1, q2 = 0) and the leader plays tit-for-tat.
    /// </returns>
    public static LongRunPayoffs? Of(PaymentGameOptions game, PerOutcome leader, RequestorMix mix)
    {
        var (stays, returns) = Transitions(leader, mix);
        if (stays == 1 && returns == 0)
        {
            return null;
        }

        // The leader's moves form a two-state Markov chain; this is its stationary probability of c.
        var cooperation = returns / (1 - stays + returns);
        var (q1, q2) = (mix.AfterCooperation, mix.AfterDefection);
        var shares = new PerOutcome(
            cooperation * q1, cooperation * (1 - q1), (1 - cooperation) * q2, (1 - cooperation) * (1 - q2));
        return new LongRunPayoffs(shares, shares.Dot(game.Leader), shares.Dot(game.Requestor));
    }

    /// <summary>Returns the gradient of the requestor's long-run payoff with respect to (q1, q2).</summary>
    /// <param name="leader">The leader's strategy p.</param>
    /// <param name="mix">A mix at which the distribution is unique.</param>
    public static (double Q1, double Q2) RequestorGradient(
        PaymentGameOptions game, PerOutcome leader, RequestorMix mix)
    {
        var p = leader;
        var payoffs = game.Requestor;
        var (q1, q2) = (mix.AfterCooperation, mix.AfterDefection);
        var (stays, returns) = Transitions(leader, mix);
        var denominator = 1 - stays + returns;
        var cooperation = returns / denominator;

        // The payoff is P m_c + (1 - P) m_d, where P is the leader's probability of c, and m_c and m_d are the
        // requestor's mean payoffs after c and d. Raising q1 changes m_c directly, and P through "stays". Raising q2
        // changes m_d directly, and P through "returns". Below, cooperation is P and payoffGap is m_c - m_d.
        var payoffGap = (q1 * payoffs.Cc) + ((1 - q1) * payoffs.Cd) - (q2 * payoffs.Dc) - ((1 - q2) * payoffs.Dd);
        var derivativeByStays = returns / (denominator * denominator);
        var derivativeByReturns = (1 - stays) / (denominator * denominator);
        var q1Direct = cooperation * (payoffs.Cc - payoffs.Cd);
        var q1ThroughLeader = payoffGap * derivativeByStays * (p.Cc - p.Cd);
        var q2Direct = (1 - cooperation) * (payoffs.Dc - payoffs.Dd);
        var q2ThroughLeader = payoffGap * derivativeByReturns * (p.Dc - p.Dd);
        return (q1Direct + q1ThroughLeader, q2Direct + q2ThroughLeader);
    }

    /// <summary>
    /// Returns the probabilities that the leader cooperates next after it cooperated (Stays) and after it defected
    /// (Returns).
    /// </summary>
    private static (double Stays, double Returns) Transitions(PerOutcome leader, RequestorMix mix)
    {
        var p = leader;
        var (q1, q2) = (mix.AfterCooperation, mix.AfterDefection);
        return ((q1 * p.Cc) + ((1 - q1) * p.Cd), (q2 * p.Dc) + ((1 - q2) * p.Dd));
    }
}
