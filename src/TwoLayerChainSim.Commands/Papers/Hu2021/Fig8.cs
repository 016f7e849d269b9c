using TwoLayerChainSim.Commands.Papers.Games;
using TwoLayerChainSim.Model.Incentives.ZeroDeterminant;

namespace TwoLayerChainSim.Commands.Papers.Hu2021;

/// <summary>
/// The reproduction of Fig. 8 of Hu et al. 2021: the utilities of the blockchain leader and the task's requestor in the
/// repeated payment game, when the leader plays a zero-determinant (ZD) strategy.
/// </summary>
/// <remarks>
/// E_b and E_r are the long-run utilities of the leader and of the requestor. Simulated claims are checked under each
/// rule by which the requestor may adapt, from several initial probabilities ("starts").
/// </remarks>
internal sealed class Fig8() : PaymentFigure(
    "hu2021/fig8", "Utilities of leader and requestor when the leader plays ZD", $"{HuSetting.Paper}, Fig. 8")
{
    /// <summary>Maximum difference at which two utilities count as equal.</summary>
    private const double Tolerance = 0.05;

    /// <summary>Number of steps from 0 to 1 in the grid of q1 and of q2.</summary>
    private const int GridSteps = 20;

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var leaderStrategy = ZeroDeterminant.Strategy(Game);
        var playsByRule = Play(leaderStrategy, settings);
        return new ReproductionResult(
            [.. playsByRule.Select(PlotUtilities)],
            [
                Claim(
                    source: "Fig. 8, left",
                    says: "In the stable state both have the utility of mutual cooperation, 6, whatever the start",
                    statistic: "utilities in the last quarter of the rounds, farthest from it over the starts, with "
                        + "95 % interval: within 0.05",
                    playsByRule, CheckStableState),
                Claim(
                    source: "Sec. V-C", says: "The scheme is fair: both end with similar utilities",
                    statistic: "utility of the leader minus that of the requestor in the last quarter, greatest over "
                        + "the starts: within 0.05",
                    playsByRule, CheckFairness),
                Claim(
                    source: "Fig. 8, right",
                    says: "The higher the initial cooperation, the faster the greatest utilities are reached",
                    statistic: "rounds until the cooperation probability is 0.95, mean over replications, against the "
                        + "start",
                    playsByRule, CheckSpeed),
                CheckEnforcedLine(leaderStrategy),
            ],
            RuleNote,
            string.Create(
                CultureInfo.InvariantCulture,
                $"χ = {ZeroDeterminant.Slope}, φ = {ZeroDeterminant.Scale}; steps of 0.02; "
                    + $"{Rounds} rounds, drawn in 40 windows."));
    }

    /// <summary>Plots one rule's utilities from the lowest start (solid) and from the highest (dotted).</summary>
    private static Figure PlotUtilities(Reading<Adaptation> rule) => CurveChart.Create(
        $"hu2021-fig8-{rule.Name.Replace(' ', '-')}",
        $"Utilities under ZD, rule: {rule.Name}",
        "Utilities of leader and requestor against the round from a low and from a high initial cooperation; the "
            + $"requestor adapts by the rule {rule.Name}. Bands are 95 % intervals of the mean over replications.",
        HuSetting.Round,
        new FigureAxis("utility", "Utility per round", Unit: "1"),
        Curve("leader", color: 0, CurveLine.Solid, rule.Points[0].At, means => means.Leader),
        Curve("requestor", color: 1, CurveLine.Solid, rule.Points[0].At, means => means.Requestor),
        Curve("leader", color: 0, CurveLine.Dotted, rule.Points[^1].At, means => means.Leader),
        Curve("requestor", color: 1, CurveLine.Dotted, rule.Points[^1].At, means => means.Requestor));

    /// <summary>
    /// Checks that both final utilities equal those of mutual cooperation (Cc) from every start. The utility that is
    /// farthest from its target decides, with its whole confidence interval.
    /// </summary>
    private Finding CheckStableState(string rule, IEnumerable<Adaptation> plays)
    {
        var (target, farthest) = plays
            .SelectMany(play => new (double Target, Estimate Actual)[]
            {
                (Game.Leader.Cc, play.Final.Leader), (Game.Requestor.Cc, play.Final.Requestor),
            })
            .MaxBy(pair => Math.Abs(pair.Actual.Mean!.Value - pair.Target));
        var distance = Math.Max(target - farthest.Low!.Value, farthest.High!.Value - target);
        return Judge.That(rule, distance <= Tolerance, Judge.Text(farthest));
    }

    private static Finding CheckFairness(string rule, IEnumerable<Adaptation> plays)
    {
        var gap = plays.Max(play => Math.Abs(play.Final.Leader.Mean!.Value - play.Final.Requestor.Mean!.Value));
        return Judge.That(rule, gap <= Tolerance, Judge.Text(gap));
    }

    /// <summary>
    /// Checks that full cooperation is reached from every start, and in fewer rounds from higher starts.
    /// </summary>
    private Finding CheckSpeed(string rule, IEnumerable<Adaptation> plays)
    {
        // A replication that never reaches cooperation counts as Rounds.
        var isAlwaysReached = plays.All(play => play.RoundsToCooperate.High < Rounds);
        if (!isAlwaysReached)
        {
            return new Finding(rule, ClaimVerdict.Contradicted, $"not reached in {Rounds} rounds from some start");
        }

        var roundsByStart = plays.Select(play => (play.Start, play.RoundsToCooperate.Mean!.Value));
        return new Shape(roundsByStart).Judge(rule, claimed: Course.Falls);
    }

    /// <summary>
    /// Checks the linear relation that Theorem IV.2 promises against any requestor, on a grid of mixes.
    /// </summary>
    private Claim CheckEnforcedLine(PerOutcome leader)
    {
        // A mix has no long-run payoffs (null) if they depend on the first move. Such a mix is skipped.
        var deviations =
            from first in Enumerable.Range(0, GridSteps + 1)
            from second in Enumerable.Range(0, GridSteps + 1)
            let payoffs =
                LongRunPayoffs.Of(Game, leader, new RequestorMix((double)first / GridSteps, (double)second / GridSteps))
            where payoffs is not null
            select Math.Abs(
                payoffs.Value.Leader - Game.Leader.Cc
                    - (ZeroDeterminant.Slope * (payoffs.Value.Requestor - Game.Requestor.Cc)));
        var greatest = deviations.Max();
        return new Claim(
            "Theorem IV.2",
            "ZD enforces E_b − 6 = χ (E_r − 6) whatever the requestor does",
            "greatest deviation of the long-run utilities over a grid of q1 and q2: at most 1e-9",
            Judge.That(Finding.AsPublished, greatest <= 1e-9, Judge.Text(greatest)));
    }
}
