namespace TwoLayerChainSim.Model.World;

/// <summary>
/// A pool of structs in numbered, reusable slots. A scheduled event carries only one number, its token. Passing a slot
/// number as the token gives the event data without allocating an object.
/// </summary>
/// <typeparam name="T">Type of the items.</typeparam>
internal sealed class SlotPool<T>
    where T : struct
{
    private readonly Stack<int> _free = new();
    private T[] _items = new T[16];
    private int _slotsEverUsed;

    /// <summary>The items of all slots. That of a free slot has the default value.</summary>
    public IEnumerable<T> Slots => _items.Take(_slotsEverUsed);

    /// <summary>The item in a slot.</summary>
    public ref T this[int slot] => ref _items[slot];

    /// <summary>Stores an item and returns its slot.</summary>
    public int Add(in T item)
    {
        if (!_free.TryPop(out var slot))
        {
            slot = _slotsEverUsed++;
            if (slot == _items.Length)
            {
                Array.Resize(ref _items, 2 * slot);
            }
        }

        _items[slot] = item;
        return slot;
    }

    public void Remove(int slot)
    {
        _items[slot] = default;
        _free.Push(slot);
    }
}
