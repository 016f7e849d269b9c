using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Consensus.ProofOfWork;

/// <summary>Continuous proof-of-work mining with the longest-chain rule (Nakamoto 2008).</summary>
/// <remarks>
/// Each miner extends the longest chain that it knows; on a tie it keeps the one that it saw first. A miner that
/// receives a block also gets its ancestors. All miners share one pool of items (transactions) and record those that
/// their chain lacks, so the items of a stale block, one outside the main chain, are recorded again.
/// </remarks>
internal class LongestChain(Simulator simulator, PowMiners miners) : IEventHandler
{
    private static readonly MinedBlock Genesis = new(parent: null, miner: -1, SimTime.Zero, items: []);

    /// <summary>The last block of the chain that each miner extends.</summary>
    private readonly MinedBlock[] _tips = Enumerable.Repeat(Genesis, miners.RatesHz.Count).ToArray();

    private readonly List<MinedBlock> _blocks = [];
    private readonly HashSet<int> _pool = [];

    /// <summary>The blocks in transit. Each has a reusable slot number, from which its event token is made.</summary>
    private readonly SlotPool<(MinedBlock Block, int Receiver)> _deliveries = new();

    /// <summary>Completes when <see cref="Settle"/> has a settled block or has reached its block limit.</summary>
    private readonly Completion _ended = new(simulator);

    // The arguments of Settle. Without a call to it, there is no block limit and mining continues until Stop.
    private int _confirmations;
    private int _blocksMax = int.MaxValue;

    private bool _isStopped;

    /// <summary>All blocks mined so far, in order of time.</summary>
    public IReadOnlyList<MinedBlock> Blocks => _blocks;

    /// <summary>The last block of the main chain: the longest chain or, on a tie, the one completed first.</summary>
    public MinedBlock Tip { get; private set; } = Genesis;

    public MinedBlock GetTip(int miner) => _tips[miner];

    /// <summary>
    /// Counts the blocks mined so far: those on the main chain, the stale ones that all miners have received, and the
    /// other ones, which have not yet reached every miner.
    /// </summary>
    public (int Main, int Stale, int UnderWay) Count()
    {
        var main = Tip.Chain().ToHashSet();
        var others = _blocks.Where(block => !main.Contains(block)).ToArray();
        return (
            Main: main.Count,
            Stale: others.Count(block => block.Holders == _tips.Length),
            UnderWay: others.Count(block => block.Holders < _tips.Length));
    }

    /// <summary>Adds the id of a transaction to the pool, so that miners record it in their next blocks.</summary>
    public void Submit(int item) => _pool.Add(item);

    /// <summary>Starts mining.</summary>
    /// <param name="ready">The start time of each miner; not in the past.</param>
    public void Start(IReadOnlyList<SimTime> ready)
    {
        Require.That(miners.RatesHz.Any(rate => rate > 0), "no miner mines");
        for (var miner = 0; miner < _tips.Length; miner++)
        {
            ScheduleNextBlock(miner, ready[miner]);
        }
    }

    /// <summary>Stops mining. Blocks in transit still arrive.</summary>
    public void Stop() => _isStopped = true;

    /// <summary>
    /// Mines until the block at height 1 is settled. Every miner's chain must contain that block, followed by at least
    /// <paramref name="confirmations"/> more blocks. Every block in transit must also descend from it.
    /// </summary>
    /// <param name="ready">The start time of each miner.</param>
    /// <param name="blocksMax">Maximum number of blocks before mining is abandoned.</param>
    /// <returns>The settled block; null if mining was abandoned.</returns>
    public async Task<MinedBlock?> Settle(IReadOnlyList<SimTime> ready, int confirmations, int blocksMax)
    {
        _confirmations = confirmations;
        _blocksMax = blocksMax;
        Start(ready);
        await _ended;
        return FindSettledBlock();
    }

    /// <summary>
    /// Handles an event. A token below the number of miners is the index of a miner that found a block. Any other token
    /// is the number of miners plus the slot of a block that arrives.
    /// </summary>
    public void Handle(long token)
    {
        if (token < _tips.Length)
        {
            simulator.Causes?.Ended(PowRace.CreateMiningCause((int)token));
            MineBlock((int)token);
        }
        else
        {
            var slot = (int)(token - _tips.Length);

            simulator.Causes?.Ended(new Cause("a block reached miner {0}", _deliveries[slot].Receiver));
            Arrive(slot);
        }

        var isSettling = _blocksMax < int.MaxValue && !_isStopped;
        if (isSettling && (_blocks.Count >= _blocksMax || FindSettledBlock() is not null))
        {
            Stop();
            _ended.Complete();
        }
    }

    /// <summary>Handles a newly mined block. An honest miner sends it to the others.</summary>
    protected virtual void OnBlockFound(MinedBlock block) => Send(block);

    /// <summary>Handles the arrival of another miner's block.</summary>
    protected virtual void OnBlockReceived(MinedBlock block, int receiver)
    {
        if (IsBetter(block, _tips[receiver]))
        {
            _tips[receiver] = block;
        }
    }

    /// <summary>Sends a block from its finder to all others.</summary>
    protected void Send(MinedBlock block)
    {
        miners.CountBlock(block.Miner);
        for (var other = 0; other < _tips.Length; other++)
        {
            if (other != block.Miner)
            {
                var token = _tips.Length + _deliveries.Add((block, other));
                simulator.After(miners.Propagation(block.Miner, other), this, token);
            }
        }
    }

    /// <summary>
    /// Returns true if a miner switches from its tip to the block, which requires a strictly longer chain.
    /// </summary>
    protected virtual bool IsBetter(MinedBlock block, MinedBlock tip) => block.Height > tip.Height;

    /// <summary>Returns the pool's items that the parent's chain has not recorded, ascending.</summary>
    protected virtual ImmutableArray<int> GetUnrecordedItems(MinedBlock parent, IReadOnlySet<int> pool)
    {
        if (pool.Count == 0)
        {
            return [];
        }

        var recorded = parent.Chain().SelectMany(block => block.Items).ToHashSet();
        return [.. pool.Where(item => !recorded.Contains(item)).Order()];
    }

    private void MineBlock(int miner)
    {
        if (_isStopped)
        {
            return;
        }

        if (!miners.IsRunning(miner) && miners.CanAnyMine)
        {
            ScheduleNextBlock(miner, simulator.Now);
            return;
        }

        var parent = _tips[miner];
        var block = new MinedBlock(parent, miner, simulator.Now, GetUnrecordedItems(parent, _pool));
        _blocks.Add(block);
        _tips[miner] = block;
        Tip = block.Height > Tip.Height ? block : Tip;
        OnBlockFound(block);
        ScheduleNextBlock(miner, simulator.Now);
    }

    private void Arrive(int slot)
    {
        var (block, receiver) = _deliveries[slot];
        _deliveries.Remove(slot);
        block.Holders++;
        OnBlockReceived(block, receiver);
    }

    /// <summary>
    /// Draws the time at which a miner finds its next block. It is exponential and thus memoryless, so it stays valid
    /// when the miner's tip changes.
    /// </summary>
    private void ScheduleNextBlock(int miner, SimTime from)
    {
        // A miner with a rate of 0 draws too, so starting always takes one number from each stream.
        var work = miners.Streams[miner].NextExponential();
        if (miners.RatesHz[miner] > 0)
        {
            var foundAt = from + SimDuration.FromSeconds(work / miners.RatesHz[miner]);
            simulator.After(foundAt - simulator.Now, this, miner);
        }
    }

    /// <summary>Returns the block at height 1 if it is settled; otherwise null.</summary>
    private MinedBlock? FindSettledBlock()
    {
        if (Tip.Height == 0 || Tip.Height <= _confirmations)
        {
            return null;
        }

        var candidate = GetAncestorAtHeightOne(Tip);
        var isConfirmed = _tips.All(tip => tip.Height > _confirmations && GetAncestorAtHeightOne(tip) == candidate);
        return isConfirmed && _blocks.All(CannotDisplaceCandidate) ? candidate : null;

        // A block on a competing chain cannot change any tip if it will never be sent or has reached every miner.
        bool CannotDisplaceCandidate(MinedBlock block) =>
            block.IsAbandoned || block.Holders == _tips.Length || GetAncestorAtHeightOne(block) == candidate;
    }

    private static MinedBlock GetAncestorAtHeightOne(MinedBlock block)
    {
        while (block.Height > 1)
        {
            block = block.Parent!;
        }

        return block;
    }
}

/// <summary>A mined block.</summary>
/// <param name="parent">The block that it extends; null for the genesis block.</param>
/// <param name="miner">The miner that found it; -1 for the genesis block.</param>
/// <param name="items">The ids of the items that it records.</param>
internal sealed class MinedBlock(MinedBlock? parent, int miner, SimTime found, ImmutableArray<int> items)
{
    public MinedBlock? Parent => parent;

    /// <summary>Number of ancestors; 0 for the genesis block.</summary>
    public int Height { get; } = parent is null ? 0 : parent.Height + 1;

    public int Miner => miner;

    public SimTime Found => found;

    public ImmutableArray<int> Items => items;

    /// <summary>Number of miners that have the block, including the one that found it.</summary>
    public int Holders { get; internal set; } = 1;

    /// <summary>True if a selfish miner withheld the block and then gave it up, so it will never be sent.</summary>
    public bool IsAbandoned { get; internal set; }

    /// <summary>Returns this block and its ancestors, newest first, without the genesis block.</summary>
    public IEnumerable<MinedBlock> Chain()
    {
        for (var block = this; block.Parent is not null; block = block.Parent)
        {
            yield return block;
        }
    }
}
