using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Papers.Kim2018;

namespace TwoLayerChainSim.Papers.Survey2021;

/// <summary>What the survey of FLchain says about delay: Eq. (3), a round that begins again after a fork, and queues.</summary>
internal sealed class Eq3() : Reproduction(
    "survey2021/eq3", "Delay of a round of FLchain, and queues of updates",
    "Nguyen et al. 2021 (IEEE Internet of Things Journal 8(16)), Eq. (3) and Sec. IV")
{
    private const string WithPropagation = "with the propagation of the block";
    private const double ArrivalsHz = 4;
    private const double BlocksHz = 5;

    /// <summary>The chain. Default: that of BlockFL.</summary>
    public BlockFlDelayModel Setting { get; init; } = new();

    /// <summary>Eq. (3) in s: what an attempt takes, the probability that it forks, and what follows the last one.</summary>
    public static double Round(double attempt, double forkProbability, double after) => (attempt / (1 - forkProbability)) + after;

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        double[] rates = [0.04, 0.1, 0.2, 0.3, 0.4, 0.6, 0.8, 1];
        var rounds = rates.Select(rate => (rate, SimulatedEpochs.Seconds(Setting, rate, settings))).ToArray();
        var published = new Reading<double>(Finding.AsPublished, rates, rate => Time(rate, 0));
        var whole = new Reading<double>(WithPropagation, rates, rate => Time(rate, Setting.BlockTransferSeconds));

        int[] miners = [1, 2, 5, 10, 20];
        var races = miners.Select(count => ((double)count, new UpdateQueue(ArrivalsHz, BlocksHz, count, 1).Seconds(settings))).ToArray();
        var servers = miners.Select(count => ((double)count, new ErlangQueue(ArrivalsHz, BlocksHz / count, count).TotalSeconds)).ToArray();

        // Ten updates arrive for each block, so that smaller blocks would never be enough.
        int[] sizes = [12, 20, 50, 100];
        var blocks = sizes.Select(size => ((double)size, new UpdateQueue(2, 0.2, 1, size).Seconds(settings))).ToArray();
        return new(
            [
                Figure(
                    "round", "Time of a round by the block generation rate", new("rate", "Block generation rate of a miner", "Hz"),
                    published.Curve("Eq. (3)", 0, CurveLine.Solid, seconds => seconds),
                    whole.Curve(WithPropagation, 1, CurveLine.Dashed, seconds => seconds),
                    CurveChart.Curve("simulated", 2, CurveLine.Dotted, rounds)),
                Figure(
                    "miners", "Time until an update is in a block, by the number of miners", new("miners", "Miners", "1"),
                    CurveChart.Curve("M/M/c", 0, CurveLine.Solid, servers),
                    CurveChart.Curve("simulated race", 2, CurveLine.Dotted, races)),
                Figure(
                    "blocks", "Time until an update is in a block, by the size of blocks", new("block_size", "Updates of a block", "1"),
                    CurveChart.Curve("simulated", 2, CurveLine.Dotted, blocks)),
            ],
            [
                new(
                    "Eq. (3)", "A round takes (τ_out + T_g) / (1 − p_fork) + τ_global + τ_gdn", $"{Judge.AgreementInWords} at 0.4 Hz",
                    Judge.Agrees(published.Name, rounds[4].Item2, Time(rates[4], 0)),
                    Judge.Agrees(whole.Name, rounds[4].Item2, Time(rates[4], Setting.BlockTransferSeconds))),
                ((Reading<double>[])[published, whole]).Claim(
                    "Sec. IV-A", "There is a block arrival rate with the least delay", Course.FallsThenRises, seconds => seconds),
                new(
                    "Sec. IV-B", "Updates wait in an M/M/c queue whose c servers are the miners",
                    $"{Judge.AgreementInWords} with 10 miners",
                    Judge.Agrees("M/M/c", races[3].Item2, servers[3].Item2),
                    Judge.Agrees(
                        "M/M/1 with the rate of all miners", races[3].Item2, new ErlangQueue(ArrivalsHz, BlocksHz, 1).TotalSeconds)),
                new(
                    "Sec. IV-A", "There is a block size with the least delay", "shape of the simulated time until an update is in a block",
                    new Shape(blocks.Select(block => (block.Item1, block.Item2.Mean!.Value))).Judge("simulated", Course.FallsThenRises)),
            ],
            "τ_out, T_g, p_fork and the transfers are those of BlockFL with its defaults: the survey gives no numbers.",
            "Miners who race for one block are one server, however many they are.");
    }

    private static Figure Figure(string name, string title, FigureAxis x, params Curve[] curves) => CurveChart.Of(
        $"survey2021-eq3-{name}", title, $"{title}: formulas, and means of simulated miners.", x,
        new("time", "Time", "s") { Lowest = 0 }, curves);

    /// <param name="propagation">What an attempt takes beside waiting and mining, in s.</param>
    private double Time(double rate, double propagation) => Round(
        Setting.WaitSeconds + (1 / (rate * Setting.Miners)) + propagation, Setting.ForkProbability(rate),
        Setting.GlobalUpdateSeconds + Setting.BlockTransferSeconds);
}
