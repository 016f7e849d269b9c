using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Consensus.Protocols;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>The result of the consensus on one block.</summary>
/// <param name="Run">The consensus run, which may have decided other blocks too.</param>
/// <param name="Height">The block's height within that run.</param>
/// <param name="Outcome">The status and the messages of this block alone.</param>
internal sealed record BlockOutcome(CommitteeRun Run, int Height, ConsensusOutcome Outcome);

/// <summary>
/// One long run of a chained (pipelined) protocol such as chained HotStuff, which decides many blocks. Each leader
/// proposes the next waiting block, or an empty one, until no block is undecided.
/// </summary>
/// <remarks>
/// A height keeps its block, so after a view change the new leader proposes the same blocks in the same order.
/// </remarks>
/// <param name="options">The protocol and timeouts of the first block, which apply to the whole run.</param>
/// <param name="wiring">The members, links and faults of the first block, which apply to the whole run.</param>
/// <param name="askForBlock">Called when a leader is about to propose; may call <see cref="Decide"/>.</param>
internal sealed class ChainedRun(
    Simulator simulator, CommitteeOptions options, CommitteeWiring wiring, Action askForBlock)
    : ICommitteeObserver
{
    /// <summary>
    /// Maximum number of heights per run, or after the last completed block if the run <see cref="IsContinuous"/>.
    /// It bounds the blocks in memory. Starting a new run after that many costs about 1 % of the chain's throughput.
    /// </summary>
    private const int MaxHeights = 256;

    /// <summary>The factor by which a joining block's timeout may exceed the run's.</summary>
    private const double MaxTimeoutRatio = 1.5;

    /// <summary>The block at each height; null for an empty or a released block.</summary>
    private readonly List<Slot?> _heights = [];
    private readonly Queue<Slot> _undecided = [];
    private CommitteeRun? _run;
    private int _heightLimit = MaxHeights;

    /// <summary>The lowest height whose block is still in memory.</summary>
    private int _firstKeptHeight;

    /// <summary>
    /// The run's message counts when the previous block was completed; the next block is charged the difference.
    /// </summary>
    private ConsensusOutcome? _previousTotals;
    private int _previousView;
    private int? _heightAtTimeout;

    /// <summary>True if a view change ends the run, because only a new one lets leaders take turns again.</summary>
    public bool EndsAfterViewChange { get; init; }

    /// <summary>
    /// True if the number of blocks has no limit. A restart shifts the leaders' turns against the episodes, which can
    /// change the latency under a load for many episodes.
    /// </summary>
    public bool IsContinuous { get; init; }

    public int UndecidedBlocks => _undecided.Count;

    /// <summary>The replica whose turn caused the first view change; null without one.</summary>
    public int? FailedLeader =>
        _previousView > 0 ? (options.FirstLeader + _heightAtTimeout) % wiring.Members.Count : null;

    /// <summary>The lasting leader that has decided the run's latest block; null if there is none.</summary>
    public int? LastingLeader { get; private set; }

    /// <summary>A signal that the run accepts no more blocks and has completed all that it accepted.</summary>
    public Completion Ended { get; } = new(simulator);

    /// <summary>
    /// Checks whether a block can join this run. It must need a similar timeout, and have the same faulty members and
    /// the same network faults.
    /// </summary>
    public bool CanJoin(CommitteeOptions blockOptions, CommitteeWiring blockWiring) =>
        _heights.Count < _heightLimit
        && blockOptions.BaseTimeout <= options.BaseTimeout.Scale(MaxTimeoutRatio)
        && blockWiring.Rules.Select(FaultScene.FindFault).SequenceEqual(wiring.Rules.Select(FaultScene.FindFault))
        && blockWiring.Members.Select(GetFaultState).SequenceEqual(wiring.Members.Select(GetFaultState));

    /// <summary>Assigns a block to the next height and waits for its outcome. The first block starts the run.</summary>
    /// <param name="members">The members, each with its own version of the block.</param>
    public async Task<BlockOutcome> Decide(IReadOnlyList<CommitteeMember> members)
    {
        var slot = new Slot(_heights.Count, members, simulator.Now, new Completion(simulator));
        _heights.Add(slot);
        _undecided.Enqueue(slot);
        if (_run is null)
        {
            Start();
        }

        bool MayStillDecide() => slot.Outcome is null && !HasQuorum(slot) && _run!.HasFaultlessQuorum;
        TimeLimit.Start(simulator, options, MayStillDecide, () => StopWaiting(slot));
        await slot.Done;
        return new BlockOutcome(_run!, slot.Height, slot.Outcome!);
    }

    /// <summary>Notes that a replica has decided a height; the consensus run calls this on its observer.</summary>
    public void Committed(SimTime now, int replica, Decision decision)
    {
        if (_heights.ElementAtOrDefault(decision.Height) is { } slot)
        {
            slot.HasDecided[replica] = true;
        }

        // The run checks the decision only after this observer returns, so read the outcome in a later event.
        simulator.After(SimDuration.Zero, CompleteDecidedBlocks);
    }

    public void TimerExpired(SimTime now, int replica) => _heightAtTimeout ??= _heights.Count;

    private static (Type? Fault, bool IsCorrect, bool IsAwaited, double Slowdown) GetFaultState(
        CommitteeMember member) =>
        (member.Fault?.GetType(), member.IsCorrect, member.IsAwaited, member.ProcessingFactor);

    private void Start()
    {
        // Each block brings its own CommitteeMember for every replica. That object knows only this block and calls it
        // height 0. The run therefore gets wrappers, which forward each call to the block at the requested height.
        var members = wiring.Members.Select((member, replica) => member with
        {
            Application = new Application(this, replica),
            StartValidation = height =>
                FindMember(height, replica)?.StartValidation?.Invoke(0 /* height */) ?? simulator.Now,
        });

        // The time limit (patience) applies to each block, not to the whole run.
        var runOptions = options with
        {
            GetMovingHeights = () => _heightLimit,
            Patience = SimDuration.Zero,
            MessagesMax = IsContinuous ? long.MaxValue : options.MessagesMax,
        };
        _run = CommitteeRun.Start(simulator, runOptions, wiring with { Observer = this, Members = [.. members] });
        simulator.Spawn(async () =>
        {
            await _run.Finished;

            // The run is over. A block that is still open counts as decided if a quorum has decided it.
            var hasDiverged = _run.Totals.Status == ConsensusStatus.Diverged;
            while (_undecided.TryPeek(out var slot))
            {
                CompleteOldest(isDecided: !hasDiverged && HasQuorum(slot));
            }

            Ended.Complete();
        });
    }

    /// <summary>Returns a replica as configured for the block at a height; null if that block is empty.</summary>
    private CommitteeMember? FindMember(int height, int replica) =>
        _heights.ElementAtOrDefault(height)?.Members[replica];

    /// <summary>
    /// Checks that a quorum of correct members has decided. If there are fewer correct members than a quorum, all of
    /// them must have decided, and at least one.
    /// </summary>
    private bool HasQuorum(Slot slot)
    {
        bool[] decidedByCorrectMember = [.. slot.HasDecided.Where((_, i) => wiring.Members[i].IsCorrect)];
        var needed = Math.Clamp(decidedByCorrectMember.Length, 1, _run!.Committee.Quorum);
        return decidedByCorrectMember.Count(hasDecided => hasDecided) >= needed;
    }

    /// <summary>Checks that all awaited replicas have decided the block; false if none is awaited.</summary>
    private bool HaveAllAwaitedDecided(Slot slot)
    {
        int[] awaited =
            [.. Enumerable.Range(0, wiring.Members.Count).Where(i => wiring.Members[i].IsAwaitedAt(simulator.Now))];
        return awaited.Length > 0 && awaited.All(i => slot.HasDecided[i] || (_run!.IsLagging(i) && HasQuorum(slot)));
    }

    private void CompleteDecidedBlocks()
    {
        while (!_run!.Finished.IsCompleted && _undecided.TryPeek(out var slot) && HaveAllAwaitedDecided(slot))
        {
            CompleteOldest(isDecided: true);
        }

        if (_undecided.Count == 0)
        {
            _run.Stop("nothing is left to decide");
        }
    }

    /// <summary>Ends the wait for a block at its time limit. Without a quorum, the whole run stops.</summary>
    private void StopWaiting(Slot slot)
    {
        while (slot.Outcome is null && !_run!.Finished.IsCompleted && HasQuorum(_undecided.Peek()))
        {
            CompleteOldest(isDecided: true);
        }

        if (slot.Outcome is null)
        {
            _run!.Stop(TimeLimit.Reason);
            return;
        }

        CompleteDecidedBlocks();
    }

    /// <summary>
    /// Gives the oldest block its outcome, with the messages and view changes since the previous block.
    /// </summary>
    private void CompleteOldest(bool isDecided)
    {
        var slot = _undecided.Dequeue();
        var totals = _run!.Totals;
        var decision = isDecided ? _run.GetDecision(slot.Height) : null;
        var failure = totals.Status == ConsensusStatus.Diverged ? ConsensusStatus.Diverged : ConsensusStatus.Stalled;
        var newMessages = totals.MessagesByKind.Select(
            (count, kind) => count - (_previousTotals?.MessagesByKind[kind] ?? 0));
        var newBits = totals.BitsByKind.Select((bits, kind) => bits - (_previousTotals?.BitsByKind[kind] ?? 0));

        // The view is made relative to the previous block's view, so it equals this block's number of view changes.
        slot.Outcome = totals with
        {
            Status = isDecided ? ConsensusStatus.Decided : failure,
            Decisions = decision is null ? [] : [decision with { View = Math.Max(0, decision.View - _previousView) }],
            Started = slot.SubmittedAt,

            // The run records the time of its first proposal only. A later block is submitted at the moment when its
            // leader asks for it, so its submission time is also its proposal time.
            Proposed = slot.Height == 0 ? totals.Proposed : slot.SubmittedAt,
            MessagesByKind = [.. newMessages],
            BitsByKind = [.. newBits],
            ExpiredTimers = totals.ExpiredTimers - (_previousTotals?.ExpiredTimers ?? 0),
        };
        _previousTotals = totals;
        _previousView = decision?.View ?? _previousView;
        LastingLeader = options.HasLastingLeader ? (options.FirstLeader + decision?.View) % wiring.Members.Count : null;
        MoveHeightLimit(slot.Height);
        slot.Done.Complete();
    }

    /// <summary>Lets a continuous run go on after a completed block, and releases the blocks long before it.</summary>
    private void MoveHeightLimit(int completedHeight)
    {
        // Once the last height is filled, the leaders have begun to end the run.
        if (IsContinuous && _heights.Count < _heightLimit)
        {
            _heightLimit = completedHeight + MaxHeights;
        }

        while (_firstKeptHeight < completedHeight - MaxHeights)
        {
            _heights[_firstKeptHeight++] = null;
        }
    }

    /// <summary>
    /// Returns the block at a height, or null for an empty one. The first leader to reach a height fills it.
    /// </summary>
    private Slot? GetOrFillSlot(int height)
    {
        var isUnfilled = height == _heights.Count;
        if (isUnfilled)
        {
            if (!EndsAfterViewChange || _previousView == 0)
            {
                askForBlock(); // Adds the chain's next block to _heights, if there is one.
            }

            var chainHadNoBlock = height == _heights.Count;
            if (chainHadNoBlock)
            {
                _heights.Add(null);
            }
        }

        return _heights[height];
    }

    /// <summary>A block at its height, with the time it was submitted and the members that have decided it.</summary>
    private sealed record Slot(int Height, IReadOnlyList<CommitteeMember> Members, SimTime SubmittedAt, Completion Done)
    {
        public bool[] HasDecided { get; } = new bool[Members.Count];

        public ConsensusOutcome? Outcome { get; set; }
    }

    /// <summary>
    /// A replica's source and validator of proposals for the whole run. It delegates each height to the application
    /// that came with that height's block, which knows only that one block, as height 0.
    /// </summary>
    private sealed class Application(ChainedRun run, int replica) : IReplicaApplication
    {
        public Proposal Propose(int height) =>
            run.GetOrFillSlot(height)?.Members[replica].Application.Propose(height: 0) ?? ChainBlock.Empty;

        public bool IsValid(int height, Proposal proposal) => run.FindMember(height, replica) is { } member
            ? member.Application.IsValid(height: 0, proposal)
            : proposal == ChainBlock.Empty || height < run._firstKeptHeight;
    }
}
