using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Chains;

namespace TwoLayerChainSim.Model.Schemes.SmartContract;

/// <summary>A chain that makes a block in every period, filled with transactions up to a gas limit.</summary>
/// <remarks>
/// The validators' votes are short against the period, so they are not simulated. Empty blocks are not stored.
/// </remarks>
internal sealed class ContractChain(SimulatedWorld world, string name, SmartContractOptions options)
    : Chain(world, name)
{
    /// <summary>
    /// The waiting transactions, in one queue per amount of gas. A block can thus skip all that are too large at once.
    /// </summary>
    private readonly SortedDictionary<long, Queue<Waiting>> _poolByGas = [];
    private long _arrivals;
    private bool _isBlockScheduled;
    private SimTime _earliestBlock;

    /// <summary>The block period, after any what-if change of the command <c>why</c>.</summary>
    private SimDuration Period => ApplyWhatIf(options.BlockPeriod);

    private SimDuration Lead => ApplyWhatIf(options.BlockLead);

    /// <summary>Hands a transaction to the chain, and completes when polls can see it.</summary>
    /// <returns>The block that holds it.</returns>
    public async Task<Block> Send(ContractTransaction transaction)
    {
        var simulator = World.Simulator;
        var gas = transaction.Call.Gas;
        Require.That(gas <= options.GasLimit, $"{transaction.Call.Function} takes {gas} gas and fits into no block");
        if (!_poolByGas.TryGetValue(gas, out var queue))
        {
            _poolByGas.Add(gas, queue = new Queue<Waiting>());
        }

        var waiting = new Waiting(transaction, _arrivals++, simulator.Now, new Completion(simulator));
        queue.Enqueue(waiting);
        ScheduleBlock();

        var sendingStep = simulator.Causes?.Current;
        await waiting.Included;
        simulator.Causes?.Ended(since: sendingStep!, ContractCauses.Included);
        await simulator.Delay(options.BlockPeriod * World.Options.Chain.Confirmations, ContractCauses.Confirmed);
        return waiting.Block!;
    }

    private SimDuration ApplyWhatIf(SimDuration duration) =>
        World.Simulator.Causes?.Changed(ContractCauses.Included, duration) ?? duration;

    /// <summary>Schedules the next block that has a transaction. Blocks appear at multiples of the period.</summary>
    private void ScheduleBlock()
    {
        if (_isBlockScheduled || _poolByGas.Count == 0)
        {
            return;
        }

        var now = World.Simulator.Now;
        var firstReady = _poolByGas.Values.Min(queue => queue.Peek().SentAt) + Lead;
        var earliest = SimTime.Max(SimTime.Max(firstReady, _earliestBlock), now);
        _isBlockScheduled = true;
        World.Simulator.After(Periodic.FindNext(origin: SimTime.Zero, Period, earliest) - now, MakeBlock);
    }

    private void MakeBlock()
    {
        var now = World.Simulator.Now;
        var taken = TakeTransactions(sentBy: now - Lead);
        if (taken.Count > 0)
        {
            Record([.. taken.Select(waiting => waiting.Transaction)]);
        }

        foreach (var waiting in taken)
        {
            waiting.Block = Certified.Chain.Head!;
            waiting.Transaction.Usage.AddInclusion(waiting.Block.Header.Height, latency: now - waiting.SentAt);
            waiting.Included.Complete();
        }

        _earliestBlock = now + Period;
        _isBlockScheduled = false;
        ScheduleBlock();
    }

    /// <summary>Removes transactions in order of arrival, skipping those that exceed the remaining gas.</summary>
    private List<Waiting> TakeTransactions(SimTime sentBy)
    {
        var taken = new List<Waiting>();
        var remainingGas = options.GasLimit;
        while (_poolByGas.Where(queue => queue.Key <= remainingGas).Select(queue => queue.Value.Peek())
            .MinBy(waiting => waiting.Arrival) is { } next && next.SentAt <= sentBy)
        {
            var gas = next.Transaction.Call.Gas;
            taken.Add(_poolByGas[gas].Dequeue());
            remainingGas -= gas;
            if (_poolByGas[gas].Count == 0)
            {
                _poolByGas.Remove(gas);
            }
        }

        return taken;
    }

    private void Record(ImmutableArray<ContractTransaction> transactions)
    {
        ImmutableArray<Transaction> entries = [.. transactions.Select(transaction => new Transaction(
            transaction.Call.Kind, transaction.SenderNode, transaction.Call.SizeBits, transaction.Digest))];
        transactions[0].Usage.AddBlock(entries.Sum(entry => entry.PayloadBits));
        var submitted = transactions
            .Where(transaction => transaction.Call.Kind is TransactionKind.LocalUpdate or TransactionKind.Reputation)
            .Select(transaction => new RelayedEntry(transaction.SenderNode, transaction.Digest));
        var block = Propose(proposer: transactions[0].Usage.RequestorNode, entries);
        AppendUncertified(transactions[0].Usage.Episode, block, [.. submitted]);
        World.LedgerLog?.FindBlock(block.Digest)?.Origins.AddRange(transactions.Select(one => one.Usage.Episode.Key));
    }

    /// <param name="Arrival">The transaction's position in the order of arrival.</param>
    private sealed record Waiting(ContractTransaction Transaction, long Arrival, SimTime SentAt, Completion Included)
    {
        public Block? Block { get; set; }
    }
}
