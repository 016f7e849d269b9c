using TwoLayerChainSim.Commands.Papers.Kim2018;

namespace TwoLayerChainSim.Commands.Papers.Survey2021;

/// <summary>
/// The check of the delay claims in the FLchain survey of Nguyen et al. 2021: Eq. (3) for a round that is repeated
/// after each fork, and the queueing of updates for miners.
/// </summary>
/// <remarks>
/// In Eq. (3), τ_out is the wait for updates, T_g is the mining time, and p_fork is the fork probability. The times
/// τ_global and τ_gdn are those of the aggregation and of the download. The equation is checked twice: as published,
/// and with the block's propagation time added to each attempt.
/// </remarks>
internal sealed class Eq3() : Reproduction(
    "survey2021/eq3", "Delay of a round of FLchain, and queues of updates",
    "Nguyen et al. 2021 (IEEE Internet of Things Journal 8(16)), Eq. (3) and Sec. IV")
{
    private const string WithPropagation = "with the propagation of the block";

    // The rates in the experiment that varies the number of miners. ArrivalsHz counts the updates that arrive per
    // second, and BlocksHz the blocks that all miners together find per second.
    private const double ArrivalsHz = 4;
    private const double BlocksHz = 5;

    /// <summary>
    /// The parameters of the chain. The survey gives none, so the defaults are those of BlockFL (Kim 2018).
    /// </summary>
    public BlockFlDelayModel Setting { get; init; } = new();

    /// <summary>Returns the mean time of a round in seconds, by Eq. (3).</summary>
    /// <param name="attempt">The time of one attempt.</param>
    /// <param name="after">The time that follows the successful attempt.</param>
    public static double Round(double attempt, double forkProbability, double after) =>
        (attempt / (1 - forkProbability)) + after;

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        // The time of a round by the block generation rate.
        double[] rates = [0.04, 0.1, 0.2, 0.3, 0.4, 0.6, 0.8, 1];
        var rounds =
            rates.Select(rate => (rate, Time: SimulatedEpochs.EstimateSeconds(Setting, rate, settings))).ToArray();

        var published = new Reading<double>(Finding.AsPublished, rates, rate => PredictRound(rate, propagation: 0));
        var withPropagation =
            new Reading<double>(WithPropagation, rates, rate => PredictRound(rate, Setting.BlockTransferSeconds));

        // The first claim below compares the formula with the simulation at one of these rates only.
        var checkedRateIndex = Array.IndexOf(rates, 0.4);

        // The time until an update is in a block by the number of miners: as a simulated race, and as an M/M/c queue.
        int[] miners = [1, 2, 5, 10, 20];
        var races = miners
            .Select(count =>
                (Miners: (double)count, Time: new UpdateQueue(ArrivalsHz, BlocksHz, count, BlockSize: 1)
                    .EstimateSeconds(settings)))
            .ToArray();
        var queues = miners
            .Select(count =>
                (Miners: (double)count, Time: new ErlangQueue(ArrivalsHz, BlocksHz / count, count).TotalSeconds))
            .ToArray();
        var checkedMinersIndex = Array.IndexOf(miners, 10);

        // Waiting time against the block size. On average ten updates arrive while a block is mined, so with blocks
        // of ten or fewer the queue would grow without limit.
        int[] sizes = [12, 20, 50, 100];
        var blocks =
            sizes.Select(size =>
                (Size: (double)size, Time: new UpdateQueue(ArrivalsHz: 2, BlocksHz: 0.2, Miners: 1, size)
                    .EstimateSeconds(settings))).ToArray();
        return new ReproductionResult(
            [
                PlotTimes(
                    "round", "Time of a round by the block generation rate",
                    new FigureAxis("rate", "Block generation rate of a miner", "Hz"),
                    published.Curve("Eq. (3)", color: 0, CurveLine.Solid, seconds => seconds),
                    withPropagation.Curve(WithPropagation, color: 1, CurveLine.Dashed, seconds => seconds),
                    CurveChart.Curve("simulated", color: 2, CurveLine.Dotted, rounds)),
                PlotTimes(
                    "miners", "Time until an update is in a block, by the number of miners",
                    new FigureAxis("miners", "Miners", Unit: "1"),
                    CurveChart.Curve("M/M/c", color: 0, CurveLine.Solid, queues),
                    CurveChart.Curve("simulated race", color: 2, CurveLine.Dotted, races)),
                PlotTimes(
                    "blocks", "Time until an update is in a block, by the size of blocks",
                    new FigureAxis("block_size", "Updates of a block", Unit: "1"),
                    CurveChart.Curve("simulated", color: 2, CurveLine.Dotted, blocks)),
            ],
            [
                new Claim(
                    "Eq. (3)", "A round takes (τ_out + T_g) / (1 − p_fork) + τ_global + τ_gdn",
                    $"{Judge.AgreementInWords} at 0.4 Hz",
                    Judge.Agrees(
                        published.Name, rounds[checkedRateIndex].Time, published.Points[checkedRateIndex].At),
                    Judge.Agrees(
                        withPropagation.Name, rounds[checkedRateIndex].Time,
                        withPropagation.Points[checkedRateIndex].At)),
                new[] { published, withPropagation }.Claim(
                    "Sec. IV-A", "There is a block arrival rate with the least delay", Course.FallsThenRises,
                    seconds => seconds),
                new Claim(
                    "Sec. IV-B", "Updates wait in an M/M/c queue whose c servers are the miners",
                    $"{Judge.AgreementInWords} with 10 miners",
                    Judge.Agrees("M/M/c", races[checkedMinersIndex].Time, queues[checkedMinersIndex].Time),
                    Judge.Agrees(
                        "M/M/1 with the rate of all miners", races[checkedMinersIndex].Time,
                        new ErlangQueue(ArrivalsHz, BlocksHz, Servers: 1).TotalSeconds)),
                new Claim(
                    "Sec. IV-A", "There is a block size with the least delay",
                    "shape of the simulated time until an update is in a block",
                    new Shape(blocks.Select(block => (block.Size, block.Time.Mean!.Value)))
                        .Judge("simulated", Course.FallsThenRises)),
            ],
            "τ_out, T_g, p_fork and the transfers are those of BlockFL with its defaults: the survey gives no numbers.",
            "Miners who race for one block are one server, however many they are.");
    }

    private static Figure PlotTimes(string name, string title, FigureAxis x, params Curve[] curves) =>
        CurveChart.Create(
            $"survey2021-eq3-{name}", title, $"{title}: formulas, and means of simulated miners.", x,
            new FigureAxis("time", "Time", "s") { Lowest = 0 }, curves);

    /// <summary>Evaluates Eq. (3) with the parameters of the chain.</summary>
    /// <param name="propagation">Seconds that each attempt takes in addition to waiting and mining.</param>
    private double PredictRound(double rate, double propagation) => Round(
        Setting.WaitSeconds + (1 / (rate * Setting.Miners)) + propagation, Setting.ForkProbability(rate),
        Setting.GlobalUpdateSeconds + Setting.BlockTransferSeconds);
}
