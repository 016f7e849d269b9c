namespace TwoLayerChainSim.Engine.Events;

/// <summary>
/// The built-in event calendar, based on the ladder queue (Tang, Goh and Thng, ACM TOMACS 15(3), 2005). Its amortised
/// cost per event does not depend on the number of pending events.
/// </summary>
/// <remarks>
/// Events are kept in three tiers: the near future in a small heap, later events in unsorted buckets of equal width,
/// and the rest in an unsorted far list. A bucket is sorted only when its time comes. With few events, only the heap is
/// used.
/// </remarks>
/// <param name="start">The initial time. Default 0.</param>
internal sealed class LadderCalendar(SimTime start = default) : IEventCalendar
{
    /// <summary>The largest number of pending events for which the heap alone is used.</summary>
    private const int HeapOnlyUpTo = 512;
    private const int EventsPerBucket = 16;
    private const int MinimumBuckets = 64;
    private const int MaximumBuckets = 1 << 17;

    /// <summary>The number of event times that are sampled from the far list to choose the bucket width.</summary>
    private const int SampleSize = 128;

    /// <summary>The slot number that marks an empty list or the end of a list.</summary>
    private const int None = -1;

    private readonly EventHeap _near = new();
    private readonly long[] _sample = new long[SampleSize];

    /// <summary>All events. A slot is an index into this array. Lists of slots are linked through Entry.Next.</summary>
    private Entry[] _entries = new Entry[256];
    private int _slotsEverUsed;
    private int _freeListHead = None;

    /// <summary>The first slot of each bucket's list.</summary>
    private int[] _buckets = [];
    private int _bucketCount;

    /// <summary>The earliest bucket that has not yet been moved to the heap.</summary>
    private int _nextBucket;

    // The start time of bucket 0 and the width of each bucket, in nanoseconds.
    private long _bucketsFrom;
    private long _bucketWidth = 1;

    // The boundaries between the tiers, in nanoseconds. The heap holds the times before _nearUntil. The buckets hold
    // the times from there up to _bucketsUntil. The far list holds all later times. Both boundaries are long.MaxValue
    // while only the heap is used.
    private long _nearUntil = long.MaxValue;
    private long _bucketsUntil = long.MaxValue;

    private int _farListHead = None;
    private int _farCount;

    /// <inheritdoc/>
    public string Name => "built-in";

    /// <inheritdoc/>
    public SimTime Now { get; private set; } = start;

    /// <inheritdoc/>
    public int Count { get; private set; }

    /// <inheritdoc/>
    public void Schedule(in ScheduledEvent scheduled)
    {
        Require.That(scheduled.At >= Now, $"event at {scheduled.At} scheduled at {Now}: time never moves back");
        Require.That(scheduled.At < SimTime.MaxValue, "the last instant of the clock is never reached");
        var slot = Store(in scheduled);
        Count++;
        if (scheduled.At.Nanoseconds >= _nearUntil)
        {
            AddToBucketOrFarList(slot, scheduled.At.Nanoseconds);
            return;
        }

        _near.Push(new EventKey(scheduled.At.Nanoseconds, _entries[slot].Order, slot));
        var usesOnlyHeap = _nearUntil == long.MaxValue;
        if (usesOnlyHeap && _near.Count > HeapOnlyUpTo)
        {
            MoveHeapToFarList();
        }
    }

    /// <inheritdoc/>
    public bool TryPeek(out SimTime at)
    {
        if (Count == 0)
        {
            at = default;
            return false;
        }

        FillHeap();
        at = new SimTime(_near.Minimum.Time);
        return true;
    }

    /// <inheritdoc/>
    public ScheduledEvent Pop()
    {
        Require.That(Count > 0, "the calendar is empty");
        FillHeap();
        var key = _near.Pop();
        ref var entry = ref _entries[key.Slot];
        var next = new ScheduledEvent(
            new SimTime(key.Time), UnpackPriority(key.Order), UnpackSequence(key.Order), entry.Target!, entry.Token);
        entry.Target = null;
        entry.Next = _freeListHead;
        _freeListHead = key.Slot;
        if (--Count == 0)
        {
            _nearUntil = long.MaxValue;
            _bucketsUntil = long.MaxValue;
            _nextBucket = 0;
            _bucketCount = 0;
        }

        Now = next.At;
        return next;
    }

    /// <summary>Packs priority (high 16 bits) and sequence (low 48 bits) into one sortable number.</summary>
    private static ulong PackOrder(in ScheduledEvent scheduled)
    {
        Require.That(
            scheduled.Priority is >= short.MinValue and <= short.MaxValue,
            $"priority {scheduled.Priority} is out of range");
        return unchecked(((ulong)(scheduled.Priority - short.MinValue) << 48) | (ulong)scheduled.Sequence);
    }

    private static int UnpackPriority(ulong order) => (int)(order >> 48) + short.MinValue;

    private static long UnpackSequence(ulong order) => (long)(order & 0xFFFF_FFFF_FFFF);

    /// <summary>Stores an event in a free slot and returns the slot.</summary>
    private int Store(in ScheduledEvent scheduled)
    {
        var slot = _freeListHead;
        if (slot == None)
        {
            slot = _slotsEverUsed++;
            if (slot == _entries.Length)
            {
                Array.Resize(ref _entries, 2 * slot);
            }
        }
        else
        {
            _freeListHead = _entries[slot].Next;
        }

        _entries[slot] = new Entry
        {
            Target = scheduled.Target,
            Token = scheduled.Token,
            Time = scheduled.At.Nanoseconds,
            Order = PackOrder(in scheduled),
        };
        return slot;
    }

    private void AddToBucketOrFarList(int slot, long time)
    {
        if (time < _bucketsUntil)
        {
            ref var bucket = ref _buckets[(time - _bucketsFrom) / _bucketWidth];
            _entries[slot].Next = bucket;
            bucket = slot;
        }
        else
        {
            _entries[slot].Next = _farListHead;
            _farListHead = slot;
            _farCount++;
        }
    }

    /// <summary>
    /// Leaves heap-only mode. With both bounds at the minimum, every event goes to the far list until FillHeap divides
    /// it into buckets.
    /// </summary>
    private void MoveHeapToFarList()
    {
        _nearUntil = long.MinValue;
        _bucketsUntil = long.MinValue;
        foreach (var key in _near.Keys)
        {
            AddToBucketOrFarList(key.Slot, key.Time);
        }

        _near.Clear();
    }

    /// <summary>Refills an empty heap from the next non-empty bucket.</summary>
    private void FillHeap()
    {
        while (_near.Count == 0)
        {
            if (_nextBucket == _bucketCount)
            {
                DivideFarList();
            }

            var slot = _buckets[_nextBucket++];
            _nearUntil = _nextBucket == _bucketCount ? _bucketsUntil : _bucketsFrom + (_nextBucket * _bucketWidth);
            while (slot != None)
            {
                ref var entry = ref _entries[slot];
                _near.Push(new EventKey(entry.Time, entry.Order, slot));
                slot = entry.Next;
            }
        }
    }

    /// <summary>
    /// Distributes the far list over new buckets that span from its earliest event to the 90 % quantile of a sample.
    /// About 90 % of the events leave the list, so the amortised cost per event is constant.
    /// </summary>
    private void DivideFarList()
    {
        // Find the earliest time and take an evenly spaced sample.
        var earliest = long.MaxValue;
        var sampled = 0;
        var stride = Math.Max(1, _farCount / SampleSize);
        var position = 0;
        for (var slot = _farListHead; slot != None; slot = _entries[slot].Next)
        {
            var time = _entries[slot].Time;
            earliest = Math.Min(earliest, time);
            if (position++ % stride == 0 && sampled < SampleSize)
            {
                _sample[sampled++] = time;
            }
        }

        // Choose the number and width of the buckets.
        var sample = _sample.AsSpan(0, sampled);
        sample.Sort();
        var timeRange = Math.Max(0, sample[sampled * 9 / 10] - earliest);
        _bucketCount = Math.Clamp(_farCount / EventsPerBucket, MinimumBuckets, MaximumBuckets);
        if (_buckets.Length < _bucketCount)
        {
            _buckets = new int[_bucketCount];
        }

        Array.Fill(_buckets, None, 0, _bucketCount);
        _bucketsFrom = earliest;
        _bucketWidth = (timeRange / _bucketCount) + 1;
        _nextBucket = 0;
        _nearUntil = earliest;

        // The buckets end at earliest + count × width. The two calls of Math.Min only prevent overflow.
        var totalWidth = _bucketCount * Math.Min(_bucketWidth, long.MaxValue / _bucketCount);
        _bucketsUntil = earliest + Math.Min(totalWidth, long.MaxValue - earliest);

        // Redistribute the events; those beyond the buckets form the new far list.
        var list = _farListHead;
        _farListHead = None;
        _farCount = 0;
        while (list != None)
        {
            var next = _entries[list].Next;
            AddToBucketOrFarList(list, _entries[list].Time);
            list = next;
        }
    }

    /// <summary>
    /// A stored event. <c>Target</c> handles the event and receives <c>Token</c>. <c>Time</c> is in nanoseconds.
    /// <c>Order</c> breaks ties between equal times; see <c>PackOrder</c>. <c>Next</c> is the next slot in its list.
    /// </summary>
    private struct Entry
    {
        public object? Target;
        public long Token;
        public long Time;
        public ulong Order;
        public int Next;
    }
}
