using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Files.Latencies;

namespace TwoLayerChainSim.Commands.Papers.Deployments;

/// <summary>
/// A comparison of simulated chained HotStuff with latencies measured for a Rust implementation across five AWS
/// regions, with the 3-chain and the 2-chain commit rule.
/// </summary>
/// <remarks>
/// A row is one measured configuration. It is simulated in three ways: with link delays alone, with link delays and the
/// transaction load, and with link delays and a processing time per message. That time is fitted to the first row.
/// Simulated times are means over placements, which are random assignments of the replicas to the regions.
/// </remarks>
internal sealed class HotStuffRust() : Reproduction(
    "real/hotstuff-rust", "Latency of HotStuff between five regions of AWS",
    "asonnino/hotstuff, benchmark/data (dc01ac86)")
{
    private const int MaxPlacements = 20;
    private const string ThreeChain = ConsensusCatalog.ChainedHotStuff, TwoChain = ConsensusCatalog.TwoChainHotStuff;
    private static readonly ImmutableArray<string> Regions =
        ["us-east-1", "eu-north-1", "ap-southeast-2", "us-west-1", "ap-northeast-1"];

    /// <summary>
    /// For each protocol and number of replicas, the measured run with the lowest load: its rate in transactions per
    /// second and its mean latency in ms.
    /// </summary>
    private static readonly (string Protocol, int Replicas, int Rate, double Latency)[] Rows =
    [
        (ThreeChain, 20, 40_000, 574), (ThreeChain, 10, 70_000, 721), (ThreeChain, 50, 20_000, 1142.3),
        (TwoChain, 10, 10_000, 845.2), (TwoChain, 20, 10_000, 609.4), (TwoChain, 50, 10_000, 514.6),
    ];

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        var placements = Math.Min(MaxPlacements, settings.Replications);
        // Returns the mean time until the first replica commits, under a background load in transactions per second.
        double SimulateMs(
            (string Protocol, int Replicas, int Rate, double Latency) row, double processingMicroseconds, int rate = 0)
        {
            var deployment = new Deployment(
                row.Protocol, row.Replicas, LatencyMatrix.Aws.Between(Regions, row.Replicas, rateBitsPerSecond: 10e9))
            {
                ProcessingMicroseconds = processingMicroseconds,
                Order = SiteRule.Random,
                Port = PortSharing.Shared,
                Transactions = new() { Rate = rate },
            };

            return Enumerable.Range(0, placements)
                .Average(placement => deployment.Decide(settings.Streams(placement)).First.TotalSeconds * 1e3);
        }

        var fittedMicroseconds =
            Deployment.Fit(microseconds => SimulateMs(Rows[0], microseconds), Rows[0].Latency, most: 20_000);
        MeasuredTime Compare((string Protocol, int Replicas, int Rate, double Latency) row)
        {
            List<(string, double)> simulated =
            [
                (MeasuredTime.LinksOnly, SimulateMs(row, processingMicroseconds: 0)),
                ("links and transactions", SimulateMs(row, processingMicroseconds: 0, row.Rate)),
            ];

            // The first row was used for the fit, so its result would be no prediction.
            if (row != Rows[0])
            {
                simulated.Add((MeasuredTime.Predicted, SimulateMs(row, fittedMicroseconds)));
            }

            var chain = row.Protocol == ThreeChain ? "3-chain" : "2-chain";
            return new MeasuredTime(
                $"{chain}, {row.Replicas}", $"{chain}, {row.Replicas} replicas, {row.Rate} transactions/s", row.Latency,
                simulated);
        }

        return MeasuredTime.CreateResult(
            Id, source: "asonnino/hotstuff",
            [.. Rows.Select(Compare)],
            $"From the making of a block to the first commit anywhere, mean over {placements} random orders of "
                + "the replicas.",
            $"Fitted to the first row alone: {Judge.Text(fittedMicroseconds / 1e3)} ms to process a message. That is "
                + "far more than a signature takes, so the fit explains nothing: a lower bound is all that the "
                + "simulator has here.",
            "Spreading the transactions (512 B, batches of 500 kB or 100 ms) over ports of 10 Gbit/s before the vote "
                + "adds nothing: a batch comes directly, and the block that names it by way of its leader.",
            "The measured latency of the 2-chain falls with the number of replicas at the same load, which no part of "
                + "the protocol does. What is missing lies in the machines and their connections. These leave Nagle's "
                + "algorithm on, for one thing, so that the end of a batch may wait for an acknowledgement from the "
                + "other side of the world.");
    }
}
