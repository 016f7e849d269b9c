namespace TwoLayerChainSim.Model.Incentives.Payments;

/// <summary>
/// The result of a ledger operation; any result but <see cref="Accepted"/> leaves the ledger unchanged.
/// </summary>
internal enum LedgerReply
{
    /// <summary>The operation was booked.</summary>
    Accepted,

    /// <summary>The amount is zero or negative.</summary>
    NotPositive,

    /// <summary>Payer and payee are the same account.</summary>
    SelfTransfer,

    /// <summary>The payer has less than the amount.</summary>
    InsufficientBalance,

    /// <summary>The supply would no longer fit a 64-bit number of micro-tokens.</summary>
    SupplyExceeded,
}

/// <summary>A booked operation.</summary>
/// <param name="From">The payer; null for minted money.</param>
/// <param name="Amount">The amount, positive.</param>
internal readonly record struct LedgerEntry(Account? From, Account To, Tokens Amount);

/// <summary>A read-only view of a token ledger.</summary>
internal interface ITokenBooks
{
    /// <summary>The balances of all accounts that were ever paid, sorted by kind of owner and then by number.</summary>
    IReadOnlyDictionary<Account, Tokens> Balances { get; }

    /// <summary>All booked operations, oldest first.</summary>
    IReadOnlyList<LedgerEntry> Journal { get; }

    /// <summary>The total amount minted, which equals the sum of all balances.</summary>
    Tokens Supply { get; }
}

/// <summary>
/// A ledger of balances in whole micro-tokens. Only minting creates money, a transfer changes exactly two balances, and
/// an unknown account has balance 0. Its journal, the list of booked operations, suffices to verify all balances.
/// </summary>
internal sealed class TokenLedger : ITokenBooks
{
    private readonly SortedDictionary<Account, Tokens> _balances = new(Account.Order);
    private readonly List<LedgerEntry> _journal = [];

    /// <inheritdoc/>
    public IReadOnlyDictionary<Account, Tokens> Balances => _balances;

    /// <inheritdoc/>
    public IReadOnlyList<LedgerEntry> Journal => _journal;

    /// <inheritdoc/>
    public Tokens Supply { get; private set; }

    /// <summary>Returns the balance of an account.</summary>
    public Tokens Balance(Account account) => _balances.GetValueOrDefault(account);

    /// <summary>Creates money.</summary>
    /// <param name="amount">The amount; rejected if it is not positive or the supply would overflow.</param>
    public LedgerReply Mint(Account to, Tokens amount)
    {
        if (amount.Micro <= 0)
        {
            return LedgerReply.NotPositive;
        }

        if (amount.Micro > long.MaxValue - Supply.Micro)
        {
            return LedgerReply.SupplyExceeded;
        }

        Supply += amount;
        return Book(new LedgerEntry(From: null, to, amount));
    }

    /// <summary>Moves money.</summary>
    /// <param name="amount">The amount; rejected if it is not positive or exceeds the payer's balance.</param>
    public LedgerReply Transfer(Account from, Account to, Tokens amount)
    {
        if (amount.Micro <= 0)
        {
            return LedgerReply.NotPositive;
        }

        if (from == to)
        {
            return LedgerReply.SelfTransfer;
        }

        if (amount > Balance(from))
        {
            return LedgerReply.InsufficientBalance;
        }

        _balances[from] -= amount;
        return Book(new LedgerEntry(from, to, amount));
    }

    private LedgerReply Book(LedgerEntry entry)
    {
        _balances[entry.To] = Balance(entry.To) + entry.Amount;
        _journal.Add(entry);
        return LedgerReply.Accepted;
    }
}
