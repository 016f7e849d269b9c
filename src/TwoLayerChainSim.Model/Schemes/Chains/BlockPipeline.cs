using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>
/// Feeds a chain's blocks to a chained (pipelined) consensus protocol such as chained HotStuff. Such a protocol decides
/// many blocks in one long run (<see cref="ChainedRun"/>). A block joins the current run only if both have the
/// same faulty members and the same network faults, and the block's timeout is not much longer than the run's.
/// Otherwise the block waits for that run to end and starts another.
/// </summary>
/// <param name="proposeNext">
/// Asks the chain for its next block. If one is due, the chain calls <see cref="Decide"/> synchronously.
/// </param>
/// <param name="skipTurn">Called when a leader has no block and proposes an empty one.</param>
internal sealed class BlockPipeline(Simulator simulator, Func<Task> proposeNext, Action skipTurn)
{
    /// <summary>The decided blocks that may wait for storage in a continuous run, as many as PBFT's window.</summary>
    private const int MaxUnstoredBlocks = 16;

    private ChainedRun? _run;

    /// <summary>True from a leader's request for a block until the chain supplies one or declines.</summary>
    private bool _isLeaderAsking;

    /// <summary>
    /// True while the pipeline accepts no further block, because one waits for the current run to end or is being
    /// decided in a run of its own.
    /// </summary>
    private bool _isReserved;

    /// <summary>Passes the turn on from a failed replica. If null, its successor leads while blocks wait.</summary>
    public Action<int>? ResumeTurnsAfter { get; set; }

    /// <inheritdoc cref="ChainedRun.IsContinuous"/>
    public bool IsContinuous { get; set; }

    private ChainedRun? ActiveRun => _run is { Ended.IsCompleted: false } ? _run : null;

    /// <summary>Decides on a single block in a consensus run of its own.</summary>
    /// <param name="wiring">The committee's members, each with its version of the block, and their links.</param>
    public static async Task<BlockOutcome> DecideAlone(
        Simulator simulator, CommitteeOptions options, CommitteeWiring wiring, BlockInFlight? inFlight = null)
    {
        var run = CommitteeRun.Start(simulator, options, wiring);
        inFlight?.Run = run;
        await run.Finished;
        return new BlockOutcome(run, Height: 0, run.Outcome);
    }

    /// <summary>Checks whether <see cref="Decide"/> may be called now: a leader asks, or no run is active.</summary>
    /// <param name="blocksInFlight">The blocks that are proposed, but not yet stored.</param>
    public bool TakesBlock(int blocksInFlight)
    {
        // Otherwise small blocks would pile up at the store, instead of growing while they wait.
        var isStoreBehind = IsContinuous && blocksInFlight - (ActiveRun?.UndecidedBlocks ?? 0) >= MaxUnstoredBlocks;
        return !_isReserved && !isStoreBehind && (_isLeaderAsking || ActiveRun is null);
    }

    /// <summary>Accepts no further block while the chain waits with one that it has taken.</summary>
    public async Task ReserveDuring(Task wait)
    {
        _isReserved = true;
        await wait;
        _isReserved = false;
    }

    /// <summary>Decides on a block that the chain has taken while <see cref="TakesBlock"/> was true.</summary>
    /// <param name="isAttacked">True if Byzantine members attack this block; it then gets a run of its own.</param>
    public async Task<BlockOutcome> Decide(CommitteeOptions options, CommitteeWiring wiring, bool isAttacked)
    {
        _isLeaderAsking = false;
        if (ActiveRun is { } current)
        {
            if (!isAttacked && current.CanJoin(options, wiring))
            {
                return await current.Decide(wiring.Members);
            }

            _isReserved = true;
            await current.Ended;

            // That run may have replaced the leader for whom the block was prepared.
            options = options with { FirstLeader = current.LastingLeader ?? options.FirstLeader };
        }

        if (isAttacked)
        {
            _isReserved = true;
            var outcome = await DecideAlone(simulator, options, wiring);
            _isReserved = false;
            return outcome;
        }

        // When the new run ends, the chain may propose the blocks that have queued up meanwhile.
        _isReserved = false;
        var run = new ChainedRun(simulator, options, wiring, AskForBlock)
        {
            EndsAfterViewChange = ResumeTurnsAfter is not null,
            IsContinuous = IsContinuous,
        };
        _run = run;
        _ = simulator.Spawn(async () =>
        {
            await run.Ended;
            if (run.FailedLeader is { } failed)
            {
                ResumeTurnsAfter?.Invoke(failed);
            }

            await proposeNext();
        });
        return await run.Decide(wiring.Members);
    }

    /// <summary>Handles a leader's request for the next block.</summary>
    private void AskForBlock()
    {
        _isLeaderAsking = true;

        // Call proposeNext directly, so that it reaches Decide at once if the chain has a block. Spawn only hands the
        // unfinished task to the simulator.
        var deciding = proposeNext();
        simulator.Spawn(() => deciding);

        // Decide clears the flag, so it is still set only if the chain had no block.
        if (_isLeaderAsking)
        {
            _isLeaderAsking = false;
            skipTurn();
        }
    }
}
