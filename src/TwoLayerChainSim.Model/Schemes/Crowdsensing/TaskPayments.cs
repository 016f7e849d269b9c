using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Incentives.ZeroDeterminant;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;

namespace TwoLayerChainSim.Model.Schemes.Crowdsensing;

/// <summary>
/// The token accounts of one crowdsensing task (Hu et al. 2021, Sec. IV-D). Edge servers pay devices for data from
/// their own funds; these payments are called advances. Each block then bills the requestor for its round.
/// </summary>
/// <remarks>
/// The bill is the sum of the advances, a flat rate per valid update, and flat rates for the leader's aggregation and
/// block. A repeated game between leader and requestor decides whether it is paid. A leader that defects withholds the
/// model. A requestor that defects pays only <see cref="SettlementOptions.DefectionShare"/> of the bill, and the payees
/// lose the rest; the paper leaves this case open. An edge server is identified by the number of its cell.
/// </remarks>
internal sealed class TaskPayments
{
    /// <summary>The payoffs of the payment game, which always have their default values.</summary>
    private static readonly PaymentGameOptions Game = new();

    private readonly SimulatedWorld _world;
    private readonly int _task;
    private readonly SettlementOptions _options;

    /// <summary>The probability that the leader cooperates, for each outcome of the previous round.</summary>
    private readonly PerOutcome _leaderStrategy;

    /// <summary>The repeated game between leader and requestor.</summary>
    private readonly PaymentContract _contract;
    private readonly TokenLedger _books = new();
    private readonly TokenAudit _audit = new();

    /// <summary>For each edge server, the amount that it has promised to devices but not yet paid.</summary>
    private readonly Dictionary<int, Tokens> _reserved = [];

    /// <summary>The edge servers' payments to devices that no decided block has billed to the requestor yet.</summary>
    private readonly List<(int Cell, Tokens Payment)> _advanced = [];

    /// <summary>
    /// The index of the first transfer that the next block must record. Earlier ones are already in a block, or are the
    /// initial minting, which no block records.
    /// </summary>
    private int _firstUnrecorded;

    /// <summary>Opens the accounts with the initial funds of the requestor and the edge servers.</summary>
    public TaskPayments(SimulatedWorld world, FederatedTask task, CrowdsensingOptions options)
    {
        _world = world;
        _task = task.Index;
        _options = options.Settlement;

        _leaderStrategy = _options.Leader.Strategy(Game, _options.ZeroDeterminant);

        var initialMix = new RequestorMix(_options.FirstQ1, _options.FirstQ2);
        _contract = new PaymentContract(
            Game, _leaderStrategy, _options.Requestor, initialMix, world.Streams, _options.AdaptationRate);
        _books.Mint(Requestor, Tokens.FromTokens(_options.Budget));
        foreach (var cell in task.Cells)
        {
            _books.Mint(GetServerAccount(cell), Tokens.FromTokens(options.ServerCapital));
        }

        _firstUnrecorded = _books.Journal.Count;
    }

    /// <summary>A read-only view of the token accounts.</summary>
    public ITokenBooks Books => _books;

    private Account Requestor => new(AccountOwner.Requestor, _task);

    /// <summary>The escrow account through which the requestor's payment passes to the payees.</summary>
    private Account Contract => new(AccountOwner.Contract, _task);

    /// <summary>Reserves the price of a datum in an edge server's account.</summary>
    /// <returns>False if the server's unreserved balance is too low.</returns>
    public bool Reserve(int cell, Tokens payment)
    {
        var reserved = _reserved.GetValueOrDefault(cell) + payment;
        if (reserved > _books.Balance(GetServerAccount(cell)))
        {
            return false;
        }

        _reserved[cell] = reserved;
        return true;
    }

    /// <summary>Releases a reservation.</summary>
    public void Release(int cell, Tokens payment) => _reserved[cell] -= payment;

    /// <summary>Pays a device at once for a datum.</summary>
    /// <param name="cell">The edge server, which has reserved the amount.</param>
    public void PayDevice(int cell, int device, Tokens payment)
    {
        Release(cell, payment);
        if (payment > Tokens.Zero)
        {
            var reply = _books.Transfer(GetServerAccount(cell), new Account(AccountOwner.Device, device), payment);
            Require.That(reply == LedgerReply.Accepted, $"device {device} was not paid {payment}: {reply}");
            _advanced.Add((cell, payment));
        }
    }

    /// <summary>Computes the round's bill and plays the payment game. No tokens move yet.</summary>
    /// <param name="learners">The edge servers that submitted a valid update.</param>
    public RoundSettlement Prepare(int leader, IEnumerable<int> learners)
    {
        var bill = new TaskBill(_options.Rates);
        foreach (var (cell, payment) in _advanced)
        {
            bill.AddSensing(GetServerAccount(cell), payment);
        }

        foreach (var cell in learners)
        {
            bill.AddLearning(GetServerAccount(cell));
        }

        var leaderAccount = new Account(AccountOwner.BlockchainNode, leader);
        bill.AddAggregation(leaderAccount);
        bill.AddBlock(leaderAccount);

        var before = _contract.StateOf(_task);
        var game = _contract.Play(_task);
        var paysInFull = game.Outcome is PaymentOutcome.Cc or PaymentOutcome.Dc;
        var paid = bill.Part(share: paysInFull ? 1 : _options.DefectionShare);
        if (paid.Total > _books.Balance(Requestor))
        {
            // A requestor that cannot afford the amount pays nothing.
            paid = bill.Part(share: 0);
        }

        var mix = _contract.StateOf(_task).Mix;
        var report =
            new SettlementReport(bill.Total, paid.Total, game, mix, LongRunPayoffs.Of(Game, _leaderStrategy, mix));
        return new RoundSettlement(before, paid, report);
    }

    /// <summary>Returns the block's payment entries: the transfers since the last block, then the settlement.</summary>
    public ImmutableArray<Transaction> CreateEntries(RoundSettlement settlement)
    {
        var entries = _books.Journal.Skip(_firstUnrecorded).ToList();
        if (settlement.Bill.Total > Tokens.Zero)
        {
            entries.Add(new LedgerEntry(Requestor, Contract, settlement.Bill.Total));
            entries.AddRange(settlement.Bill.Dues.Select(due => new LedgerEntry(Contract, due.Key, due.Value)));
        }

        return [.. entries.Select((entry, i) => _world.CreatePaymentEntry(entry, _firstUnrecorded + i))];
    }

    /// <summary>Makes the transfers of a settlement whose block was decided.</summary>
    public void Book(RoundSettlement settlement)
    {
        _advanced.Clear();
        if (settlement.Bill.Total > Tokens.Zero)
        {
            var reply = settlement.Bill.Settle(_books, Requestor, Contract);
            Require.That(reply == LedgerReply.Accepted, $"task {_task} was not settled: {reply}");
        }
    }

    /// <summary>
    /// Undoes the game round of an undecided block. The edge servers' advances go on the next round's bill.
    /// </summary>
    public void Cancel(RoundSettlement settlement) => _contract.Resume(_task, settlement.Before);

    /// <summary>
    /// Audits the accounts, and checks that a newly decided block lists exactly the transfers since the previous block.
    /// The block's transfers then count as recorded.
    /// </summary>
    /// <returns>A description of the first problem, or null if there is none.</returns>
    public string? FindProblem(Block block)
    {
        var expected = _books.Journal.Skip(_firstUnrecorded)
            .Select((entry, i) => _world.CreatePaymentEntry(entry, _firstUnrecorded + i))
            .ToArray();
        _firstUnrecorded = _books.Journal.Count;
        var inBlock = block.Transactions.Where(entry => entry.Kind == TransactionKind.Payment);
        return _audit.Problem(_books)
            ?? (inBlock.SequenceEqual(expected) ? null : "the payments in the block are not those in the books");
    }

    private static Account GetServerAccount(int cell) => new(AccountOwner.EdgeServer, cell);
}

/// <summary>The prepared settlement of one round.</summary>
/// <param name="Before">The state of the payment game before the round, to which a cancellation returns.</param>
/// <param name="Bill">The part of the bill that the requestor pays.</param>
/// <param name="Report">The figures for the episode's report.</param>
internal sealed record RoundSettlement(PaymentState Before, TaskBill Bill, SettlementReport Report);
