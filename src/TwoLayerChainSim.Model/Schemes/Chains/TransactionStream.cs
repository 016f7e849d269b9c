using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The source of one chain's background transactions, which are other users' transactions unrelated to learning. It
/// generates their arrivals one by one and counts the outcome of each. It is not used if they arrive in batches.
/// </summary>
/// <param name="chainName">The chain's name, which selects the random stream and appears in errors.</param>
/// <param name="cutter">The chain's queue. This class only reads it, to detect an overload.</param>
/// <param name="submit">Queues a transaction at the chain.</param>
internal sealed class TransactionStream(
    SimulatedWorld world, string chainName, BlockCutter cutter, Action<ChainRequest> submit)
{
    /// <summary>
    /// The queue length at which an overloaded chain rejects transactions. Without a limit, each episode would wait
    /// behind a longer queue than the previous one, and the run would never end.
    /// </summary>
    private const int MaxBacklog = 10_000;

    /// <summary>The maximum number of arrivals in a run. The ledger keeps each transaction in memory.</summary>
    private const int MaxArrivals = 2_000_000;

    /// <summary>Arrivals end after about 30 years, so that a tiny rate cannot overflow the clock.</summary>
    private const double LastArrivalSeconds = 1e9;

    /// <summary>
    /// The event priority of an arrival. It runs after the chain's own events of the same instant, so a transaction
    /// that arrives exactly at the end of the batch time starts the next block.
    /// </summary>
    private const int ArrivalPriority = 2;

    private static readonly Cause WaitForArrival = new("a block waited for more transactions");

    private readonly TransactionOptions _options = world.Options.Transactions;

    /// <summary>The outcomes of the transactions so far.</summary>
    public TransactionCounts Counts { get; private set; }

    /// <summary>
    /// Creates the ledger entries for a block's transactions. Their sender and content are not modelled.
    /// </summary>
    public static ImmutableArray<Transaction> CreateEntries(CutBlock block) =>
    [
        .. block.Transactions.Select(request =>
            new Transaction(TransactionKind.Background, Sender: 0, request.PayloadBits, PayloadDigest: default)),
    ];

    /// <summary>Generates arrivals from now until all learning tasks have finished.</summary>
    /// <exception cref="SimulationException">The run has too many transactions to simulate them singly.</exception>
    public async Task GenerateArrivals()
    {
        var start = world.Simulator.Now;
        var draws = world.Streams.Stream($"transactions-{chainName}");

        // The time since the start, in units of the mean gap between arrivals. Each gap adds 1, or an exponential draw
        // with mean 1. Only the sum is rounded to clock ticks, so rounding errors do not accumulate.
        var elapsedGaps = 0.0;
        for (var arrivals = 0; arrivals < MaxArrivals; arrivals++)
        {
            elapsedGaps += _options.Arrivals == TransactionArrivals.Poisson ? -Math.Log(1 - draws.NextDouble()) : 1;
            var seconds = elapsedGaps / _options.Rate;
            if (seconds > LastArrivalSeconds)
            {
                return;
            }

            await world.Simulator.Delay(start + SimDuration.FromSeconds(seconds) - world.Simulator.Now, WaitForArrival);
            if (world.IsOver)
            {
                return;
            }

            world.Simulator.After(SimDuration.Zero, SubmitOrReject, ArrivalPriority);
        }

        throw new SimulationException(FormattableString.Invariant(
            $"more than {MaxArrivals:N0} transactions arrived at {chainName}; ")
            + "lower transactions.rate or episodes, or set transactions.arrivals to batches");
    }

    /// <summary>Counts the transactions of a block whose decision has just ended.</summary>
    /// <param name="isCommitted">False if the committee reached no decision; the transactions are then dropped.</param>
    public void CountOutcome(CutBlock block, bool isCommitted)
    {
        foreach (var transaction in block.Transactions)
        {
            var latencySeconds = (world.Simulator.Now - transaction.QueuedAt).TotalSeconds;
            Counts =
                Counts.Add(isCommitted ? TransactionCounts.CountCommit(latencySeconds) : TransactionCounts.OneDrop);
        }
    }

    private void SubmitOrReject()
    {
        // A long queue means overload only if a block is due. Otherwise it is one large block that is still filling.
        if (cutter.Count >= MaxBacklog && cutter.IsBlockDue(world.Simulator.Now))
        {
            Counts = Counts.Add(TransactionCounts.OneDrop);
            return;
        }

        submit(new ChainRequest(world.Simulator.Now, _options.SizeBits, Part: null));
    }
}
