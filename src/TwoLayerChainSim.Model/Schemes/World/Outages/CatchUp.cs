using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The blocks and models that sites miss while they are down, and fetch when they return.</summary>
internal sealed class CatchUp(Simulator simulator, Topology topology, BackboneNetwork backbone, FaultSchedule faults)
{
    private readonly SortedDictionary<int, List<Missed>> _missedBySite = [];

    /// <summary>The latest transfer of each site that has returned.</summary>
    private readonly Dictionary<int, Completion> _transfers = [];

    /// <summary>True if sites may have to catch up.</summary>
    public bool IsSimulated => faults is { HasOutages: true, OutageModel: OutageModel.Detailed };

    public CatchUpReport? Longest { get; private set; }

    /// <summary>Returns true if a site lacks a block or a model that it has not begun to fetch.</summary>
    public bool HasMissed(int site) => _missedBySite.ContainsKey(site);

    /// <summary>Returns true if a site lacks a block or a model, and so cannot vote.</summary>
    public bool IsBehind(int site) => HasMissed(site) || FindTransfer(site) is not null;

    /// <summary>Returns the end of a site's transfer; null if it is not fetching anything.</summary>
    public Completion? FindTransfer(int site) =>
        _transfers.TryGetValue(site, out var transfer) && !transfer.IsCompleted ? transfer : null;

    /// <param name="holders">The sites that keep the ledger.</param>
    /// <param name="skippedBits">The size of the updates of which the block holds only digests.</param>
    public void MissBlock(int site, IReadOnlyList<int> holders, long sizeBits, long skippedBits) =>
        Add(site, new Missed(holders, sizeBits, skippedBits, ModelOfTask: null));

    /// <summary>Notes a task's new model, which replaces any earlier one that the site has missed.</summary>
    public void MissModel(int site, FederatedTask task, long sizeBits)
    {
        _missedBySite.GetValueOrDefault(site)?.RemoveAll(missed => missed.ModelOfTask == task.Index);
        Add(site, new Missed(task.Cells, sizeBits, SkippedBits: 0, task.Index));
    }

    /// <summary>Starts the transfers of the sites that are up again. A site whose sources are down waits.</summary>
    /// <returns>The bits that they fetch.</returns>
    public long Begin(Func<int, bool> isUp)
    {
        var totalBits = 0L;
        foreach (var (site, missed) in _missedBySite.Where(entry => isUp(entry.Key)).ToArray())
        {
            var sources = missed.Select(one => one.Holders).Distinct()
                .ToDictionary(holders => holders, holders => ChooseSource(site, holders.Where(isUp)));
            if (sources.ContainsValue(null) || FindTransfer(site) is not null)
            {
                continue;
            }

            _missedBySite.Remove(site);
            _transfers[site] = simulator.Spawn(() => Fetch(site, missed, one => sources[one.Holders]!.Value));
            totalBits += missed.Sum(one => one.SizeBits);
        }

        return totalBits;
    }

    /// <summary>Joins small items into messages of at most the size of the largest item.</summary>
    private static Queue<long> Pack(IEnumerable<Missed> items, long maximumBits)
    {
        var messages = new List<long>();
        foreach (var item in items)
        {
            if (messages.Count == 0 || messages[^1] + item.SizeBits > maximumBits)
            {
                messages.Add(0);
            }

            messages[^1] += item.SizeBits;
        }

        return new Queue<long>(messages);
    }

    private void Add(int site, Missed missed)
    {
        if (missed.Holders.Any(holder => holder != site))
        {
            _missedBySite.TryAdd(site, []);
            _missedBySite[site].Add(missed);
        }
    }

    /// <summary>Returns the holder with the fastest route, preferably one that is up to date.</summary>
    private int? ChooseSource(int site, IEnumerable<int> holders)
    {
        var (routes, node) = (backbone.Routes, GetNode(site));
        return holders
            .Where(holder => holder != site && routes.AreConnected(GetNode(holder), node))
            .OrderBy(IsBehind)
            .ThenByDescending(holder => routes.FindSlowestRate(GetNode(holder), node))
            .ThenBy(holder => routes.Cost(GetNode(holder), node))
            .Cast<int?>()
            .FirstOrDefault();
    }

    private async Task Fetch(int site, List<Missed> missed, Func<Missed, int> getSource)
    {
        var start = simulator.Now;
        var largestBits = missed.Max(one => one.SizeBits);
        var transfers = missed.GroupBy(getSource)
            .Select(items => simulator.Spawn(() => FetchFrom(items.Key, site, Pack(items, largestBits))));
        await Simulator.WhenAll([.. transfers]);

        var seconds = (simulator.Now - start).TotalSeconds;
        if (Longest is null || seconds > Longest.Seconds)
        {
            var blocks = missed.Count(one => one.ModelOfTask is null);
            Longest = new CatchUpReport(
                topology.NumberSite(site), seconds, blocks, Models: missed.Count - blocks,
                missed.Sum(one => one.SizeBits), missed.Sum(one => one.SkippedBits));
        }
    }

    /// <summary>Sends a request, and then the messages in return.</summary>
    /// <remarks>
    /// One message more than the route has links is in flight. That keeps the links busy, but other traffic never
    /// queues behind the whole ledger.
    /// </remarks>
    private async Task FetchFrom(int source, int site, Queue<long> messages)
    {
        var (from, to) = (GetNode(source), GetNode(site));
        var routes = backbone.Routes;
        var inFlight = 1 + (routes.AreConnected(from, to) ? routes.Route(from, to).Count() : 0);
        await Send(to, from, sizeBits: 0);
        await Simulator.WhenAll([.. Enumerable.Range(0, inFlight).Select(_ => simulator.Spawn(SendInTurn))]);

        async Task SendInTurn()
        {
            while (messages.TryDequeue(out var sizeBits))
            {
                await Send(from, to, sizeBits);
            }
        }
    }

    private int GetNode(int site) => topology.Cells[site].BackboneNode;

    private Completion Send(int from, int to, long sizeBits)
    {
        var arrived = new Completion(simulator);
        backbone.Send(from, to, sizeBits, new CallbackHandler(arrived.Complete), token: 0);
        return arrived;
    }

    /// <summary>A block or a model.</summary>
    /// <param name="Holders">The sites from which it can be fetched.</param>
    /// <param name="ModelOfTask">The index of the task of a model; null for a block.</param>
    private sealed record Missed(IReadOnlyList<int> Holders, long SizeBits, long SkippedBits, int? ModelOfTask);
}
