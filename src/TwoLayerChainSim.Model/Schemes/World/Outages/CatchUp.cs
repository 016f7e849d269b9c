using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.World.Outages;

/// <summary>Sends between two sites, and returns false if an outage has ended the transfer.</summary>
internal delegate Task<bool> SiteSender(int from, int to, long sizeBits);

/// <summary>The blocks and models that sites miss while they are down, and fetch when they return.</summary>
internal sealed class CatchUp(Simulator simulator, Topology topology, BackboneNetwork backbone, FaultSchedule faults)
{
    private readonly SortedDictionary<int, List<Missed>> _missedBySite = [];

    /// <summary>The latest transfer of each site that has returned.</summary>
    private readonly Dictionary<int, Completion> _transfers = [];

    /// <summary>The arrival of each model in such a transfer, for which the task's devices wait.</summary>
    private readonly Dictionary<(int Site, int Task), Completion> _modelTransfers = [];

    /// <summary>Repeats the latest call of <see cref="Begin"/>, so that a site can replace a failed source.</summary>
    private Action? _restart;

    private delegate Task<bool> MessageSender(int from, int to, long sizeBits, int? modelOfTask);

    public CatchUpReport? Longest { get; private set; }

    /// <summary>Returns true if a site lacks a block or a model that it has not begun to fetch.</summary>
    /// <param name="task">The task that needs the site; null for any.</param>
    public bool HasMissed(int site, FederatedTask? task) =>
        _missedBySite.TryGetValue(site, out var missed) && (task is null || missed.Exists(one => one.Hinders(task)));

    /// <summary>Returns true if a site lacks a block or a model, and so cannot vote.</summary>
    public bool IsBehind(int site, FederatedTask? task = null) =>
        HasMissed(site, task) || FindTransfer(site) is not null;

    /// <summary>Returns the end of a site's transfer; null if it is not fetching anything.</summary>
    public Completion? FindTransfer(int site) =>
        _transfers.TryGetValue(site, out var transfer) && !transfer.IsCompleted ? transfer : null;

    /// <summary>Returns the arrival of a task's model at a site; null if the site is not fetching it.</summary>
    public Completion? FindModelTransfer(int site, FederatedTask task) =>
        _modelTransfers.TryGetValue((site, task.Index), out var transfer) && !transfer.IsCompleted ? transfer : null;

    /// <param name="holders">The sites that keep the ledger.</param>
    /// <param name="skippedBits">The size of the updates of which the block holds only digests.</param>
    public void MissBlock(int site, FederatedTask task, IReadOnlyList<int> holders, long sizeBits, long skippedBits) =>
        Add(site, new Missed(holders, sizeBits, skippedBits, task));

    /// <summary>Notes a task's new model, which replaces any earlier one that the site has missed.</summary>
    /// <param name="previous">The model before it.</param>
    /// <param name="holders">The sites from which to fetch it, if they are not just those of the task.</param>
    public void MissModel(
        int site, FederatedTask task, long sizeBits, GlobalModel previous, IReadOnlyList<int>? holders = null)
    {
        var missed = FindModel(site, task) ?? new Missed(task.Cells, sizeBits, SkippedBits: 0, task, previous);
        Add(site, missed with { Holders = holders ?? missed.Holders });
    }

    /// <summary>Starts the transfers of the sites that are up again. A site whose sources are down waits.</summary>
    public void Begin(Func<int, bool> isUp, SiteSender send)
    {
        if (!faults.HasOutages)
        {
            return;
        }

        _restart = () => Begin(isUp, send);
        foreach (var site in _missedBySite.Keys.Where(isUp).ToArray())
        {
            var itemsBySource = TakeAvailable(site, isUp);
            if (itemsBySource.Count == 0)
            {
                continue;
            }

            var earlier = itemsBySource.Select(items => items.Key).Append(site).Select(FindTransfer).ToArray();
            var models = new Dictionary<int, Completion>();
            foreach (var task in itemsBySource.SelectMany(items => items).Select(one => one.ModelOfTask).OfType<int>())
            {
                models[task] = _modelTransfers[(site, task)] = new Completion(simulator);
            }

            _transfers[site] = simulator.Spawn(async () =>
            {
                await Simulator.WhenAll([.. earlier.OfType<Completion>()]);
                await Fetch(site, itemsBySource, models, send);
            });
        }
    }

    /// <summary>Makes the newest model of some sites the latest, which the task's other sites then lack.</summary>
    /// <returns>That model; null if none of the sites has missed one.</returns>
    public GlobalModel? RollBack(FederatedTask task, IEnumerable<int> running, GlobalModel abandoned)
    {
        var missedModels = running.Select(site => FindModel(site, task)).OfType<Missed>();
        if (missedModels.MaxBy(model => model.Held!.Version) is not { Held: { } newest } missed)
        {
            return null;
        }

        foreach (var site in task.Cells)
        {
            if (FindModel(site, task)?.Held != newest)
            {
                MissModel(site, task, missed.SizeBits, abandoned);
            }
            else
            {
                _missedBySite[site].RemoveAll(one => one.ModelOfTask is null || one.ModelOfTask == task.Index);
                if (_missedBySite[site].Count == 0)
                {
                    _missedBySite.Remove(site);
                }
            }
        }

        return newest;
    }

    private Missed? FindModel(int site, FederatedTask task) =>
        _missedBySite.GetValueOrDefault(site)?.Find(missed => missed.ModelOfTask == task.Index);

    /// <summary>Removes what a site can fetch now, by source. It fetches all items of a task, or none.</summary>
    private ILookup<int, Missed> TakeAvailable(int site, Func<int, bool> isUp)
    {
        var missed = _missedBySite[site];
        var sources = missed.DistinctBy(one => one.Origin)
            .ToDictionary(one => one.Origin, one => ChooseSource(site, one, isUp));
        HashSet<int> strandedTasks = [.. sources.Where(one => one.Value is null).Select(one => one.Key.Task)];
        var isStranded = missed.Select(one => one with { IsStranded = strandedTasks.Contains(one.Task.Index) })
            .ToLookup(one => one.IsStranded);
        _missedBySite[site] = [.. isStranded[true]];
        if (strandedTasks.Count == 0)
        {
            _missedBySite.Remove(site);
        }

        return isStranded[false].ToLookup(one => sources[one.Origin]!.Value);
    }

    /// <summary>Lists the models by size, and then the blocks, joined into messages of a maximum size.</summary>
    private static Queue<(long SizeBits, int? ModelOfTask)> Pack(IEnumerable<Missed> items, long maximumBits)
    {
        var messages = new List<long>();
        foreach (var item in items.Where(item => item.ModelOfTask is null))
        {
            if (messages.Count == 0 || messages[^1] + item.SizeBits > maximumBits)
            {
                messages.Add(0);
            }

            messages[^1] += item.SizeBits;
        }

        var models = items.Where(item => item.ModelOfTask is not null).Select(one => (one.SizeBits, one.ModelOfTask));
        return new(models.Order().Concat(messages.Select(sizeBits => (sizeBits, (int?)null))));
    }

    private void Add(int site, Missed missed)
    {
        if (missed.Holders.Any(holder => holder != site))
        {
            _missedBySite.TryAdd(site, []);
            if (missed.ModelOfTask is { } task)
            {
                _missedBySite[site].RemoveAll(one => one.ModelOfTask == task);
            }

            _missedBySite[site].Add(missed);
        }
    }

    /// <summary>Returns the running holder with the fastest route, but none that lacks what another has.</summary>
    private int? ChooseSource(int site, Missed item, Func<int, bool> isUp)
    {
        var (holders, task) = (item.Holders, item.Task);
        var areAllBehind = holders.All(holder => HasMissed(holder, task));
        var (routes, node) = (backbone.Routes, GetNode(site));
        return holders
            .Where(holder => holder != site && routes.AreConnected(GetNode(holder), node))
            .Where(holder => isUp(holder) && (areAllBehind || !HasMissed(holder, task)))
            .OrderBy(holder => IsBehind(holder, task))
            .ThenByDescending(holder => routes.FindSlowestRate(GetNode(holder), node))
            .ThenBy(holder => routes.Cost(GetNode(holder), node))
            .Cast<int?>()
            .FirstOrDefault();
    }

    /// <summary>Fetches items from their sources. After an interruption, the site must start again.</summary>
    private async Task Fetch(
        int site, ILookup<int, Missed> itemsBySource, Dictionary<int, Completion> models, SiteSender send)
    {
        List<Missed> missed = [.. itemsBySource.SelectMany(items => items)];
        var (start, largestBits) = (simulator.Now, missed.Max(one => one.SizeBits));
        var isInterrupted = false;

        async Task<bool> Send(int from, int to, long sizeBits, int? modelOfTask)
        {
            if (!await send(from, to, sizeBits) && !isInterrupted)
            {
                isInterrupted = true;
                missed.ForEach(one => Add(site, one));
                _restart!();
            }

            foreach (var (task, arrival) in models)
            {
                if ((task == modelOfTask || isInterrupted) && !arrival.IsCompleted)
                {
                    arrival.Complete();
                }
            }

            return !isInterrupted;
        }

        var transfers = itemsBySource
            .Select(items => simulator.Spawn(() => FetchFrom(items.Key, site, Pack(items, largestBits), Send)));
        await Simulator.WhenAll([.. transfers]);

        var seconds = (simulator.Now - start).TotalSeconds;
        if (!isInterrupted && (Longest is null || seconds > Longest.Seconds))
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
    private async Task FetchFrom(
        int source, int site, Queue<(long SizeBits, int? ModelOfTask)> messages, MessageSender send)
    {
        var (from, to) = (GetNode(source), GetNode(site));
        var routes = backbone.Routes;
        var inFlight = 1 + (routes.AreConnected(from, to) ? routes.Route(from, to).Count() : 0);
        var isRunning = await send(site, source, sizeBits: 0, modelOfTask: null);
        await Simulator.WhenAll([.. Enumerable.Range(0, inFlight).Select(_ => simulator.Spawn(SendInTurn))]);

        async Task SendInTurn()
        {
            while (isRunning && messages.TryDequeue(out var message))
            {
                isRunning = await send(source, site, message.SizeBits, message.ModelOfTask);
            }
        }
    }

    private int GetNode(int site) => topology.Cells[site].BackboneNode;

    /// <summary>A block or a model.</summary>
    /// <param name="Holders">The sites from which it can be fetched.</param>
    /// <param name="Held">The older model that the site has in place of a model; null for a block.</param>
    private sealed record Missed(
        IReadOnlyList<int> Holders, long SizeBits, long SkippedBits, FederatedTask Task, GlobalModel? Held = null)
    {
        /// <summary>The index of the task of a model; null for a block.</summary>
        public int? ModelOfTask => Held is null ? null : Task.Index;

        public (IReadOnlyList<int> Holders, int Task) Origin => (Holders, Task.Index);

        /// <summary>True if the site has returned, but found no source for one of the task's items.</summary>
        public bool IsStranded { get; init; }

        /// <summary>A stranded item hinders another task only if it is a block of a ledger that both use.</summary>
        public bool Hinders(FederatedTask task) =>
            !IsStranded || task.Index == Task.Index || (Held is null && task.Cells.All(Holders.Contains));
    }
}
