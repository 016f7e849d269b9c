using TwoLayerChainSim.Model.Incentives.ZeroDeterminant;

namespace TwoLayerChainSim.Tests.Support;

/// <summary>The patience that a requestor needs.</summary>
internal static class Patience
{
    /// <summary>
    /// The least discount factor at which a requestor that cooperates always has no reason to defect once: with p1 = 1,
    /// (y2-y1) / ((y2-y1)(1-p3) + (1-p2)(y1-y3)). A greater value is a weaker enforcement.
    /// </summary>
    public static double DiscountThreshold(this PerOutcome leader, PaymentGameOptions game)
    {
        var gain = game.Requestor.Cd - game.Requestor.Cc;
        return gain / ((gain * (1 - leader.Dc))
            + ((1 - leader.Cd) * (game.Requestor.Cc - game.Requestor.Dc)));
    }
}
