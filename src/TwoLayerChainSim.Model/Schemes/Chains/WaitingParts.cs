namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The first-in, first-out queue of a <see cref="ModelChain"/>. It holds parts, each one task's request to record a
/// model, and packs them into blocks up to the size limit.
/// </summary>
internal sealed class WaitingParts(WorldOptions options)
{
    private readonly List<ModelPart> _parts = [];

    public bool IsEmpty => _parts.Count == 0;

    /// <summary>
    /// The time for which a block that is not full waits for more parts. It is zero unless tasks share chains, which
    /// they do if <c>load.tasks</c> is above 0.
    /// </summary>
    public SimDuration BatchTime => options.Load.Tasks > 0 ? options.Gmuc.BatchTime : SimDuration.Zero;

    public void Add(ModelPart part) => _parts.Add(part);

    /// <summary>
    /// Checks whether the oldest part has waited for <see cref="BatchTime"/>, or the next block is full.
    /// </summary>
    public bool IsBlockDue(SimTime now)
    {
        if (IsEmpty)
        {
            return false;
        }

        if (_parts[0].QueuedAt + BatchTime <= now)
        {
            return true;
        }

        // A block is full if a waiting part does not fit. It also counts as full if it has no room for a future part,
        // which is assumed to be as large as the block's last one.
        var (count, sizeBits) = MeasureNextBlock();
        return count < _parts.Count || sizeBits + GetPayloadBits(count - 1) > options.Gmuc.BlockLimitBits;
    }

    /// <summary>Removes the parts of the next block: the oldest, and the following ones while they fit.</summary>
    public (ImmutableArray<ModelPart> Parts, long SizeBits) Take()
    {
        var (count, sizeBits) = MeasureNextBlock();
        ImmutableArray<ModelPart> parts = [.. _parts.Take(count)];
        _parts.RemoveRange(0, count);
        return (parts, sizeBits);
    }

    /// <summary>Puts the parts of an abandoned block back into the queue, in order of their arrival.</summary>
    public void PutBack(ImmutableArray<ModelPart> parts)
    {
        var index = _parts.FindIndex(other => other.QueuedAt > parts[0].QueuedAt);
        _parts.InsertRange(index < 0 ? _parts.Count : index, parts);
    }

    /// <summary>Returns the size that the part at an index adds to a block; its own size includes a header.</summary>
    private long GetPayloadBits(int part) => _parts[part].Content.SizeBits - options.Chain.BlockHeaderBits;

    /// <summary>Returns the number of parts that the next block would take, and its size.</summary>
    private (int Count, long SizeBits) MeasureNextBlock()
    {
        var count = 1;
        var sizeBits = options.Chain.BlockHeaderBits + GetPayloadBits(0);
        while (count < _parts.Count && sizeBits + GetPayloadBits(count) <= options.Gmuc.BlockLimitBits)
        {
            sizeBits += GetPayloadBits(count);
            count++;
        }

        return (count, sizeBits);
    }
}
