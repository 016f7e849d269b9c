namespace TwoLayerChainSim.Model.Incentives.DataSubmission;

/// <summary>
/// The game in which an edge server buys a sensing datum from a device (Hu et al. 2021, Sec. IV-B).
/// </summary>
/// <remarks>
/// The price of the datum is the sum of two amounts. The server offers the "profit" s in [0, s̄]. The device asks for
/// the "value" v in [0, v̄] in return for its loss of privacy. The device first commits to a rule v(s). The server then
/// makes its best offer, or none if no offer gives it a positive utility.
/// The datum is worth <c>Worth</c> to the server. The probability that the datum is submitted is a weighted mean of
/// v / v̄ and s / s̄, in which the first has the weight <c>ValueWeight</c>.
/// <para>
/// The paper's Eqs. (1) and (3) integrate the utilities over time. The strategies here are constant, so the utilities
/// are given per period.
/// </para>
/// <para>
/// Deviation: the device declines an offer at which it would lose; the paper gives it no such option. As in the paper,
/// the server responds to the rule alone and does not anticipate this.
/// </para>
/// </remarks>
internal sealed class SubmissionGame(DataSubmissionOptions options)
{
    /// <summary>
    /// The device's optimal rule v(s). Depending on the options, it has one of two forms. A linear rule is
    /// Slope · s - Offset, clamped to [0, v̄]. The other form jumps from 0 to v̄ at a certain offer.
    /// </summary>
    public SubmissionRule Rule { get; } = SubmissionRule.Best(options);

    /// <summary>Returns the probability g that the datum is submitted, Eq. (2).</summary>
    public double Probability(double value, double profit) =>
        (options.ValueWeight * value / options.MaxValue) + ((1 - options.ValueWeight) * profit / options.MaxProfit);

    /// <summary>Returns the server's utility per period, the integrand of Eq. (1).</summary>
    public double ServerUtility(double value, double profit) =>
        (options.Worth - value - profit) * Probability(value, profit);

    /// <summary>
    /// Returns the device's utility per period, the integrand of Eq. (3). Its costs are sensing and a privacy loss
    /// proportional to the value.
    /// </summary>
    public double DeviceUtility(double value, double profit) =>
        (value + profit - options.SensingCost - (options.LossPerValue * value)) * Probability(value, profit);

    /// <summary>
    /// Finds the server's optimal offer within the bounds on v and s. The result is at least as good as any other offer
    /// within the bounds, including that of <see cref="Published"/>.
    /// </summary>
    /// <returns>The best offer (the smaller one in a tie), and whether it is made and accepted.</returns>
    public SubmissionOutcome Solve()
    {
        var bestProfit = 0.0;
        var bestUtility = ServerUtility(Rule.Value(0), 0);
        foreach (var candidate in ListCandidateOffers())
        {
            var profit = Math.Clamp(candidate, 0, options.MaxProfit);
            var utility = ServerUtility(Rule.Value(profit), profit);
            if (utility > bestUtility || (utility == bestUtility && profit < bestProfit))
            {
                bestProfit = profit;
                bestUtility = utility;
            }
        }

        return CreateOutcome(Rule.Value(bestProfit), bestProfit);
    }

    /// <summary>Returns the paper's solution (s*, v*), which ignores the bounds, for comparison.</summary>
    /// <remarks>
    /// The solution is meaningless outside the bounds. If the rule's slope is below -1, s* minimises the server's
    /// utility instead of maximising it.
    /// </remarks>
    /// <returns>The pair, or null if the rule is not linear, where the paper's formula is undefined.</returns>
    public PublishedSubmission? Published()
    {
        if (!Rule.IsLinear)
        {
            return null;
        }

        var profit = LinearVertex();
        var value = (Rule.Slope * profit) - Rule.Offset;
        var isWithin = profit >= 0 && profit <= options.MaxProfit && value >= 0 && value <= options.MaxValue;
        return new PublishedSubmission(profit, value, isWithin);
    }

    /// <summary>
    /// Lists the offers at which the server's utility can have its maximum. The rule has up to three pieces (v = 0,
    /// linear, v = v̄), and the utility is quadratic in s on each. The candidates are therefore the vertices of these
    /// parabolas and the ends of the pieces.
    /// </summary>
    private IEnumerable<double> ListCandidateOffers()
    {
        yield return options.MaxProfit;

        // Vertex of the utility where v = 0.
        yield return options.Worth / 2;

        if (options.ValueWeight < 1)
        {
            // Vertex of the utility where v = v̄.
            yield return ((options.Worth - options.MaxValue) / 2)
                - (options.ValueWeight * options.MaxProfit / (2 * (1 - options.ValueWeight)));
        }

        if (!Rule.IsLinear)
        {
            // The rule jumps from 0 to v̄. Try the last offer answered with 0 and the first one answered with v̄.
            yield return Rule.JumpsAbove;
            yield return Math.BitIncrement(Math.Max(0, Rule.JumpsAbove));
        }
        else if (Rule.Slope > 0)
        {
            // A rising rule has a linear piece between two kinks. (Any other linear rule is 0 at every offer.)
            yield return LinearVertex();
            yield return Rule.Offset / Rule.Slope;
            yield return (options.MaxValue + Rule.Offset) / Rule.Slope;
        }
    }

    /// <summary>
    /// Returns the paper's s* (below Eq. (4)): the vertex of the server's utility along the linear rule.
    /// </summary>
    private double LinearVertex()
    {
        // The derivative of the submission probability with respect to s, along the linear rule.
        var probabilitySlope = (options.ValueWeight / (2 * (options.LossPerValue - 1) * options.MaxValue))
            + ((1 - options.ValueWeight) / (2 * options.MaxProfit));
        return ((options.Worth + Rule.Offset) / (2 * (Rule.Slope + 1)))
            + (options.ValueWeight * Rule.Offset / (2 * options.MaxValue * probabilitySlope));
    }

    private SubmissionOutcome CreateOutcome(double value, double profit)
    {
        var serverUtility = ServerUtility(value, profit);
        var deviceUtility = DeviceUtility(value, profit);
        var isOffered = serverUtility > 0;
        var isAccepted = isOffered && deviceUtility >= 0;
        return new SubmissionOutcome(
            isOffered, isAccepted, profit, value, Probability(value, profit),
            ServerUtility: isAccepted ? serverUtility : 0, DeviceUtility: isAccepted ? deviceUtility : 0);
    }
}

/// <summary>The result of a negotiation about one datum.</summary>
/// <param name="IsOffered">True if the server makes an offer; false if none gives it a positive utility.</param>
/// <param name="IsAccepted">
/// True when the device takes the offer; false when there is none or it would lose by it.
/// </param>
/// <param name="Profit">Best offer s of the server, [0, s̄].</param>
/// <param name="Value">Value v that the device asks for, [0, v̄].</param>
/// <param name="Probability">Probability g that the datum is submitted after an accepted negotiation, [0, 1].</param>
/// <param name="ServerUtility">Utility of the server per period; 0 when nothing is accepted.</param>
/// <param name="DeviceUtility">Utility of the device per period, at least 0; 0 when nothing is accepted.</param>
internal readonly record struct SubmissionOutcome(
    bool IsOffered, bool IsAccepted, double Profit, double Value, double Probability, double ServerUtility,
    double DeviceUtility)
{
    /// <summary>The server's immediate payment for a submitted datum: v + s.</summary>
    public double Payment => Value + Profit;
}

/// <summary>The solution (s*, v*) by the formulas of Hu et al. 2021, which ignore the bounds on s and v.</summary>
/// <param name="Profit">s*, may lie outside [0, s̄].</param>
/// <param name="Value">v*(s*), may lie outside [0, v̄].</param>
/// <param name="IsWithinBounds">True when both lie within their bounds.</param>
internal readonly record struct PublishedSubmission(double Profit, double Value, bool IsWithinBounds);
