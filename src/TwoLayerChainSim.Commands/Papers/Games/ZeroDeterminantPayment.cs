using TwoLayerChainSim.Engine.Settings;
using TwoLayerChainSim.Model.Incentives.ZeroDeterminant;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Papers.Games;

/// <summary>The game kind <c>zero-determinant</c>: the repeated payment game of Hu et al. 2021.</summary>
/// <remarks>
/// In each round the blockchain leader publishes the model (c, cooperate) or withholds it (d, defect), and the task's
/// requestor then pays in full (c) or does not (d).
/// </remarks>
internal sealed class ZeroDeterminantPayment() : Game(
    "zero-determinant", "A leader publishes models and a requestor pays for them, round by round", Hu)
{
    private const string Hu = "Hu et al. 2021, Sec. IV-D";

    [Setting("Strategy of the leader", Hu)]
    public LeaderPolicy Leader { get; init; }

    [Section]
    public ZeroDeterminantOptions ZeroDeterminant { get; init; } = new();

    [Setting("How the requestor adapts", "[P] the paper gives no rule")]
    public RequestorPolicy Requestor { get; init; }

    [Setting("Initial probability that the requestor pays after the leader published", Hu, 0, 1)]
    public double Q1 { get; init; } = 0.5;

    [Setting("Initial probability that the requestor pays after the leader did not publish", Hu, 0, 1)]
    public double Q2 { get; init; } = 0.5;

    [Setting("Step size of the adaptation", "[P]", 1e-6, 1)]
    public double Step { get; init; } = 0.02;

    [Setting("Rounds per run", "[P]", 40, 1_000_000)]
    public int Rounds { get; init; } = 800;

    [Setting("Independent runs", "[P]", 2, 10_000)]
    public int Replications { get; init; } = 100;

    [Section]
    public PaymentGameOptions Payoffs { get; init; } = new();

    public override GameResult? Play(GameFile file)
    {
        // Each player's payoffs must be ordered as in a prisoner's dilemma.
        foreach (var (section, order) in Payoffs.Objections)
        {
            file.Reject(
                order, [.. Setting.DiscoverKeys(Payoffs).Where(key => key.Section == section).Select(key => key.Path)]);
        }

        // Together, chi and phi must keep the leader's probabilities within [0, 1], so the error names both keys.
        if (!file.Diagnostics.HasErrors && Leader == LeaderPolicy.ZeroDeterminant
            && ZeroDeterminant.Objection(Payoffs) is var (key, allowed))
        {
            file.Reject(allowed, key, key == "chi" ? "phi" : "chi");
        }

        if (file.Diagnostics.HasErrors)
        {
            return null;
        }

        var leader = Leader.Strategy(Payoffs, ZeroDeterminant);
        var start = new RequestorMix(Q1, Q2);
        var plays = Adaptation.Simulate(
            streams => new PaymentContract(Payoffs, leader, Requestor, start, streams, Step),
            start: start.AfterCooperation,
            rounds: Rounds, seed: Seed, replications: Replications);
        var longRun = LongRunPayoffs.Of(Payoffs, leader, start);
        return new GameResult
        {
            Findings = Summarise(leader, plays, longRun),
            Table = CreateTable(plays, longRun, start),
            Figures = [PlotCooperation(plays), PlotPayoffs(plays)],
        };
    }

    private ImmutableArray<string> Summarise(PerOutcome strategy, Adaptation plays, LongRunPayoffs? longRun)
    {
        var findings = new List<string>
        {
            // An outcome names the leader's move first: cd means published but not paid.
            $"The leader publishes with probability {Judge.Text(strategy.Cc)} after cc, {Judge.Text(strategy.Cd)} "
                + $"after cd, {Judge.Text(strategy.Dc)} after dc, {Judge.Text(strategy.Dd)} after dd.",
            "In the last quarter of the rounds the requestor pays with probability "
                + $"{Judge.Text(plays.Final.Cooperation)}; payoffs are {Judge.Text(plays.Final.Leader)} of the leader "
                + $"and {Judge.Text(plays.Final.Requestor)} of the requestor.",
        };
        if (Leader == LeaderPolicy.ZeroDeterminant && longRun is { } payoffs)
        {
            // The distance from the line E_b - x = chi (E_r - y), which should be 0 apart from rounding. E_b and E_r
            // are the long-run payoffs of leader and requestor; x and y are their payoffs under mutual cooperation.
            var deviation =
                payoffs.Leader - Payoffs.Leader.Cc
                    - (ZeroDeterminant.Slope * (payoffs.Requestor - Payoffs.Requestor.Cc));
            findings.Add(
                $"The enforced line E_b - {Judge.Text(Payoffs.Leader.Cc)} = {Judge.Text(ZeroDeterminant.Slope)} (E_r - "
                + $"{Judge.Text(Payoffs.Requestor.Cc)}) holds at the first mix up to "
                + $"{Judge.Text(Math.Abs(deviation))}.");
        }

        if (longRun is null)
        {
            findings.Add(
                "At the first mix the long run depends on the first move: mutual cooperation and mutual "
                    + "defection both last.");
        }

        return [.. findings];
    }

    private static ResultTable CreateTable(Adaptation plays, LongRunPayoffs? longRun, RequestorMix start)
    {
        static ImmutableArray<ResultCell> CreateRow(string when, PlayMeans means) =>
        [
            when, means.Cooperation.Mean, means.Cooperation.HalfWidth, means.Leader.Mean, means.Leader.HalfWidth,
            means.Requestor.Mean, means.Requestor.HalfWidth,
        ];
        return new ResultTable(
            "payoffs", "Payoffs per round",
            ["when", "q1", "q1_ci95_half", "leader", "leader_ci95_half", "requestor", "requestor_ci95_half"],
            [
                [
                    "long run of the first mix, closed form", start.AfterCooperation, ResultCell.Missing,
                    longRun?.Leader, ResultCell.Missing, longRun?.Requestor, ResultCell.Missing,
                ],
                CreateRow("first window", plays.Windows[0].Means),
                CreateRow("last quarter", plays.Final),
            ]);
    }

    private static Figure PlotCooperation(Adaptation plays) => CurveChart.Create(
        "cooperation", "Cooperation of the requestor",
        "Probability that the requestor pays after the leader published, against the round. The band is a 95 % "
            + "interval of the mean.",
        new FigureAxis("round", "Round", Unit: "1"),
        new FigureAxis("cooperation", "Cooperation probability q1", Unit: "1") { Lowest = 0, Highest = 1 },
        plays.Curve("requestor", color: 0, CurveLine.Solid, means => means.Cooperation));

    private static Figure PlotPayoffs(Adaptation plays) => CurveChart.Create(
        "payoffs", "Payoffs per round",
        "Payoffs of leader and requestor against the round. Bands are 95 % intervals of the mean.",
        new FigureAxis("round", "Round", Unit: "1"), new FigureAxis("payoff", "Payoff per round", Unit: "1"),
        plays.Curve("leader", color: 0, CurveLine.Solid, means => means.Leader),
        plays.Curve("requestor", color: 1, CurveLine.Solid, means => means.Requestor));
}
