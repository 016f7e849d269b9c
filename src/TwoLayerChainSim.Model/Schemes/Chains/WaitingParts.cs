namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The parts that wait for a block of a chain, the oldest first.</summary>
internal sealed class WaitingParts(WorldOptions options)
{
    private readonly List<ModelPart> _parts = [];

    public bool IsEmpty => _parts.Count == 0;

    /// <summary>How long a block with room waits for other tasks.</summary>
    public SimDuration BatchTime => options.Load.Tasks > 0 ? options.Gmuc.BatchTime : SimDuration.Zero;

    public void Add(ModelPart part) => _parts.Add(part);

    /// <summary>Whether the oldest part has waited long enough, or the next block has no room for another part like its last.</summary>
    public bool IsBlockDue(SimTime now)
    {
        if (IsEmpty || _parts[0].Since + BatchTime <= now)
        {
            return !IsEmpty;
        }

        var (count, sizeBits) = NextBlock();
        return count < _parts.Count || sizeBits + PayloadBits(count - 1) > options.Gmuc.BlockLimitBits;
    }

    /// <summary>Takes the oldest part, and the next ones in order while the block has room.</summary>
    public (ImmutableArray<ModelPart> Parts, long SizeBits) Take()
    {
        var (count, sizeBits) = NextBlock();
        ImmutableArray<ModelPart> parts = [.. _parts.Take(count)];
        _parts.RemoveRange(0, count);
        return (parts, sizeBits);
    }

    /// <summary>Returns parts to their places in the queue.</summary>
    public void PutBack(ImmutableArray<ModelPart> parts)
    {
        var place = _parts.FindIndex(other => other.Since > parts[0].Since);
        _parts.InsertRange(place < 0 ? _parts.Count : place, parts);
    }

    private long PayloadBits(int part) => _parts[part].Content.SizeBits - options.Chain.BlockHeaderBits;

    private (int Count, long SizeBits) NextBlock()
    {
        var (count, sizeBits) = (1, options.Chain.BlockHeaderBits + PayloadBits(0));
        while (count < _parts.Count && sizeBits + PayloadBits(count) <= options.Gmuc.BlockLimitBits)
        {
            sizeBits += PayloadBits(count++);
        }

        return (count, sizeBits);
    }
}
