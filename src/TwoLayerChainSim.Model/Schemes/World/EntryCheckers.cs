namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The workers with which nodes check entries, first come first served. All chains of a node share them.</summary>
internal sealed class EntryCheckers(Simulator simulator, WorldOptions options)
{
    private readonly Dictionary<int, FifoServer> _ofNodes = [];
    private readonly int[] _loadedChains = new int[options.MecNodes];

    /// <summary>The share of their time that the busiest node's workers spend on the transactions of others.</summary>
    public double LastingShare => _loadedChains.Max() * options.Transactions.Rate * TimeFor(1).TotalSeconds / options.Chain.Workers;

    /// <summary>False where checking takes no time.</summary>
    public bool AreUsed => options.Chain.EntryProcessingUnits > 0;

    /// <summary>How long a worker of each MEC node has been checking, on average.</summary>
    public IEnumerable<SimDuration> TimesServed =>
        Enumerable.Range(0, options.MecNodes).Select(node => Of(node).TimeServed.Scale(1.0 / options.Chain.Workers));

    /// <summary>How long one worker needs for some entries.</summary>
    public SimDuration TimeFor(double entries) => options.TimeUnit.Scale(options.Chain.EntryProcessingUnits * entries);

    /// <summary>Queues a block or batch at a node, given by its number on ledgers.</summary>
    /// <returns>When it will have been checked.</returns>
    public SimTime Check(int node, double entries) => Of(node).Enter(TimeFor(entries));

    /// <summary>Announces a chain whose members check the transactions of others until the end.</summary>
    public void Announce(ImmutableArray<int> members)
    {
        foreach (var member in members)
        {
            _loadedChains[member]++;
        }
    }

    /// <summary>The work that waits at a node.</summary>
    public SimDuration Backlog(int node) => Of(node).BusyTime - Of(node).TimeServed;

    private FifoServer Of(int node) => _ofNodes.TryGetValue(node, out var workers) ? workers : _ofNodes[node] = new(
        simulator, node < options.MecNodes ? options.Chain.Workers : 1, new("{n0} checked entries", node, With: "the checker of {n0}"));
}
