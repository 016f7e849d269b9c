using TwoLayerChainSim.Engine.Settings;

#pragma warning disable CS1591 // Settings need no XML comment, because their attributes describe them.

namespace TwoLayerChainSim.Model.Incentives.Payments;

/// <summary>
/// Flat rewards of a learning task, in tokens. Hu et al. 2021 pay for learning, aggregation and blocks (Sec. IV-D) but
/// give no rates, so this project chose them.
/// </summary>
public sealed record TaskRates
{
    [Setting("An edge server's reward per round of learning", "[P] no rates in Hu 2021", 0, 1e6)]
    public double LearningReward { get; init; } = 1;

    [Setting("The leader's reward per aggregation", "[P] no rates in Hu 2021", 0, 1e6)]
    public double AggregationReward { get; init; } = 1;

    [Setting("The leader's reward per block", "[P] no rates in Hu 2021", 0, 1e6)]
    public double BlockReward { get; init; } = 1;
}

/// <summary>
/// The bill of a task's requestor: the payments for sensing data plus the rewards for learning, aggregation and blocks.
/// Each amount is rounded to micro-tokens before it is added, so the total is exactly the sum of the payments.
/// </summary>
internal sealed class TaskBill(TaskRates rates)
{
    private readonly SortedDictionary<Account, Tokens> _dues = new(Account.Order);

    /// <summary>The amount due to each payee, in the order of accounts.</summary>
    public IReadOnlyDictionary<Account, Tokens> Dues => _dues;

    /// <summary>The sum of all amounts due.</summary>
    public Tokens Total { get; private set; }

    /// <summary>
    /// Adds the amount that an edge server paid a device for sensing data. The requestor refunds it to the server.
    /// </summary>
    public void AddSensing(Account server, Tokens payment) => Add(server, payment);

    /// <summary>Adds one round of learning of one edge server.</summary>
    public void AddLearning(Account server) => Add(server, Tokens.FromTokens(rates.LearningReward));

    /// <summary>Adds one aggregation.</summary>
    /// <param name="leader">The node that led the round.</param>
    public void AddAggregation(Account leader) => Add(leader, Tokens.FromTokens(rates.AggregationReward));

    /// <summary>Adds one committed block.</summary>
    public void AddBlock(Account proposer) => Add(proposer, Tokens.FromTokens(rates.BlockReward));

    /// <summary>
    /// Returns a bill for a share of each amount, rounded down to whole micro-tokens. Its total is the sum of the
    /// rounded amounts.
    /// </summary>
    /// <param name="share">Share that is paid, [0, 1]; 1 leaves the bill as it is.</param>
    public TaskBill Part(double share)
    {
        Require.That(share is >= 0 and <= 1, $"a share of {share} of a bill; allowed: [0, 1]");
        var part = new TaskBill(rates);
        foreach (var (payee, due) in _dues)
        {
            part.Add(payee, share == 1 ? due : new Tokens((long)Math.Floor(due.Micro * share)));
        }

        return part;
    }

    /// <summary>
    /// Transfers the total from the payer to a smart contract and from there to the payees. Nothing moves if the ledger
    /// rejects the first transfer.
    /// </summary>
    /// <param name="contract">The account of the smart contract; must not be a payee of this bill.</param>
    /// <returns>The reply to the first transfer; the others cannot fail.</returns>
    public LedgerReply Settle(TokenLedger ledger, Account payer, Account contract)
    {
        Require.That(!_dues.ContainsKey(contract), $"{contract} is a payee of its own bill");
        var reply = ledger.Transfer(payer, contract, Total);
        if (reply == LedgerReply.Accepted)
        {
            foreach (var (payee, due) in _dues)
            {
                var paid = ledger.Transfer(contract, payee, due);
                Require.That(paid == LedgerReply.Accepted, $"{payee} was not paid {due}: {paid}");
            }
        }

        return reply;
    }

    private void Add(Account payee, Tokens amount)
    {
        Require.That(amount.Micro >= 0, $"{payee} would be due {amount}");
        if (amount > Tokens.Zero)
        {
            _dues[payee] = _dues.GetValueOrDefault(payee) + amount;
            Total += amount;
        }
    }
}
