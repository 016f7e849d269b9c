using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>The window of blocks that a chain has proposed but not yet appended, and the chain's busy time.</summary>
/// <remarks>
/// A block may be proposed before its predecessor is decided. Blocks are appended in the order in which they were
/// proposed. A block is lost if it ends without being appended. A block is orphaned if its predecessor is lost or is
/// decided with other content than proposed. An orphaned block must be proposed again.
/// </remarks>
/// <param name="window">The maximum number of blocks in flight, positive.</param>
/// <param name="full">
/// The number of blocks in flight at which the chain is fully busy. It is less than the window if the protocol's own
/// pipeline is shorter.
/// </param>
internal sealed class BlocksInFlight(Simulator simulator, int window, int full)
{
    private readonly List<BlockInFlight> _blocks = [];
    private readonly HashSet<BlockInFlight> _setAside = [];
    private SimDuration _blockSecondsAtLastChange;
    private SimTime _lastChange;

    /// <summary>The end signal of the most recently proposed block; null before the first one.</summary>
    private Completion? _lastBlockEnded;

    public int Count => _blocks.Count;

    /// <summary>The number of blocks in flight at which the chain is fully busy.</summary>
    public int BlocksAtFullLoad => full;

    public bool HasRoom => OccupiedPlaces < window;

    /// <summary>
    /// The chain's busy time so far, weighted by its load: a second in which half of <see cref="BlocksAtFullLoad"/>
    /// blocks are in flight counts as half a second.
    /// </summary>
    public SimDuration BusyTime => new(BlockSeconds.Nanoseconds / full);

    /// <summary>
    /// The integral over time of the number of blocks in flight, capped at <see cref="BlocksAtFullLoad"/>.
    /// </summary>
    private SimDuration BlockSeconds =>
        _blockSecondsAtLastChange + ((simulator.Now - _lastChange) * Math.Min(full, OccupiedPlaces));

    private int OccupiedPlaces => _blocks.Count - _setAside.Count;

    /// <summary>The parent for the next block; null if that is the last appended block.</summary>
    private BlockInFlight? Tip => _blocks.FindLast(block => !block.IsOrphaned);

    /// <summary>Adds a block to the window.</summary>
    public BlockInFlight Begin()
    {
        var previousEnded = _lastBlockEnded is { IsCompleted: false } ? _lastBlockEnded : null;
        var inFlight = new BlockInFlight(Tip, previousEnded, ended: new Completion(simulator));
        _lastBlockEnded = inFlight.Ended;
        Tip?.Child = inFlight;
        CountTime();
        _blocks.Add(inFlight);
        return inFlight;
    }

    /// <summary>Removes a block that has been appended or lost.</summary>
    public void End(BlockInFlight inFlight)
    {
        CountTime();
        _blocks.Remove(inFlight);
        _setAside.Remove(inFlight);
    }

    /// <summary>Frees a block's place in the window for a while, or until the block ends.</summary>
    public void SetAside(BlockInFlight inFlight, SimDuration longest)
    {
        CountTime();
        _setAside.Add(inFlight);
        simulator.After(longest, () =>
        {
            CountTime();
            _setAside.Remove(inFlight);
        });
    }

    /// <summary>Brings the integral up to date; call it before the number of blocks changes.</summary>
    private void CountTime()
    {
        _blockSecondsAtLastChange = BlockSeconds;
        _lastChange = simulator.Now;
    }
}

/// <summary>A block that has been proposed but not yet appended or lost.</summary>
/// <param name="parent">Its predecessor, if that is still in flight; null if it is the last appended block.</param>
/// <param name="previousEnded">The end signal of the block proposed before it; null if that has already ended.</param>
/// <param name="ended">The signal that this block has been appended or lost.</param>
internal sealed class BlockInFlight(BlockInFlight? parent, Completion? previousEnded, Completion ended)
{
    private BlockInFlight? _parent = parent;
    private bool _isLostOrChanged;

    public Completion Ended => ended;

    /// <summary>The block that was proposed on top of this one while it was in flight.</summary>
    public BlockInFlight? Child { get; set; }

    /// <summary>The consensus run of this block alone; null in a chained protocol's pipeline.</summary>
    public CommitteeRun? Run { get; set; }

    /// <summary>The block as a correct leader proposes it.</summary>
    public Block? Proposed { get; set; }

    /// <summary>The draft on which the committee has agreed; null without a decision.</summary>
    public Block? Decided { get; set; }

    /// <summary>The parent block as proposed; null if the parent is the last appended block.</summary>
    public Block? Parent => _parent?.Proposed;

    /// <summary>True if this block or an ancestor was lost, or was decided with other content than proposed.</summary>
    public bool IsOrphaned => _isLostOrChanged || _parent is { IsOrphaned: true };

    /// <summary>Waits until all earlier blocks have ended, so that blocks are appended in the order proposed.</summary>
    /// <returns>False if this block is orphaned and cannot be appended.</returns>
    public async Task<bool> WaitForTurn()
    {
        if (previousEnded is not null)
        {
            await previousEnded;
        }

        return !IsOrphaned;
    }

    /// <summary>Lets only the oldest block of a failed leader elect a successor, who proposes the rest again.</summary>
    /// <returns>False if this block must be proposed again, so that its consensus run does not count.</returns>
    public async Task<bool> SettleElection(bool hasLeaderFailed)
    {
        if (hasLeaderFailed && await WaitForTurn())
        {
            for (var later = Child; later is not null; later = later.Child)
            {
                later._isLostOrChanged = true;
                later.Run?.Stop("the leader was replaced");
            }
        }

        return !IsOrphaned;
    }

    /// <summary>Records the result, and lets the next block return from <see cref="WaitForTurn"/>.</summary>
    public void End()
    {
        _isLostOrChanged = Decided?.Header != Proposed!.Header;

        // An ended block no longer depends on its parent. Dropping the links frees the other blocks.
        (_parent, Child, Run) = (null, null, null);
        ended.Complete();
    }
}
