namespace TwoLayerChainSim.Engine.Resources;

/// <summary>The batch size, timeout and capacity of a <see cref="BatchQueue{T}"/>.</summary>
/// <param name="Size">Number of items in a full batch, at least 1.</param>
/// <param name="Timeout">
/// Time after which an idle server takes a partial, possibly empty batch; null to wait indefinitely.
/// </param>
/// <param name="Capacity">Maximum number of items, including those in service. Default: no limit.</param>
internal sealed record BatchLimits(int Size, SimDuration? Timeout = null, int Capacity = int.MaxValue);

/// <summary>
/// A queue with batch service, as when miners fill blocks (Wilhelmi and Giupponi 2021). With batches of one and no
/// timeout, it is an ordinary multi-server queue.
/// </summary>
/// <remarks>
/// Each server is a process that calls <see cref="Take"/>, serves the batch, and then calls <see cref="Leave"/>, or
/// <see cref="Return"/> if the service failed.
/// </remarks>
internal sealed class BatchQueue<T>(Simulator simulator, BatchLimits limits)
{
    private readonly List<T> _waiting = [];
    private readonly List<IdleServer> _idleServers = [];

    /// <summary>Number of items in the queue, including those in service.</summary>
    public int Count { get; private set; }

    /// <summary>Adds an item.</summary>
    /// <returns>False if the queue is full and the item was rejected.</returns>
    public bool Enter(T item)
    {
        if (Count == limits.Capacity)
        {
            return false;
        }

        Count++;
        _waiting.Add(item);
        BeginIfBatchIsFull();
        return true;
    }

    /// <summary>Waits, as an idle server, for a batch of the oldest items.</summary>
    public async Task<ImmutableArray<T>> Take()
    {
        var server = new IdleServer(new Completion(simulator));
        _idleServers.Add(server);
        BeginIfBatchIsFull();
        if (limits.Timeout is { } timeout && !server.BatchReady.IsCompleted)
        {
            simulator.After(timeout, () => Begin(server));
        }

        await server.BatchReady;
        return server.Batch;
    }

    /// <summary>Hands a partial, possibly empty batch to the longest-idle server, if there is one.</summary>
    public void Flush()
    {
        if (_idleServers.Count > 0)
        {
            Begin(_idleServers[0]);
        }
    }

    /// <summary>Removes the waiting items that match, and returns them.</summary>
    public ImmutableArray<T> Discard(Func<T, bool> matches)
    {
        var isDiscarded = _waiting.ToLookup(matches);
        _waiting.Clear();
        _waiting.AddRange(isDiscarded[false]);
        Count -= isDiscarded[true].Count();
        return [.. isDiscarded[true]];
    }

    /// <summary>Removes a served batch from the system.</summary>
    public void Leave(ImmutableArray<T> batch) => Count -= batch.Length;

    /// <summary>Puts a batch whose service failed back at the front of the queue.</summary>
    public void Return(ImmutableArray<T> batch)
    {
        _waiting.InsertRange(0, batch);
        BeginIfBatchIsFull();
    }

    /// <summary>Hands a batch to the longest-idle server, if enough items wait to fill a batch.</summary>
    private void BeginIfBatchIsFull()
    {
        if (_waiting.Count >= limits.Size && _idleServers.Count > 0)
        {
            Begin(_idleServers[0]);
        }
    }

    /// <summary>Hands the oldest items to a server, unless it already has a batch.</summary>
    private void Begin(IdleServer server)
    {
        if (_idleServers.Remove(server))
        {
            var taken = Math.Min(limits.Size, _waiting.Count);
            server.Batch = [.. _waiting.Take(taken)];
            _waiting.RemoveRange(0, taken);
            server.BatchReady.Complete();
        }
    }

    private sealed class IdleServer(Completion batchReady)
    {
        public Completion BatchReady => batchReady;

        public ImmutableArray<T> Batch { get; set; }
    }
}
