#pragma warning disable CS1591 // Attributes say what choices and settings are.

namespace TwoLayerChainSim.Model.Incentives.ZeroDeterminant;

/// <summary>
/// How the requestor adapts its mix after a round. The paper gives no rule; these are stated so that its Figs. 7 and 8
/// can be judged under each.
/// </summary>
public enum RequestorPolicy
{
    [Choice("Climbs its long-run payoff", "Press 2012")]
    LongRunGradient,

    [Choice("Cooperates more while it is ahead of the leader", "[P]")]
    FairnessAdaptive,

    [Choice("Climbs the payoff of the block alone", "[P] negative control")]
    Myopic,

    [Choice("Never adapts", "[P]")]
    Fixed,
}

/// <summary>How a requestor plays: the probability that it pays in full after it saw what the leader did in this round.</summary>
/// <param name="AfterCooperation">q1, when the leader cooperated, [0, 1].</param>
/// <param name="AfterDefection">q2, when the leader defected, [0, 1].</param>
public readonly record struct RequestorMix(double AfterCooperation, double AfterDefection)
{
    /// <summary>
    /// Distance from 0 and 1 at which the gradient is taken, so that the stationary distribution exists where cc and dd are both absorbing.
    /// </summary>
    private const double Tremble = 1e-3;

    /// <summary>The mix after a step, clipped to [0, 1].</summary>
    /// <param name="afterCooperation">Step of q1.</param>
    /// <param name="afterDefection">Step of q2.</param>
    internal RequestorMix Step(double afterCooperation, double afterDefection) => new(
        Math.Clamp(AfterCooperation + afterCooperation, 0, 1), Math.Clamp(AfterDefection + afterDefection, 0, 1));

    /// <summary>The mix of the next round.</summary>
    /// <param name="leader">The strategy of the leader, which everybody reads in the contract.</param>
    /// <param name="rate">Step η of the adaptation, positive.</param>
    /// <param name="isShared">True for one q = q1 = q2, as Figs. 7 and 8 plot it; false for two.</param>
    public RequestorMix Adapt(
        RequestorPolicy policy, PaymentRound round, PaymentGameOptions game, PerOutcome leader, double rate = 0.02,
        bool isShared = true) =>
        policy switch
        {
            RequestorPolicy.LongRunGradient => Climb(game, leader, rate, isShared),

            // q ← clip(q + η (y - x)) on the payoffs of the round. It is this project's proposal, not the paper's; it shows
            // Fig. 7 in full: ZD to 1 from every start, TFT near its start, WSLS near 1/2.
            RequestorPolicy.FairnessAdaptive when rate * (round.RequestorPayoff - round.LeaderPayoff) is var step =>
                Step(step, step),

            // The gradient of the payoff of the stage alone is (y1 - y2, y3 - y4): it always ends in defection.
            RequestorPolicy.Myopic =>
                Step(rate * (game.Requestor.Cc - game.Requestor.Cd), rate * (game.Requestor.Dc - game.Requestor.Dd)),
            _ => this,
        };

    /// <summary>
    /// q ← clip(q + η ∇E_r), the adapting path of Press and Dyson 2012. It drives ZD and TFT to full cooperation from
    /// every start, and WSLS to defection.
    /// </summary>
    private RequestorMix Climb(PaymentGameOptions game, PerOutcome leader, double rate, bool isShared)
    {
        var trembling = new RequestorMix(
            Math.Clamp(AfterCooperation, Tremble, 1 - Tremble), Math.Clamp(AfterDefection, Tremble, 1 - Tremble));
        var (q1, q2) = LongRunPayoffs.RequestorGradient(game, leader, trembling);
        return isShared ? Step(rate * (q1 + q2), rate * (q1 + q2)) : Step(rate * q1, rate * q2);
    }
}
