using TwoLayerChainSim.Model.Consensus.Committees;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>Feeds the blocks of a chain to a chained protocol. A block that cannot join the current run waits for its end.</summary>
/// <param name="proposeNext">Hands over the next block before it first awaits, if one is due.</param>
/// <param name="skipTurn">Called when a leader proposes an empty block.</param>
internal sealed class BlockPipeline(Simulator simulator, Func<Task> proposeNext, Action skipTurn)
{
    private ChainedRun? _run;
    private bool _isLeaderAsking;
    private bool _isReserved;

    /// <summary>Whether a leader can propose now.</summary>
    public bool TakesBlock => !_isReserved && (_isLeaderAsking || _run is not { Ended.IsCompleted: false });

    /// <summary>Decides on a block in a run of its own.</summary>
    public static async Task<BlockOutcome> DecideAlone(Simulator simulator, CommitteeOptions options, CommitteeWiring wiring)
    {
        var run = CommitteeRun.Start(simulator, options, wiring);
        await run.Finished;
        return new(run, 0, run.Outcome);
    }

    /// <summary>Decides on a block, when the pipeline <see cref="TakesBlock"/>.</summary>
    /// <param name="isAttacked">Whether Byzantine members lie about this block; it then gets a run of its own.</param>
    public async Task<BlockOutcome> Decide(CommitteeOptions options, CommitteeWiring wiring, bool isAttacked)
    {
        _isLeaderAsking = false;
        if (_run is { Ended.IsCompleted: false } current)
        {
            if (!isAttacked && current.Suits(options, wiring))
            {
                return await current.Decide(wiring.Members);
            }

            _isReserved = true;
            await current.Ended;
        }

        _isReserved = isAttacked;
        if (isAttacked)
        {
            var outcome = await DecideAlone(simulator, options, wiring);
            _isReserved = false;
            return outcome;
        }

        var run = _run = new(simulator, options, wiring, AskForBlock);
        _ = simulator.Spawn(async () =>
        {
            await run.Ended;
            await proposeNext();
        });
        return await run.Decide(wiring.Members);
    }

    private void AskForBlock()
    {
        _isLeaderAsking = true;
        var deciding = proposeNext();
        simulator.Spawn(() => deciding);
        if (_isLeaderAsking)
        {
            _isLeaderAsking = false;
            skipTurn();
        }
    }
}
