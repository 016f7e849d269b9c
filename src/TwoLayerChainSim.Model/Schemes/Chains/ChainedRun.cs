using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Protocols;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>What came of one block.</summary>
/// <param name="Height">Its place in the run.</param>
/// <param name="Outcome">The outcome of this block alone.</param>
internal sealed record BlockOutcome(CommitteeRun Run, int Height, ConsensusOutcome Outcome);

/// <summary>
/// One long run of a chained protocol. Each leader proposes what waits at that moment, or an empty block, until nothing is undecided.
/// A height keeps its block, so after a view change the next leader proposes the same blocks in the same order.
/// </summary>
/// <param name="options">Those of the first block.</param>
/// <param name="wiring">That of the first block, whose faults last for the run.</param>
/// <param name="askForBlock">Called when a leader is about to propose; may call <see cref="Decide"/>.</param>
internal sealed class ChainedRun(Simulator simulator, CommitteeOptions options, CommitteeWiring wiring, Action askForBlock)
    : ICommitteeObserver
{
    /// <summary>A run keeps all its blocks in memory, so a new one begins after this many. That costs about 1 % of the capacity.</summary>
    private const int MostHeights = 256;

    private readonly List<Slot?> _heights = [];
    private readonly Queue<Slot> _undecided = [];
    private CommitteeRun? _run;
    private ConsensusOutcome? _booked;
    private int _bookedView;

    /// <summary>Completes when the run takes no more blocks and has answered all that it took.</summary>
    public Completion Ended { get; } = new(simulator);

    /// <summary>Whether a block has the same faulty members as the run, and is small enough for its timers.</summary>
    public bool Suits(CommitteeOptions wanted, CommitteeWiring other) =>
        wanted.BaseTimeout <= options.BaseTimeout.Scale(1.5) && other.Rules.Count == wiring.Rules.Count
        && other.Members.Select(Health).SequenceEqual(wiring.Members.Select(Health));

    /// <summary>Puts a block at the next height; the first one starts the run.</summary>
    /// <param name="members">What each member wants there.</param>
    public async Task<BlockOutcome> Decide(IReadOnlyList<CommitteeMember> members)
    {
        var slot = new Slot(_heights.Count, members, simulator.Now, new(simulator));
        _heights.Add(slot);
        _undecided.Enqueue(slot);
        if (_run is null)
        {
            Start();
        }

        if (options.Patience > SimDuration.Zero)
        {
            simulator.After(options.Patience, () => LosePatience(slot));
        }

        await slot.Done;
        return new(_run!, slot.Height, slot.Outcome!);
    }

    public void Committed(SimTime now, int replica, Decision decision)
    {
        if (_heights.ElementAtOrDefault(decision.Height) is { } slot)
        {
            slot.HasDecided[replica] = true;
        }

        // The run audits the decision after its observer has seen it.
        simulator.After(SimDuration.Zero, AnswerDecided);
    }

    private static (Type?, bool, bool, double) Health(CommitteeMember member) =>
        (member.Fault?.GetType(), member.IsCorrect, member.IsAwaited, member.ProcessingFactor);

    private void Start()
    {
        _run = CommitteeRun.Start(simulator, options with { Heights = MostHeights, Patience = SimDuration.Zero }, wiring with
        {
            Observer = this,
            Members =
            [
                .. wiring.Members.Select((member, replica) => member with
                {
                    Application = new Application(this, replica),
                    CheckedAt = height => _heights.ElementAtOrDefault(height)?.Members[replica].CheckedAt?.Invoke(0) ?? simulator.Now,
                }),
            ],
        });
        simulator.Spawn(async () =>
        {
            await _run.Finished;
            var hasDiverged = _run.Outcome.Status == ConsensusStatus.Diverged;
            while (_undecided.TryPeek(out var slot))
            {
                Answer(!hasDiverged && HasQuorum(slot));
            }

            Ended.Complete();
        });
    }

    private bool HasQuorum(Slot slot)
    {
        bool[] correct = [.. slot.HasDecided.Where((_, i) => wiring.Members[i].IsCorrect)];
        return correct.Count(has => has) >= Math.Clamp(correct.Length, 1, _run!.Committee.Quorum);
    }

    private bool IsAwaited(int replica) => wiring.Members[replica].IsAwaited || wiring.Members[replica].FaultyFrom > simulator.Now;

    private void AnswerDecided()
    {
        while (!_run!.Finished.IsCompleted && _undecided.TryPeek(out var slot)
            && slot.HasDecided.Where((_, i) => IsAwaited(i)).DefaultIfEmpty(false).All(has => has))
        {
            Answer(isDecided: true);
        }

        if (_undecided.Count == 0)
        {
            _run.Stop("nothing is left to decide");
        }
    }

    private void LosePatience(Slot slot)
    {
        if (slot.Outcome is null)
        {
            _run!.Stop("no decision in time");
        }
    }

    /// <summary>The oldest block gets its outcome, with the messages and view changes since the block before it.</summary>
    private void Answer(bool isDecided)
    {
        var (slot, all) = (_undecided.Dequeue(), _run!.Outcome);
        var decision = isDecided ? all.Decisions[slot.Height] : null;
        slot.Outcome = all with
        {
            Status = isDecided ? ConsensusStatus.Decided : all.Status == ConsensusStatus.Diverged ? all.Status : ConsensusStatus.Stalled,
            Decisions = decision is null ? [] : [decision with { View = decision.View - _bookedView }],
            Started = slot.Since,
            Proposed = slot.Height == 0 ? all.Proposed : slot.Since,
            MessagesByKind = [.. all.MessagesByKind.Select((count, kind) => count - (_booked?.MessagesByKind[kind] ?? 0))],
            BitsByKind = [.. all.BitsByKind.Select((bits, kind) => bits - (_booked?.BitsByKind[kind] ?? 0))],
        };
        (_booked, _bookedView) = (all, decision?.View ?? _bookedView);
        slot.Done.Complete();
    }

    /// <summary>The block of a height, which the first leader to reach it takes from the queue; null for an empty one.</summary>
    private Slot? Fill(int height)
    {
        if (height == _heights.Count)
        {
            askForBlock();
        }

        if (height == _heights.Count)
        {
            _heights.Add(null);
        }

        return _heights[height];
    }

    private sealed record Slot(int Height, IReadOnlyList<CommitteeMember> Members, SimTime Since, Completion Done)
    {
        public bool[] HasDecided { get; } = new bool[Members.Count];

        public ConsensusOutcome? Outcome { get; set; }
    }

    private sealed class Application(ChainedRun run, int replica) : IReplicaApplication
    {
        public Proposal Propose(int height) => run.Fill(height)?.Members[replica].Application.Propose(0) ?? ChainBlock.Empty;

        public bool IsValid(int height, Proposal proposal) =>
            run._heights.ElementAtOrDefault(height)?.Members[replica].Application.IsValid(0, proposal) ?? proposal == ChainBlock.Empty;
    }
}
