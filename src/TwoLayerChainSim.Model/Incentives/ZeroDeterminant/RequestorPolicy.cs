using TwoLayerChainSim.Engine.Settings;

#pragma warning disable CS1591 // Attributes say what choices and settings are.

namespace TwoLayerChainSim.Model.Incentives.ZeroDeterminant;

/// <summary>
/// The rule by which a requestor adapts its probability of paying after each round of the payment game.
/// </summary>
/// <remarks>
/// In a round the blockchain leader publishes the model (cooperates) or withholds it, and the requestor then pays in
/// full (cooperates) or does not. Hu et al. 2021 give no rule, so their Figs. 7 and 8 are checked under each of these.
/// </remarks>
public enum RequestorPolicy
{
    [Choice("Climbs its long-run payoff", "Press 2012")]
    LongRunGradient,

    [Choice("Cooperates more while it is ahead of the leader", "[P]")]
    FairnessAdaptive,

    // "The block" means the current round: this rule ignores how the leader will react in later rounds. It is a
    // negative control, that is, a rule that is expected not to lead to cooperation.
    [Choice("Climbs the payoff of the block alone", "[P] negative control")]
    Myopic,

    [Choice("Never adapts", "[P]")]
    Fixed,
}

/// <summary>
/// A requestor's mixed strategy: its probabilities of paying in full, given the leader's move in this round.
/// </summary>
/// <param name="AfterCooperation">q1, when the leader cooperated, [0, 1].</param>
/// <param name="AfterDefection">q2, when the leader defected, [0, 1].</param>
internal readonly record struct RequestorMix(double AfterCooperation, double AfterDefection)
{
    /// <summary>
    /// Minimum distance from 0 and 1 at which the gradient is taken. At exactly 0 or 1 the game can lack a unique
    /// stationary distribution.
    /// </summary>
    private const double Margin = 1e-3;

    /// <summary>Returns the mix after a step, clipped to [0, 1].</summary>
    /// <param name="afterCooperation">Step of q1.</param>
    /// <param name="afterDefection">Step of q2.</param>
    internal RequestorMix Step(double afterCooperation, double afterDefection) => new(
        Math.Clamp(AfterCooperation + afterCooperation, 0, 1), Math.Clamp(AfterDefection + afterDefection, 0, 1));

    /// <summary>Returns the mix for the next round.</summary>
    /// <param name="leader">
    /// The leader's strategy: its probability of cooperating after each outcome of the previous round. The strategy is
    /// public in the smart contract.
    /// </param>
    /// <param name="rate">Step size of the adaptation, positive.</param>
    /// <param name="isShared">
    /// True to give q1 and q2 the same step, because Figs. 7 and 8 plot one probability; false to adapt them
    /// separately. Only the policy <c>LongRunGradient</c> uses this parameter.
    /// </param>
    public RequestorMix Adapt(
        RequestorPolicy policy, PaymentRound round, PaymentGameOptions game, PerOutcome leader, double rate = 0.02,
        bool isShared = true) =>
        policy switch
        {
            RequestorPolicy.LongRunGradient => Climb(game, leader, rate, isShared),
            RequestorPolicy.FairnessAdaptive => StepByLead(round, rate),

            // Within a single round, not paying is always better, so this rule ends in defection.
            RequestorPolicy.Myopic =>
                Step(rate * (game.Requestor.Cc - game.Requestor.Cd), rate * (game.Requestor.Dc - game.Requestor.Dd)),
            _ => this,
        };

    /// <summary>Raises both probabilities by the requestor's lead in payoff; a negative lead lowers them.</summary>
    /// <remarks>
    /// This rule reproduces Fig. 7 of Hu et al. 2021: the mix goes to 1 against a zero-determinant leader, stays near
    /// its start against tit-for-tat, and ends near 1/2 against win-stay-lose-shift.
    /// </remarks>
    private RequestorMix StepByLead(PaymentRound round, double rate)
    {
        var step = rate * (round.RequestorPayoff - round.LeaderPayoff);
        return Step(step, step);
    }

    /// <summary>
    /// Takes a gradient step on the requestor's long-run payoff, as in Press and Dyson 2012. From every start, this
    /// leads to full cooperation against zero-determinant and tit-for-tat leaders, and to defection against
    /// win-stay-lose-shift.
    /// </summary>
    private RequestorMix Climb(PaymentGameOptions game, PerOutcome leader, double rate, bool isShared)
    {
        var interior = new RequestorMix(
            Math.Clamp(AfterCooperation, Margin, 1 - Margin), Math.Clamp(AfterDefection, Margin, 1 - Margin));
        var (slope1, slope2) = LongRunPayoffs.RequestorGradient(game, leader, interior);
        return isShared ? Step(rate * (slope1 + slope2), rate * (slope1 + slope2)) : Step(rate * slope1, rate * slope2);
    }
}
