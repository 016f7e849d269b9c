using TwoLayerChainSim.Model.Schemes.Chains;

namespace TwoLayerChainSim.Commands.Papers.Deployments;

/// <summary>A measurement of etcd, whose members each send through a port of limited rate.</summary>
/// <param name="Quantity">A throughput per second, or the seconds of a latency or of the gap after a crash.</param>
/// <param name="Members">The members of all shards, including a killed one.</param>
/// <param name="Killed">The killed member: none, a follower or the leader.</param>
/// <param name="Clients">Where the writes arrive: at the leader, or spread over the members.</param>
/// <param name="Offered">The simulated load, which saturates the leader's port except in a latency.</param>
internal sealed record RaftMeasurement(
    string Quantity, int Members, int Shards, int RateMbps, string Killed, string Clients, int Offered, double Measured)
{
    public const string File = "examples/raft/measured.json";
    public const double TimeoutSeconds = 3.5;

    /// <summary>A block is one entry without a header, a vote is one small packet, and processing is free.</summary>
    private const string Scenario = """
        episodes: 2
        load: {tasks: 1, task-cells: 0}
        network: {devices-per-mec: 1}
        devices: {cycles-per-operation: 25000}
        learning: {mode: timing-only, parameters: 25}
        backbone: {port: shared, delay-mean: 0 ms, delay-deviation: 0 ms}
        transactions: {size: 4000 B, arrivals: even, cross-shard: 0}
        gmuc: {consensus: raft, chains: area, batch-count: 1, batch-time: 0 s}
        consensus: {leader: auto, block-header: 0 B, vote-size: 100 B, store: 0 ms, processing: 0 ms}
        """;

    public bool IsThroughput => Quantity == "throughput";

    public bool IsGap => Quantity == "gap";

    public static RaftMeasurement[] ReadAll() => BuiltInFile.ReadJson<RaftMeasurement[]>(File);

    /// <summary>Returns the simulated value, and the number of pauses that last a timeout.</summary>
    public (double Value, int Gaps) Replay(ReproductionSettings settings)
    {
        var fault = Killed switch
        {
            "leader" => "{kind: mec-down, nodes: [0], from-episode: 2}",
            "follower" => $"{{kind: mec-down, nodes: [{Members - 1}]}}",
            _ => string.Empty,
        };

        string[] keys =
        [
            $"network.mec-nodes={Members}", $"gmuc.shards={Shards}", $"backbone.rate={RateMbps} Mbit/s",
            $"transactions.total={Offered}", $"faults=[{fault}]",
            FormattableString.Invariant($"consensus.view-timeout={TimeoutSeconds} s"),
        ];
        var run = TimedReplay.Create(settings, Scenario, keys);
        run.Execute(CancellationToken.None);

        var blocks = run.World.MecChains.OfType<Chain>().First().Certified.Chain.Blocks;
        var pauses = blocks.Zip(blocks.Skip(1), (block, next) => (next.Header.Time - block.Header.Time).TotalSeconds);
        var load = run.Load!.TotalLoad!;
        var entries = run.Load.Transactions!.Value;

        // A run lets users write at all members, so clients at the leader save that way.
        var savedSeconds = Clients == "leader" ? entries.TotalTravelSeconds / entries.Committed : 0;
        var latency = load.LatencySeconds - savedSeconds ?? double.NaN;
        var value = IsThroughput ? load.Committed : IsGap ? pauses.Max() : latency;
        return (value, pauses.Count(seconds => seconds >= TimeoutSeconds));
    }
}
