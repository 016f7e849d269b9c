namespace TwoLayerChainSim.Model.Schemes.World;

/// <summary>
/// The workers that check entries at each node, first come, first served. An entry is one transaction, in a block or in
/// a batch that the members exchange outside the blocks. All chains of a node share its workers.
/// </summary>
internal sealed class EntryCheckers(Simulator simulator, WorldOptions options)
{
    private readonly Dictionary<int, FifoServer> _workersByNode = [];

    /// <summary>For each MEC node, the number of its chains that carry background transactions.</summary>
    private readonly int[] _loadedChains = new int[options.MecNodes];

    /// <summary>The utilisation that background transactions alone cause at the busiest node's workers.</summary>
    public double BackgroundUtilisation =>
        _loadedChains.Max() * options.Transactions.Rate * GetCheckTime(entries: 1).TotalSeconds / options.Chain.Workers;

    /// <summary>False if checking takes no time in this scenario.</summary>
    public bool AreUsed => options.Chain.EntryProcessingUnits > 0;

    /// <summary>For each MEC node, the mean time that one of its workers has spent checking so far.</summary>
    public IEnumerable<SimDuration> TimesServed =>
        Enumerable.Range(0, options.MecNodes)
            .Select(node => GetWorkers(node).TimeServed.Scale(1.0 / options.Chain.Workers));

    /// <summary>Returns the time that one worker needs for a number of entries.</summary>
    /// <param name="entries">May be fractional: a slower node is modelled as one that checks more entries.</param>
    public SimDuration GetCheckTime(double entries) =>
        options.TimeUnit.Scale(options.Chain.EntryProcessingUnits * entries);

    /// <summary>Queues a block or batch for checking at a node.</summary>
    /// <returns>The time at which the check will end.</returns>
    public SimTime Check(int node, double entries) => GetWorkers(node).Enter(GetCheckTime(entries));

    /// <summary>Registers a chain whose members check background transactions throughout the run.</summary>
    public void Announce(ImmutableArray<int> members)
    {
        foreach (var member in members)
        {
            _loadedChains[member]++;
        }
    }

    /// <summary>Returns the checking time that is queued at a node.</summary>
    public SimDuration Backlog(int node) => GetWorkers(node).BusyTime - GetWorkers(node).TimeServed;

    private FifoServer GetWorkers(int node)
    {
        if (!_workersByNode.TryGetValue(node, out var workers))
        {
            var isMecNode = node < options.MecNodes; // The devices are numbered after the MEC nodes.
            var count = isMecNode ? options.Chain.Workers : 1;

            var cause = new Cause("{n0} checked entries", node, With: "the checker of {n0}");
            workers = new FifoServer(simulator, count, cause);
            _workersByNode[node] = workers;
        }

        return workers;
    }
}
