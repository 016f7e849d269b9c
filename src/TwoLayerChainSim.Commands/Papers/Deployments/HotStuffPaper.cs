using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Commands.Papers.Deployments;

/// <summary>
/// A comparison of simulated HotStuff with the latencies that its paper measured in one AWS data centre, with an added
/// delay of 10 ms per link.
/// </summary>
/// <remarks>
/// A row is one measurement of the paper for a number of replicas. Each row is first simulated
/// with link delays alone. A processing time per message and a constant overhead are then fitted to two rows and used
/// to predict the others.
/// </remarks>
internal sealed class HotStuffPaper() : Reproduction(
    "real/hotstuff-paper", "Latency of HotStuff by replicas in one data centre",
    "Yin et al., PODC 2019, measurements in Delphi-BFT/tool, datasets/data (d4b501e9)")
{
    private const int TransactionsPerBlock = 400;
    private const int DigestBits = 256;
    private const double DelayedLinkMs = 10;

    /// <summary>
    /// Measurements with the added delay: latency in ms and rate in thousands of transactions per second. The first and
    /// the last row are used for the fit.
    /// </summary>
    private static readonly (int Replicas, double Latency, double Rate)[] DelayedRows =
        [(4, 84.178, 19.1744), (16, 86.6358, 18.6174), (128, 106.0368, 15.1144)];

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        // Returns the client's latency: the time until the last replica decides, plus one link delay for the reply.
        // In the paper's experiment the request has no added delay.
        double SimulateMs(int replicas, double processingMicroseconds)
        {
            var deployment = new Deployment(ConsensusCatalog.HotStuff, replicas, CreateNetwork(replicas))
            {
                ProcessingMicroseconds = processingMicroseconds,
                BlockBits = TransactionsPerBlock * DigestBits,
                Port = PortSharing.Shared,
            };
            var decisionTimes = deployment.Decide(settings.Streams(replication: 0));
            return (decisionTimes.Last.TotalSeconds * 1e3) + DelayedLinkMs;
        }

        // Fit the processing time, between 0 and 1000 µs, so that the latency grows from 4 to 128 replicas as measured.
        // Then choose the constant overhead so that the latency of 4 replicas matches.
        var (first, last) = (DelayedRows[0], DelayedRows[^1]);
        double SimulateGrowthMs(double processingMicroseconds) =>
            SimulateMs(last.Replicas, processingMicroseconds)
            - SimulateMs(first.Replicas, processingMicroseconds);
        var fittedMicroseconds = Deployment.Fit(SimulateGrowthMs, last.Latency - first.Latency, most: 1e3);
        var overheadMs = first.Latency - SimulateMs(first.Replicas, fittedMicroseconds);
        double PredictMs(int replicas) => SimulateMs(replicas, fittedMicroseconds) + overheadMs;

        MeasuredTime Compare((int Replicas, double Latency, double Rate) row)
        {
            List<(string, double)> simulated =
                [(MeasuredTime.LinksOnly, SimulateMs(row.Replicas, processingMicroseconds: 0))];
            var isUsedForFit = row == first || row == last;
            if (!isUsedForFit)
            {
                simulated.Add((MeasuredTime.Predicted, PredictMs(row.Replicas)));
            }

            return new MeasuredTime(
                $"{row.Replicas}, 10 ms", $"{row.Replicas} replicas, 10 ms", row.Latency, simulated);
        }

        int[] otherSizes = [8, 32, 64];
        var others = otherSizes.Select(replicas => $"{replicas} {Judge.Text(PredictMs(replicas))} ms");
        return MeasuredTime.CreateResult(
            Id, source: "PODC 2019",
            [.. DelayedRows.Select(Compare)],
            "Every link has 10 ms. The paper's rows without that delay are left out: their clients saturate the "
                + "system, so the latency is only the number of open requests divided by the throughput.",
            $"Fitted to 4 and 128 replicas with 10 ms alone: {Judge.Text(fittedMicroseconds)} µs to process a "
                + $"message, and {Judge.Text(overheadMs)} ms in every row (client, batching).",
            $"Predicted with 10 ms for other numbers of replicas: {string.Join(", ", others)}.",
            "Blocks carry digests of 32 B: to send the transactions themselves to 127 others, the leader would have "
                + "needed 2.9 GB/s; it had 1.2.",
            $"Latency times rate is {FormatInFlight(DelayedRows)} transactions, which is HotStuff's pipeline of "
                + "four batches.");
    }

    /// <summary>Formats the range of the number of transactions in flight, by Little's law.</summary>
    private static string FormatInFlight((int Replicas, double Latency, double Rate)[] rows) =>
        $"{Judge.Text(rows.Min(row => row.Latency * row.Rate))} to "
            + $"{Judge.Text(rows.Max(row => row.Latency * row.Rate))}";

    /// <summary>Creates a full mesh with a constant delay and the paper's link rate, 1.2 GB/s (9.6 Gbit/s).</summary>
    private static BackboneGraph CreateNetwork(int replicas)
    {
        var millisecond = SimDuration.FromMilliseconds(1);
        var constantDelay = new DelayDistribution(new NormalDistribution(DelayedLinkMs, sigma: 0), Unit: millisecond);
        return BackboneGraph.FullMesh(
            replicas, new BackboneOptions { RateBitsPerSecond = 9.6e9, Delay = constantDelay });
    }
}
