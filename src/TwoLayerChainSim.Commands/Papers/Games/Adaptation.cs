using TwoLayerChainSim.Model.Incentives.ZeroDeterminant;

namespace TwoLayerChainSim.Commands.Papers.Games;

/// <summary>
/// The simulated results of the repeated payment game of Hu et al. 2021. In each round a blockchain leader publishes a
/// model or withholds it, and the requestor of the model adapts its probability of paying for a published model (its
/// cooperation probability).
/// </summary>
/// <param name="Start">The requestor's initial cooperation probability.</param>
/// <param name="Windows">Means over consecutive windows of rounds, each with the window's last round.</param>
/// <param name="Final">Means over the last quarter of the rounds.</param>
/// <param name="RoundsToCooperate">
/// Rounds until the cooperation probability reaches 0.95; a replication that never does counts with all its rounds.
/// </param>
internal sealed record Adaptation(
    double Start, IReadOnlyList<(double Round, PlayMeans Means)> Windows, PlayMeans Final, Estimate RoundsToCooperate)
{
    private const int WindowCount = 40;
    private const double CooperationThreshold = 0.95;

    /// <summary>Plays the game in all replications.</summary>
    /// <param name="createContract">
    /// Creates, from a replication's random streams, the smart contract that plays the rounds of the game.
    /// </param>
    /// <param name="start">The initial cooperation probability of those contracts; used only as a label.</param>
    /// <param name="rounds">Rounds, at least 40.</param>
    /// <param name="replications">Number of replications, at least 2.</param>
    public static Adaptation Simulate(
        Func<RandomStreams, PaymentContract> createContract, double start, int rounds, ulong seed, int replications)
    {
        var plays = Enumerable.Range(0, replications)
            .Select(replication => new Play(createContract(new RandomStreams(seed, replication)), rounds))
            .ToArray();
        var width = rounds / WindowCount;
        return new Adaptation(
            start,
            [
                .. Enumerable.Range(0, WindowCount)
                    .Select(window => ((window + 1.0) * width, PlayMeans.Compute(plays, window * width, width))),
            ],
            PlayMeans.Compute(plays, rounds - (rounds / 4), rounds / 4),
            Estimate.OfMean([.. plays.Select(play => (double)play.RoundsTo(CooperationThreshold))]));
    }

    /// <summary>Creates the curve of a quantity's window means against the round.</summary>
    /// <param name="color">The index of the colour in the palette, 0 to 4.</param>
    public Curve Curve(string label, int color, CurveLine line, Func<PlayMeans, Estimate> quantity) =>
        CurveChart.Curve(label, color, line, Windows.Select(window => (window.Round, quantity(window.Means))));

    /// <summary>
    /// One replication: the cooperation probability and the payoffs of leader and requestor in each round.
    /// </summary>
    internal sealed class Play
    {
        public Play(PaymentContract contract, int rounds)
        {
            // The contract can serve many requestors; this game has only one.
            const int requestor = 0;
            Cooperation = new double[rounds];
            Leader = new double[rounds];
            Requestor = new double[rounds];
            for (var round = 0; round < rounds; round++)
            {
                // Record the probability before the round adapts it.
                Cooperation[round] = contract.StateOf(requestor).Mix.AfterCooperation;
                var played = contract.Play(requestor);
                Leader[round] = played.LeaderPayoff;
                Requestor[round] = played.RequestorPayoff;
            }
        }

        public double[] Cooperation { get; }

        public double[] Leader { get; }

        public double[] Requestor { get; }

        /// <summary>
        /// Returns the number of rounds before the cooperation probability first reaches a value, or all rounds if it
        /// never does.
        /// </summary>
        public int RoundsTo(double probability)
        {
            var round = Array.FindIndex(Cooperation, value => value >= probability);
            return round >= 0 ? round : Cooperation.Length;
        }
    }
}

/// <summary>
/// Mean cooperation probability and mean payoffs over a range of rounds, with confidence intervals across replications.
/// </summary>
internal readonly record struct PlayMeans(Estimate Cooperation, Estimate Leader, Estimate Requestor)
{
    public static PlayMeans Compute(IReadOnlyList<Adaptation.Play> plays, int from, int count)
    {
        Estimate Mean(Func<Adaptation.Play, double[]> series) =>
            Estimate.OfMean([.. plays.Select(play => series(play).AsSpan(from, count).ToArray().Average())]);
        return new PlayMeans(Mean(play => play.Cooperation), Mean(play => play.Leader), Mean(play => play.Requestor));
    }
}
