using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Incentives.ZeroDeterminant;

/// <summary>
/// The leader's zero-determinant strategy in the repeated payment game (Hu et al. 2021, Theorem IV.2).
/// </summary>
/// <remarks>
/// The players are the leader, which finalises a model, and the requestor, which pays for it. Let x and y be the
/// payoffs of the leader and the requestor for the outcomes cc, cd, dc and dd (the leader's move first; c is cooperate,
/// d is defect). Against any requestor, the strategy forces the long-run means onto the line mean(x) - x_cc = χ
/// (mean(y) - y_cc). χ (chi) is the slope; φ (phi, the paper's γ) scales the probabilities.
/// </remarks>
public sealed record ZeroDeterminantOptions
{
    // The attribute accepts values from 0. The method Objection enforces the true minimum, LeastSlope, which depends on
    // the payoffs and is never below 1.
    [Setting("Slope of the line that the zero-determinant strategy enforces, at least 1",
        "Hu 2021, Theorem IV.2; [P] value", 0, 1e6, Name = "chi")]
    public double Slope { get; init; } = 2;

    // The limit 1/(2 + 3 chi) in the text holds for the default payoffs. GreatestScale computes it for any payoffs.
    [Setting("Scale of the zero-determinant strategy, in (0, 1/(2 + 3 chi)]",
        "Hu 2021, Theorem IV.2 (there gamma); [P] value", 0, 1, Name = "phi")]
    public double Scale { get; init; } = 0.1;

    /// <summary>
    /// Returns the minimum χ that gives valid probabilities, and at least 1, as Theorem IV.2 requires.
    /// </summary>
    public static double LeastSlope(PaymentGameOptions game) => Math.Max(
        1, (game.Leader.Cc - game.Leader.Dd) / (game.Requestor.Cc - game.Requestor.Dd));

    /// <summary>Returns the maximum φ at which every probability is within [0, 1].</summary>
    /// <param name="slope">χ, at least <see cref="LeastSlope"/>.</param>
    public static double GreatestScale(PaymentGameOptions game, double slope)
    {
        // With the terms b of ComputeTerms, the probabilities are p_cd = 1 + φ b_cd, p_dc = φ b_dc and p_dd = φ b_dd.
        // As b_cd < 0, the limits are p_cd ≥ 0 and p_dc ≤ 1. The payoffs give b_dd < b_dc, so p_dd adds no limit.
        var terms = ComputeTerms(game, slope);
        return 1 / Math.Max(-terms.Cd, terms.Dc);
    }

    /// <summary>
    /// Returns the key (chi or phi) that is invalid for these payoffs, with its allowed range; null if both are valid.
    /// </summary>
    public (string Key, string Allowed)? Objection(PaymentGameOptions game)
    {
        var minSlope = LeastSlope(game);
        if (!(Slope >= minSlope))
        {
            return ("chi", FormattableString.Invariant(
                $"chi >= {minSlope}, and then 0 < phi <= {GreatestScale(game, minSlope)} at chi = {minSlope}"));
        }

        var maxScale = GreatestScale(game, Slope);
        return Scale > 0 && Scale <= maxScale
            ? null
            : ("phi", FormattableString.Invariant($"0 < phi <= {maxScale} at chi = {Slope}"));
    }

    /// <summary>
    /// Returns the leader's probability p of cooperating after each outcome: p = (1, 1, 0, 0) + φ b, with the terms b
    /// of <see cref="ComputeTerms"/>.
    /// </summary>
    public PerOutcome Strategy(PaymentGameOptions game)
    {
        Require.That(
            Objection(game) is null, $"there is no zero-determinant strategy with chi {Slope} and phi {Scale}");
        var terms = ComputeTerms(game, Slope);

        // At the maximum scale one probability is exactly 0 or 1; clamping removes its rounding error.
        return new PerOutcome(
            Cc: 1,
            Cd: Math.Clamp(1 + (Scale * terms.Cd), 0, 1),
            Dc: Math.Clamp(Scale * terms.Dc, 0, 1),
            Dd: Math.Clamp(Scale * terms.Dd, 0, 1));
    }

    /// <summary>Returns the term b = (x - x_cc) - χ (y - y_cc) of each outcome.</summary>
    private static PerOutcome ComputeTerms(PaymentGameOptions game, double slope)
    {
        var (x, y) = (game.Leader, game.Requestor);
        double Term(PaymentOutcome outcome) => x[outcome] - x.Cc - (slope * (y[outcome] - y.Cc));
        return new PerOutcome(
            Cc: 0, Cd: Term(PaymentOutcome.Cd), Dc: Term(PaymentOutcome.Dc), Dd: Term(PaymentOutcome.Dd));
    }
}
