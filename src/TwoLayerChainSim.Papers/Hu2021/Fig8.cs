using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Model.Incentives.ZeroDeterminant;
using TwoLayerChainSim.Papers.Games;

namespace TwoLayerChainSim.Papers.Hu2021;

/// <summary>Fig. 8: utilities of leader and requestor when the leader plays ZD.</summary>
internal sealed class Fig8() : PaymentFigure(
    "hu2021/fig8", "Utilities of leader and requestor when the leader plays ZD", $"{HuSetting.Paper}, Fig. 8")
{
    private const double Tolerance = 0.05;
    private const int Grid = 20;

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var leader = ZeroDeterminant.Strategy(Game);
        var plays = Play(leader, settings);
        return new(
            [.. plays.Select(Figure)],
            [
                Claim(
                    "Fig. 8, left", "In the stable state both have the utility of mutual cooperation, 6, whatever the start",
                    "utilities in the last quarter of the rounds, farthest from it over the starts, with 95 % interval: within 0.05", plays,
                    Stable),
                Claim(
                    "Sec. V-C", "The scheme is fair: both end with similar utilities",
                    "utility of the leader minus that of the requestor in the last quarter, greatest over the starts: within 0.05", plays,
                    Fair),
                Claim(
                    "Fig. 8, right", "The higher the initial cooperation, the faster the greatest utilities are reached",
                    "rounds until the cooperation probability is 0.95, mean over replications, against the start", plays, Faster),
                Line(leader),
            ],
            RuleIsOpen,
            FormattableString.Invariant(
                $"χ = {ZeroDeterminant.Slope}, φ = {ZeroDeterminant.Scale}; steps of 0.02; {Rounds} rounds, drawn in 40 windows."));
    }

    private static Figure Figure(Reading<Adaptation> rule) => CurveChart.Of(
        $"hu2021-fig8-{rule.Name.Replace(' ', '-')}",
        $"Utilities under ZD, rule: {rule.Name}",
        $"Utilities of leader and requestor against the round from a low and from a high initial cooperation; the requestor adapts by the "
            + $"rule {rule.Name}. Bands are 95 % intervals of the mean over replications.",
        HuSetting.Round,
        new("utility", "Utility per round", "1"),
        Curve("leader", 0, CurveLine.Solid, rule.Points[0].At, means => means.Leader),
        Curve("requestor", 1, CurveLine.Solid, rule.Points[0].At, means => means.Requestor),
        Curve("leader", 0, CurveLine.Dotted, rule.Points[^1].At, means => means.Leader),
        Curve("requestor", 1, CurveLine.Dotted, rule.Points[^1].At, means => means.Requestor));

    private Finding Stable(string rule, IEnumerable<Adaptation> plays)
    {
        var (aimed, farthest) = plays
            .SelectMany(play => new[] { (Game.Leader.Cc, play.Final.Leader), (Game.Requestor.Cc, play.Final.Requestor) })
            .MaxBy(pair => Math.Abs(pair.Item2.Mean!.Value - pair.Item1));
        return Judge.That(
            rule, Math.Max(aimed - farthest.Low!.Value, farthest.High!.Value - aimed) <= Tolerance, Judge.Text(farthest));
    }

    private static Finding Fair(string rule, IEnumerable<Adaptation> plays)
    {
        var gap = plays.Max(play => Math.Abs(play.Final.Leader.Mean!.Value - play.Final.Requestor.Mean!.Value));
        return Judge.That(rule, gap <= Tolerance, Judge.Text(gap));
    }

    private Finding Faster(string rule, IEnumerable<Adaptation> plays) => plays.All(play => play.RoundsToCooperate.High < Rounds)
        ? new Shape(plays.Select(play => (play.Start, play.RoundsToCooperate.Mean!.Value))).Judge(rule, Course.Falls)
        : new(rule, ClaimVerdict.Contradicted, $"not reached in {Rounds} rounds from some start");

    /// <summary>The identity that the theorem promises against any requestor, on a grid of its mixes.</summary>
    private Claim Line(PerOutcome leader)
    {
        var deviations =
            from first in Enumerable.Range(0, Grid + 1)
            from second in Enumerable.Range(0, Grid + 1)
            let payoffs = LongRunPayoffs.Of(Game, leader, new((double)first / Grid, (double)second / Grid))
            where payoffs is not null
            select Math.Abs(
                payoffs.Value.Leader - Game.Leader.Cc - (ZeroDeterminant.Slope * (payoffs.Value.Requestor - Game.Requestor.Cc)));
        var greatest = deviations.Max();
        return new(
            "Theorem IV.2",
            "ZD enforces E_b − 6 = χ (E_r − 6) whatever the requestor does",
            "greatest deviation of the long-run utilities over a grid of q1 and q2: at most 1e-9",
            Judge.That(Finding.AsPublished, greatest <= 1e-9, Judge.Text(greatest)));
    }
}
