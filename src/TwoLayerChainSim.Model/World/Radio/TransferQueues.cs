using System.Runtime.InteropServices;

namespace TwoLayerChainSim.Model.World.Radio;

/// <summary>A transfer over a radio channel.</summary>
/// <param name="Sender">The number that identifies the sender among those that share the channel.</param>
/// <param name="Path">The radio links to the receivers.</param>
/// <param name="SizeBits">Size in bit.</param>
/// <param name="Done">
/// The callback at the end: an <see cref="Action"/> that resumes an await, or an <see cref="IEventHandler"/>.
/// </param>
/// <param name="Token">The value passed to an event handler in <paramref name="Done"/>; unused for an action.</param>
internal readonly record struct Transfer(int Sender, RadioPath Path, long SizeBits, object Done, long Token)
{
    /// <summary>The event that requested the transfer; null unless causes are recorded.</summary>
    public CausalStep? RequestedBy { get; init; }

    /// <summary>The time of the positions for which the path was computed.</summary>
    public SimTime PathAt { get; init; }

    /// <summary>Returns a copy with a size of 0 and a callback that does nothing.</summary>
    public Transfer AsAborted() => this with { SizeBits = 0, Done = SilentHandler.Instance };

    private sealed class SilentHandler : IEventHandler
    {
        public static SilentHandler Instance { get; } = new();

        public void Handle(long token)
        {
            // The transfer was aborted, so its receiver gets nothing.
        }
    }
}

/// <summary>
/// Numbered first-in-first-out queues of transfers, stored as linked lists in one pool to avoid allocation. A queue is
/// <em>open</em> from its first transfer until <see cref="TryClose"/> succeeds; it may be empty meanwhile, while its
/// last transfer is being sent. Only open queues take memory, so idle devices cost nothing.
/// </summary>
internal sealed class TransferQueues
{
    private const int None = -1;

    /// <summary>
    /// The pool of slots. The field <c>Next</c> is the index of the following slot in the same queue. In a free slot,
    /// it is the index of the next free slot.
    /// </summary>
    private (Transfer Transfer, int Next)[] _slots = new (Transfer, int)[16];
    private readonly Dictionary<int, (int Head, int Tail)> _queues = [];
    private int _slotsEverUsed;
    private int _firstFreeSlot = None;

    /// <summary>Appends a transfer to a queue, opening the queue if necessary.</summary>
    /// <returns>True if the queue was newly opened.</returns>
    public bool Enqueue(int queue, in Transfer transfer)
    {
        var slot = _firstFreeSlot;
        if (slot == None)
        {
            slot = _slotsEverUsed++;
            if (slot == _slots.Length)
            {
                Array.Resize(ref _slots, 2 * slot);
            }
        }
        else
        {
            _firstFreeSlot = _slots[slot].Next;
        }

        _slots[slot] = (transfer, None);
        ref var ends = ref CollectionsMarshal.GetValueRefOrAddDefault(_queues, queue, out var wasOpen);
        if (wasOpen && ends.Head != None)
        {
            _slots[ends.Tail].Next = slot;
        }
        else
        {
            ends.Head = slot;
        }

        ends.Tail = slot;
        return !wasOpen;
    }

    /// <summary>
    /// Aborts the waiting transfers that match. Each keeps its place in its queue, but has a size of 0 and no longer
    /// calls back, so the linked lists need no change.
    /// </summary>
    /// <returns>The sum of their sizes in bits.</returns>
    public long Abort(Predicate<Transfer> matches)
    {
        var unsentBits = 0L;
        foreach (ref var slot in _slots.AsSpan(0, _slotsEverUsed))
        {
            var isInUse = slot.Transfer != default; // Dequeue resets the transfer of a slot that it frees.
            if (isInUse && matches(slot.Transfer))
            {
                unsentBits += slot.Transfer.SizeBits;
                slot.Transfer = slot.Transfer.AsAborted();
            }
        }

        return unsentBits;
    }

    /// <summary>Closes a queue if it is empty, and returns whether it did.</summary>
    public bool TryClose(int queue) => _queues[queue].Head == None && _queues.Remove(queue);

    public Transfer Dequeue(int queue)
    {
        ref var ends = ref CollectionsMarshal.GetValueRefOrNullRef(_queues, queue);
        var slot = ends.Head;
        var transfer = _slots[slot].Transfer;
        ends.Head = _slots[slot].Next;
        _slots[slot] = (default, _firstFreeSlot);
        _firstFreeSlot = slot;
        return transfer;
    }
}
