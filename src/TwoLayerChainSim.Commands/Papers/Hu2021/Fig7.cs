using TwoLayerChainSim.Commands.Papers.Games;
using TwoLayerChainSim.Model.Incentives.ZeroDeterminant;

namespace TwoLayerChainSim.Commands.Papers.Hu2021;

/// <summary>
/// The reproduction of Fig. 7 of Hu et al. 2021: the requestor's probability of paying (cooperating) in the repeated
/// payment game, under three strategies of the blockchain leader.
/// </summary>
/// <remarks>
/// The strategies are zero-determinant (ZD), tit-for-tat (TFT) and win-stay-lose-shift (WSLS). A ZD strategy has a
/// slope χ and a scale φ, which the paper calls γ. Simulated claims are checked under each rule by which the requestor
/// may adapt.
/// </remarks>
internal sealed class Fig7() : PaymentFigure(
    "hu2021/fig7", "Cooperation of the requestor under strategies of the leader", $"{HuSetting.Paper}, Fig. 7")
{
    /// <summary>Minimum mean probability that counts as full cooperation.</summary>
    private const double Full = 0.99;

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var zd = Play(ZeroDeterminant.Strategy(Game), settings);
        var tft = Play(LeaderPolicy.TitForTat.Strategy(Game, ZeroDeterminant), settings);
        var wsls = Play(LeaderPolicy.WinStayLoseShift.Strategy(Game, ZeroDeterminant), settings);
        return new ReproductionResult(
            [.. zd.Select((rule, i) => PlotCooperation(rule.Name, ("ZD", rule), ("TFT", tft[i]), ("WSLS", wsls[i])))],
            [
                Claim(
                    "Fig. 7", "ZD drives the requestor to full cooperation from every start",
                    "cooperation in the last quarter of the rounds, least over the starts, with its 95 % interval: "
                        + "at least 0.99", zd,
                    (rule, plays) => CheckCooperation(rule, plays, expectsFull: true)),
                ClaimFailure("Fig. 7", "TFT", tft),
                ClaimFailure("Fig. 7", "WSLS", wsls),
                CheckConditions(),
                CheckTitForTatDiffers(),
                CheckStableState(),
            ],
            RuleNote,
            FormattableString.Invariant(
                $"ZD with χ = {ZeroDeterminant.Slope}, φ = {ZeroDeterminant.Scale}; steps of 0.02; {Rounds} rounds."));
    }

    private static Figure PlotCooperation(string rule, params (string Name, Reading<Adaptation> Plays)[] leaders) =>
        CurveChart.Create(
            $"hu2021-fig7-{rule.Replace(' ', '-')}",
            $"Cooperation of the requestor, rule: {rule}",
            "Cooperation probability of the requestor against the round for the strategies of the leader, from a low "
                + $"and from a high start; the requestor adapts by the rule {rule}. Bands are 95 % intervals of the "
                + "mean over replications.",
            HuSetting.Round,
            HuSetting.Cooperation,
            // Each point is the simulation of one start. The lowest start is drawn solid, and the highest dotted.
            leaders.SelectMany((leader, color) => (Curve[])
            [
                Curve(leader.Name, color, CurveLine.Solid, leader.Plays.Points[0].At, means => means.Cooperation),
                Curve(leader.Name, color, CurveLine.Dotted, leader.Plays.Points[^1].At, means => means.Cooperation),
            ]));

    /// <summary>
    /// Creates the claim that a strategy does not lead to full cooperation. Its wording refers to the ZD claim, which
    /// is printed before it.
    /// </summary>
    private static Claim ClaimFailure(string source, string leader, Reading<Adaptation>[] plays) => Claim(
        source, $"{leader} fails to do so", "the same for this strategy: below 0.99 from some start", plays,
        (rule, plays) => CheckCooperation(rule, plays, expectsFull: false));

    /// <summary>Checks whether the requestor ends in full cooperation from every start.</summary>
    /// <param name="expectsFull">
    /// True if the paper claims full cooperation; false if it claims that cooperation stays lower.
    /// </param>
    private static Finding CheckCooperation(string rule, IEnumerable<Adaptation> plays, bool expectsFull)
    {
        var lowest = plays.Select(play => play.Final.Cooperation).MinBy(cooperation => cooperation.Mean!.Value);
        var isFull = lowest.Low >= Full;
        var isBelowFull = lowest.High < Full;
        if (!isFull && !isBelowFull)
        {
            // The confidence interval contains the threshold, so the claim is undecided.
            return new Finding(rule, ClaimVerdict.NotReproducible, Judge.Text(lowest));
        }

        return Judge.That(rule, expectsFull ? isFull : isBelowFull, Judge.Text(lowest));
    }

    /// <summary>
    /// Checks whether the conditions of Theorem IV.2, γ ≠ 0 and χ ≥ 1, suffice to give valid probabilities.
    /// </summary>
    private Claim CheckConditions()
    {
        var pairs =
            (from slope in (double[])[1, 1.5, 2, 3, 5, 10]
             from scale in (double[])[-0.1, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1]
             select new ZeroDeterminantOptions { Slope = slope, Scale = scale }).ToArray();
        var valid = pairs.Count(pair => pair.Objection(Game) is null);
        return new Claim(
            "Theorem IV.2",
            "γ ≠ 0 and χ ≥ 1 are enough for a ZD strategy",
            $"of {pairs.Length} pairs with γ ≠ 0 and χ ≥ 1, those that give probabilities",
            Judge.That(
                Finding.AsPublished, valid == pairs.Length,
                FormattableString.Invariant(
                    $"{valid}; for χ = 2: 0 < γ ≤ {ZeroDeterminantOptions.GreatestScale(Game, slope: 2)}")));
    }

    /// <summary>
    /// Checks whether TFT differs from every ZD strategy, as the paper implies. The candidate is the ZD strategy with
    /// the smallest slope and the largest scale.
    /// </summary>
    private Claim CheckTitForTatDiffers()
    {
        var minSlope = ZeroDeterminantOptions.LeastSlope(Game);
        var maxScale = ZeroDeterminantOptions.GreatestScale(Game, minSlope);
        var zd = new ZeroDeterminantOptions { Slope = minSlope, Scale = maxScale }.Strategy(Game);
        var tft = LeaderPolicy.TitForTat.Strategy(Game, ZeroDeterminant);
        var distance = new[] { zd.Cc - tft.Cc, zd.Cd - tft.Cd, zd.Dc - tft.Dc, zd.Dd - tft.Dd }.Max(Math.Abs);
        return new Claim(
            "Sec. V-C",
            "TFT is another strategy than those proposed",
            "greatest difference of a probability between TFT and the member with the least χ and the greatest "
                + "φ: above 1e-9",
            Judge.That(Finding.AsPublished, distance > 1e-9, $"{Judge.Text(distance)} at χ = {Judge.Text(minSlope)}"));
    }

    /// <summary>
    /// Checks whether the leader ever cooperates again after mutual defection; with χ = 1 it does not.
    /// </summary>
    private Claim CheckStableState()
    {
        return new Claim(
            "Theorem IV.2",
            "Mutual cooperation is the stable state for every χ ≥ 1",
            "probability that the leader cooperates after mutual defection: above 0",
            CheckStrategy(slope: 1, scale: 0.1), CheckStrategy(ZeroDeterminant.Slope, ZeroDeterminant.Scale));

        Finding CheckStrategy(double slope, double scale)
        {
            var recovery = new ZeroDeterminantOptions { Slope = slope, Scale = scale }.Strategy(Game).Dd;
            return Judge.That(FormattableString.Invariant($"χ = {slope}"), recovery > 0, Judge.Text(recovery));
        }
    }
}
