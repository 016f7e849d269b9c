using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The blocks on which a chain decides at the same time. Each names the one before it, decided or not; they are appended in this
/// order. A block whose predecessor was lost, or was decided otherwise than proposed, has to be proposed again.
/// </summary>
/// <param name="window">Blocks at most, positive.</param>
/// <param name="full">Blocks with which the chain is fully busy; fewer than the window where its protocol sets the pace.</param>
internal sealed class BlocksInFlight(Simulator simulator, int window, int full)
{
    private readonly List<BlockInFlight> _blocks = [];
    private SimDuration _work;
    private SimTime _since;
    private Completion? _last;

    public int Count => _blocks.Count;

    public int Full => full;

    public bool HasRoom => _blocks.Count < window;

    /// <summary>How long the window was full until now; a half-full one counts for half the time.</summary>
    public SimDuration BusyTime => new(Work.Nanoseconds / full);

    private SimDuration Work => _work + ((simulator.Now - _since) * Math.Min(full, _blocks.Count));

    /// <summary>The block that the next one names; null: the last one of the chain.</summary>
    private BlockInFlight? Tip => _blocks.FindLast(block => !block.IsInVain);

    /// <summary>A place for the next block.</summary>
    public BlockInFlight Begin()
    {
        var place = new BlockInFlight(Tip, _last is { IsCompleted: false } ? _last : null, new(simulator));
        _last = place.Ended;
        CountTime();
        _blocks.Add(place);
        return place;
    }

    /// <summary>The block is on the chain, or will never be.</summary>
    public void End(BlockInFlight place)
    {
        CountTime();
        _blocks.Remove(place);
    }

    private void CountTime() => (_work, _since) = (Work, simulator.Now);
}

/// <summary>A block on which a chain decides, and the one that it names.</summary>
/// <param name="parent">The undecided block that it follows; null when it follows the last one of the chain.</param>
/// <param name="before">Completes when the block before it has ended; null when it has.</param>
/// <param name="ended">Completes when this one is appended, or lost.</param>
internal sealed class BlockInFlight(BlockInFlight? parent, Completion? before, Completion ended)
{
    private BlockInFlight? _parent = parent;
    private bool _isLost;

    public Completion Ended => ended;

    /// <summary>The block as a correct leader proposes it.</summary>
    public Block? Proposed { get; set; }

    /// <summary>The block that it names; null: the last one of the chain.</summary>
    public Block? Parent => _parent?.Proposed;

    /// <summary>True when a block before it was lost or decided otherwise: this one names what does not exist.</summary>
    public bool IsInVain => _isLost || _parent is { IsInVain: true };

    /// <summary>Completes in the order of the chain.</summary>
    /// <returns>False when the block can't be appended, since it names another one than came before it.</returns>
    public async Task<bool> IsDue()
    {
        if (before is not null)
        {
            await before;
        }

        return !IsInVain;
    }

    /// <summary>Says what came of it.</summary>
    /// <param name="block">The block that was appended; null for none.</param>
    public void End(Block? block)
    {
        (_isLost, _parent) = (block is null || block.Header != Proposed!.Header, null);
        ended.Complete();
    }
}
