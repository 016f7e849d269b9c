namespace TwoLayerChainSim.Model.Incentives.Payments;

/// <summary>
/// An incremental audit of a token ledger. It replays each entry of the ledger's journal (its list of mints and
/// transfers) once. It checks that no account was ever overdrawn, that every balance matches the journal, and that the
/// supply equals the amount minted.
/// </summary>
public sealed class TokenAudit
{
    private readonly SortedDictionary<Account, Int128> _expectedBalances = new(Account.Order);
    private Int128 _supply;
    private int _nextEntry;

    /// <summary>Audits the ledger and returns a description of the first problem, or null if there is none.</summary>
    /// <param name="ledger">The ledger; must be the same one on every call.</param>
    public string? Problem(ITokenBooks ledger)
    {
        for (; _nextEntry < ledger.Journal.Count; _nextEntry++)
        {
            var (payer, to, amount) = ledger.Journal[_nextEntry];
            if (amount.Micro <= 0 || payer == to)
            {
                return $"entry {_nextEntry} moves {amount} from {payer} to {to}";
            }

            if (payer is { } from)
            {
                _expectedBalances[from] = _expectedBalances.GetValueOrDefault(from) - amount.Micro;
                if (_expectedBalances[from] < 0)
                {
                    return $"entry {_nextEntry} overdraws {from}";
                }
            }

            // An entry without a payer mints money.
            _supply += payer is null ? amount.Micro : 0;
            _expectedBalances[to] = _expectedBalances.GetValueOrDefault(to) + amount.Micro;
        }

        return DescribeMismatches(ledger.Balances).FirstOrDefault()
            ?? (ledger.Supply.Micro == _supply
                ? null
                : FormattableString.Invariant(
                    $"the supply is {ledger.Supply.Micro} micro-tokens; minted is {_supply}"));
    }

    private IEnumerable<string> DescribeMismatches(IReadOnlyDictionary<Account, Tokens> balances) =>
        from account in _expectedBalances.Keys.Union(balances.Keys)
        let expected = _expectedBalances.GetValueOrDefault(account)
        let actual = balances.TryGetValue(account, out var balance) ? balance.Micro : 0
        where expected != actual
        select FormattableString.Invariant($"{account} has {actual} micro-tokens; the journal gives {expected}");
}
