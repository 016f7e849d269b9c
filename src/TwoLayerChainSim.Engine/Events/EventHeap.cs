using System.Runtime.CompilerServices;

namespace TwoLayerChainSim.Engine.Events;

/// <summary>The sort key of an event, with a reference to the event's other data.</summary>
/// <param name="Time">Instant in nanoseconds.</param>
/// <param name="Order">
/// The order among events of one instant, lowest first. The high 16 bits hold the event's priority, and the low 48 bits
/// its sequence number.
/// </param>
/// <param name="Slot">The index at which the event calendar stores those data. It does not affect the order.</param>
internal readonly record struct EventKey(long Time, ulong Order, int Slot)
{
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool Precedes(in EventKey other) => Time != other.Time ? Time < other.Time : Order < other.Order;
}

/// <summary>
/// An array-based 4-ary min-heap of event keys. It is shallower and more cache-friendly than a binary heap.
/// </summary>
internal sealed class EventHeap
{
    private const int Arity = 4;
    private EventKey[] _keys = new EventKey[64];

    public int Count { get; private set; }

    public ref readonly EventKey Minimum => ref _keys[0];

    public ReadOnlySpan<EventKey> Keys => _keys.AsSpan(0, Count);

    public void Clear() => Count = 0;

    public void Push(in EventKey key)
    {
        if (Count == _keys.Length)
        {
            Array.Resize(ref _keys, 2 * Count);
        }

        var keys = _keys;
        var child = Count++;
        while (child > 0)
        {
            var parent = (child - 1) / Arity;
            if (!key.Precedes(in keys[parent]))
            {
                break;
            }

            keys[child] = keys[parent];
            child = parent;
        }

        keys[child] = key;
    }

    public EventKey Pop()
    {
        var minimum = _keys[0];
        var last = _keys[--Count];
        if (Count > 0)
        {
            SiftDown(_keys.AsSpan(0, Count), in last);
        }

        return minimum;
    }

    /// <summary>Inserts an item at the vacant root and moves it down to its place.</summary>
    private static void SiftDown(Span<EventKey> keys, in EventKey item)
    {
        var hole = 0;
        while (true)
        {
            var first = (hole * Arity) + 1;
            if (first >= keys.Length)
            {
                break;
            }

            var minimum = first;
            var end = Math.Min(first + Arity, keys.Length);
            for (var child = first + 1; child < end; child++)
            {
                if (keys[child].Precedes(in keys[minimum]))
                {
                    minimum = child;
                }
            }

            if (!keys[minimum].Precedes(in item))
            {
                break;
            }

            keys[hole] = keys[minimum];
            hole = minimum;
        }

        keys[hole] = item;
    }
}
