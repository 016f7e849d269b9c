using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.SmartContract;

/// <summary>A signed call of the contract.</summary>
/// <param name="Usage">The account of the episode to which the call belongs.</param>
internal sealed record ContractTransaction(ContractCall Call, int SenderNode, Digest Digest, ChainUsage Usage);

/// <summary>The gas, blocks and transaction latencies of one episode, with the scheme's metrics.</summary>
internal sealed class ChainUsage(Episode episode, SmartContractOptions options)
{
    /// <summary>The bits that each site has passed to the other nodes of the chain.</summary>
    private readonly Dictionary<Broadcast, long> _spreadBits = [];
    private readonly HashSet<Digest> _storedModels = [];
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

    public Episode Episode => episode;

    /// <summary>The ledger node through which the requestor reaches the chain: the first site that is up.</summary>
    public int RequestorNode =>
        SimulatedWorld.NodeOfMec(episode.Task.Cells.FirstOrDefault(episode.IsUp, defaultValue: episode.Task.Cells[0]));

    /// <summary>Creates a transaction and counts its gas, its size in the ledger and its traffic.</summary>
    /// <remarks>A transaction is counted at once, because a late vote may reach its block after the episode.</remarks>
    public ContractTransaction Create(ContractCall call, int senderNode, Digest digest = default)
    {
        call = call.ApplyGas(options);
        _gas += call.Gas;
        AddToLedger(senderNode, call.SizeBits);
        if (options.Payload == ContractPayload.Hash)
        {
            CountOffChainStorage(call, digest);
        }

        return new ContractTransaction(call, senderNode, digest, this);
    }

    /// <summary>Counts the header of a block that one of the episode's transactions opens.</summary>
    /// <param name="payloadBits">The size of the block's transactions, which have been counted already.</param>
    public void AddBlock(long payloadBits)
    {
        var headerBits = episode.World.Options.Chain.BlockHeaderBits;
        AddToLedger(RequestorNode, headerBits);
        episode.NoteMissedBlock(episode.Task.Cells, headerBits + payloadBits, skippedBits: 0);
    }

    /// <summary>Counts the transactions and headers so far on the disks, and on the links that copy them.</summary>
    /// <remarks>The copies take no simulated time, so they are counted once per sending site and episode.</remarks>
    public void CountCopiesAtSites()
    {
        var world = episode.World;
        episode.Traffic.Storage.AddAtSites(_spreadBits.Values.Sum(), episode.Task.Cells.AsSpan());
        foreach (var ((site, receivers, routes), bits) in _spreadBits)
        {
            foreach (var receiver in receivers)
            {
                world.Backbone.Traffic.AddRoute(routes, world.BackboneNode(site), world.BackboneNode(receiver), bits);
            }
        }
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
        new(name, unit, meaning, report => report.Own is Report own ? get(own) : null)
        {
            HasMean = true,
            IsAdditive = unit != "s",
        };

    private void AddToLedger(int senderNode, long sizeBits)
    {
        episode.Traffic.LedgerBits += sizeBits;
        var world = episode.World;
        var running = world.Faults.HasTimedOutages
            ? episode.MecNodesUp.RemoveAll(site => !episode.IsUp(site))
            : episode.MecNodesUp;

        // Every running MEC node of the task is a node of the chain, and one of them has the original.
        episode.Traffic.BackboneBits += Math.Max(0, running.Length - 1) * sizeBits;
        var device = senderNode - world.Options.MecNodes;
        var sender = device < 0 ? senderNode : world.CellOf(device);
        var origin = running.Contains(sender) ? sender : running.FirstOrDefault();
        var broadcast = new Broadcast(origin, running, world.Backbone.Routes);
        _spreadBits[broadcast] = _spreadBits.GetValueOrDefault(broadcast) + sizeBits;
    }

    /// <summary>Counts the update or model behind a call's digest. Servers that agree submit the same model.</summary>
    private void CountOffChainStorage(ContractCall call, Digest digest)
    {
        if (call.Kind == TransactionKind.LocalUpdate)
        {
            episode.Traffic.Storage.AddAtSites(episode.UpdateBits, ModelStore.FindSite(episode));
        }
        else if (call.Function == ContractCall.AggregateFunction && _storedModels.Add(digest))
        {
            episode.Traffic.Storage.AddAtSites(episode.ModelBits, ModelStore.FindSite(episode));
        }
    }

    internal sealed record Report(long Gas, int Blocks, double MeanLatencySeconds);

    private readonly record struct Broadcast(int Site, ImmutableArray<int> Receivers, BackboneRoutes Routes);
}
