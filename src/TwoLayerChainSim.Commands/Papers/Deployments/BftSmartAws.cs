using TwoLayerChainSim.Scenarios.Files.Latencies;

namespace TwoLayerChainSim.Commands.Papers.Deployments;

/// <summary>
/// A comparison of simulated PBFT with latencies measured for BFT-SMaRt across four AWS regions, where clients wait for
/// three replies.
/// </summary>
/// <remarks>
/// The latencies are first simulated with link delays alone. A processing time per message is then fitted to the
/// leader's measured latency and used to predict the clients' latencies.
/// The measurements come from the folder datasets/data of the repository Delphi-BFT/tool, at revision d4b501e9.
/// </remarks>
internal sealed class BftSmartAws() : Reproduction(
    "real/bft-smart-aws", "Times of BFT-SMaRt between four regions of AWS",
    "measurements in Delphi-BFT/tool, datasets/data (d4b501e9)")
{
    /// <summary>Measured time from the leader's proposal to its decision.</summary>
    private const double MeasuredLeaderMs = 237.142;

    private const double LinkBitsPerSecond = 10e9;

    private static readonly ImmutableArray<string> Regions = ["us-west-2", "eu-west-1", "sa-east-1", "ap-southeast-2"];

    /// <summary>The measured time in ms from a client's request to its third reply, for two of the regions.</summary>
    private static readonly (string Region, double Measured)[] Clients =
        [("eu-west-1", 415.892), ("ap-southeast-2", 437.612)];

    public override ReproductionResult Run(ReproductionSettings settings)
    {
        // One replica per region. Replica 0, in the first region, is the leader.
        var network = LatencyMatrix.Aws.Between(places: Regions, nodes: Regions.Length, LinkBitsPerSecond);
        var deployment = new Deployment("pbft", Regions.Length, network);
        DecisionTimes Simulate(double processingMicroseconds, int? clientNode) =>
            (deployment with { ProcessingMicroseconds = processingMicroseconds })
                .Decide(settings.Streams(replication: 0), clientNode);
        double SimulateLeaderMs(double processingMicroseconds) =>
            Simulate(processingMicroseconds, clientNode: null).Leader!.Value.TotalSeconds * 1e3;
        double SimulateClientMs(double processingMicroseconds, string region) =>
            Simulate(processingMicroseconds, Regions.IndexOf(region)).Client!.Value.TotalSeconds * 1e3;

        var fittedProcessing = Deployment.Fit(SimulateLeaderMs, MeasuredLeaderMs, most: 1e4);
        var otherPredictions = Regions.Except(Clients.Select(client => client.Region))
            .Select(region => $"{region} {Judge.Text(SimulateClientMs(fittedProcessing, region))} ms");

        return MeasuredTime.CreateResult(
            Id, source: "Delphi-BFT/tool",
            [
                new MeasuredTime(
                    Name: "leader", Description: "The leader, in us-west-2, decides after its proposal",
                    MeasuredLeaderMs,
                    (MeasuredTime.LinksOnly, SimulateLeaderMs(processingMicroseconds: 0))),
                .. Clients.Select(client => new MeasuredTime(
                    Name: client.Region,
                    Description: $"A client in {client.Region} has its third reply after its request",
                    client.Measured,
                    (MeasuredTime.LinksOnly, SimulateClientMs(processingMicroseconds: 0, client.Region)),
                    (MeasuredTime.Predicted, SimulateClientMs(fittedProcessing, client.Region)))),
            ],
            $"Fitted to the time of the leader alone: {Judge.Text(fittedProcessing)} µs to process a message. The "
                + $"clients are predictions.",
            $"Predicted for clients in the other regions: {string.Join(", ", otherPredictions)}.",
            "PBFT over half the round trips of `backbone.regions`; topologies/bft-smart-aws.yaml is the same as "
                + "a scenario.");
    }
}
