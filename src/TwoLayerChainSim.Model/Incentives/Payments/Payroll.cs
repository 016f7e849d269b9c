namespace TwoLayerChainSim.Model.Incentives.Payments;

/// <summary>
/// Makes an incentive's payments for one task. The amount of each episode is minted into the account of the task's
/// requestor and transferred from there. The ledger is audited after every episode.
/// </summary>
internal sealed class Payroll(int task)
{
    private readonly TokenLedger _ledger = new();
    private readonly TokenAudit _audit = new();
    private readonly Account _requestor = new(AccountOwner.Requestor, task);

    /// <summary>A read-only view of the ledger.</summary>
    public ITokenBooks Books => _ledger;

    /// <summary>Makes all payments of an episode.</summary>
    /// <param name="dues">The payments that are due, at least 0 each.</param>
    /// <returns>The payments that are not 0.</returns>
    public IReadOnlyList<Payment> Pay(IEnumerable<Payment> dues)
    {
        var positive = dues.Where(due => due.Amount != Tokens.Zero).ToArray();
        var total = positive.Aggregate(Tokens.Zero, (sum, due) => sum + due.Amount);
        if (positive.Length > 0)
        {
            RequireAccepted(_ledger.Mint(_requestor, total), _requestor, total);
            foreach (var (payee, amount) in positive)
            {
                RequireAccepted(_ledger.Transfer(_requestor, payee, amount), payee, amount);
            }
        }

        var problem = _audit.Problem(_ledger);
        Require.That(problem is null, $"the books of task {task} are wrong: {problem}");
        Require.That(
            _ledger.Balance(_requestor) == Tokens.Zero, $"the requestor of task {task} kept money that was due");
        return positive;
    }

    private static void RequireAccepted(LedgerReply reply, Account account, Tokens amount) =>
        Require.That(reply == LedgerReply.Accepted, $"{account} did not get {amount}: {reply}");
}
