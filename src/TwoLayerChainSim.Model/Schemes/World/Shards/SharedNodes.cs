using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.Schemes.World.Shards;
using TwoLayerChainSim.Model.Schemes.World.Transactions;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The resources that chains compete for when several tasks share the MEC nodes: one processor and one block store per
/// node. It also keeps the list of those chains.
/// </summary>
/// <param name="nodes">Number of MEC nodes.</param>
public sealed class SharedNodes(Simulator simulator, int nodes)
{
    private readonly List<ISharedChain> _chains = [];

    /// <summary>For each MEC node, the number of chains that it belongs to.</summary>
    private readonly int[] _memberships = new int[nodes];

    /// <summary>Each node's processor, which handles the consensus messages of all its chains.</summary>
    public ImmutableArray<FifoServer> Processors { get; } = CreateServers(simulator, nodes, ReplicaCauses.Processing);

    /// <summary>Each node's store, which writes the blocks and models of all its chains.</summary>
    public ImmutableArray<FifoServer> Stores { get; } = CreateServers(simulator, nodes, EpisodeCauses.StoredAt);

    /// <summary>The chains whose members are MEC nodes.</summary>
    internal IReadOnlyList<ISharedChain> Chains => _chains;

    /// <summary>Adds a chain.</summary>
    internal void Add(ISharedChain chain)
    {
        _chains.Add(chain);
        foreach (var node in chain.Nodes)
        {
            _memberships[node]++;
        }
    }

    /// <summary>Removes the chains of a task that has ended.</summary>
    internal void RemoveChains()
    {
        _chains.Clear();
        Array.Clear(_memberships);
    }

    /// <summary>
    /// Groups the chains by their number of members, and estimates the maximum throughput of one chain per group.
    /// </summary>
    /// <returns>For each group: the number of chains, the members of each, and the estimate.</returns>
    public IReadOnlyList<(int Chains, int Members, ChainBound Bound)> Bounds() =>
        [
            .. _chains.GroupBy(chain => chain.Nodes.Length)
                .Select(group => (group.Count(), group.Key, group.First().Bound())),
        ];

    /// <summary>Returns the maximum number of chains that any of the given nodes belongs to.</summary>
    public int MostChainsOf(ImmutableArray<int> members) => members.Max(node => _memberships[node]);

    /// <summary>Number of members of the smallest chain; 0 if there is no chain.</summary>
    public int SmallestChain => _chains.Select(chain => chain.Nodes.Length).DefaultIfEmpty().Min();

    /// <summary>The settings that weigh the votes; null for one vote each.</summary>
    internal ChainOptions? Voting { get; init; }

    /// <summary>
    /// Returns the probability that some chain is captured, that is, has more Byzantine members than it tolerates. If
    /// very many chains overlap, returns an upper bound.
    /// </summary>
    /// <param name="byzantine">The number of Byzantine MEC nodes, drawn uniformly among all nodes.</param>
    /// <returns>NaN if there is no chain or <paramref name="byzantine"/> exceeds the number of nodes.</returns>
    public double CaptureProbabilityOf(int byzantine)
    {
        if (byzantine > nodes || _chains.Count == 0)
        {
            return double.NaN;
        }

        var chains = _chains.Select(chain => (chain.Nodes, chain.Protocol));
        return new CaptureRisk(nodes, chains, Voting).Compute(byzantine).Probability;
    }

    /// <summary>Creates one queue per node; <paramref name="name"/> labels a node's delays in explanations.</summary>
    private static ImmutableArray<FifoServer> CreateServers(Simulator simulator, int nodes, Func<int, Cause> name) =>
        [.. Enumerable.Range(0, nodes).Select(node => new FifoServer(simulator, name: name(node)))];
}

/// <summary>A chain whose MEC nodes may also belong to other chains.</summary>
internal interface ISharedChain
{
    /// <summary>The MEC nodes of the committee, by replica index.</summary>
    ImmutableArray<int> Nodes { get; }

    /// <summary>All sites of the shard, including those that do not validate.</summary>
    ImmutableArray<int> Sites { get; }

    /// <summary>The name of the consensus protocol.</summary>
    string Protocol { get; }

    /// <summary>The chain's counts of blocks and waiting time so far.</summary>
    ChainUse Use { get; }

    /// <summary>The outcomes so far of the background transactions, if they are simulated as single arrivals.</summary>
    TransactionCounts Transactions { get; }

    /// <summary>
    /// The time that the chain has spent deciding and storing blocks so far. If it can decide k blocks concurrently,
    /// each block's time counts 1/k.
    /// </summary>
    SimDuration BusyTime { get; }

    /// <summary>
    /// Estimates the chain's maximum throughput. The estimate simulates decisions and stops the background
    /// transactions, so no run can use the same simulated world afterwards.
    /// </summary>
    ChainBound Bound();
}

/// <summary>The maximum throughput of a chain.</summary>
/// <param name="BlocksPerSecond">The maximum block rate.</param>
/// <param name="Binding">The name of the bottleneck.</param>
/// <param name="PartsPerBlock">
/// The maximum number of parts in one block. Here a part is one task's model and transactions.
/// </param>
public sealed record ChainBound(double BlocksPerSecond, string Binding, int PartsPerBlock);

/// <summary>The usage counters of a chain.</summary>
/// <param name="Blocks">The number of blocks proposed.</param>
/// <param name="Parts">The number of parts in those blocks. A part is one task's model and transactions.</param>
/// <param name="Waited">The total time that those parts spent in the chain's queue.</param>
internal readonly record struct ChainUse(long Blocks, long Parts, SimDuration Waited)
{
    /// <summary>Adds two sets of counters.</summary>
    internal ChainUse Add(ChainUse other) => new(Blocks + other.Blocks, Parts + other.Parts, Waited + other.Waited);

    /// <summary>Subtracts earlier counters from these.</summary>
    internal ChainUse Subtract(ChainUse earlier) =>
        new(Blocks - earlier.Blocks, Parts - earlier.Parts, Waited - earlier.Waited);

    /// <summary>Returns the counters for one block that is proposed now.</summary>
    /// <param name="queuedAt">The time at which each of its parts joined the queue.</param>
    internal static ChainUse CountBlock(IEnumerable<SimTime> queuedAt, SimTime now) => new(
        Blocks: 1,
        Parts: queuedAt.Count(),
        Waited: queuedAt.Aggregate(SimDuration.Zero, (waited, start) => waited + (now - start)));
}
