using TwoLayerChainSim.Commands.Papers.Games;
using TwoLayerChainSim.Model.Incentives.ZeroDeterminant;

namespace TwoLayerChainSim.Commands.Papers.Hu2021;

/// <summary>Base class for Figs. 7 and 8 of Hu et al. 2021, which simulate the repeated payment game.</summary>
/// <remarks>
/// In each round the blockchain leader publishes a model or withholds it, and the task's requestor pays (cooperates) or
/// does not. The requestor adapts its probability of cooperating; each adaptation rule is one reading of the paper.
/// </remarks>
internal abstract class PaymentFigure(string id, string title, string source) : Reproduction(id, title, source)
{
    /// <summary>
    /// The note shown with every figure that depends on the requestor's rule. It describes the three rules below, in
    /// their order; to "climb" a payoff is to take a gradient step on it.
    /// </summary>
    protected const string RuleNote =
        "The paper gives no rule by which the requestor adapts; each claim is judged under three: it climbs its "
            + "long-run payoff, it cooperates more while it is ahead of the leader (our proposal), it climbs the "
            + "payoff of the round alone.";

    private static readonly (string Name, RequestorPolicy Policy)[] Rules =
    [
        ("long-run gradient", RequestorPolicy.LongRunGradient), ("fairness", RequestorPolicy.FairnessAdaptive),
        ("myopic", RequestorPolicy.Myopic),
    ];

    /// <summary>Payoffs. Default: those of the paper.</summary>
    public PaymentGameOptions Game { get; init; } = new();

    /// <summary>
    /// The leader's zero-determinant strategy. Default: slope χ = 2 and scale φ = 0.1. The paper states neither value.
    /// </summary>
    public ZeroDeterminantOptions ZeroDeterminant { get; init; } = new();

    /// <summary>Initial cooperation probabilities. Default 0.1, 0.3, 0.5, 0.7, 0.9.</summary>
    public IReadOnlyList<double> Starts { get; init; } = [0.1, 0.3, 0.5, 0.7, 0.9];

    /// <summary>Rounds of a run, at least 40. Default 800.</summary>
    public int Rounds { get; init; } = 800;

    /// <summary>Simulates the game against a leader's strategy, for each rule and each initial probability.</summary>
    /// <param name="leader">The leader's probability of publishing after each outcome of the previous round.</param>
    /// <returns>One reading per rule, with an <c>Adaptation</c> for each initial probability.</returns>
    protected Reading<Adaptation>[] Play(PerOutcome leader, ReproductionSettings settings)
    {
        Adaptation Simulate(RequestorPolicy policy, double start) => Adaptation.Simulate(
            streams => new PaymentContract(Game, leader, policy, new RequestorMix(start, start), streams),
            start, Rounds, settings.Seed, settings.Replications);
        return
        [
            .. Rules.Select(rule => new Reading<Adaptation>(rule.Name, Starts, start => Simulate(rule.Policy, start))),
        ];
    }

    /// <summary>Creates a claim with one finding per rule.</summary>
    /// <param name="source">The place of the claim in the paper.</param>
    /// <param name="says">The claim, in one sentence.</param>
    /// <param name="statistic">A description of the statistic by which the claim is checked.</param>
    /// <param name="judge">Checks one rule, given its name and its simulation from each initial probability.</param>
    protected static Claim Claim(
        string source, string says, string statistic, Reading<Adaptation>[] plays,
        Func<string, IEnumerable<Adaptation>, Finding> judge) =>
        new Claim(
            source, says, statistic,
            [.. plays.Select(rule => judge($"rule: {rule.Name}", rule.Points.Select(point => point.At)))]);

    /// <summary>Creates the curve of a quantity against the round, labelled with the initial probability.</summary>
    protected static Curve Curve(
        string label, int color, CurveLine line, Adaptation play, Func<PlayMeans, Estimate> quantity) =>
            play.Curve(FormattableString.Invariant($"{label} from {play.Start}"), color, line, quantity);
}
