using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.SmartContract;

/// <summary>A signed call of the contract.</summary>
/// <param name="Usage">The account of the episode to which the call belongs.</param>
internal sealed record ContractTransaction(ContractCall Call, int SenderNode, Digest Digest, ChainUsage Usage);

/// <summary>The gas, blocks and transaction latencies of one episode, with the scheme's metrics.</summary>
internal sealed class ChainUsage(Episode episode, SmartContractOptions options)
{
    private long _gas;
    private int _blocks;
    private long _lastBlock = -1;
    private int _included;
    private SimDuration _totalLatency;

    /// <summary>The scheme's metrics, read from the <see cref="Report"/> in <see cref="EpisodeReport.Own"/>.</summary>
    public static SchemeMetrics Rows { get; } = new(
        Title: "Contract",
        Shown:
        [
            Define("gas", "1", "Gas of the episode's transactions, including late ones.", report => report.Gas),
            Define("blocks_used", "1", "Blocks that hold transactions of the episode.", report => report.Blocks),
            Define(
                LoadMetrics.TransactionLatency.Name, "s", LoadMetrics.TransactionLatency.Meaning,
                report => report.MeanLatencySeconds),
            new Metric<EpisodeReport>(
                "delay_scoring", "s", "Delay due to fetching and scoring updates.",
                report => report.Own is Report ? report.Delay.Scoring.TotalSeconds : null)
            {
                Stage = "Scoring",
            },
            Metrics.Aggregated,
        ],
        Others: []);

    /// <summary>The ledger node through which the requestor reaches the chain.</summary>
    public int RequestorNode => SimulatedWorld.NodeOfMec(episode.Task.Cells[0]);

    /// <summary>Creates a transaction and counts its gas, its size in the ledger and its traffic.</summary>
    /// <remarks>A transaction is counted at once, because a late vote may reach its block after the episode.</remarks>
    public ContractTransaction Create(ContractCall call, int senderNode, Digest digest = default)
    {
        call = call.ApplyGas(options);
        _gas += call.Gas;
        episode.Traffic.LedgerBits += call.SizeBits;
        episode.Traffic.BackboneBits += CountCopies() * call.SizeBits;
        return new ContractTransaction(call, senderNode, digest, this);
    }

    /// <summary>Counts the header of a block that one of the episode's transactions opens.</summary>
    /// <param name="payloadBits">The size of the block's transactions, which have been counted already.</param>
    public void AddBlock(long payloadBits)
    {
        var headerBits = episode.World.Options.Chain.BlockHeaderBits;
        episode.Traffic.LedgerBits += headerBits;
        episode.Traffic.BackboneBits += CountCopies() * headerBits;
        episode.NoteMissedBlock(episode.Task.Cells, headerBits + payloadBits, skippedBits: 0);
    }

    public void AddInclusion(long block, SimDuration latency)
    {
        _blocks += block == _lastBlock ? 0 : 1;
        _lastBlock = block;
        _included++;
        _totalLatency += latency;
    }

    /// <summary>Returns the values so far. Later transactions do not change the result.</summary>
    public Report Summarise() => new(_gas, _blocks, _totalLatency.TotalSeconds / _included);

    private static Metric<EpisodeReport> Define(string name, string unit, string meaning, Func<Report, double> get) =>
        new(name, unit, meaning, report => report.Own is Report own ? get(own) : null) { HasMean = true };

    /// <summary>Every running MEC node of the task is a node of the chain, and one of them has the original.</summary>
    private int CountCopies() => Math.Max(0, episode.MecNodesUp.Length - 1);

    internal sealed record Report(long Gas, int Blocks, double MeanLatencySeconds);
}
