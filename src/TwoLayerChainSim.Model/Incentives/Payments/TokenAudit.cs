namespace TwoLayerChainSim.Model.Incentives.Payments;

/// <summary>
/// An incremental audit of a token ledger. It replays each entry of the ledger's journal once. It checks that no
/// account was ever overdrawn, that every balance matches the journal, and that the supply equals the amount minted.
/// </summary>
internal sealed class TokenAudit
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
            var (payer, payee, amount) = ledger.Journal[_nextEntry];

            if (amount.Micro <= 0 || payer == payee)
            {
                return $"entry {_nextEntry} moves {amount} from {payer} to {payee}";
            }

            if (payer is null)
            {
                _supply += amount.Micro;
            }
            else
            {
                var remaining = _expectedBalances.GetValueOrDefault(payer.Value) - amount.Micro;
                _expectedBalances[payer.Value] = remaining;
                if (remaining < 0)
                {
                    return $"entry {_nextEntry} overdraws {payer.Value}";
                }
            }

            _expectedBalances[payee] = _expectedBalances.GetValueOrDefault(payee) + amount.Micro;
        }

        return DescribeMismatches(ledger.Balances).FirstOrDefault() ?? DescribeWrongSupply(ledger.Supply);
    }

    private string? DescribeWrongSupply(Tokens supply) => supply.Micro == _supply
        ? null
        : FormattableString.Invariant($"the supply is {supply.Micro} micro-tokens; minted is {_supply}");

    private IEnumerable<string> DescribeMismatches(IReadOnlyDictionary<Account, Tokens> balances) =>
        from account in _expectedBalances.Keys.Union(balances.Keys)
        let expected = _expectedBalances.GetValueOrDefault(account)
        let actual = balances.TryGetValue(account, out var balance) ? balance.Micro : 0
        where expected != actual
        select FormattableString.Invariant($"{account} has {actual} micro-tokens; the journal gives {expected}");
}
